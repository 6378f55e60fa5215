import { isDeepStrictEqual, types } from 'node:util';
import { copyJson, isComposite, isPlainObject } from '../event/json.js';
import { groupBy } from '../support/group-by.js';
import { wallClockMs } from '../support/timing.js';

interface Key {
  readonly path: readonly string[];
  /** The path without indexes, which all items of an array or a large dictionary share. */
  readonly field: string;
}

/** Each trial runs the schema, and a dictionary can have any number of keys. */
const MOST_TRIALS = 100;

/** A schema that declares a key does not accept this as its value. */
const INVALID = Symbol('invalid');

interface Schema {
  /** Resolves with the output, and rejects if the payload is not valid. */
  run(payload: unknown): Promise<unknown>;
  /** Whether a top-level key belongs to the event's class instead. */
  isOfClass(key: string): boolean;
}

/**
 * Removes the keys without which the schema gives the same output, such as those that a union strips. Returns the same object
 * if it removes nothing, and runs the schema only if its output lacks a value.
 *
 * If the schema computes a value, every key that it declares stays: `priority > 5` is false for 3 as for no priority. The
 * same applies if it may have compared a time with the clock, because a handler runs it later.
 */
export async function withoutUnusedKeys(payload: unknown, output: unknown, schema: Schema): Promise<unknown> {
  const absent = missingKeys(payload, output, { path: [], field: '' });
  if (absent.length === 0 || !isComparable(output)) return payload;
  const lost = surplus(payload, output);
  const computes = (input: unknown): boolean => surplus(output, input).size > 0;
  const mayReadClock = valuesIn(payload).some((one) => isFuture(one) || (lost.has(one) && isTime(one)));
  // `.catch()` and `z.any()` declare a key although they accept every value.
  const keepsFuture = mayReadClock && computes(payload);
  const missing = absent.filter(({ path }) => {
    const values = valuesIn(path.reduce(ownMember, payload));
    if (schema.isOfClass(path[0] ?? '') || (keepsFuture && values.some(isFuture))) return false;
    return values.some((one) => lost.has(one));
  });
  const groups = groupBy(missing, ({ field }) => field);
  const isSame = async (trial: unknown): Promise<boolean> =>
    isDeepStrictEqual(await schema.run(trial).catch(() => undefined), output);
  let result = payload;
  const remove = async (keys: readonly Key[]): Promise<boolean> => {
    const trial = replaced(result, keys, undefined);
    const isUnused =
      (await isSame(trial)) && (!(mayReadClock || computes(trial)) || (await isSame(replaced(result, keys, INVALID))));
    if (isUnused) result = trial;
    return isUnused;
  };
  if (groups.size > 1 && (await remove(missing))) return result;
  for (const keys of [...groups.values()].slice(0, MOST_TRIALS)) await remove(keys);
  return result;
}

function isTime(value: unknown): value is string {
  return typeof value === 'string' && /^\d{4}-\d\d-\d\d(?:T|$)/.test(value);
}

function isFuture(value: unknown): boolean {
  return isTime(value) && Date.parse(value) > wallClockMs();
}

/** The keys that the output lacks, and those below them. */
function missingKeys(json: unknown, output: unknown, { path, field }: Key): Key[] {
  if (!isComposite(json)) return [];
  return Object.entries(json).flatMap(([key, member], _, { length }) => {
    const isKept = isComposite(output) && key in output;
    if (isKept && !isComposite(member)) return [];
    const own = { path: [...path, key], field: `${field}.${Array.isArray(json) || length > MOST_TRIALS ? '*' : key}` };
    const below = missingKeys(member, isKept ? output[key] : undefined, own);
    return isKept || Array.isArray(json) ? below : [own, ...below];
  });
}

/** A copy in which the keys have this value. Undefined removes them. */
function replaced(json: unknown, keys: readonly Key[], value: unknown): unknown {
  const copy = copyJson(json);
  for (const { path } of keys) {
    const holder = path.slice(0, -1).reduce(ownMember, copy);
    if (!isComposite(holder)) continue;
    if (value === undefined) Reflect.deleteProperty(holder, String(path.at(-1)));
    else Reflect.set(holder, String(path.at(-1)), value);
  }
  return copy;
}

/** The values that `one` has more often than `other`. */
function surplus(one: unknown, other: unknown): ReadonlySet<unknown> {
  const counts = new Map<unknown, number>();
  for (const value of valuesIn(one)) counts.set(value, (counts.get(value) ?? 0) + 1);
  for (const value of valuesIn(other)) counts.set(value, (counts.get(value) ?? 0) - 1);
  return new Set([...counts].flatMap(([value, count]) => (count > 0 ? [value] : [])));
}

/** The primitive values at any depth, with dates as in JSON. */
function valuesIn(root: unknown): unknown[] {
  return [...objectsIn([root])].flatMap((holder) =>
    types.isDate(holder) ? holder.toJSON() : membersOf(holder).filter((one) => one !== undefined && !isComposite(one)),
  );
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
  for (const value of found) for (const member of membersOf(value)) if (isComposite(member)) found.add(member);
  return found;
}

function membersOf(value: object): unknown[] {
  return value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
}
