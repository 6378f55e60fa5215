import { ConnectionError } from './errors.js';
import { onAbort } from './timing.js';

/**
 * Settles as `work` does, or rejects with a ConnectionError after `ms` or when `signal` aborts. It does not cancel
 * `work`, and ignores a late result.
 */
export function within<T>(ms: number, message: string, work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const fail = (error: unknown): void => {
      forget();
      reject(error);
    };
    const giveUp = (): void => fail(new ConnectionError(message));
    const timer = setTimeout(giveUp, ms);
    const stopListening = onAbort(signal, giveUp);
    const forget = (): void => {
      clearTimeout(timer);
      stopListening();
    };
    if (signal.aborted) giveUp();
    work.then((value) => {
      forget();
      resolve(value);
    }, fail);
  });
}

/** Waits at most `ms` for `work`, which continues regardless. Returns whether it resolved in time. */
export function resolvesWithin(
  ms: number,
  work: Promise<unknown>,
  options?: { readonly ref?: boolean },
): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => resolve(false), ms);
    if (options?.ref === false) timer.unref();
    work.then(
      () => {
        clearTimeout(timer);
        resolve(true);
      },
      (error: unknown) => {
        clearTimeout(timer);
        reject(error);
      },
    );
  });
}

/** Settles as `work` does, or rejects after `timeoutMs` or when `signal` aborts. The caller cancels the work. */
export function withDeadline<T>(
  peer: string,
  timeoutMs: number,
  work: Promise<T>,
  signal: AbortSignal = new AbortController().signal,
): Promise<T> {
  return within(timeoutMs, `${peer} did not respond within ${timeoutMs} ms.`, work, signal);
}
