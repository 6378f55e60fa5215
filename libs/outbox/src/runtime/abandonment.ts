// A call is asked to stop when its signal aborts. It is abandoned when the caller no longer waits for it. The same signal
// carries both, so that the second also passes through a transport that wraps another.

const abandoned = new WeakSet<AbortSignal>();

export function abandon(signal: AbortSignal): void {
  abandoned.add(signal);
  signal.dispatchEvent(new Event('abandon'));
}

/** Settles as `work` does. If the call is abandoned first, calls `cleanUp` and rejects with the signal's reason. */
export function unlessAbandoned<T>(work: () => Promise<T>, cleanUp: () => void, signal: AbortSignal): Promise<T> {
  if (abandoned.has(signal)) return Promise.reject(signal.reason);
  return new Promise((resolve, reject) => {
    const onAbandon = (): void => {
      cleanUp();
      reject(signal.reason);
    };
    signal.addEventListener('abandon', onAbandon, { once: true });
    work()
      .then(resolve, reject)
      .then(() => signal.removeEventListener('abandon', onAbandon));
  });
}
