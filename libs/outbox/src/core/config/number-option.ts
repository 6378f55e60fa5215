import { ConfigurationError } from '../support/errors/startup-errors.js';

/** @throws ConfigurationError naming the option when the value is no whole number within the bounds. */
export function wholeNumber(
  name: string,
  given: number | undefined,
  fallback: number,
  min: number,
  max: number,
): number {
  const value = given ?? fallback;
  if (!Number.isSafeInteger(value) || value < min || value > max) {
    const shown = typeof value === 'string' ? `the string "${value}"` : String(value);
    throw new ConfigurationError(`${name} is ${shown}; it must be a whole number from ${min} to ${max}.`);
  }
  return value;
}
