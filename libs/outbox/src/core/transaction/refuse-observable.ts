import { Observable } from 'rxjs';
import { ConfigurationError } from '../support/errors.js';

/**
 * Returns the result of a managed transaction's function.
 *
 * @throws ConfigurationError for an Observable, whose work would start only after the commit.
 */
export function refuseObservable<T>(name: string, result: T): T {
  // isObservable() would read properties, for which a proxy may throw.
  if (!(result instanceof Observable)) return result;
  throw new ConfigurationError(
    `${name} returned an Observable, whose work would run after the commit, so its transaction is rolled back. Wait for it instead: return lastValueFrom(observable).`,
  );
}
