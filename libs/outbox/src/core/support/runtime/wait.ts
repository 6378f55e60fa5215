import { ConnectionError } from '../errors/runtime-errors.js';

/**
 * Resolves after `ms` or as soon as `signal` aborts, whichever is first; it never rejects. The caller aborts the signal
 * when it stops, so no timer outlives its owner.
 */
export function waitFor(ms: number, signal: AbortSignal): Promise<void> {
  if (signal.aborted) return Promise.resolve();
  return new Promise((resolve) => {
    const finish = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', finish);
      resolve();
    };
    const timer = setTimeout(finish, ms);
    signal.addEventListener('abort', finish, { once: true });
  });
}

/** Like `waitFor`, for a wait that is too short to need a signal. */
export function pause(ms: number): Promise<void> {
  return waitFor(ms, new AbortController().signal);
}

/**
 * Settles as `work` does, or rejects with a ConnectionError after `ms` or when `signal` aborts. It does not cancel
 * `work`, and ignores a late result.
 */
export function within<T>(ms: number, message: string, work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const giveUp = (): void => {
      forget();
      reject(new ConnectionError(message));
    };
    const timer = setTimeout(giveUp, ms);
    const forget = (): void => {
      clearTimeout(timer);
      signal.removeEventListener('abort', giveUp);
    };
    signal.addEventListener('abort', giveUp, { once: true });
    if (signal.aborted) giveUp();
    work.finally(forget).then(resolve, reject);
  });
}

/** Waits at most `ms` for `work`, which continues regardless. Returns whether it resolved in time. */
export function resolvesWithin(ms: number, work: Promise<unknown>): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(resolve, ms, false);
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

/** Settles as `work` does, or resolves with `otherwise()` as soon as `signal` aborts. It does not cancel `work`. */
export function untilAborted<T, U>(work: Promise<T>, signal: AbortSignal, otherwise: () => U): Promise<T | U> {
  return new Promise((resolve, reject) => {
    const abort = (): void => resolve(otherwise());
    const stopListening = (): void => signal.removeEventListener('abort', abort);
    signal.addEventListener('abort', abort, { once: true });
    work.then(stopListening, stopListening);
    work.then(resolve, reject);
    if (signal.aborted) abort();
  });
}
