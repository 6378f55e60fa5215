import { PENDING } from '../../database/fragments.sql.js';
import type { OutboxNames } from '../../database/table-names.js';

/** The predicate of the index `…_unordered` (destination, available_at, id), for the alias `d`. */
export const IS_UNORDERED = `d.status = ${PENDING} and d.lane is null`;

/** The predicate of the index `…_ready` (destination, available_at, id), for the alias `d`. */
export const IS_READY = `d.status = ${PENDING} and d.ordering_key is not null and not d.is_waiting`;

/** The last outcome of the pending delivery `d` was a deferral. */
export const IS_DEFERRED = `d.status = ${PENDING} and d.last_error ~ '^(endpoint [^ ]*: )?deferred: '`;

/**
 * The `from` and `where` clauses for the deliveries `k` that hold an aggregate: pending ones and blocking dead letters.
 * The key is a range so that `order by k.ordering_key, k.id` can use only `…_key`, whatever the statistics say.
 */
export function ofAggregate(names: OutboxNames, key: string, destination: string): string {
  return `from ${names.delivery} k
    where k.destination = ${destination} and k.ordering_key >= ${key} and k.ordering_key <= ${key}
      and k.lane is not null and (k.status = ${PENDING} or k.holds_key)`;
}

/** An expression: the id of the head, which is the first delivery that holds the aggregate. */
export function headOf(names: OutboxNames, key: string, destination: string): string {
  return `(select k.id ${ofAggregate(names, key, destination)} order by k.ordering_key, k.id limit 1)`;
}

/** An expression: the time for a parameter in µs since 1970. Null is earlier than every time. */
export function timeOfUs(parameter: string): string {
  return `coalesce('epoch'::timestamptz + ${parameter} * interval '1 microsecond', '-infinity')`;
}

/** The history of a delivery keeps only this many of its newest entries, so that the row stays small. */
const LONGEST_HISTORY = 20;
/** Errors in the history are cut to this many characters. `last_error` has the full text of the newest. */
const LONGEST_ERROR = 500;

/** An expression: the history of delivery `d` with the attempt that has just failed. Refunded attempts are not recorded. */
export function withFailedAttempt(error: string, optionalFields?: string): string {
  const fields = `'at', clock_timestamp(), 'attempt', d.attempts, 'error', left(${error}, ${LONGEST_ERROR})`;
  if (optionalFields === undefined) return withEntry(`jsonb_build_object(${fields})`);
  return withEntry(`jsonb_strip_nulls(jsonb_build_object(${fields}, ${optionalFields}))`);
}

/** An expression: an optional duration in the newest entry of the history of delivery `d`. */
export function lastAttemptMs(field: 'retryAfterMs' | 'heldUpMs'): string {
  return `(d.history -> -1 ->> '${field}')::float8`;
}

/** An expression: the history of delivery `d` with an entry for a redrive. */
export function withRedrive(by: string): string {
  return withEntry(`jsonb_build_object('at', clock_timestamp(), 'redrivenBy', ${by})`);
}

function withEntry(entry: string): string {
  const kept = `case when jsonb_array_length(d.history) >= ${LONGEST_HISTORY} then d.history - 0 else d.history end`;
  return `coalesce(${kept}, '[]') || ${entry}`;
}
