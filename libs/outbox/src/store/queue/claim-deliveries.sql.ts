import { DEAD, PENDING } from '../db/delivery-state.js';
import type { OutboxNames } from '../table-names.js';
import { withFailedAttempt } from './attempt-history.js';
import { LANES, SHARED_LANE } from './lanes.js';
import { headOf, IS_READY, ofAggregate, timeOfUs } from './ordered-rows.js';

/** Stored as `last_error` of a delivery whose process died (or hung) in its last attempt. */
export const REAPED_ERROR = 'the lease of the last attempt ended without an outcome (process died or hung)';

type Kinds = 'all' | 'narrow' | 'unordered';

const LEASE_END = "now() + $3 * interval '1 millisecond'";
const IS_FREE = '(d.lease_until is null or d.lease_until < now())';
const IS_UNORDERED = `d.status = ${PENDING} and d.lane is null`;
/** Its last attempt ended without an outcome, and no other suspect can have caused that. */
const IS_SPENT = '(d.lease_until is not null and d.attempts >= $5 and (d.is_isolated or $11::boolean is null))';
/** It may be what stops the process: its lease expired twice in a row, or its next attempt is the last. */
const IS_SUSPECT = `($11::boolean is not null and d.lease_until is not null and not ${IS_SPENT}
    and (d.expiries > 0 or d.attempts + 1 >= $5))`;

/**
 * Leases due deliveries of one destination under a new token and counts their attempt. Spent ones become dead letters.
 *
 * $1 destination, $2 owner, $3 lease in ms, $4 most deliveries and $6 most bytes of each kind, $5 attempts until dead,
 * $7 where to start in µs since 1970, $8 whether the commit need not wait for the disk (docs/decisions/0008), $9 most chains,
 * $10 most followers, $11 whether one suspect may be taken, $12 and $13 spacing and burst of the rate limit in ms.
 * $7 and $9 to $13 may be null.
 *
 * An ordered delivery is taken only if it is the head of its aggregate, or together with all deliveries before it. An old
 * snapshot is safe: it can show a predecessor that has gone, and the lock rechecks the head itself (docs/decisions/0001).
 *
 * Uses `…_unordered`, `…_ready` and `…_key`, and skips locked deliveries. Locks the destination for a probe or a rate limit.
 * One row has the ClaimFacts in its last column; it has no `id` if nothing was taken.
 *
 * @param kinds with `unordered`, the statement takes nothing and reports `needsLanes` if an ordered delivery is due. With
 * `narrow`, it looks for the followers of every head, and not only of those that are known to have some.
 */
export function claimDeliveriesSql(names: OutboxNames, kinds: Kinds = 'all'): string {
  return `with token as materialized (
  select (nextval('${names.token.replaceAll("'", "''")}') << 20) | floor(random() * 1048576)::bigint as value,
    case when $8 then set_config('synchronous_commit', 'off', true) end as commit
), ${gate(names, kinds)}, ${candidates(names, kinds)}, ${selection(names, kinds)}, ${writes(names)}
select c.id, c.event_id, c.status, c.ordering_key, c.attempts, c.redrives, date_part('epoch', now() - c.created_at) * 1000 as age_ms,
  e.id as logged_id, e.type, e.aggregatetype, e.aggregateid, e.payload, e.headers, e.version, e.sequence,
  date_part('epoch', e.created_at) * 1000 as created_ms, c.payload_bytes, c.expiries, c.is_isolated,
  case when c.id is null or c.id = (select ids[1] from taken) then ${facts(names, kinds)} end as facts
from (select) as always
left join claimed c on true
left join ${names.event} e on e.id = c.event_id`;
}

/**
 * What the pause, the circuit breaker, the rate limit and the lanes allow. `resume_at` is the earliest time for the next
 * publish: that of the probe while the breaker is open, and otherwise that of the rate limit.
 */
