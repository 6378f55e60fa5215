import type { OutboxNames } from '../../core/database/table-names.js';

// A backfill may not add to an event's `destinations`, and a delivered event leaves no row in the queue. So it writes a
// record to the archive (docs/contributing/decisions/0013). The record has the outcome `discarded`, which every release
// keeps exactly as long as the event, and these `attempts`, which no delivery can have.

/** Stored data: the `attempts` of a backfill's record. */
export const BACKFILLED = -1;

/** A condition: the row `alias` of the archive is a delivery, and not the record of a backfill. */
export function isArchivedDelivery(alias: string): string {
  return `${alias}.attempts <> ${BACKFILLED}`;
}

function recordsOf(names: OutboxNames, event: string): string {
  return `from ${names.archive} b where b.event_id = ${event}.id and b.attempts = ${BACKFILLED}`;
}

/** A condition: a backfill gave the event to the destination. The scalar subquery forces a lookup in `…_archived`. */
export function wasBackfilled(names: OutboxNames, event: string, destination: string): string {
  return `((select true ${recordsOf(names, event)} and b.destination = ${destination} limit 1) is not null)`;
}

/** A condition: the event was routed or backfilled to the destination, whatever became of that delivery. */
export function wasGiven(names: OutboxNames, event: string, destination: string): string {
  return `(${destination} = any (${event}.destinations) or ${wasBackfilled(names, event, destination)})`;
}

/** A condition: the event's delivery to the destination was discarded, and has not been replayed since. */
export function wasDiscarded(names: OutboxNames, event: string, destination: string): string {
  return `((select true from ${names.archive} a where a.event_id = ${event}.id and a.destination = ${destination}
    and a.outcome = 'discarded' and ${isArchivedDelivery('a')} limit 1) is not null)`;
}

/** An expression: the destinations that the event was routed or backfilled to. */
export function allDestinations(names: OutboxNames, event: string): string {
  return `(${event}.destinations || array(select b.destination::text ${recordsOf(names, event)}))`;
}
