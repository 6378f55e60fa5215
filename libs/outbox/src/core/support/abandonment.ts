import { setMaxListeners } from 'node:events';

// A call is asked to stop when its signal aborts. It is abandoned when the caller no longer waits for it. The same
// signal carries both, so that abandonment also reaches a transport that is wrapped by another.

const reasons = new WeakMap<AbortSignal, unknown>();
const statedLimits = new WeakMap<AbortSignal, StatedLimit>();
/** For each call that a shutdown has cut off: whether that has interrupted its work. */
const cutOffs = new WeakMap<AbortSignal, boolean>();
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

/** Returns a signal that aborts when the call is abandoned, and not when it is merely asked to stop. */
export function abandonmentOf(signal: AbortSignal): AbortSignal {
  if (reasons.has(signal)) return AbortSignal.abort(reasons.get(signal));
  const abandonment = new AbortController();
  setMaxListeners(0, signal);
  signal.addEventListener('abandon', () => abandonment.abort(reasons.get(signal)));
  return abandonment.signal;
}

/** Abandons a call at shutdown. Unlike at a time limit, a commit that has begun is left to finish. */
export function abandonRunningWork(signal: AbortSignal): void {
  if (reasons.has(signal)) return;
  cutOffs.set(signal, false);
  abandon(signal);
}

/** True if `abandonRunningWork` has interrupted the work of the call, so that its failure is not the listener's fault. */
export function wasCutOff(signal: AbortSignal): boolean {
  return cutOffs.get(signal) === true;
}

/**
 * Settles as `work` does, or rejects with the reason when the call is abandoned. Then it also calls `onAbandon`.
 *
 * @param isCommitting see `abandonRunningWork`.
 */
export function unlessAbandoned<T>(
  work: () => Promise<T>,
  onAbandon: () => void,
  isCommitting: () => boolean,
  signal: AbortSignal,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const giveUp = (): void => {
      if (cutOffs.has(signal)) cutOffs.set(signal, true);
      reject(reasons.get(signal));
    };
    if (reasons.has(signal)) return giveUp();
    // Keep the listener after `work` ends, because COMMIT or ROLLBACK can hang too. It is freed with the signal.
    setMaxListeners(0, signal);
    signal.addEventListener('abandon', () => {
      if (cutOffs.has(signal) && isCommitting()) return;
      onAbandon();
      giveUp();
    });
    work().then(resolve, reject);
  });
}
