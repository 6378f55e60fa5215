import { namedParameters } from '../../core/database/sql.js';
import { DONE, isUnread, milliseconds } from '../../core/database/sql-fragments.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { IS_WEBHOOK_MESSAGE } from '../backfill/backfill.sql.js';

// An event's "place" is the ASCII text `<chain> <sequence> <id>`, which sorts alike here and in JavaScript. The ordered events
// of one aggregate share a chain, and any other event is a chain of its own. `periods` maps aggregate types to milliseconds.

/** The events that one statement reads. */
export const PAGE_SIZE = 10_000;

export const READ_PAGE = namedParameters({
  periods: 'jsonb',
  startedAt: 'timestamptz',
  afterId: 'uuid',
  afterPlace: 'text',
});

/** An expression: the time before which the event `e` and its deliveries have expired. */
function expiryOf({ periods, startedAt }: Record<'periods' | 'startedAt', string>): string {
  return `${startedAt} - ${milliseconds(`(${periods} ->> e.aggregatetype)::float8`)}`;
}

/**
 * Reads the next page of the log by primary key, and locks nothing. One row: `last_id`, which is null after the last page,
 * and the `places` of the listed types beyond `afterPlace`. A young event is listed only if it can hold back a later one.
 * It needs the plan of `LogScanClient`.
 */
export function readPageSql(names: OutboxNames): string {
  const p = READ_PAGE.placeholders;
  const aggregate = 'to_hex(hashtextextended(e.aggregateid, hashtextextended(e.aggregatetype, 0)))';
  return `with page as materialized (
  select e.id, row_number() over (order by e.id) as number,
    case when ${p.periods} ? e.aggregatetype and not ${IS_WEBHOOK_MESSAGE} then case
      when e.sequence is not null then ${aggregate} || ' ' || lpad(e.sequence::text, 19, '0') || ' ' || e.id
      when e.created_at < ${expiryOf(p)} then e.id || ' 0 ' || e.id end end as place
  from ${names.event} e where e.id > ${p.afterId} order by e.id limit ${PAGE_SIZE}
)
select (select id from page where number = ${PAGE_SIZE}) as last_id,
  array(select place from page where place collate "C" > ${p.afterPlace}) as places`;
}

/** Makes `prunePlacesSql` use its indexes whatever the statistics say. */
export const PLAN_SQL = `select set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)`;

export const PRUNE_PLACES = namedParameters({
  periods: 'jsonb',
  startedAt: 'timestamptz',
  places: 'text[]',
  heldChain: 'text',
});

/**
 * Deletes the expired events among the sorted `places`, with their kept and archived deliveries. An event stays while a delivery
 * is pending, dead or finished too recently, while it may be unread in the WAL, or while another transaction has locked it.
 * The rest of its chain then stays too, and so does the chain `heldChain`.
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
    where e.id = a.id and e.created_at < ${expiry} and not ${isUnread(names, 'e')}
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
