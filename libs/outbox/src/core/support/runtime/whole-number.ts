import { ConfigurationError } from '../errors/startup-errors.js';

/** Checks an option of a transport or server. @throws ConfigurationError unless it is a whole number within the bounds. */
export function requireWhole(
  transport: string,
  option: string,
  value: number,
  { min = 1, max = Number.MAX_SAFE_INTEGER }: { readonly min?: number; readonly max?: number } = {},
): number {
  if (isWholeBetween(value, min, max)) return value;
  const bounds = max === Number.MAX_SAFE_INTEGER ? `from ${min}` : `from ${min} to ${max}`;
  throw new ConfigurationError(`${transport}: "${option}" is ${value}; it must be a whole number ${bounds}.`);
}

/** Like `requireWhole`, with a default and the error message of the modules' options. */
export function wholeNumber(
  name: string,
  given: number | undefined,
  fallback: number,
  min: number,
  max: number,
): number {
  const value = given ?? fallback;
  if (!isWholeBetween(value, min, max)) {
    const shown = typeof value === 'string' ? `the string "${value}"` : String(value);
    throw new ConfigurationError(`${name} is ${shown}; it must be a whole number from ${min} to ${max}.`);
  }
  return value;
}

function isWholeBetween(value: number, min: number, max: number): boolean {
  return Number.isSafeInteger(value) && value >= min && value <= max;
}
