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
