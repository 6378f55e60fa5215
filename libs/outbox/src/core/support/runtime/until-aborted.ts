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