function gate(names: OutboxNames, kinds: Kinds): string {
  const isShared = `l.lease_version = ${SHARED_LANE} and l.lease_until >= ${LEASE_END}`;
  const hasOrdered = `(select d.id ${due(names, IS_READY)} order by d.available_at, d.id limit 1) is not null`;
  const lanes = `select bit_or(1::bigint << l.lane) filter (where ${isShared}) as lanes,
      bool_or(l.lease_until is null or l.lease_until < case when l.lease_version = ${SHARED_LANE} then ${LEASE_END} else now() end) as needs_lanes
    from ${names.lane} l
    where l.destination = $1 and ${hasOrdered}`;
  return `gate as materialized (
  select coalesce(u.failures > 0, false) as is_probe, t.paused_at is not null as is_paused,
    t.paused_at is null and (u.failures is not null or (t.failures = 0 and $12::float8 is null)) as is_open,
    extract(epoch from t.resume_at - now()) * 1000 as resume_ms, u.rate_at, s.lanes, coalesce(s.needs_lanes, false) as needs_lanes,
    least(case when u.failures > 0 then 1 end,
      case when $12::float8 is not null then greatest(0, floor(date_part('epoch', now() - u.rate_at) * 1000 / $12::float8) + 1) end)::bigint as allowance
  from ${names.destination} t
  left join (select failures, greatest(resume_at, now() - $13::float8 * interval '1 millisecond') as rate_at from ${names.destination}
    where destination = $1 and paused_at is null and case when failures > 0 then resume_at <= now() else $12::float8 is not null end
    for update) u on true
  cross join (${kinds !== 'unordered' ? lanes : `select null::bigint as lanes, ${hasOrdered} as needs_lanes`}) s
  where t.destination = $1
)`;
}

function due(names: OutboxNames, kind: string): string {
  return `from ${names.delivery} d
    where d.destination = $1 and ${kind} and d.available_at <= now() and d.available_at >= ${timeOfUs('$7')}`;
}

/** The oldest due deliveries of each kind, locked, and which of them can start a chain. */
function candidates(names: OutboxNames, kinds: Kinds): string {
  const walk = (kind: string, filter: string): string =>
    `select d.id, d.ordering_key, d.payload_bytes, d.available_at, d.has_waiters, ${IS_SUSPECT} as is_suspect, ${IS_SPENT} as is_spent
    ${due(names, kind)} and ${IS_FREE} and ($11::boolean or not ${IS_SUSPECT}) and ${filter}
    order by d.available_at, d.id limit least($4::int, $9::int) for update skip locked`;
  // A skipped dead letter that is redriven becomes the head while later deliveries may be in flight.
  const isAlone = `(d.redrives = 0 or d.lease_version = 0 or (select coalesce(bool_and(n.id > d.id) and bool_or(n.lease_until >= now()), false) = false
      from (select k.id, k.lease_until ${ofAggregate(names, 'd.ordering_key')} and k.id <> d.id order by k.ordering_key, k.id limit 100) n))`;
  const inSharedLane = `(select is_open and not needs_lanes and lanes is not null from gate)
      and ((select lanes from gate) >> (d.ordering_key & ${LANES - 1})::int) & 1 = 1`;
  return `seen as materialized (
  select u.*, true as is_head, 0::bigint as behind from (${walk(IS_UNORDERED, '(select is_open and not needs_lanes from gate)')}) u
  union all
  select * from (select o.*, case when o.id = min(o.id) over same_key then o.id = ${headOf(names, 'o.ordering_key')} else false end,
    count(*) over same_key - 1
  from (${walk(IS_READY, `${inSharedLane} and ${isAlone}`)}) o window same_key as (partition by o.ordering_key)) w
  where ${kinds !== 'unordered'}
)`;
}

