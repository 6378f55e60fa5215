import { isDeepStrictEqual } from 'node:util';
import type { SchemaResult, StandardSchema } from '../event/event-schema.js';
import { copyJson, isComposite, isPlainObject, jsonOf, memberAt } from '../event/json.js';
import { validateWithDates, withDeclaredDates } from '../event/validation/schema-dates.js';
import { shapeOf } from '../event/validation/schema-shape.js';
import { droppedKeys } from '../event/validation/schema-warnings.js';

/** The schemas of fields that have no default, or one that they would change if it were stored. */
const WITHOUT_DEFAULT = new WeakSet<StandardSchema>();
/** For each schema, the names of the added keys that had the same value in two runs. */
const STABLE_KEYS = new WeakMap<StandardSchema, Set<string>>();
/** A dictionary can have new keys in every event. */
const MOST_KEYS = 100;
const CLOCK_TICK_MS = 2;

/** Returns valid JSON with the defaults that its schema's shape shows, or the same object if it lacks none. */
export async function withDefaults(schema: unknown, json: unknown): Promise<unknown> {
  if (!isComposite(json)) return json;
  const shape = shapeOf(schema, 'input');
  if (shape.kind === 'union') return withDefaultsOfUnion(Object(shape.options), json);
  let result = json;
  const complete = async (key: string, member: unknown): Promise<void> => {
    const value = Object.hasOwn(json, key) ? await withDefaults(member, json[key]) : await defaultOf(Object(member));
    if (value === undefined || value === json[key]) return;
    if (result === json) result = Array.isArray(json) ? Object([...json]) : { ...json };
    result[key] = value;
  };
  if (shape.kind === 'array' && Array.isArray(json)) {
    for (const index of Object.keys(json)) await complete(index, shape.items);
  } else if (shape.kind === 'object' && isPlainObject(json)) {
    for (const [key, member] of Object.entries(Object(shape.members))) await complete(key, member);
  }
  return result;
}

async function withDefaultsOfUnion(options: readonly StandardSchema[], json: unknown): Promise<unknown> {
  for (const option of options) if (!(await parse(option, json)).issues) return withDefaults(option, json);
  return json;
}

async function defaultOf(field: StandardSchema): Promise<unknown> {
  if (WITHOUT_DEFAULT.has(field)) return undefined;
  const { value, issues } = await parse(field, undefined);
  const json = issues ? undefined : jsonOf(() => value);
  const stored = json === undefined ? undefined : await parse(field, json);
  if (stored !== undefined && !stored.issues && isDeepStrictEqual(stored.value, value)) return json;
  WITHOUT_DEFAULT.add(field);
  return undefined;
}

/** A part of a schema may throw on a value that the whole would not give it. */
function parse(schema: StandardSchema, json: unknown): Promise<SchemaResult> {
  const validate = async (input: unknown) => {
    const result = schema['~standard'].validate(copyJson(input));
    return { ...(await result), isAsync: 'then' in result };
  };
  return validateWithDates(withDeclaredDates(schema, json, 'input'), validate).catch(() => ({ issues: [] }));
}

/**
 * Finds a value that the schema adds to the stored payload, and that differs in a second run. Each key is tested until it
 * passes once.
 */
export async function findUnstablePath(
  schema: StandardSchema,
  payload: unknown,
  output: object,
  runAgain: () => Promise<object>,
): Promise<string | undefined> {
  const stable = STABLE_KEYS.get(schema) ?? new Set();
  const nameOf = (path: string): string => path.slice(path.lastIndexOf('.') + 1);
  const untested = [...new Set(droppedKeys(output, payload))].filter((path) => !stable.has(nameOf(path)));
  if (untested.length === 0 || stable.size >= MOST_KEYS) return undefined;
  // A timestamp must differ every time, not only under load. A timer would never fire in a test with fake timers.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, CLOCK_TICK_MS);
  const again = await runAgain();
  const unstable = untested.find((path) => !isDeepStrictEqual(jsonAt(output, path), jsonAt(again, path)));
  if (unstable === undefined) STABLE_KEYS.set(schema, new Set([...stable, ...untested.map(nameOf)]));
  return unstable;
}

/** The JSON of the values at a path in which `*` stands for the items of an array. */
function jsonAt(root: unknown, path: string): unknown {
  const step = (values: unknown[], name: string): unknown[] =>
    name === '*' ? values.flat() : values.map((value) => memberAt(value, name));
  return jsonOf(() => path.split('.').reduce(step, [root]));
}
