import { isGeneratorObject } from 'node:util/types';
import type { Observable } from 'rxjs';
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
  if (isObservable(result)) refuse('an Observable', 'Wait for it instead: return lastValueFrom(observable)');
  return result;
}

/**
 * Also true for another copy of rxjs. Unlike the function of rxjs, it does not read the value itself, because a proxy may throw,
 * and an automatic mock has every method.
 */
export function isObservable(value: unknown): value is Observable<unknown> {
  const prototype: object = Object.getPrototypeOf(Object(value)) ?? {};
  return 'subscribe' in prototype && 'lift' in prototype;
}
