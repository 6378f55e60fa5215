/** The inbox rejects a deeper body, and copying it could exhaust the stack. */
const MAX_DEPTH = 1000;

/**
 * Copies what a handler receives, so that its changes do not reach a retry. Unlike structuredClone, it leaves buffers and
 * the class instances of a custom deserializer as they are.
 */
export function copyInput<T>(value: T, copies: Map<unknown, unknown> = new Map(), depth = 0): T {
  if (!isPlain(value) || depth > MAX_DEPTH) return value;
  if (!copies.has(value)) {
    const result = Array.isArray(value) ? [...value] : { ...value };
    copies.set(value, result);
    for (const key of Object.keys(value)) {
      const member: unknown = Reflect.get(value, key);
      if (isPlain(member)) Reflect.set(result, key, copyInput(member, copies, depth + 1));
    }
  }
  return copies.get(value) as T; // the copy of this value
}

function isPlain(value: unknown): value is object {
  return Array.isArray(value) || (value instanceof Object && Object.getPrototypeOf(value) === Object.prototype);
}
