import { monotonicMs } from '../../support/timing.js';
import type { ClaimAnswer } from '../store/delivery-store.js';

/** A pause is checked this often at least, because another process or an operator may have ended it. */
const LONGEST_PAUSE_MS = 1000;

/** What the result of a claim, or the outcome of a probe, means for the next claim. */
export type NextClaim =
  /** Nothing else is due. */
  | { readonly kind: 'when-woken' }
  /** One more claim may find something. */
  | { readonly kind: 'at-once' }
  /** The claim was full. */
  | { readonly kind: 'backlog' }
  /** A receiver has recovered, a probe is free again, or the rate limit has been refunded. */
  | { readonly kind: 'resume' }
  | { readonly kind: 'back-off' | 'pause'; readonly ms: number };

export const WHEN_WOKEN: NextClaim = { kind: 'when-woken' };
export const AT_ONCE: NextClaim = { kind: 'at-once' };
export const RESUME: NextClaim = { kind: 'resume' };
const UNTIL_CHECKED: NextClaim = { kind: 'pause', ms: Number.POSITIVE_INFINITY };
/** A claim that met the locks of another dispatcher is repeated after 1 to 6 ms. */
const CONTENTION_WAIT_MS = 5;

/** What ClaimPlanner knows when the result of a claim arrives. */
export interface ClaimContext {
  /** The claim started at the front of the queue, so it cannot have skipped a due delivery. */
  readonly wasFullScan: boolean;
  /** The time of the next retry is known. Only a claim that finds nothing reports it. */
  readonly knowsNextRetry: boolean;
  /** This process has refunded part of the rate limit since it sent the claim. */
  readonly wasRateRefunded: boolean;
  /** This process has closed the circuit breaker or released its probe since it sent the claim. */
  readonly hasProbeEnded: boolean;
  /** A random number from 0 to 1 if a contended claim may be repeated; undefined after too many in a row. */
  readonly contentionJitter: number | undefined;
}

/** Decides from the result of a claim when the next one follows. next-claim.spec.ts lists every case in a table. */
export function nextClaim(result: ClaimAnswer, context: ClaimContext): NextClaim {
  switch (result.kind) {
    case 'claimed': {
      const { isProbe, lastUs, reaped } = result.claim;
      if (isProbe) return WHEN_WOKEN;
      if (lastUs !== undefined) return { kind: 'backlog' };
      return context.wasFullScan && context.knowsNextRetry && reaped.length === 0 ? WHEN_WOKEN : AT_ONCE;
    }
    case 'nothing':
      if (result.throttledMs !== undefined) {
        return context.wasRateRefunded ? AT_ONCE : { kind: 'back-off', ms: result.throttledMs };
      }
      if (context.wasFullScan) return WHEN_WOKEN;
      return result.isProbe ? UNTIL_CHECKED : AT_ONCE;
    case 'breaker-open':
      return context.hasProbeEnded ? AT_ONCE : { kind: 'pause', ms: result.resumeMs };
    case 'contended':
      if (result.madeProgress) return AT_ONCE;
      if (context.contentionJitter === undefined) return WHEN_WOKEN;
      return { kind: 'back-off', ms: 1 + context.contentionJitter * CONTENTION_WAIT_MS };
    case 'paused-by-hand':
      return UNTIL_CHECKED;
  }
}

type State = 'idle' | 'woken' | 'filling' | 'gathering' | 'backing-off' | 'paused' | 'stopped';

/**
 * Decides when a run claims.
 *
 * Idle:        nothing is known to be due. A wake-up, a poll, a retry time or an outcome that frees work leads to Woken.
 * Woken:       one claim starts as soon as the window has room, which leads back to Idle.
 * Filling:     the last claim was full, so claims start whenever the window has room. The first that is not full leads to
 *              Woken.
 * Gathering:   a batch listener waits for more events after a wake-up. A full claim ends the wait.
 * Backing off: something is due, but another dispatcher's locks, the rate limit or a failure delay the next claim.
 * Paused:      an operator, the circuit breaker or a missing connection keeps the run from claiming. `drain()` ends here.
 * Stopped:     no further claim starts. The run ends when every outcome is written.
 *
 * Gathering, Backing off and Paused last until `endsAt` and then lead to Woken, so they lose no wake-up.
 */
export class ClaimState {
  private state: State = 'woken';
  /** Monotonic time at which the current wait ends; infinite in the other states. */
  endsAt = Number.POSITIVE_INFINITY;

  get wantsClaim(): boolean {
    return this.state === 'woken' || this.state === 'filling';
  }

  get isIdle(): boolean {
    return this.state === 'idle';
  }

  /** Whether due deliveries are waiting only for a moment. */
  get isBackingOff(): boolean {
    return this.state === 'backing-off';
  }

  /** @param gatherMs how long to wait for further events first. */
  wake(gatherMs = 0): void {
    if (this.state !== 'idle') return;
    if (gatherMs > 0) this.enter('gathering', gatherMs);
    else this.enter('woken');
  }

  endGathering(): void {
    if (this.state === 'gathering') this.enter('woken');
  }

  tick(): void {
    if (this.endsAt <= monotonicMs()) this.enter('woken');
  }

  startClaim(): void {
    if (this.state === 'woken') this.enter('idle');
  }

  follow(next: NextClaim): void {
    const { state } = this;
    if (state === 'stopped') return;
    switch (next.kind) {
      case 'when-woken':
        // Wake-ups are ignored while filling, and this claim may have missed their events, so claim once more.
        if (state === 'filling') this.enter('woken');
        break;
      case 'at-once':
        if (state === 'idle' || state === 'filling') this.enter('woken');
        break;
      case 'backlog':
        if (state !== 'backing-off' && state !== 'paused') this.enter('filling');
        break;
      case 'resume':
        if (state === 'idle' || state === 'paused' || state === 'backing-off') this.enter('woken');
        break;
      case 'back-off':
        if (state !== 'paused') this.enter('backing-off', next.ms);
        break;
      case 'pause':
        this.enter('paused', Math.min(next.ms, LONGEST_PAUSE_MS));
        break;
    }
  }

  stop(): void {
    this.enter('stopped');
  }

  private enter(state: State, forMs = Number.POSITIVE_INFINITY): void {
    this.state = state;
    this.endsAt = monotonicMs() + forMs;
  }
}
