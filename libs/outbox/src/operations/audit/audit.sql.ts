import { APPLICATION_CANCEL } from '../../core/database/fragments.sql.js';
import type { InboxNames, OutboxNames } from '../../core/database/table-names.js';
import { MOST_LISTED } from './record-operation.js';

/**
 * The newest $1 operator actions before id $2, without their hold and progress, and with their first five deliveries. Uses
 * `…_op_manual`, and locks nothing.
 */
export function listOperationsSql(names: OutboxNames): string {
  return `select id, at, action, reason, details - 'hold' - 'run' - 'deliveries' as details, affected, actor as by,
  jsonb_path_query_array(details, '$.deliveries[0 to 4]') as deliveries
from ${names.operation}
where action <> ${APPLICATION_CANCEL} and id < $2::bigint order by id desc limit $1`;
}

/** The type and the aggregate of the logged events $1, by primary key. Locks nothing. */
export function nameEventsSql(names: OutboxNames): string {
  return `select id as event_id, type, aggregatetype as aggregate_type, aggregateid as aggregate_id
from ${names.event} where id = any ($1::uuid[])`;
}

/**
 * The operator actions on event $1 at the destinations $2, oldest first. If an entry does not list all its deliveries, a
 * discard is recognized by its time, and a replay by its filter, which is not certain. Reads the entries of operators, and
 * locks nothing.
 */
export function findActionsSql(names: OutboxNames): string {
  const allows = (name: string, value: string): string => `coalesce(o.details ->> '${name}' = ${value}, true)`;
  return `select t.destination, o.at, o.actor as by, o.action, o.reason, found.is_certain
from ${names.event} e
join ${names.operation} o on o.action <> ${APPLICATION_CANCEL} and o.at >= e.created_at
cross join unnest($2::text[]) as t(destination)
cross join lateral (select coalesce(
  o.details -> 'deliveries' @> jsonb_build_array(jsonb_build_object('eventId', e.id, 'destination', t.destination))
  or o.action in ('discard', 'discard-pending') and o.at = any (array(select a.done_at from ${names.archive} a
    where a.event_id = e.id and a.destination = t.destination and a.outcome = 'discarded')), false) as is_certain) found
where e.id = $1 and (found.is_certain
  or o.action = 'replay' and o.affected > 0 and o.details - 'hold' <> '{}'
    and (o.affected > ${MOST_LISTED} or o.details -> 'deliveries' is null)
    and ${allows('destination', 't.destination')} and ${allows('type', 'e.type')}
    and ${allows('aggregateType', 'e.aggregatetype')} and ${allows('aggregateId', 'e.aggregateid')}
    and coalesce(lower(o.details ->> 'eventIds') like '%' || e.id || '%', true)
    and coalesce(e.created_at >= (o.details ->> 'emittedAfter')::timestamptz, true)
    and coalesce(e.created_at < (o.details ->> 'emittedBefore')::timestamptz, true))
order by o.id`;
}

/** The newest entries before id $1, at most $2, by primary key. Locks nothing. */
export function listInboxOperationsSql({ audit }: InboxNames): string {
  return `select id, at, actor, action, reason, details, affected from ${audit} where id < cast($1 as bigint) order by id desc limit $2`;
}

/** Records a change that is about to start: $1 actor, $2 reason, $3 action, $4 details. One row. */
export function beginInboxOperationSql({ audit }: InboxNames): string {
  return `insert into ${audit} (actor, reason, action, details, affected) values ($1, $2, $3, $4, 0) returning id`;
}

/** Sets the count $1 and the details $2 of entry $3. Locks that row. */
export function finishInboxOperationSql({ audit }: InboxNames): string {
  return `update ${audit} set affected = $1, details = $2 where id = $3 returning id`;
}

/** Inserts the entry of an action that has batches. Returns its `id`, and whether the role `may_list` deliveries in it. */
export function beginOperationSql(names: OutboxNames, action: 'replay' | 'backfill'): string {
  return `insert into ${names.operation} (actor, action, reason, details, affected) values ($1, '${action}', $2, $3, 0)
returning id, has_column_privilege(tableoid, 'details', 'update') as may_list`;
}
