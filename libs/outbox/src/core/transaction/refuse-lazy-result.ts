import { isGeneratorObject } from 'node:util/types';
import { ConfigurationError } from '../support/errors.js';

/**
 * Returns the result of a managed transaction's function.
 *
 * @throws ConfigurationError for an Observable or a generator, whose work would start only after the commit.
 */
export function refuseLazyResult<T>(name: string, result: T): T {
  const refuse = (what: string, step: string): never => {
    throw new ConfigurationError(
      `${name} returned ${what}, whose work would run after the commit, so its transaction is rolled back. ${step}.`,
    );
  };
  if (isGeneratorObject(result)) refuse('a generator', 'Iterate it inside the transaction, and return an array');
  // A package may have its own copy of rxjs. The result itself is not read, because a proxy may throw.
  const prototype: object = Object.getPrototypeOf(Object(result)) ?? {};
  if ('subscribe' in prototype && 'lift' in prototype) {
    refuse('an Observable', 'Wait for it instead: return lastValueFrom(observable)');
  }
  return result;
}
