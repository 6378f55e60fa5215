import { isRegExp } from 'node:util/types';

/** An asymmetric matcher of Jest or Vitest, such as `expect.any(String)`. */
interface Matcher {
  asymmetricMatch(actual: unknown): boolean;
  toAsymmetricMatcher?(): string;
  readonly sample?: unknown;
}

/** Whether the JSON value `actual` has every property of `expected`. */
export function matchesPayload(actual: unknown, expected: unknown): boolean {
  if (isMatcher(expected)) return expected.asymmetricMatch(actual);
  const wanted = asJson(expected);
  if (typeof wanted !== 'object' || wanted === null) return Object.is(actual, wanted);
  if (typeof actual !== 'object' || actual === null || Array.isArray(actual) !== Array.isArray(wanted)) return false;
  if (Array.isArray(wanted) && Array.isArray(actual) && wanted.length !== actual.length) return false;
  const properties = actual as Readonly<Record<string, unknown>>;
  return Object.entries(wanted).every(([name, value]) =>
    Object.hasOwn(properties, name)
      ? matchesPayload(properties[name], value)
      : !isMatcher(value) && asJson(value) === undefined,
  );
}

/** The expected value as JSON, in which a matcher has its name. */
export function describeExpected(expected: unknown): string {
  if (isMatcher(expected))
    return expected.toAsymmetricMatcher?.() ?? `${expected} ${describeExpected(expected.sample)}`;
  const wanted = asJson(expected);
  if (typeof wanted === 'string') return JSON.stringify(wanted);
  if (typeof wanted !== 'object' || wanted === null || isRegExp(wanted)) return String(wanted);
  if (Array.isArray(wanted)) return `[${wanted.map(describeExpected)}]`;
  return `{${Object.entries(wanted).map(([name, value]) => `${JSON.stringify(name)}:${describeExpected(value)}`)}}`;
}

function isMatcher(value: unknown): value is Matcher {
  return typeof Object(value).asymmetricMatch === 'function';
}

/** Applies `toJSON()`, as JSON.stringify does. */
function asJson(value: unknown): unknown {
  const hasJson = typeof value === 'object' && value !== null && 'toJSON' in value;
  return hasJson && typeof value.toJSON === 'function' ? value.toJSON() : value;
}
