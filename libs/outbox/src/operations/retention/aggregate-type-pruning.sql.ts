import { DONE, isUnread, milliseconds } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { isOrderedEvent } from '../../core/emit/store/insert-deliveries.sql.js';
import { IS_WEBHOOK_MESSAGE } from '../backfill/backfill.sql.js';
import { isMissed } from '../backfill/missed-events.sql.js';
import { READ_TABLE_STATES_SQL } from '../recovery/recovery.sql.js';
import { heldTypesSql } from './retention-hold.sql.js';

// An event's "place" is the ASCII text `<chain> <emit time><sequence> <id>`, which sorts alike here and in JavaScript. The ordered events
// of one aggregate share a chain, and any other event is a chain of its own. `periods` maps aggregate types to milliseconds.

/** The events that one statement reads. */
export const PAGE_SIZE = 10_000;

/**
 * Makes the statements below use their indexes on one core, whatever the statistics say, and sets `lock_timeout` to $1. If the
 * process stalls, the server releases its locks after ten seconds.
 */
export const SETTINGS_SQL = `select set_config('lock_timeout', $1, true), set_config('idle_in_transaction_session_timeout', '10s', true),
  set_config('enable_seqscan', 'off', true), set_config('enable_sort', 'off', true), set_config('jit', 'off', true),
  set_config('max_parallel_workers_per_gather', '0', true)`;

/** The `name` of each of the tables $1 whose rows the role may not all see. A hidden delivery would look like a finished one. */
export const FIND_HIDING_SQL = `select name from (${READ_TABLE_STATES_SQL}) states where hidden > 0 or 'select' = any (without_using)`;

export const READ_PAGE = namedParameters({
  periods: 'jsonb',
  startedAt: 'timestamptz',
  beforeId: 'uuid',
  afterPlace: 'text',
});

/** An expression: the time before which the event `e` and its deliveries have expired. Null for another aggregate type. */
function expiryOf({ periods, startedAt }: Record<'periods' | 'startedAt', string>): string {
  return `${startedAt} - ${milliseconds(`(${periods} ->> e.aggregatetype)::float8`)}`;
}

/**
 * Reads the next older page of the log by primary key, and locks no row.
 *
 * One row: `last_id`, which is null after the last page, and the `places` beyond `afterPlace` of the events that have reached
 * their age. That includes their predecessors, because `created_at` follows the order of the emits.
 */
export function readPageSql(names: OutboxNames): string {
  const p = READ_PAGE.placeholders;
  const aggregate = 'to_hex(hashtextextended(e.aggregateid, hashtextextended(e.aggregatetype, 0)))';
  const position = `to_char(e.created_at at time zone 'UTC', 'YYYYMMDDHH24MISSUS') || lpad(coalesce(e.sequence, 0)::text, 19, '0')`;
  return `with page as materialized (
  select e.id, row_number() over (order by e.id desc) as number,
    case when e.created_at < ${expiryOf(p)} and not ${IS_WEBHOOK_MESSAGE}
      then case when ${isOrderedEvent('e')} then ${aggregate} || ' ' || ${position} else e.id || ' 0' end || ' ' || e.id end as place
  from ${names.event} e where e.id < ${p.beforeId} order by e.id desc limit ${PAGE_SIZE}
)
select (select id from page where number = ${PAGE_SIZE}) as last_id,
  array(select place from page where place collate "C" > ${p.afterPlace}) as places`;
}

export const PRUNE_PLACES = namedParameters({
  periods: 'jsonb',
  startedAt: 'timestamptz',
  places: 'text[]',
  heldChain: 'text',
});

/**
 * Deletes the expired events among the sorted `places`, with their kept and archived deliveries. An event stays while a delivery
 * is pending, dead or finished too recently, while it may be unread in the WAL or a listener misses it, or while another transaction has locked it.
 * An ordered one also stays during a `RetentionHold`. The rest of its chain then stays too, and so does the chain `heldChain`.
 *
 * Uses the primary key, `…_event` and `…_archived`, and locks the expired events. Must not run beside a replay or a backfill.
 * One row: the numbers of `events` and `deliveries`, and the `held_chain` for the next batch.
 */
export function prunePlacesSql(names: OutboxNames): string {
  const p = PRUNE_PLACES.placeholders;
  const expiry = expiryOf(p);
  return `with asked as materialized (
  select split_part(place, ' ', 1) as chain, split_part(place, ' ', 3)::uuid as id, number
  from unnest(${p.places}) with ordinality as a(place, number)
), checked as materialized (
  select a.*, a.chain <> ${p.heldChain} and coalesce((
    select true from ${names.event} e
    where e.id = a.id and not ${isUnread(names, 'e')} and not ${isMissed(names)}
      and (not ${isOrderedEvent('e')} or e.aggregatetype <> all (array(${heldTypesSql(names)})))
      and (select true from ${names.delivery} d
        where d.event_id = e.id and (d.status <> ${DONE} or d.done_at >= ${expiry}) limit 1) is null
      and (select true from ${names.archive} r where r.event_id = e.id and r.done_at >= ${expiry} limit 1) is null
    for update skip locked
  ), (select true from ${names.event} e where e.id = a.id) is null) as is_expired
  from asked a
), decided as materialized (
  select id, chain, number, bool_and(is_expired) over (partition by chain order by number) as may_go from checked
), events as (
  delete from ${names.event} where id = any (array(select id from decided where may_go)) returning id
), kept as (
  delete from ${names.delivery} where event_id = any (array(select id from events)) and status = ${DONE} returning 1
), archived as (
  delete from ${names.archive} where event_id = any (array(select id from events)) returning 1
)
select (select count(*) from events)::int as events,
  ((select count(*) from kept) + (select count(*) from archived))::int as deliveries,
  coalesce((select chain from decided where number = cardinality(${p.places}) and not may_go), '') as held_chain`;
}

/** Waits for partition maintenance, and keeps it from locking the log until the transaction ends. Blocks no emit. */
export function shareLogSql(names: OutboxNames): string {
  return `lock table ${names.event} in access share mode`;
}
