import { InboxRefusedError, InboxUnavailableError } from './inbox-errors.js';
import { OutOfRangeError } from './runtime-errors.js';

/** Longer delays overflow Node's timers. */
const MAX_DELAY_MS = 2_147_483_647;
const OUTAGE_RETRY_SECONDS = 5;

/**
 * Thrown by a handler when no retry can succeed. The transaction is rolled back, and the event is parked or becomes a
 * dead letter of its sender immediately.
 *
 * What to do: fix the cause, then redrive or discard the event.
 */
export class NonRetryableError extends InboxRefusedError {
  /** Distinguishes it from the inbox's own rejections. */
  override readonly code = 'NON_RETRYABLE';

  constructor(message: string, options: { readonly cause?: unknown } = {}) {
    super(message, 422, options);
  }
}

/**
 * Thrown by a handler that cannot process its event yet. The transaction is rolled back, and the event is tried again
 * after `delayMs`. No attempt is spent.
 *
 * What to do: nothing, unless it persists. After `maxDeferAgeMs` the event is parked or becomes a dead letter.
 */
export class RetryLaterError extends InboxUnavailableError {
  /** Distinguishes it from a database outage. */
  override readonly code = 'RETRY_LATER';
  /** Always true. */
  override readonly retryable = true;
  /** Whole milliseconds, from 1 to about 24 days. */
  readonly delayMs: number;

  /** @throws RangeError unless `delayMs` is a finite number. A negative one, such as the time until a past date, means now. */
  constructor(message: string, delayMs: number, options: { readonly cause?: unknown } = {}) {
    if (!Number.isFinite(delayMs)) {
      throw new OutOfRangeError(
        `RetryLaterError: "delayMs" is ${String(delayMs)}; pass a finite number of milliseconds.`,
      );
    }
    const boundedMs = Math.min(MAX_DELAY_MS, Math.max(1, Math.ceil(delayMs)));
    super(message, Math.ceil(boundedMs / 1000), options.cause);
    this.delayMs = boundedMs;
  }
}

/**
 * Thrown by a listener when the service that it calls is down for every event. No attempt is spent: the circuit breaker of
 * the listener's destination opens, and closes again when a probe succeeds. An HTTP route asks its sender to pause the
 * whole endpoint. In any other handler it defers the event.
 *
 * What to do: restore the service. The events spend no attempts for `maxOutageMs`.
 */
export class DestinationUnavailableError extends InboxUnavailableError {
  /** Distinguishes it from an outage of the inbox's database. */
  override readonly code = 'DESTINATION_UNAVAILABLE';
  override readonly retryable = true;

  constructor(message: string, options: { readonly cause?: unknown } = {}) {
    super(message, OUTAGE_RETRY_SECONDS, options.cause);
  }
}
