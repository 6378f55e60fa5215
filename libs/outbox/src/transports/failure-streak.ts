/** This many failures in a row, of at least two events, open a circuit breaker. */
const FAILURES_TO_OPEN = 5;
const MOST_REMEMBERED = 10_000;

/**
 * Whom a failure is attributed to. `event`: the receiver has accepted others while this event kept failing. `receiver`:
 * different events have failed with no success in between. `undecided`: only this event has failed since the last success.
 */
export type Blame = 'event' | 'receiver' | 'undecided';

/** Distinguishes an outage from bad events, for failures that can mean either. */
export class FailureStreak {
  /** By event: the value of `successes` at its first and last failure, and its failures since the last success. */
  private readonly failedAt = new Map<
    string,
    { readonly first: number; readonly last: number; readonly times: number }
  >();
  private successes = 0;
  private failures = 0;
  private events = 0;
  /** Events in the streak that had not failed before it. */
  private newEvents = 0;

  /** Whether the receiver should get only probes. */
  get isOutage(): boolean {
    return this.events > 1 && this.failures >= FAILURES_TO_OPEN;
  }

  timesFailed(id: string): number {
    return this.failedAt.get(id)?.times ?? 1;
  }

  succeeded(): void {
    this.successes += 1;
    this.failures = 0;
    this.events = 0;
    this.newEvents = 0;
  }

  failed(id: string): Blame {
    const { first = this.successes, last, times = 0 } = this.failedAt.get(id) ?? {};
    this.failedAt.delete(id);
    this.failedAt.set(id, { first, last: this.successes, times: last === this.successes ? times + 1 : 1 });
    if (this.failedAt.size > MOST_REMEMBERED) this.failedAt.delete(this.failedAt.keys().next().value ?? id);
    this.failures += 1;
    if (last !== this.successes) this.events += 1;
    if (last === undefined) this.newEvents += 1;
    if (last !== undefined && last < this.successes) return 'event';
    // A few known bad events fail in a row whenever there is no other traffic.
    if (this.newEvents < 2 && this.successes - first >= this.events) return 'event';
    return this.events > 1 ? 'receiver' : 'undecided';
  }
}
