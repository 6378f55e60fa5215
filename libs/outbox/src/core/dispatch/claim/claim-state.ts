import { monotonicMs } from '../../support/runtime/clock.js';

/** A pause is checked this often at least, because another process or an operator may have ended it. */
const LONGEST_PAUSE_MS = 1000;

/** What the answer to a claim, or the outcome of a probe, means for the next claim. */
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

  /** Ends a wait whose time is over. */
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
        // A wake-up while Filling leaves no trace, and this answer can be older than its event.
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
