export type JsonObject = Record<string, unknown>;

export function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Also true for object literals of another realm, such as Jest's. */
export function isPlainObject(value: unknown): value is JsonObject {
  return isObject(value) && Object.getPrototypeOf(Object.getPrototypeOf(value) ?? value) === null;
}

/** The value at a path of member names; undefined if the path does not exist. */
export function memberAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((parent, name) => (isObject(parent) ? parent[name] : undefined), value);
}

/** Copies arrays and plain objects with every key, including `__proto__`. */
export function copyJson(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copyJson);
  if (!isPlainObject(value)) return value;
  const copy = { ...value };
  for (const key of Object.keys(copy)) copy[key] = copyJson(copy[key]);
  return copy;
}
