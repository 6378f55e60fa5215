import { isDeepStrictEqual } from 'node:util';
import type { SchemaResult, StandardSchema } from '../event/event-schema.js';
import { copyJson, isComposite, isPlainObject, jsonOf } from '../event/json.js';
import { validateWithDates, withDeclaredDates } from '../event/validation/schema-dates.js';
import { shapeOf } from '../event/validation/schema-shape.js';
import { fallbacksOf } from './generated-values.js';

/** Returns valid JSON with the defaults that its schema's shape shows, or the same object if it lacks none. */
export async function withDefaults(schema: unknown, json: unknown): Promise<unknown> {
  if (!isComposite(json)) return json;
  const shape = shapeOf(schema, 'input');
  if (shape.kind === 'union') return changeByOption(Object(schema), Object(shape.options), json, withDefaults);
  if (shape.kind === 'lazy') {
    // A recursive value can be large, and each union in it would parse all that lies below.
    const { value } = await parse(Object(schema), json);
    return fallbacksOf(json, value).length > 0 ? withDefaults(shape.resolve(json), json) : json;
  }
  let result = json;
  const complete = async (key: string, member: unknown): Promise<void> => {
    const value = Object.hasOwn(json, key) ? await withDefaults(member, json[key]) : await defaultOf(Object(member));
    if (value === undefined || value === json[key]) return;
    if (result === json) result = Array.isArray(json) ? Object([...json]) : { ...json };
    result[key] = value;
  };
  if (shape.kind === 'array' && Array.isArray(json)) {
    for (const index of Object.keys(json)) await complete(index, shape.items);
  } else if (shape.kind === 'collection') {
    for (const key of Object.keys(json)) await complete(key, shape.memberAt(key));
  } else if (shape.kind === 'object' && isPlainObject(json)) {
    for (const [key, member] of Object.entries(Object(shape.members))) await complete(key, member);
  }
  return result;
}

/** Applies a change with the matching option of a union, unless the union would then choose another one. */
export async function changeByOption(
  union: StandardSchema,
  options: readonly StandardSchema[],
  json: unknown,
  change: (option: StandardSchema, json: unknown) => Promise<unknown>,
): Promise<unknown> {
  const option = await firstMatch(options, json);
  const completed = option === undefined ? json : await change(option, json);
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
export function parse(schema: StandardSchema, json: unknown): Promise<SchemaResult> {
  const validate = async (input: unknown) => {
    const result = schema['~standard'].validate(copyJson(input));
    return { ...(await result), isAsync: 'then' in result };
  };
  return validateWithDates(withDeclaredDates(schema, json, 'input'), validate).catch(() => ({ issues: [] }));
}
