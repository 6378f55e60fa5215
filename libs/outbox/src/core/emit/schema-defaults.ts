import { isDeepStrictEqual } from 'node:util';
import type { EventDefinition } from '../event/definition.js';
import type { SchemaResult, StandardSchema } from '../event/event-schema.js';
import { copyJson, isComposite, isPlainObject, jsonOf } from '../event/json.js';
import { validateWithDates, withDeclaredDates } from '../event/validation/schema-dates.js';
import { shapeOf } from '../event/validation/schema-shape.js';
import { shownPath } from '../event/validation/schema-warnings.js';
import { InvalidEventError } from '../support/errors.js';

/** For each event class, the paths of the fallbacks that had the same value in two runs. */
const STABLE_PATHS = new WeakMap<EventDefinition, ReadonlySet<string>>();
/** A dictionary can have new keys in every event. */
const MOST_PATHS = 100;
const CLOCK_TICK_MS = 2;

/** Returns valid JSON with the defaults that its schema's shape shows, or the same object if it lacks none. */
export async function withDefaults(schema: unknown, json: unknown): Promise<unknown> {
  if (!isComposite(json)) return json;
  const shape = shapeOf(schema, 'input');
  if (shape.kind === 'union') return withDefaultsOfUnion(Object(schema), Object(shape.options), json);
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

/** Leaves the defaults out if the union would no longer choose the same option. */
async function withDefaultsOfUnion(
  union: StandardSchema,
  options: readonly StandardSchema[],
  json: unknown,
): Promise<unknown> {
  const option = await firstMatch(options, json);
  const completed = option === undefined ? json : await withDefaults(option, json);
  if (completed === json) return json;
  const isSameChoice = (await firstMatch(options, completed)) === option && !(await parse(union, completed)).issues;
  return isSameChoice ? completed : json;
}

async function firstMatch(options: readonly StandardSchema[], json: unknown): Promise<StandardSchema | undefined> {
  for (const option of options) if (!(await parse(option, json)).issues) return option;
  return undefined;
}

/** Undefined if the field has no default, or one that it would change if it were stored. */
async function defaultOf(field: StandardSchema): Promise<unknown> {
  const { value, issues } = await parse(field, undefined);
  const json = issues || value === undefined ? undefined : jsonOf(() => value);
  const stored = json === undefined ? undefined : await parse(field, json);
  return stored !== undefined && !stored.issues && isDeepStrictEqual(stored.value, value) ? json : undefined;
}

/** A part of a schema may throw on a value that the whole would not give it. */
function parse(schema: StandardSchema, json: unknown): Promise<SchemaResult> {
  const validate = async (input: unknown) => {
    const result = schema['~standard'].validate(copyJson(input));
    return { ...(await result), isAsync: 'then' in result };
  };
  return validateWithDates(withDeclaredDates(schema, json, 'input'), validate).catch(() => ({ issues: [] }));
}

/** The values that a handler gets where the JSON has null or nothing. In a path, `*` stands for the items of an array. */
export function fallbacksOf(json: unknown, output: unknown, path = ''): [path: string, value: unknown][] {
  if (output == null) return [];
  if (json == null) return [[path.slice(1), output]];
  if (!isComposite(json) || !isComposite(output)) return [];
  // What toJSON() leaves out is left out on purpose.
  return Object.keys('toJSON' in output ? json : output).flatMap((key) =>
    fallbacksOf(json[key], output[key], `${path}.${Array.isArray(output) ? '*' : key}`),
  );
}

/** @throws InvalidEventError if a fallback differs in a second run. Each path is tested until it passes once. */
export async function refuseUnstableFallbacks(
  definition: EventDefinition,
  json: unknown,
  output: unknown,
  runAgain: () => unknown,
): Promise<void> {
  const stable = STABLE_PATHS.get(definition) ?? new Set();
  const fallbacks = fallbacksOf(json, output);
  if (fallbacks.every(([path]) => stable.has(path))) return;
  const isFull = stable.size >= MOST_PATHS;
  // A timestamp must differ every time, not only under load. A timer would never fire in a test with fake timers.
  if (!isFull) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, CLOCK_TICK_MS);
  const again = fallbacksOf(json, await runAgain());
  for (const [index, [path, value]] of fallbacks.entries()) {
    if (
      isDeepStrictEqual(
        jsonOf(() => value),
        jsonOf(() => again[index]?.[1]),
      )
    )
      continue;
    throw new InvalidEventError(
      `event ${definition.type} is not valid: each handler would get another value for ${shownPath(definition, path)}. Nothing was stored. Emit that value, instead of generating it in the schema or class.`,
    );
  }
  if (!isFull) STABLE_PATHS.set(definition, new Set([...stable, ...fallbacks.map(([path]) => path)]));
}
