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
  const value = plainCopy(payload, name, '', { name, maxBytes, ancestors: new Set(), leastBytes: 0 });
  const text = JSON.stringify(value);
  if (text === undefined) throw new UnserializablePayloadError(name, 'undefined is not a JSON value. Emit an object.');
  const bytes = Buffer.byteLength(text, 'utf8');
  if (bytes > maxBytes) throw new LimitExceededError(name, bytes, maxBytes, 'bytes');
  return { text, bytes, value };
}

/** Like `toPayloadJson`, but refuses lone surrogates in values too, because a header can be an id. */
export function toHeadersJson(headers: Readonly<Record<string, string>>, maxBytes: number): PayloadJson {
  const json = toPayloadJson(headers, maxBytes, 'headers');
  for (const [name, value] of Object.entries(headers)) requireStorableText(value, pathOf('headers', name));
  return json;
}

function countBytes(copying: Copying, bytes: number): void {
  copying.leastBytes += bytes;
  const { name, leastBytes, maxBytes } = copying;
  if (leastBytes > maxBytes) throw new LimitExceededError(name, leastBytes, maxBytes, 'bytes or more');
}

function plainCopy(value: unknown, path: string, key: string, copying: Copying): unknown {
  countBytes(copying, typeof value === 'string' ? value.length + 1 : 1);
  switch (typeof value) {
    case 'string':
      return requireStorableText(value.toWellFormed(), path);
    case 'number':
      if (!Number.isFinite(value))
        throw new UnserializablePayloadError(path, `${value} would become null in JSON. Emit a finite number or null.`);
      return value;
    case 'boolean':
      return value;
    case 'undefined':
      throw new UnserializablePayloadError(path, 'undefined would become null or vanish in JSON. Emit null.');
    case 'bigint':
      throw new UnserializablePayloadError(path, 'BigInt has no JSON form. Emit it as a string.');
    case 'object':
      return value === null ? null : copyObject(value, path, key, copying);
    default:
      throw new UnserializablePayloadError(path, `a ${typeof value} has no JSON form. Remove it.`);
  }
}

function copyObject(value: object, path: string, key: string, copying: Copying): unknown {
  const { ancestors } = copying;
  if (ancestors.has(value)) throw circularReference(path);
  // The toJSON() of a Buffer allocates an array with an item for each byte.
  if (ArrayBuffer.isView(value) && value.byteLength > copying.maxBytes) countBytes(copying, value.byteLength);
  if (ancestors.size >= MAX_DEPTH)
    throw new UnserializablePayloadError(
      `${path.slice(0, 100)}…`,
      `nested deeper than ${MAX_DEPTH} levels. Flatten it.`,
    );
  if (guarded(path, () => value instanceof Date && Number.isNaN(value.getTime()))) {
    throw new UnserializablePayloadError(path, 'an invalid Date would become null in JSON. Emit a valid one or null.');
  }
  ancestors.add(value);
  try {
    const toJson = readMember(value, 'toJSON', path);
    if (typeof toJson === 'function') {
      const replaced: unknown = guarded(path, () => toJson.call(value, key));
      if (typeof replaced !== 'object' || replaced === null) return plainCopy(replaced, path, key, copying);
      if (replaced !== value && ancestors.has(replaced)) throw circularReference(path);
      refuseExcluded(value, replaced);
      // Like JSON.stringify, call toJSON only once: it may return another instance of the same class.
      return copyMembers(replaced, path, copying);
    }
    return copyMembers(value, path, copying);
  } finally {
    ancestors.delete(value);
  }
}

function copyMembers(value: object, path: string, copying: Copying): unknown {
  if (guarded(path, () => Array.isArray(value))) return copyItems(value as readonly unknown[], path, copying);
  const kind = guarded(path, () => Object.prototype.toString.call(value));
  if (kind !== '[object Object]') {
    throw new UnserializablePayloadError(
      path,
      `${kind.slice(8, -1)} would lose its content in JSON. Emit plain objects and arrays.`,
    );
  }
  const copy: Record<string, unknown> = {};
  for (const key of guarded(path, () => Object.keys(value))) {
    const memberPath = pathOf(path, key);
    const member = readMember(value, key, memberPath);
    if (member === undefined) continue;
    countBytes(copying, key.length + 3);
    requireStorableText(key, memberPath);
    const copied = plainCopy(member, memberPath, key, copying);
    // An assignment is faster, but it would call an inherited setter, such as that of "__proto__".
    if (key in copy) Object.defineProperty(copy, key, { value: copied, enumerable: true });
    else copy[key] = copied;
  }
  refuseExcluded(value, value);
  return copy;
}

function pathOf(parent: string, key: string): string {
  return /^[\p{ID_Start}_$][\p{ID_Continue}$]*$/u.test(key) ? `${parent}.${key}` : `${parent}[${JSON.stringify(key)}]`;
}

function copyItems(items: readonly unknown[], path: string, copying: Copying): unknown[] {
  const copy: unknown[] = [];
  for (let index = 0; index < items.length; index += 1) {
    const itemPath = `${path}[${index}]`;
    copy.push(plainCopy(readMember(items, index, itemPath), itemPath, String(index), copying));
  }
  return copy;
}

function circularReference(path: string): UnserializablePayloadError {
  return new UnserializablePayloadError(path, 'circular reference. Emit a tree of plain values.');
}

function requireStorableText(text: string, path: string): string {
  if (text.includes('\u0000'))
    throw new UnserializablePayloadError(path, 'contains the NUL character, which PostgreSQL cannot store. Remove it.');
  if (!text.isWellFormed())
    throw new UnserializablePayloadError(
      path,
      'contains a lone surrogate, which is not valid Unicode. Use toWellFormed() on it.',
    );
  return text;
}

function readMember(holder: object, key: string | number, path: string): unknown {
  return guarded(path, () => (holder as Record<string | number, unknown>)[key]);
}

function guarded<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw new UnserializablePayloadError(path, 'reading the value threw an error. See the cause.', error);
  }
}
