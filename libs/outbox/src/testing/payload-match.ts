/** Whether the JSON value `actual` has every property of `expected`. */
export function matchesPayload(actual: unknown, expected: unknown): boolean {
  const wanted = asJson(expected);
  if (typeof wanted !== 'object' || wanted === null) return Object.is(actual, wanted);
  if (typeof actual !== 'object' || actual === null || Array.isArray(actual) !== Array.isArray(wanted)) return false;
  if (Array.isArray(wanted) && Array.isArray(actual) && wanted.length !== actual.length) return false;
  const properties = actual as Readonly<Record<string, unknown>>;
  return Object.entries(wanted).every(([name, value]) =>
    matchesPayload(Object.hasOwn(properties, name) ? properties[name] : undefined, value),
  );
}

/** Applies `toJSON()`, as JSON.stringify does. */
function asJson(value: unknown): unknown {
  const hasJson = typeof value === 'object' && value !== null && 'toJSON' in value;
  return hasJson && typeof value.toJSON === 'function' ? value.toJSON() : value;
}
