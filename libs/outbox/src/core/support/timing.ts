import { performance as nodePerformance } from 'node:perf_hooks';

/** A monotonic clock, for deadlines and durations within this process. */
export function monotonicMs(): number {
  return performance.now();
}

/** A clock that runs only while the event loop is working. Fake timers can replace the global `performance`, which then lacks it. */
export function busyMs(): number {
  return nodePerformance.eventLoopUtilization().active;
}

/** Never use it for leases, ordering or retention, which rely on the database's clock. */
export function wallClockMs(): number {
  return Date.now();
}

export const HOUR_MS = 3_600_000;
export const DAY_MS = 24 * HOUR_MS;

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

/** Like `work.finally(callback)`, with one promise instead of three. Each costs time while an AsyncLocalStorage is in use. */
export function whenSettled<T>(work: Promise<T>, callback: () => void): Promise<T> {
  return work.then(
    (value) => {
      callback();
      return value;
    },
    (error: unknown) => {
      callback();
      throw error;
    },
  );
}

const abortCallbacks = new WeakMap<AbortSignal, Set<() => void>>();

/**
 * Calls back when a long-lived signal aborts. The callbacks share one listener, because Node searches all listeners of a
 * signal to add or remove one.
 *
 * @returns a function that removes the callback.
 */
export function onAbort(signal: AbortSignal, callback: () => void): () => void {
  const known = abortCallbacks.get(signal);
  const callbacks = known ?? new Set();
  if (known === undefined) {
    abortCallbacks.set(signal, callbacks);
    signal.addEventListener('abort', () => {
      for (const waiting of callbacks) waiting();
    });
  }
  callbacks.add(callback);
  return () => callbacks.delete(callback);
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

/** Uniform in [0, 1). The only source of randomness, so that a test can replace it. */
export type Random = () => number;

export const systemRandom: Random = () => Math.random();

/**
 * Full jitter: uniform in 0 to min(cap, base × 2^attempt) ms, so that calls that failed together are not retried
 * together (AWS Architecture Blog, "Exponential Backoff And Jitter").
 */
export function fullJitterMs(attempt: number, baseMs: number, capMs: number, random: Random): number {
  return random() * Math.min(capMs, baseMs * 2 ** Math.min(attempt, 40));
}

/** A random time between half of `ms` and `ms`. */
export function halfJitterMs(ms: number, random: Random): number {
  return ms * (0.5 + random() / 2);
}
