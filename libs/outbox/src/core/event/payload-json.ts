import { LimitExceededError, UnserializablePayloadError } from '../support/errors.js';
import { refuseExcluded } from './excluded-properties.js';

/** Deeper values would exhaust the stack of this process, at about 1,300 levels, or that of a consumer. */
export const MAX_DEPTH = 500;

/** JSON text of a payload and its size as UTF-8. */
interface PayloadJson {
  readonly text: string;
  readonly bytes: number;
  /** What parsing the text would return. */
  readonly value: unknown;
}

/** The state of one copy. */
interface Copying {
  readonly name: string;
  readonly maxBytes: number;
  readonly ancestors: Set<object>;
  /** The keys that lead to the value that is being copied. */
  readonly keys: (string | number)[];
  /** The JSON of what has been copied has at least this size. */
  leastBytes: number;
}

/**
 * Turns a payload into JSON and rejects values that JSON would silently change or drop, or that jsonb cannot store.
 *
 * Follows JSON.stringify for `toJSON` (so a valid Date becomes ISO text) and leaves out object properties that are
 * `undefined`, which is what an absent optional field is. Refuses: BigInt, symbols, functions, NaN and infinities,
 * `undefined` inside an array, Map, Set, Error, RegExp and other built-in objects, invalid dates, circular references,
 * NUL (PostgreSQL 22P05), lone surrogates in keys, getters that throw, more than 500 levels, properties with `@Exclude()`.
 * In a string value, a lone surrogate becomes U+FFFD, as it does when node-postgres writes a text column.
 *
 * @param name what the value is called in errors, the root of the path.
 * @throws UnserializablePayloadError with the path of the offending value.
 * @throws LimitExceededError above `maxBytes`, before much more than that has been copied.
 */
export function toPayloadJson(payload: unknown, maxBytes: number, name = 'payload'): PayloadJson {
  const value = copyOrRefuse(payload, { name, maxBytes, ancestors: new Set(), keys: [], leastBytes: 0 });
  const text = JSON.stringify(value);
  if (text === undefined) throw new UnserializablePayloadError(name, 'undefined is not a JSON value. Emit an object.');
  const bytes = Buffer.byteLength(text, 'utf8');
  if (bytes > maxBytes) throw new LimitExceededError(name, bytes, maxBytes, 'bytes');
  return { text, bytes, value };
}

/** Like `toPayloadJson`, but refuses lone surrogates in values too, because a header can be an id. */
export function toHeadersJson(headers: Readonly<Record<string, string>>, maxBytes: number): PayloadJson {
  const json = toPayloadJson(headers, maxBytes, 'headers');
  for (const [name, value] of Object.entries(headers)) requireStorableText(value, { name: 'headers', keys: [name] });
  return json;
}

function countBytes(copying: Copying, bytes: number): void {
  copying.leastBytes += bytes;
  const { name, leastBytes, maxBytes } = copying;
  if (leastBytes > maxBytes) throw new LimitExceededError(name, leastBytes, maxBytes, 'bytes or more');
}

function copyOrRefuse(payload: unknown, copying: Copying): unknown {
  try {
    return plainCopy(payload, copying);
  } catch (error) {
    if (error instanceof UnserializablePayloadError || error instanceof LimitExceededError) throw error;
    throw new UnserializablePayloadError(pathOf(copying), 'reading the value threw an error. See the cause.', error);
  }
}

function plainCopy(value: unknown, copying: Copying): unknown {
  countBytes(copying, typeof value === 'string' ? value.length + 1 : 1);
  switch (typeof value) {
    case 'string':
      return requireStorableText(value.toWellFormed(), copying);
    case 'number':
      if (!Number.isFinite(value))
        throw refusal(copying, `${value} would become null in JSON. Emit a finite number or null.`);
      return value;
    case 'boolean':
      return value;
    case 'undefined':
      throw refusal(copying, 'undefined would become null or vanish in JSON. Emit null.');
    case 'bigint':
      throw refusal(copying, 'BigInt has no JSON form. Emit it as a string.');
    case 'object':
      return value === null ? null : copyObject(value, copying);
    default:
      throw refusal(copying, `a ${typeof value} has no JSON form. Remove it.`);
  }
}

