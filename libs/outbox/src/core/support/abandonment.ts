import { setMaxListeners } from 'node:events';

// A call is asked to stop when its signal aborts. It is abandoned when the caller no longer waits for it. The same
// signal carries both, so that abandonment also reaches a transport that is wrapped by another.

const reasons = new WeakMap<AbortSignal, unknown>();
const statedLimits = new WeakMap<AbortSignal, StatedLimit>();
const commitChecks = new WeakMap<AbortSignal, () => boolean>();

export interface StatedLimit {
  /** PostgreSQL ends the listener's transaction after this idle time. A responsive process rolls it back earlier. */
  readonly idleLimitMs: number;
}

/** Notes that the call is abandoned at a time that the application has stated. Until then it is not stalled. */
export function markStatedLimit(signal: AbortSignal, limit: StatedLimit | undefined): void {
  if (limit !== undefined) statedLimits.set(signal, limit);
}

export function statedLimitOf(signal: AbortSignal | undefined): StatedLimit | undefined {
  return signal && statedLimits.get(signal);
}

/** Tells how to find out whether the listener of the running call has committed. Pass undefined when it returns. */
export function setCommitCheck(signal: AbortSignal, check: (() => boolean) | undefined): void {
  if (check === undefined) commitChecks.delete(signal);
  else commitChecks.set(signal, check);
}

/** True if the call is still running after its listener's commit, as in a callback. Abandoning it then undoes nothing. */
export function hasCommitted(signal: AbortSignal): boolean {
  return commitChecks.get(signal)?.() === true;
}

export function abandon(signal: AbortSignal, reason: unknown = signal.reason): void {
  reasons.set(signal, reason);
  signal.dispatchEvent(new Event('abandon'));
}

/** Settles as `work` does, or rejects with the reason when the call is abandoned. Then it also calls `onAbandon`. */
export function unlessAbandoned<T>(work: () => Promise<T>, onAbandon: () => void, signal: AbortSignal): Promise<T> {
  if (reasons.has(signal)) return Promise.reject(reasons.get(signal));
  return new Promise((resolve, reject) => {
    // Keep the listener after `work` ends, because COMMIT or ROLLBACK can hang too. It is freed with the signal.
    setMaxListeners(0, signal);
    signal.addEventListener('abandon', () => {
      onAbandon();
      reject(reasons.get(signal));
    });
    work().then(resolve, reject);
  });
}
