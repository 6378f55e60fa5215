import { inMs, milliseconds, PENDING } from '../../database/fragments.sql.js';
import { bigints, namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { IS_READY, IS_UNORDERED, ofAggregate, timeOfUs } from './delivery-expressions.sql.js';
import type { WindowRequest } from './delivery-store.js';

const PARAMETERS = namedParameters({
  destination: 'text',
  owner: 'text',
  leaseMs: 'float8',
  batchSize: 'int',
  maxAttempts: 'int',
  batchBytes: 'bigint',
  fromUs: 'float8',
  commitsAsynchronously: 'boolean',
  maxChains: 'int',
  maxFollowers: 'int',
  isolatesSuspects: 'boolean',
  mayTakeSuspect: 'boolean',
  spacingMs: 'float8',
  burstMs: 'float8',
  defersBlame: 'boolean',
  followersPerChain: 'int',
  runningKeys: 'bigint[]',
});

/** The placeholders of the claim. WindowRequest explains them. */
export const p = PARAMETERS.placeholders;

export const LEASE_END = `now() + ${milliseconds(p.leaseMs)}`;

/** @param commit.isAlone the transaction has no outcomes, so it need not wait for the disk (docs/contributing/decisions/0008). */
export function claimValues(request: WindowRequest, commit: { readonly isAlone: boolean }): unknown[] {
  return PARAMETERS.values({
    ...request,
    fromUs: request.fromUs,
    commitsAsynchronously: commit.isAlone,
    maxChains: request.maxChains,
    maxFollowers: request.maxFollowers,
    isolatesSuspects: request.mayIsolate !== undefined,
    mayTakeSuspect: request.mayIsolate === true,
    spacingMs: request.rate?.spacingMs,
    burstMs: request.rate?.burstMs,
    defersBlame: request.defersBlame === true,
    followersPerChain: request.followersPerChain,
    runningKeys: bigints(request.runningKeys ?? []),
  });
}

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

/** One row for a prepared destination. `allowance` is the most deliveries that may be taken; null for no limit. */
export function gate(names: OutboxNames, variant: ClaimVariant): string {
  const needsOrder =
    variant === 'unordered' ? `(select d.id ${oldestDue(names, IS_READY)} limit 1) is not null` : 'false';
  const rateAllows = `greatest(0, floor(${inMs('now() - pacing.rate_at')} / ${p.spacingMs}) + 1)`;
  return `select t.paused_at is not null as is_paused,
    t.paused_at is null and (pacing.is_probe is not null or (t.failures = 0 and ${p.spacingMs} is null)) as admits,
    coalesce(pacing.is_probe, false) as is_probe,
    least(case when pacing.is_probe then 1 end, case when ${p.spacingMs} is not null then ${rateAllows} end)::bigint as allowance,
    t.failing_since is not null as is_failing, t.recovered_at,
    t.resume_at, pacing.rate_at, ${needsOrder} as needs_order
  from ${names.destination} t
  left join pacing on true
  where t.destination = ${p.destination}`;
}

/** Leases the probe, or charges the rate limit. The probe stays free if due deliveries could not be taken. */
export function chargeGate(names: OutboxNames): string {
  return `update ${names.destination} t
  set resume_at = case when g.is_probe then ${LEASE_END}
    else g.rate_at + cardinality(taken.ids) * ${milliseconds(p.spacingMs)} end
  from gate g, taken
  where t.destination = ${p.destination} and g.allowance is not null
    and (cardinality(taken.ids) > 0 or (g.is_probe and not g.needs_order and not exists (select from seen)))`;
}

// The steps of a claim that choose its deliveries. The conditions are for the alias `d`.

/**
 * `all` is the normal claim. With `unordered`, the claim is cheaper, but takes nothing and reports `needsOrder` if an
 * ordered delivery is due. With `narrow`, it looks for the followers of every head, and not only of those that are
 * known to have some.
 */
export type ClaimVariant = 'all' | 'narrow' | 'unordered';

const IS_FREE = '(d.lease_until is null or d.lease_until < now())';

/** The delivery's last attempt ended without an outcome, and no other delivery can have caused the crash. */
export const IS_SPENT = `(d.lease_until is not null and d.attempts >= ${p.maxAttempts}
    and (d.is_isolated or not ${p.isolatesSuspects}))`;

/** A suspect is a delivery that may crash the process: its lease expired twice in a row, or before its last attempt. */
export const IS_SUSPECT = `(${p.isolatesSuspects} and d.lease_until is not null and not ${IS_SPENT}
    and (d.expiries > 0 or d.attempts + 1 >= ${p.maxAttempts}))`;

/** A claim examines at most this many ordered and this many unordered deliveries. */
export const MOST_SEEN = `least(${p.batchSize}, ${p.maxChains})`;

/** A condition on a row of `heads`: the claim should look for its followers. */
function leadsChain(variant: ClaimVariant): string {
  const mayHaveFollowers = variant === 'narrow' ? 'ordering_key is not null' : '(has_waiters or behind > 0)';
  return `${mayHaveFollowers} and not is_suspect and not is_spent`;
}

/** The clauses from `from` to `order by` for the due deliveries that meet a condition, oldest first. */
function oldestDue(names: OutboxNames, condition: string): string {
  return `from ${names.delivery} d
  where d.destination = ${p.destination} and d.available_at <= now() and d.available_at >= ${timeOfUs(p.fromUs)}
    and ${condition}
  order by d.available_at, d.id`;
}

/** Locks the oldest due unordered deliveries. */
export function dueUnordered(names: OutboxNames): string {
  return lockOldest(names, IS_UNORDERED);
}

/**
 * Locks the oldest due ordered deliveries. It passes over those of `runningKeys` while the queue is short. In a long one,
 * they must be seen, so that they are set aside.
 */
export function dueOrdered(names: OutboxNames): string {
  const isLong = `(select true ${oldestDue(names, `${IS_FREE} and ${IS_READY}`)} offset ${p.batchSize} limit 1) is not null`;
  return lockOldest(names, `${IS_READY} and (d.ordering_key <> all (${p.runningKeys}) or ${isLong})`);
}

function lockOldest(names: OutboxNames, kind: string): string {
  const isClaimable = `(select admits and not needs_order from gate) and ${IS_FREE}
    and (${p.mayTakeSuspect} or not ${IS_SUSPECT})`;
  return `select d.id, d.ordering_key, d.payload_bytes, d.available_at, d.has_waiters, d.lease_version,
    ${IS_SUSPECT} as is_suspect, ${IS_SPENT} as is_spent
  ${oldestDue(names, `${isClaimable} and ${kind}`)}
  limit ${MOST_SEEN} for update skip locked`;
}

/**
 * The locked deliveries, with whether each can start a chain, and how many others of its aggregate were seen.
 *
 * A head must not have been claimed since the snapshot, or its followers could skip a row that the other claim has marked
 * (`checkNext`). The function of migration 8 then finds what the snapshot cannot show: an earlier delivery that has just
 * committed, or a later one that is running.
 */
export function chainCandidates(names: OutboxNames, variant: ClaimVariant): string {
  const unordered = 'select u.*, true as is_head, 0::bigint as behind from due_unordered u';
  if (variant === 'unordered') return unordered;
  const isUnchangedHead = `(select k.id = o.id and k.lease_version = o.lease_version
    ${ofAggregate(names, 'o.ordering_key', p.destination)} order by k.ordering_key, k.id limit 1)`;
  return `${unordered}
  union all
  select o.*,
    case when o.id > min(o.id) over same_key then false
      when ${isUnchangedHead} then ${names.schema}.${names.index('delivery', 'may_lead')}(${p.destination}, o.ordering_key, o.id)
      else false end,
    count(*) over same_key - 1
  from due_ordered o window same_key as (partition by o.ordering_key)`;
}

/** The deliveries that start a chain, with at most one suspect. */
export const HEADS = `select * from seen
  where is_head and (not is_suspect or id = (select min(id) from seen where is_head and is_suspect))
  order by available_at, id limit ${p.maxChains}`;

/** How many followers fit, and how many chains share them. */
export function followerRoom(variant: ClaimVariant): string {
  return `select least(${p.batchSize} - count(ordering_key), ${p.maxFollowers}) as followers,
    count(*) filter (where ${leadsChain(variant)}) as chains
  from heads`;
}

/** Locks the deliveries behind each head, up to the first that cannot be taken. */
export function followers(names: OutboxNames, variant: ClaimVariant): string {
  const isLocked = `(select true from ${names.delivery} d
      where d.id = next.id and d.status = ${PENDING} and ${IS_FREE} and (d.available_at <= now() or not d.holds_key)
        and not ${IS_SUSPECT} and not ${IS_SPENT}
      for update skip locked) is not null`;
  return `select f.id, h.ordering_key, f.payload_bytes, 'infinity'::timestamptz as available_at
  from heads h
  cross join lateral (
    select next.id, next.payload_bytes, bool_and(${isLocked}) over (order by next.id) as is_unbroken
    from (select k.id, k.payload_bytes ${ofAggregate(names, 'h.ordering_key', p.destination)} and k.id > h.id
      order by k.ordering_key, k.id
      limit (select greatest(h.behind, least(${p.followersPerChain}, (followers + chains - 1) / chains)) from follower_room)) next
  ) f
  where ${leadsChain(variant)} and f.is_unbroken
  order by f.id limit (select followers from follower_room)`;
}

/** Heads and followers with a running total of bytes. Followers sort last, by id, so limits leave no gap in a chain. */
export function runningBytes(variant: ClaimVariant): string {
  const heads = 'select id, ordering_key, payload_bytes, available_at from heads';
  return `select id, available_at,
    sum(payload_bytes) over (partition by ordering_key is null order by available_at, id rows unbounded preceding)
      - payload_bytes as bytes_before
  from (${variant === 'unordered' ? heads : `${heads} union all select * from followers`}) chained`;
}

/** One row: the ids that fit the byte limit and the gate's allowance. */
export const TAKEN = `select array(
    select id from sized where bytes_before < ${p.batchBytes}
    order by available_at, id limit (select allowance from gate)) as ids`;

/** Marks the delivery behind each claimed chain, so that the next claim of its aggregate need not read the whole backlog. */
export function checkNext(names: OutboxNames): string {
  return `update ${names.delivery} set is_checked = true
  where id = any (array(select d.id from ${names.delivery} d
    where d.id = any (array(
      select (select k.id ${ofAggregate(names, 'c.ordering_key', p.destination)} and k.id > c.last_id
        order by k.ordering_key, k.id limit 1)
      from (select ordering_key, max(id) as last_id from claimed where ordering_key is not null group by ordering_key) c))
      and not d.is_checked and d.lease_version = 0
    for update skip locked))`;
}
