import type { ReceivedEvent } from './envelope.js';

/**
 * The header of an event that an operator allows to be applied after newer ones. Its value is the event's id, so that the
 * permission does not pass to an event that copies the headers.
 */
export const OUT_OF_ORDER_HEADER = 'allow-out-of-order';

/** Ends the error of a delivered event that is itself certainly stale. Its dead letter then blocks no later event. */
export const STALE_STEP = 'Discard it, or redrive it with --allow-out-of-order to apply it anyway.';

/** The problem in a route's response to such an event. It quotes no value, so an HTTP sender may always store it. */
export const STALE_PROBLEM = `the event is stale. ${STALE_STEP}`;

export function allowsOutOfOrder({
  id,
  headers,
}: Pick<ReceivedEvent, 'id'> & Partial<Pick<ReceivedEvent, 'headers'>>): boolean {
  return headers?.[OUT_OF_ORDER_HEADER] === id;
}

export function allowedOutOfOrder(event: ReceivedEvent): ReceivedEvent {
  return { ...event, headers: { ...event.headers, [OUT_OF_ORDER_HEADER]: event.id } };
}
