import { setMaxListeners } from 'node:events';

// A call is asked to stop when its signal aborts. It is abandoned when the caller no longer waits for it. The same
// signal carries both, so that abandonment also reaches a transport that is wrapped by another.

export interface StatedLimit {
  /** PostgreSQL ends the listener's transaction after this idle time. A responsive process rolls it back earlier. */
  readonly idleLimitMs: number;
}

class CallState {
  abandoned: { readonly reason: unknown } | undefined;
  abandonment: AbortController | undefined;
  statedLimit: StatedLimit | undefined;
  /** Set when a shutdown has cut the call off: whether that has interrupted its work. */
  cutOff: boolean | undefined;
  commitCheck: (() => boolean) | undefined;
}

/** The state refers back to its signal, so as the value of a WeakMap it would make garbage collection slower. */
const STATE = Symbol('call');

function stateOf(signal: AbortSignal & { [STATE]?: CallState }): CallState {
  signal[STATE] ??= new CallState();
  return signal[STATE];
}

/** Notes that the call is abandoned at a time that the application has stated. Until then it is not stalled. */
export function markStatedLimit(signal: AbortSignal, limit: StatedLimit | undefined): void {
  if (limit !== undefined) stateOf(signal).statedLimit = limit;
}

export function statedLimitOf(signal: AbortSignal | undefined): StatedLimit | undefined {
  return signal && stateOf(signal).statedLimit;
}

/** Tells how to find out whether the listener of the running call has committed. Pass undefined when it returns. */
export function setCommitCheck(signal: AbortSignal, check: (() => boolean) | undefined): void {
  stateOf(signal).commitCheck = check;
}

/** True if the call is still running after its listener's commit, as in a callback. Abandoning it then undoes nothing. */
export function hasCommitted(signal: AbortSignal): boolean {
  return stateOf(signal).commitCheck?.() === true;
}

export function abandon(signal: AbortSignal, reason: unknown = signal.reason): void {
  const state = stateOf(signal);
  state.abandoned = { reason };
  state.abandonment?.abort(reason);
  signal.dispatchEvent(new Event('abandon'));
}

/** Returns a signal that aborts when the call is abandoned, and not when it is merely asked to stop. */
export function abandonmentOf(signal: AbortSignal): AbortSignal {
  const state = stateOf(signal);
  state.abandonment ??= new AbortController();
  if (state.abandoned !== undefined) state.abandonment.abort(state.abandoned.reason);
  return state.abandonment.signal;
}

/** Abandons a call at shutdown. Unlike at a time limit, a commit that has begun is left to finish. */
export function abandonRunningWork(signal: AbortSignal): void {
  const state = stateOf(signal);
  if (state.abandoned !== undefined) return;
  state.cutOff = false;
  abandon(signal);
}

/** True if `abandonRunningWork` has interrupted the work of the call, so that its failure is not the listener's fault. */
export function wasCutOff(signal: AbortSignal): boolean {
  return stateOf(signal).cutOff === true;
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
  const state = stateOf(signal);
  return new Promise((resolve, reject) => {
    const giveUp = (): void => {
      if (state.cutOff !== undefined) state.cutOff = true;
      reject(state.abandoned?.reason);
    };
    if (state.abandoned !== undefined) return giveUp();
    // Keep the listener after `work` ends, because COMMIT or ROLLBACK can hang too. It is freed with the signal.
    setMaxListeners(0, signal);
    signal.addEventListener('abandon', () => {
      if (state.cutOff !== undefined && isCommitting()) return;
      onAbandon();
      giveUp();
    });
    work().then(resolve, reject);
  });
}
