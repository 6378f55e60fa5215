import { InboxUnavailableError, NonRetryableError } from '../support/errors.js';
import type { ReceivedEvent } from './envelope.js';

/**
 * The header of an event that an operator allows to be applied after newer ones. Its value is the event's id, so that the
 * permission does not pass to an event that copies the headers.
 */
export const OUT_OF_ORDER_HEADER = 'allow-out-of-order';

/** The `reason` in a receiver's response to a stale event, and the `code` of the outcome. */
export const STALE_EVENT = 'STALE_EVENT';

/** Ends the error of a delivered event that is itself certainly stale. */
export const STALE_STEP =
  "Compare it with its aggregate's data. Then redrive it with --allow-out-of-order to apply it anyway, or discard it.";

/**
 * The problem in a route's response to such an event. It quotes no value, so an HTTP sender may always store it. Keep the
 * wording: a sender of another version compares it.
 */
export const STALE_PROBLEM =
  'the event is stale. Discard it, or redrive it with --allow-out-of-order to apply it anyway.';

/** The delivered event is itself certainly stale, so its dead letter blocks no later event. Applications see a NonRetryableError. */
export class StaleEventError extends NonRetryableError {
  override readonly name = 'NonRetryableError';

  constructor(message: string) {
    super(`${message} ${STALE_STEP}`, { problems: [STALE_PROBLEM] });
  }
}

/** What a response adds to the code and the message of an error. */
export function staleReasonOf(error: unknown): { readonly reason?: typeof STALE_EVENT } {
  return error instanceof StaleEventError ? { reason: STALE_EVENT } : {};
}

export function allowsOutOfOrder({
  id,
  headers,
}: Pick<ReceivedEvent, 'id'> & Partial<Pick<ReceivedEvent, 'headers'>>): boolean {
  return headers?.[OUT_OF_ORDER_HEADER] === id;
}

export function allowedOutOfOrder(event: ReceivedEvent): ReceivedEvent {
  return { ...event, headers: { ...event.headers, [OUT_OF_ORDER_HEADER]: event.id } };
}

/** The event must not run, because of the order of its aggregate. That is not a failure, and applications never see it. */
export class HeldEventError extends InboxUnavailableError {
  constructor(reason = 'an earlier message of its aggregate is parked.') {
    super(reason, 0);
  }
}
