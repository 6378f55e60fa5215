import { ConfigurationError } from '../support/errors/startup-errors.js';

/** @throws ConfigurationError if the option is set and is not a function. */
export function optionalFunction<T>(name: string, value: T): T {
  if (value === undefined || typeof value === 'function') return value;
  throw new ConfigurationError(`"${name}" must be a function.`);
}
