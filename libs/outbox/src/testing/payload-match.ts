/**
 * The expected properties of a payload, as JSON values (a Date is a string). Objects may have extra properties, arrays
 * must match item by item, and `undefined` requires a property to be absent.
 */
export type PayloadMatch<T extends object> = { readonly [Property in keyof T]?: unknown };

/** Whether `actual`, a JSON value, has at least what `expected` says. */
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

/** As JSON.stringify takes a value. */
function asJson(value: unknown): unknown {
  const hasJson = typeof value === 'object' && value !== null && 'toJSON' in value;
  return hasJson && typeof value.toJSON === 'function' ? value.toJSON() : value;
}
