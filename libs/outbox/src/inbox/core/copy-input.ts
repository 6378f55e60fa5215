/**
 * Copies what a handler receives, so that its changes do not reach a retry. Unlike structuredClone, it leaves buffers and
 * the class instances of a custom deserializer as they are.
 */
export function copyInput<T>(value: T, copies: Map<unknown, unknown> = new Map()): T {
  if (!isPlain(value)) return value;
  if (!copies.has(value)) {
    const result = Array.isArray(value) ? [...value] : { ...value };
    copies.set(value, result);
    for (const [key, member] of Object.entries(value)) Reflect.set(result, key, copyInput(member, copies));
  }
  return copies.get(value) as T; // the copy of this value
}

function isPlain(value: unknown): value is object {
  return Array.isArray(value) || (value instanceof Object && Object.getPrototypeOf(value) === Object.prototype);
}