function copyObject(value: object, copying: Copying): unknown {
  const { ancestors } = copying;
  if (ancestors.has(value)) throw circularReference(copying);
  // The toJSON() of a Buffer allocates an array with an item for each byte.
  if (ArrayBuffer.isView(value) && value.byteLength > copying.maxBytes) countBytes(copying, value.byteLength);
  if (ancestors.size >= MAX_DEPTH)
    throw new UnserializablePayloadError(
      `${pathOf(copying).slice(0, 100)}…`,
      `nested deeper than ${MAX_DEPTH} levels. Flatten it.`,
    );
  if (value instanceof Date && Number.isNaN(value.getTime())) {
    throw refusal(copying, 'an invalid Date would become null in JSON. Emit a valid one or null.');
  }
  ancestors.add(value);
  try {
    const { toJSON } = value as { toJSON?: unknown };
    if (typeof toJSON === 'function') {
      const replaced: unknown = toJSON.call(value, String(copying.keys.at(-1) ?? ''));
      if (typeof replaced !== 'object' || replaced === null) return plainCopy(replaced, copying);
      if (replaced !== value && ancestors.has(replaced)) throw circularReference(copying);
      refuseExcluded(value, replaced);
      // Like JSON.stringify, call toJSON only once: it may return another instance of the same class.
      return copyMembers(replaced, copying);
    }
    return copyMembers(value, copying);
  } finally {
    ancestors.delete(value);
  }
}

function copyMembers(value: object, copying: Copying): unknown {
  if (Array.isArray(value)) return copyItems(value, copying);
  const kind = Object.prototype.toString.call(value);
  if (kind !== '[object Object]') {
    throw refusal(copying, `${kind.slice(8, -1)} would lose its content in JSON. Emit plain objects and arrays.`);
  }
  const copy: Record<string, unknown> = {};
  for (const key of Object.keys(value)) {
    copying.keys.push(key);
    const member = (value as Record<string, unknown>)[key];
    if (member !== undefined) {
      countBytes(copying, key.length + 3);
      requireStorableText(key, copying);
      const copied = plainCopy(member, copying);
      // An assignment is faster, but it would call an inherited setter, such as that of "__proto__".
      if (key in copy) Object.defineProperty(copy, key, { value: copied, enumerable: true });
      else copy[key] = copied;
    }
    copying.keys.pop();
  }
  refuseExcluded(value, value);
  return copy;
}

function copyItems(items: readonly unknown[], copying: Copying): unknown[] {
  const copy: unknown[] = [];
  for (let index = 0; index < items.length; index += 1) {
    copying.keys.push(index);
    copy.push(plainCopy(items[index], copying));
    copying.keys.pop();
  }
  return copy;
}

type Place = Pick<Copying, 'name' | 'keys'>;

function pathOf({ name, keys }: Place): string {
  const steps = keys.map((key) =>
    /^[\p{ID_Start}_$][\p{ID_Continue}$]*$/u.test(String(key)) ? `.${key}` : `[${JSON.stringify(key)}]`,
  );
  return name + steps.join('');
}

function refusal(place: Place, reason: string): UnserializablePayloadError {
  return new UnserializablePayloadError(pathOf(place), reason);
}

function circularReference(place: Place): UnserializablePayloadError {
  return refusal(place, 'circular reference. Emit a tree of plain values.');
}

function requireStorableText(text: string, place: Place): string {
  if (text.includes('\u0000'))
    throw refusal(place, 'contains the NUL character, which PostgreSQL cannot store. Remove it.');
  if (!text.isWellFormed())
    throw refusal(place, 'contains a lone surrogate, which is not valid Unicode. Use toWellFormed() on it.');
  return text;
}
