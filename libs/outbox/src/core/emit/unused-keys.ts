import { isDeepStrictEqual, types } from 'node:util';
import { copyJson, isComposite, isPlainObject } from '../event/json.js';
import { groupBy } from '../support/group-by.js';

interface Key {
  readonly path: readonly string[];
  /** The path without indexes, which all items of an array share. */
  readonly field: string;
}

/** Each trial runs the schema, and a dictionary can have any number of keys. */
const MOST_TRIALS = 100;

interface Schema {
  /** Resolves with the output, and rejects if the payload is not valid. */
  run(payload: unknown): Promise<unknown>;
  /** Whether a top-level key belongs to the event's class instead. */
  isOfClass(key: string): boolean;
}

/**
 * Removes the keys without which the schema gives the same output, such as those that a union strips. The input of a
 * transform stays. Returns the same object if it removes nothing, and runs the schema only if its output lacks a key.
 */
export async function withoutUnusedKeys(payload: unknown, output: unknown, schema: Schema): Promise<unknown> {
  const missing = missingKeys(payload, output, { path: [], field: '' }).filter(
    ({ path: [key = ''] }) => !schema.isOfClass(key),
  );
  if (missing.length === 0 || !isComparable(output)) return payload;
  const groups = groupBy(missing, ({ field }) => field);
  let result = payload;
  const remove = async (keys: readonly Key[]): Promise<boolean> => {
    const trial = without(result, keys);
    const isSame = isDeepStrictEqual(await schema.run(trial).catch(() => undefined), output);
    if (isSame) result = trial;
    return isSame;
  };
  if (groups.size > 1 && (await remove(missing))) return result;
  for (const keys of [...groups.values()].slice(0, MOST_TRIALS)) await remove(keys);
  return result;
}

/** The keys that the output lacks, and those below them. */
function missingKeys(json: unknown, output: unknown, { path, field }: Key): Key[] {
  if (!isComposite(json)) return [];
  return Object.entries(json).flatMap(([key, member]) => {
    const isKept = isComposite(output) && key in output;
    if (isKept && !isComposite(member)) return [];
    const own = { path: [...path, key], field: Array.isArray(json) ? field : `${field}.${key}` };
    const below = missingKeys(member, isKept ? output[key] : undefined, own);
    return isKept || Array.isArray(json) ? below : [own, ...below];
  });
}

function without(json: unknown, keys: readonly Key[]): unknown {
  const copy = copyJson(json);
  for (const { path } of keys) {
    const holder = path.slice(0, -1).reduce((value, key) => ownMember(value, key), copy);
    if (isComposite(holder)) Reflect.deleteProperty(holder, String(path.at(-1)));
  }
  return copy;
}

function ownMember(value: unknown, key: string): unknown {
  return isComposite(value) && Object.hasOwn(value, key) ? value[key] : undefined;
}

/** An instance of a class can keep a key's value in a `#private` field, which no comparison sees. */
function isComparable(output: unknown): boolean {
  return [...objectsIn(Object(output))].every(
    (one) => isPlainObject(one) || Array.isArray(one) || types.isDate(one) || types.isMap(one) || types.isSet(one),
  );
}

/** The object and all that it contains. It reads every member. */
export function objectsIn(root: object): ReadonlySet<object> {
  const found = new Set<object>([root]);
  for (const value of found) {
    const members = value instanceof Map || value instanceof Set ? value.values() : Object.values(value);
    for (const member of members) if (isComposite(member)) found.add(member);
  }
  return found;
}