/** Heads, then their followers without a gap. Followers sort last and by id, so every limit leaves a prefix of a chain. */
function selection(names: OutboxNames, kinds: Kinds): string {
  const mayHaveFollowers = kinds === 'narrow' ? 'ordering_key is not null' : '(has_waiters or behind > 0)';
  const leads = `${mayHaveFollowers} and not is_suspect and not is_spent`;
  return `head as materialized (
  select * from seen where is_head and (not is_suspect or id = (select min(id) from seen where is_head and is_suspect))
  order by available_at, id limit $9::int
), room as materialized (
  select least($4::int - count(ordering_key), $10::int) as followers, count(*) filter (where ${leads}) as chains from head
), taken as materialized (
  select coalesce(array_agg(id), '{}') as ids
  from (select * from (
    select p.*, sum(payload_bytes) over (partition by ordering_key is null order by available_at, id rows unbounded preceding) - payload_bytes as bytes_before
    from (select id, ordering_key, payload_bytes, available_at from head
      union all select * from (select f.id, h.ordering_key, f.payload_bytes, 'infinity'::timestamptz from head h cross join lateral (
        select n.id, n.payload_bytes, bool_and((select true from ${names.delivery} d
          where d.id = n.id and d.status = ${PENDING} and ${IS_FREE} and (d.available_at <= now() or not d.holds_key)
            and not ${IS_SUSPECT} and not ${IS_SPENT} for update skip locked) is not null) over (order by n.id) as is_unbroken
        from (select k.id, k.payload_bytes ${ofAggregate(names, 'h.ordering_key')} and k.id > h.id order by k.ordering_key, k.id
          limit (select greatest(h.behind, (followers + chains - 1) / chains) from room)) n) f
        where ${leads} and f.is_unbroken order by f.id limit (select followers from room)) c where ${kinds !== 'unordered'}) p
  ) s where bytes_before < $6::bigint order by available_at, id limit (select allowance from gate)) t
)`;
}

/** A claim that saw work but could not take it leaves the probe to the next claim. */
function writes(names: OutboxNames): string {
  return `passed as (
  update ${names.destination} t
  set resume_at = case when g.is_probe then ${LEASE_END} else g.rate_at + cardinality(k.ids) * $12::float8 * interval '1 millisecond' end
  from gate g, taken k
  where t.destination = $1 and g.allowance is not null
    and (cardinality(k.ids) > 0 or (g.is_probe and not g.needs_lanes and not exists (select from seen)))
), claimed as materialized (
  update ${names.delivery} d
  set status = case when ${IS_SPENT} then ${DEAD} else ${PENDING} end,
    holds_key = case when ${IS_SPENT} then d.ordering_key is not null else d.holds_key end,
    attempts = case when ${IS_SPENT} then d.attempts else d.attempts + 1 end,
    lease_owner = case when ${IS_SPENT} then null else $2 end,
    lease_until = case when ${IS_SPENT} then null else ${LEASE_END} end,
    lease_version = case when ${IS_SPENT} then d.lease_version else (select value from token) end,
    last_error = case when ${IS_SPENT} then '${REAPED_ERROR}' else d.last_error end,
    history = case when d.lease_until is not null then ${withFailedAttempt(`'${REAPED_ERROR}'`)} else d.history end,
    expiries = case when d.lease_until is null or $11::boolean is null then 0 else least(d.expiries + 1, d.attempts) end,
    is_isolated = ${IS_SUSPECT}
  where d.id = any ((select ids from taken)::bigint[])
  returning d.id, d.event_id, d.status, d.ordering_key, d.attempts, d.redrives, d.created_at, d.payload_bytes, d.expiries, d.is_isolated
)`;
}

function facts(names: OutboxNames, kinds: Kinds): string {
  const firstWaiting = (kind: string): string =>
    `(select d.available_at from ${names.delivery} d
        where d.destination = $1 and ${kind} and d.available_at > now() order by d.available_at, d.id limit 1)`;
  return `(select json_build_object(
    'token', (select value from token)::text, 'probe', g.is_probe, 'open', g.is_open, 'isPaused', g.is_paused,
    'resumeMs', g.resume_ms, 'needsLanes', g.needs_lanes,
    'throttledMs', case when g.allowance = 0 then extract(epoch from g.rate_at - now()) * 1000 end,
    'lastUs', (select extract(epoch from min(reached)) * 1000000 from (
      select coalesce(max(available_at) filter (where is_head and is_taken), min(available_at)) as reached
      from (select ordering_key, available_at, is_head, id in (select unnest(ids) from taken) as is_taken from seen) s
      group by ordering_key is null having count(*) >= least($4::int, $9::int) or not bool_and(is_taken)) r),
    'blocked', case when ${kinds !== 'unordered'} then (select json_build_object('keys', array_agg(ordering_key::text), 'fromUs', extract(epoch from min(available_at)) * 1000000)
      from seen where not is_head and ordering_key not in (select ordering_key from seen where is_head and behind > 0) having count(*) > 0) end,
    'nextDueMs', case when c.id is null then extract(epoch from least(${firstWaiting(IS_UNORDERED)}, ${firstWaiting(IS_READY)}) - now()) * 1000 end)
    from gate g)`;
}
