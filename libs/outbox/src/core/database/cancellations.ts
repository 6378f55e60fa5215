/**
 * The action of an audit entry for an event that the application canceled. Unlike the entries of operators, these are routine:
 * only the event search shows them, and retention deletes them.
 */
export const APPLICATION_CANCEL = `'application-cancel'`;

const IS_CANCELLATION = `action in ('cancel', ${APPLICATION_CANCEL})`;

/** An indexed expression: the event that an audit entry canceled. Null for other entries and erased ones. */
export const CANCELED_EVENT_ID = `case when ${IS_CANCELLATION} then (details ->> 'eventId')::uuid end`;

/** An indexed expression: the aggregate id of that event. */
export const CANCELED_AGGREGATE_ID = `case when ${IS_CANCELLATION} then details ->> 'aggregateId' end`;

/** The columns of a deleted scheduled event that `CANCELLATION_DETAILS` reads. */
export const CANCELED_COLUMNS =
  'id, due_at, dedupe_digest, type, aggregatetype, aggregateid, destinations, created_at, headers';

/**
 * An expression: what the audit log keeps of the canceled event `c`. It has neither the payload nor the cancel key, and an
 * erasure finds it by its aggregate. The emit time is a number, because an index cannot parse a time.
 */
export const CANCELLATION_DETAILS = `jsonb_strip_nulls(jsonb_build_object('eventId', c.id, 'type', c.type,
  'aggregateType', c.aggregatetype, 'aggregateId', c.aggregateid, 'destinations', c.destinations,
  'emittedEpoch', extract(epoch from c.created_at), 'dueAt', c.due_at,
  'correlation-id', c.headers ->> 'correlation-id', 'causation-id', c.headers ->> 'causation-id'))`;
