/** The destination acknowledged the event, or is already in the state that the event asks for. */
export interface Delivered {
  readonly kind: 'delivered';
  /** The destination reported a duplicate. */
  readonly duplicate?: boolean;
}

/**
 * A transient failure, retried after a backoff. It spends an attempt; after the last one the event becomes a dead
 * letter.
 */
export interface Retry {
  readonly kind: 'retry';
  readonly error: string;
  /** The original error, for hooks. It is never stored or logged. */
  readonly cause?: unknown;
  /**
   * Set it for a failure that an outage could also cause, such as a timeout or a 502. When different events fail this way
   * in a row, their attempts are refunded and the circuit breaker opens.
   */
  readonly mayBeOutage?: boolean;
}

/** Defers the event by `delayMs` of database time. It spends no attempt, but has an age limit. */
export interface Defer {
  readonly kind: 'defer';
  readonly reason: string;
  readonly delayMs: number;
}

/** A permanent failure, which makes the event a dead letter immediately. */
export interface Dead {
  readonly kind: 'dead';
  readonly error: string;
  /** The original error, for hooks. It is never stored or logged. */
  readonly cause?: unknown;
}

/** The destination as a whole cannot be reached. It opens the circuit breaker, spends no attempt and has no age limit. */
export interface Unreachable {
  readonly kind: 'unreachable';
  readonly error: string;
  /** The original error, for hooks. It is never stored or logged. */
  readonly cause?: unknown;
}

/**
 * The event was not attempted, because an earlier event of the same aggregate was not delivered, or time ran out. It
 * spends no attempt.
 */
export interface Held {
  readonly kind: 'held';
}

/** The result of publishing one event. */
export type PublishOutcome = Delivered | Retry | Defer | Dead | Unreachable | Held;

export const delivered: Delivered = { kind: 'delivered' };
export const held: Held = { kind: 'held' };

/** Adds the original error. Like that of an Error it is not enumerable, because a client's error can contain secrets. */
export function withCause<const Outcome extends PublishOutcome>(outcome: Outcome, cause: unknown): Outcome {
  return Object.defineProperty({ ...outcome }, 'cause', { value: cause, enumerable: false });
}
