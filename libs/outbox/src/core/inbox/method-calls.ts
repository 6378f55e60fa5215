import { defer, type Observable, tap } from 'rxjs';
import { ConfigurationError } from '../support/errors.js';

type Call = 'running' | 'returned' | { readonly error: unknown };

/**
 * The calls that the interceptors of a method make in one attempt. They run inside its transaction, so an interceptor that
 * retries the method or hides its error would commit some writes twice, or only half of them.
 */
export class MethodCalls {
  private readonly calls: Call[] = [];

  /** Each subscription to `method` is one call. */
  track(method: Observable<unknown>): Observable<unknown> {
    return defer(() => {
      const index = this.calls.push('running') - 1;
      const endWith = (call: Call): void => {
        this.calls[index] = call;
      };
      const onReturn = (): void => endWith('returned');
      return method.pipe(tap({ next: onReturn, complete: onReturn, error: (error: unknown) => endWith({ error }) }));
    });
  }

  /**
   * Without a transaction, only the last call counts: nothing can be rolled back, and a failure would repeat its effect.
   *
   * @throws the method's error; ConfigurationError if it is still running, or has run more than once.
   */
  requireSuccess(where: string, { hasTransaction }: { readonly hasTransaction: boolean }): void {
    const calls = hasTransaction ? this.calls : this.calls.slice(-1);
    for (const call of calls) if (typeof call === 'object') throw call.error;
    if (calls.length <= 1 && calls[0] !== 'running') return;
    const mistake = calls.length > 1 ? 'called it more than once' : 'did not wait for it';
    throw new ConfigurationError(
      `An interceptor of ${where} ${mistake}, so the attempt has failed. Move the interceptor from the method to its class.`,
    );
  }
}
