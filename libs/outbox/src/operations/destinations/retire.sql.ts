import {
  APPLICATION_CANCEL,
  CANCELED_COLUMNS,
  CANCELLATION_DETAILS,
  DEAD,
  DONE,
  isUnread,
  mayBeUnread,
  PENDING,
} from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { releaseDedupeKeys } from '../../core/emit/store/release-dedupe-keys.sql.js';
import { archiveDiscarded, DISCARDED_COLUMNS } from '../archive-discarded.sql.js';
import { IS_IN_FLIGHT } from '../delivery-state.sql.js';

const BATCH = { destination: 'text', operation: 'int' } as const;

export const RETIRE_SCHEDULED = namedParameters({ ...BATCH, ids: 'uuid[]', actor: 'text', reason: 'text' });
export const RETIRE_QUEUED = namedParameters({ ...BATCH, ids: 'bigint[]', eventIds: 'uuid[]' });

/**
 * One row: what the queue has for destination $1, what the WAL relay may still add, and whether a dispatcher may have the
 * destination. `ids` lists the pending and dead deliveries in descending order, so that removing a dead letter does not release
 * its followers to a running dispatcher. Reads the queue, and the log only in WAL mode. Locks nothing.
 */
export function countQueuedSql(names: OutboxNames): string {
  return `select count(*) filter (where d.status = ${PENDING} and not ${IS_IN_FLIGHT})::int as pending,
  count(*) filter (where d.status = ${PENDING} and ${IS_IN_FLIGHT})::int as in_flight,
  count(*) filter (where d.status = ${DEAD})::int as dead,
  string_agg(d.id::text, ',' order by d.id desc) filter (where d.status = ${DEAD} or d.status = ${PENDING} and not ${IS_IN_FLIGHT}) as ids,
  (select count(*)::int from ${names.event} e
    where ${mayBeUnread(names)} and $1::text = any (e.destinations) and ${isUnread(names, 'e')}
      and not exists (select from ${names.delivery} q where q.event_id = e.id and q.destination = $1)
      and not exists (select from ${names.archive} a where a.event_id = e.id and a.destination = $1)) as unread,
  exists (select from ${names.destination}
    where destination = $1 and coalesce(unconfigured_at > now(), true)) as may_be_served
from ${names.delivery} d where d.destination = $1`;
}

/** One row: the events that are scheduled for destination $1, their `ids`, and those that others await too. Reads the table; locks nothing. */
export function countScheduledShareSql(names: OutboxNames): string {
  return `select count(*)::int as scheduled, count(*) filter (where $1::text <> any (destinations))::int as shared,
  string_agg(id::text, ',') as ids
from ${names.scheduled} where $1::text = any (destinations)`;
}

/** Inserts the audit entry of a retirement and returns its `id`. Each batch adds to `affected`. */
export function beginRetirementSql(names: OutboxNames): string {
  return `insert into ${names.operation} (actor, action, reason, details, affected) values ($1, 'retire', $2, $3, 0) returning id`;
}

function countInAudit(names: OutboxNames, operation: string): string {
  return `counted as (
  update ${names.operation} set affected = affected + (select count(*) from locked) where id = ${operation}
)`;
}

/**
 * Takes the destination out of the scheduled events `ids`, by primary key, and cancels those that it alone
 * awaited. The cancellations are recorded like the application's, which the search shows and the audit log's list omits.
 * Skips locked events. One row.
 */
export function retireScheduledSql(names: OutboxNames): string {
  const p = RETIRE_SCHEDULED.placeholders;
  return `with locked as materialized (
  select id, ${p.destination} <> any (destinations) as is_shared from ${names.scheduled}
  where ${p.destination} = any (destinations) and id = any (${p.ids})
  for update skip locked
), narrowed as (
  update ${names.scheduled} set destinations = array_remove(destinations, ${p.destination})
  where id = any (array(select id from locked where is_shared))
), canceled as (
  delete from ${names.scheduled} where id = any (array(select id from locked where not is_shared))
  returning ${CANCELED_COLUMNS}
), ${releaseDedupeKeys(names, 'canceled')}, recorded as (
  insert into ${names.operation} (actor, action, reason, details, affected)
  select ${p.actor}, ${APPLICATION_CANCEL}, ${p.reason}, ${CANCELLATION_DETAILS}, 1 from canceled c
), ${countInAudit(names, p.operation)}
select count(*)::int as scheduled from locked`;
}

/** Archives the undelivered deliveries `ids`, and those of the events `eventIds`, as discarded. Uses the primary key and `…_event`. Skips leased and locked ones. One row. */
export function retireQueuedSql(names: OutboxNames): string {
  const p = RETIRE_QUEUED.placeholders;
  return `with locked as materialized (
  select d.id, d.status from ${names.delivery} d
  where (d.id = any (${p.ids}) or d.event_id = any (${p.eventIds})) and d.destination = ${p.destination} and d.status <> ${DONE} and not ${IS_IN_FLIGHT}
  for update skip locked
), removed as (
  delete from ${names.delivery} d where id = any (array(select id from locked))
  returning ${DISCARDED_COLUMNS}, d.is_erased
), archived as (
  ${archiveDiscarded(names, '(select * from removed where not is_erased) kept', 'clock_timestamp()')}
), ${countInAudit(names, p.operation)}
select count(*) filter (where status = ${PENDING})::int as pending, count(*) filter (where status = ${DEAD})::int as dead
from locked`;
}

/**
 * Deletes the pause and the circuit breakers of destination $1, if no running dispatcher has it. Locks those rows.
 * Returns no rows.
 */
export function forgetDestinationSql(names: OutboxNames): string {
  return `with forgotten as (
  delete from ${names.destination} where destination = $1 and unconfigured_at <= now() returning destination
)
delete from ${names.receiver} where destination in (select destination from forgotten)`;
}
