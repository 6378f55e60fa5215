import { types } from 'node:util';
import { describeError } from '../support/errors/describe-error.js';
import { InvalidEventError } from '../support/errors/event-errors.js';

/**
 * Runs a function of the application that supplies an option.
 *
 * @throws InvalidEventError if it throws or returns a promise.
 */
export function runCallback<T>(name: string, callback: () => T): T {
  let value: T;
  try {
    value = callback();
  } catch (error) {
    throw new InvalidEventError(`${name} threw, so nothing was stored: ${describeError(error)}`, error);
  }
  if (!types.isPromise(value)) return value;
  value.catch(() => undefined); // an unhandled rejection would end the process
  throw new InvalidEventError(`${name} returned a promise, so nothing was stored. Return the value synchronously.`);
}
