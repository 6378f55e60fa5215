/**
 * The action of an audit entry for an event that the application canceled. Unlike the entries of operators, these are routine:
 * only the event search shows them, and retention deletes them.
 */
export const APPLICATION_CANCEL = `'application-cancel'`;

/** The columns of a deleted scheduled event that `CANCELLATION_DETAILS` reads. */
export const CANCELED_COLUMNS =
  'id, due_at, dedupe_digest, type, aggregatetype, aggregateid, destinations, created_at, headers';

/**
 * An expression: what the audit log keeps of the canceled event `c`. It has neither the payload nor the cancel key, and an
 * erasure finds it by its aggregate.
 */
export const CANCELLATION_DETAILS = `jsonb_strip_nulls(jsonb_build_object('eventId', c.id, 'type', c.type,
  'aggregateType', c.aggregatetype, 'aggregateId', c.aggregateid, 'destinations', c.destinations,
  'emittedAt', c.created_at, 'dueAt', c.due_at,
  'correlationId', c.headers ->> 'correlation-id', 'causationId', c.headers ->> 'causation-id'))`;
