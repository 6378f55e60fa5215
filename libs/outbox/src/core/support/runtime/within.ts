import { ConnectionError } from '../errors/runtime-errors.js';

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
