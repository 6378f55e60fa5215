import type { OutboxNames } from '../../core/database/table-names.js';

// These statements read or lock whole tables: for tests.

/** As readEmittedEventsSql, for the events that are still scheduled, in the order in which they are due. */
export function readScheduledEventsSql(names: OutboxNames): string {
  return `select id::text, type, aggregatetype, aggregateid, payload::text, headers::text, version::text, null as sequence,
  to_json(destinations)::text as destinations, to_json(created_at) #>> '{}' as created_at, to_json(due_at) #>> '{}' as deliver_at
from ${names.scheduled} where $1::text is null or type = $1
order by due_at, place`;
}

/**
 * Moves all due times and the expiry of all dedupe keys $1 ms closer, which keeps their order. Leaves the locks of cancel
 * keys alone. Returns one row with the number of events that are `due`.
 */
export function advanceScheduleSql(names: OutboxNames): string {
  return `with moved as (
  update ${names.scheduled} set due_at = due_at - $1::float8 * interval '1 millisecond' returning due_at
), aged as (
  update ${names.dedupe} set expires_at = expires_at - $1::float8 * interval '1 millisecond' where event_ids <> '{}'
)
select count(*)::int as due from moved where due_at <= statement_timestamp()`;
}

/** Deletes scheduled events and dedupe keys. Returns one row with the number of `events`. */
export function clearScheduledSql(names: OutboxNames): string {
  return `with keys as (delete from ${names.dedupe}), scheduled as (delete from ${names.scheduled} returning 1)
select count(*)::int as events from scheduled`;
}
