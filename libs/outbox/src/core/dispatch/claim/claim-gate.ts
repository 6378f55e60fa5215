import { SHARED_LANE } from '../../database/lanes.js';
import { inMs, milliseconds } from '../../database/sql-time.js';
import type { OutboxNames } from '../../database/table-names.js';
import { IS_READY } from '../queue/ordered-rows.js';
import { LEASE_END, p } from './claim-parameters.js';
import { type Kinds, oldestDue } from './claim-selection.js';

// The steps of a claim that decide how much it may take. `resume_at` of the destination is the earliest time for the next
// publish: that of the probe while the circuit breaker is open, and otherwise that of the rate limit.

/** Concurrent claims can see `resume_at` a little further ahead than one spacing. */
const SPACING_TOLERANCE = "interval '1 second'";

/**
 * The destination's row, locked, if a probe is due or a rate limit applies; otherwise no row. `rate_at` is the time up to
 * which the rate limit has been used. A time beyond the current spacing was set by an earlier limit, and is ignored.
 */
export function pacing(names: OutboxNames): string {
  return `select failures > 0 as is_probe,
    case when resume_at > now() + ${milliseconds(p.spacingMs)} + ${SPACING_TOLERANCE} then now()
      else greatest(resume_at, now() - ${milliseconds(p.burstMs)}) end as rate_at
  from ${names.destination}
  where destination = ${p.destination} and paused_at is null
    and case when failures > 0 then resume_at <= now() else ${p.spacingMs} is not null end
  for update`;
}

/** One row: the bit mask of the lanes that current dispatchers share, and whether more must be shared first. */
export function lanes(names: OutboxNames, kinds: Kinds): string {
  const hasOrdered = `(select d.id ${oldestDue(names, IS_READY)} limit 1) is not null`;
  if (kinds === 'unordered') return `select null::bigint as shared, ${hasOrdered} as needs_lanes`;
  const isShared = `l.lease_version = ${SHARED_LANE}`;
  return `select bit_or(1::bigint << l.lane) filter (where ${isShared} and l.lease_until >= ${LEASE_END}) as shared,
    bool_or(l.lease_until is null or l.lease_until < case when ${isShared} then ${LEASE_END} else now() end) as needs_lanes
  from ${names.lane} l
  where l.destination = ${p.destination} and ${hasOrdered}`;
}

/** One row for a prepared destination. `allowance` is the most deliveries that may be taken; null for no limit. */
export function gate(names: OutboxNames): string {
  const rateAllows = `greatest(0, floor(${inMs('now() - pacing.rate_at')} / ${p.spacingMs}) + 1)`;
  return `select t.paused_at is not null as is_paused,
    t.paused_at is null and (pacing.is_probe is not null or (t.failures = 0 and ${p.spacingMs} is null)) as admits,
    coalesce(pacing.is_probe, false) as is_probe,
    least(case when pacing.is_probe then 1 end, case when ${p.spacingMs} is not null then ${rateAllows} end)::bigint as allowance,
    t.failing_since is not null as is_failing,
    t.resume_at, pacing.rate_at, lanes.shared as lanes, coalesce(lanes.needs_lanes, false) as needs_lanes
  from ${names.destination} t
  left join pacing on true
  cross join lanes
  where t.destination = ${p.destination}`;
}

/** Gives $2 ms of the rate limit back to destination $1. Locks its row; zero rows mean that its circuit breaker is open. */
export function refundRateSql(names: OutboxNames): string {
  return `update ${names.destination} set resume_at = resume_at - ${milliseconds('$2::float8')} where destination = $1 and failures = 0`;
}

/** Leases the probe, or charges the rate limit. A claim that saw work but could not take it leaves the probe to the next. */
export function chargeGate(names: OutboxNames): string {
  return `update ${names.destination} t
  set resume_at = case when g.is_probe then ${LEASE_END}
    else g.rate_at + cardinality(taken.ids) * ${milliseconds(p.spacingMs)} end
  from gate g, taken
  where t.destination = ${p.destination} and g.allowance is not null
    and (cardinality(taken.ids) > 0 or (g.is_probe and not g.needs_lanes and not exists (select from seen)))`;
}
