import { milliseconds } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { AUDIT_TYPES, operationId, recordOperation } from '../audit/record-operation.js';
import { IS_APPLICATION_EVENT } from './backfill.sql.js';
import { wasGiven } from './backfill-records.sql.js';

// A listener has a gap while its row has `missed_types`. A check opens the gap, and a backfill or a dismissal ends it.

/** The time that a rolling deployment gets to end. */
export const DEPLOYMENT_MS = 600_000;
const DEPLOYMENT = milliseconds(String(DEPLOYMENT_MS));

export const OPEN_GAPS = namedParameters({
  fromId: 'uuid',
  untilId: 'uuid',
  /** JSON: each `listener` and `type`, the `fromId` of the events that count, and the `routed` names. */
  expectations: 'json',
  startedAt: 'timestamptz',
  /** The end of the deployment that has started this process. */
  deployedId: 'uuid',
});
export const DISMISS_GAP = namedParameters({ destination: 'text', ...AUDIT_TYPES });

/**
 * Samples the 10,000 newest events in a range of ids, by primary key, and opens a gap for each listener that lacks one.
 * During the deployment, an event does not count if it went to a name
 * that is no longer routed, because that may be the listener's old name. Of the replicas of one deployment, any can notice the
 * gap first, so one that started earlier moves its start back.
 *
 * Locks those listeners' rows, and returns them. No rows: nothing is missing, or the gaps were open already.
 */
export function openGapsSql(names: OutboxNames): string {
  const p = OPEN_GAPS.placeholders;
  return `with expected as (
  select listener, type, "fromId", routed
  from json_to_recordset(${p.expectations}) as x(listener text, type text, "fromId" uuid, routed text[])
), sample as materialized (
  select id, type, aggregatetype, destinations, created_at from ${names.event}
  where id >= ${p.fromId} and id < ${p.untilId} order by id desc limit 10000
), missing as (
  select x.listener, min(least(${p.startedAt}, e.created_at)) as since
  from expected x join sample e on e.type = x.type left join ${names.destination} t on t.destination = x.listener
  where e.id >= x."fromId" and (e.id >= ${p.deployedId} or e.destinations <@ x.routed)
    and case when t.missed_types is null then e.created_at >= coalesce(t.expected_since, '-infinity')
      else e.created_at < t.expected_since and ${p.startedAt} > t.expected_since - ${DEPLOYMENT} end
    and ${IS_APPLICATION_EVENT} and not ${wasGiven(names, 'e', 'x.listener')}
  group by x.listener
)
insert into ${names.destination} as t (destination, missed_types, expected_since)
select listener, array_agg(x.type order by x.type), date_trunc('milliseconds', m.since) from missing m join expected x using (listener)
group by listener, m.since order by listener
on conflict (destination) do update
set missed_types = coalesce(t.missed_types, excluded.missed_types),
  expected_since = case when t.missed_types is null then greatest(t.expected_since, excluded.expected_since) else excluded.expected_since end
where t.missed_types is null
  or excluded.expected_since < t.expected_since and excluded.expected_since > t.expected_since - ${DEPLOYMENT}
returning destination, missed_types, expected_since`;
}

/** Ends the gap of destination $1 if it lacks no event any more. Reads the log only if there is a gap. Returns no rows. */
export function endFilledGapSql(names: OutboxNames): string {
  return `update ${names.destination} t set missed_types = null
where t.destination = $1 and t.missed_types is not null and (select true from ${names.event} e
  where e.type = any (t.missed_types) and e.created_at >= t.expected_since and ${IS_APPLICATION_EVENT}
    and not ${wasGiven(names, 'e', 't.destination')} limit 1) is null`;
}

/** Ends a gap, so that only later events can open the next. Locks the destination's row; zero rows: it has no gap. */
export function dismissGapSql(names: OutboxNames): string {
  const p = DISMISS_GAP.placeholders;
  return `with ${operationId(names)}, changed as (
  update ${names.destination} set missed_types = null, expected_since = now()
  where destination = ${p.destination} and missed_types is not null returning destination
), ${recordOperation(names, 'dismiss-missed', p)}
select destination from changed`;
}

/** A condition: some listener has a gap. It saves checking each event. */
export function hasGaps(names: OutboxNames): string {
  return `exists (select from ${names.destination} where missed_types is not null)`;
}

/** A condition: a listener with a gap lacks the event `e`, which was emitted after its start and before its removal. */
export function isMissed(names: OutboxNames): string {
  return `(${hasGaps(names)} and ${IS_APPLICATION_EVENT} and (select true from ${names.destination} g
    where e.type = any (g.missed_types) and e.created_at >= g.expected_since
      and e.created_at < coalesce(g.unconfigured_at, 'infinity') and not ${wasGiven(names, 'e', 'g.destination')} limit 1) is not null)`;
}

/**
 * The `type` and `destinations` of scheduled events. Jumps along `…_scheduled_to` to up to 100 lists of destinations, and
 * samples 1,000 events of each. Locks nothing. No rows: nothing is scheduled.
 */
export function sampleScheduledSql(names: OutboxNames): string {
  const hash = 'hash_array_extended(s.destinations, 0)';
  const first = (condition: string): string =>
    `(select ${hash} from ${names.scheduled} s where ${condition} order by 1 limit 1)`;
  return `with recursive lists (hash) as (
  select ${first('true')}
  union all
  select ${first(`${hash} > l.hash`)} from lists l where l.hash is not null
)
select distinct s.type, s.destinations from (select hash from lists limit 100) l cross join lateral (
  select s.type, s.destinations from ${names.scheduled} s where ${hash} >= l.hash order by ${hash} limit 1000) s`;
}

/**
 * The listeners whose gap still grows after a deployment: they lack an event of the last twenty minutes, which was emitted after it.
 * A check takes up to twelve of those minutes to open the gap. Samples the 1,000 newest events by primary key, and locks nothing.
 */
export function listGrowingGapsSql(names: OutboxNames): string {
  return `select distinct g.destination
from (select id, type, aggregatetype, destinations, created_at from ${names.event} order by id desc limit 1000) e
join ${names.destination} g on e.type = any (g.missed_types) and e.created_at >= g.expected_since + ${DEPLOYMENT}
where e.created_at > now() - 2 * ${DEPLOYMENT} and coalesce(g.unconfigured_at > now(), true)
  and ${IS_APPLICATION_EVENT} and not ${wasGiven(names, 'e', 'g.destination')}`;
}
