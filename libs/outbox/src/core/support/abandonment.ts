import { setMaxListeners } from 'node:events';

// A call is asked to stop when its signal aborts. It is abandoned when the caller no longer waits for it. The same
// signal carries both, so that abandonment also reaches a transport that is wrapped by another.

const abandoned = new WeakSet<AbortSignal>();

export function abandon(signal: AbortSignal): void {
  abandoned.add(signal);
  signal.dispatchEvent(new Event('abandon'));
}

/** Settles as `work` does, or rejects with the signal's reason when the call is abandoned. Then it also calls `onAbandon`. */
export function unlessAbandoned<T>(work: () => Promise<T>, onAbandon: () => void, signal: AbortSignal): Promise<T> {
  if (abandoned.has(signal)) return Promise.reject(signal.reason);
  return new Promise((resolve, reject) => {
    // Keep the listener after `work` ends, because COMMIT or ROLLBACK can hang too. It is freed with the signal.
    setMaxListeners(0, signal);
    signal.addEventListener('abandon', () => {
      onAbandon();
      reject(signal.reason);
    });
    work().then(resolve, reject);
  });
}
