import type { EventDefinition } from '../event/definition.js';
import { keepsOrder, type ReceivedEvent } from '../event/envelope.js';
import { allowsOutOfOrder, StaleEventError } from '../event/out-of-order.js';
import { InboxConflictError } from '../support/errors.js';
import type { GuardedHandler } from './guarded-handler.js';
import { aggregateDigest } from './store/inbox-store.js';

// Nothing passes a parked message of its consumer and aggregate, unless `ordered: false`, `onDead: 'skip'` or an operator says so.

type OrderOptions = Pick<GuardedHandler, 'ordered' | 'knownClasses'>;

/** The digest of the event's aggregate, if the event must keep its place among the others. */
export function orderedDigestOf(handler: OrderOptions, event: ReceivedEvent): string | undefined {
  const isOrdered = handler.ordered !== false && classOf(handler, event)?.ordered !== false;
  return isOrdered && keepsOrder(event) && !allowsOutOfOrder(event) ? aggregateDigest(event) : undefined;
}

/** Whether the later events must wait for an event that is parked with this error. */
export function holdsAggregate(handler: OrderOptions, event: ReceivedEvent, error: unknown): boolean {
  // The place of such an event is already taken, so nothing depends on it.
  if (error instanceof StaleEventError || error instanceof InboxConflictError) return false;
  return orderedDigestOf(handler, event) !== undefined && classOf(handler, event)?.onDead !== 'skip';
}

function classOf({ knownClasses = [] }: OrderOptions, { type, version }: ReceivedEvent): EventDefinition | undefined {
  const classes = knownClasses.filter((known) => known.type === type);
  return classes.find((known) => known.version === version) ?? classes.at(-1);
}
