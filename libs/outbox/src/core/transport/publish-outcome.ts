import { DestinationUnavailableError, NonRetryableError, RetryLaterError } from '../support/errors.js';
import { describeErrorInDetail } from '../support/log-text.js';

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
   * Set it for a failure that an outage could also cause, such as a timeout or a 502. After five in a row, the
   * receiver is reported as down.
   */
  readonly mayBeOutage?: boolean;
  /** The event waits at least this long, even if its backoff is shorter. Other events do not wait. */
  readonly retryAfterMs?: number;
}

/** Defers the event by `delayMs` of database time. It spends no attempt, but has an age limit. */
export interface Defer {
  readonly kind: 'defer';
  readonly reason: string;
  readonly delayMs: number;
  /**
   * Set it if the receiver wants no event at all during `delayMs`, as with `Retry-After`. For a transport without endpoints,
   * both values mean the destination. The wait then counts as an outage. Default: only this event waits.
   */
  readonly scope?: 'endpoint' | 'host';
}

/** A permanent failure, which makes the event a dead letter immediately. */
export interface Dead {
  readonly kind: 'dead';
  readonly error: string;
  /** Set if the receiver has already applied a newer event of the aggregate. The dead letter then blocks no later event. */
  readonly code?: 'STALE_EVENT';
  /** The original error, for hooks. It is never stored or logged. */
  readonly cause?: unknown;
}

/** The receiver certainly did nothing. Its circuit breaker opens, and no attempt is spent until `maxOutageMs` has passed. */
export interface Unreachable {
  readonly kind: 'unreachable';
  readonly error: string;
  /** What cannot be reached; default `endpoint`. For a transport without endpoints, both values mean the destination. */
  readonly scope?: 'endpoint' | 'host';
  /**
   * Set it if the event could also be the cause, as with a 503 or credentials that cannot be loaded. The circuit
   * breaker then opens only after five failures in a row.
   */
  readonly mayBeEvent?: boolean;
  /**
   * Set it on evidence that the sender is at fault and not the receiver, such as an unreachable proxy or an unreadable key.
   * Health is then `degraded`, even with `externalEndpoints`.
   */
  readonly isOwnFault?: boolean;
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

/** Adds the original error as a non-enumerable `cause`, because a client's error can contain secrets. */
export function withCause<const Outcome extends PublishOutcome>(outcome: Outcome, cause: unknown): Outcome {
  return Object.defineProperty({ ...outcome }, 'cause', { value: cause, enumerable: false });
}

/**
 * The outcome of an event for which the application's code threw. The retry control errors choose it; any other error
 * may be transient, so the event is retried.
 *
 * @param description names the function that threw, and precedes the error's text.
 */
export function outcomeOfThrown(error: unknown, description: string): PublishOutcome {
  return withCause(classify(error, `${description}: ${describeErrorInDetail(error)}`), error);
}

/** The outcome of a call that failed after its signal aborted. It may have had an effect, so even a deferral spends an attempt. */
export function lateRetry(chosen: PublishOutcome, error: string): Retry {
  return { kind: 'retry', error, ...(chosen.kind === 'defer' && { retryAfterMs: chosen.delayMs }) };
}

/** Whether the error chooses an outcome other than a retry. */
export function isRetryControl(error: unknown): boolean {
  return classify(error, '').kind !== 'retry';
}

function classify(error: unknown, text: string): PublishOutcome {
  if (error instanceof NonRetryableError) return { kind: 'dead', error: text };
  if (error instanceof RetryLaterError) return { kind: 'defer', reason: text, delayMs: error.delayMs };
  if (error instanceof DestinationUnavailableError) return { kind: 'unreachable', error: text };
  return { kind: 'retry', error: text };
}
