import type { OutboxNames } from '../database/table-names.js';

/**
 * The aggregates of due events that takeDueEventsSql skipped: those before due time $1 and place $2, or all if $1 is
 * null. Uses the index on the due time and locks nothing. `holder` changes whenever another transaction locks the counter.
 * The most recently written come first, so that one long transaction with many aggregates does not hide the others.
 */
export function readBusyAggregatesSql(names: OutboxNames): string {
  return `select s.aggregatetype, s.aggregateid, s.ordering_key::text, a.holder
from (
  select distinct aggregatetype, aggregateid, ordering_key from ${names.scheduled}
  where due_at <= coalesce($1::timestamptz, now()) and ($1 is null or (due_at, place) < ($1, $2::bigint))
    and ordering_key is not null
) s, lateral (
  select a.xmax::text as holder, age(a.xmin) as age from ${names.aggregate} a
  where a.aggregatetype = s.aggregatetype and a.aggregateid = s.aggregateid offset 0
) a
order by a.age limit 100`;
}

/** Queues with the writers for the counter of aggregate type $1 and id $2, and locks it. No row: it has no counter. */
export function lockAggregateSql(names: OutboxNames): string {
  return `select from ${names.aggregate} where aggregatetype = $1 and aggregateid = $2 for update`;
}

/** Limits each wait for a lock to $1 ms until the transaction ends. */
export const SET_LOCK_TIMEOUT_SQL = `select set_config('lock_timeout', $1, true)`;
