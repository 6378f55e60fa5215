import { PENDING } from '../../database/delivery-state.js';
import { LANES } from '../../database/lanes.js';
import type { OutboxNames } from '../../database/table-names.js';
import { headOf, IS_READY, IS_UNORDERED, ofAggregate, timeOfUs } from '../queue/ordered-rows.js';
import { p } from './claim-parameters.js';

// The steps of a claim that choose its deliveries. The conditions are for the alias `d`.

/**
 * With `unordered`, the claim is cheaper, but takes nothing and reports `needsLanes` if an ordered delivery is due. With
 * `narrow`, it looks for the followers of every head, and not only of those that are known to have some.
 */
export type Kinds = 'all' | 'narrow' | 'unordered';

const IS_FREE = '(d.lease_until is null or d.lease_until < now())';

/** Its last attempt ended without an outcome, and no other suspect can have caused that. */
export const IS_SPENT = `(d.lease_until is not null and d.attempts >= ${p.maxAttempts}
    and (d.is_isolated or not ${p.isolatesSuspects}))`;

/** It may be what stops the process: its lease expired twice in a row, or its next attempt is the last. */
export const IS_SUSPECT = `(${p.isolatesSuspects} and d.lease_until is not null and not ${IS_SPENT}
    and (d.expiries > 0 or d.attempts + 1 >= ${p.maxAttempts}))`;

/** The most deliveries of one kind that a claim looks at. */
export const MOST_SEEN = `least(${p.batchSize}, ${p.maxChains})`;

/** Of a row of `heads`: whether to look for its followers. */
function leadsChain(kinds: Kinds): string {
  const mayHaveFollowers = kinds === 'narrow' ? 'ordering_key is not null' : '(has_waiters or behind > 0)';
  return `${mayHaveFollowers} and not is_suspect and not is_spent`;
}

/** The clauses from `from` to `order by` for the due deliveries that meet a condition, oldest first. */
export function oldestDue(names: OutboxNames, condition: string): string {
  return `from ${names.delivery} d
  where d.destination = ${p.destination} and d.available_at <= now() and d.available_at >= ${timeOfUs(p.fromUs)}
    and ${condition}
  order by d.available_at, d.id`;
}

/** Locks the oldest due unordered deliveries. */
export function dueUnordered(names: OutboxNames): string {
  return lockOldest(names, IS_UNORDERED);
}

/** Locks the oldest due ordered deliveries of the shared lanes. */
export function dueOrdered(names: OutboxNames): string {
  const isInSharedLane = `(select lanes is not null from gate)
    and ((select lanes from gate) >> (d.ordering_key & ${LANES - 1})::int) & 1 = 1`;
  // A skipped dead letter that is redriven becomes the head while later deliveries may be in flight.
  const hasNoLaterInFlight = `(d.redrives = 0 or d.lease_version = 0 or (
    select not coalesce(bool_and(other.id > d.id) and bool_or(other.lease_until >= now()), false)
    from (select k.id, k.lease_until ${ofAggregate(names, 'd.ordering_key', p.destination)} and k.id <> d.id
      order by k.ordering_key, k.id limit 100) other))`;
  return lockOldest(names, `${IS_READY} and ${isInSharedLane} and ${hasNoLaterInFlight}`);
}

function lockOldest(names: OutboxNames, kind: string): string {
  const isClaimable = `(select admits and not needs_lanes from gate) and ${IS_FREE}
    and (${p.mayTakeSuspect} or not ${IS_SUSPECT})`;
  return `select d.id, d.ordering_key, d.payload_bytes, d.available_at, d.has_waiters,
    ${IS_SUSPECT} as is_suspect, ${IS_SPENT} as is_spent
  ${oldestDue(names, `${isClaimable} and ${kind}`)}
  limit ${MOST_SEEN} for update skip locked`;
}

/** Both kinds, with whether each can start a chain, and how many others of its aggregate were seen. */
export function seen(names: OutboxNames, kinds: Kinds): string {
  const unordered = 'select u.*, true as is_head, 0::bigint as behind from due_unordered u';
  if (kinds === 'unordered') return unordered;
  return `${unordered}
  union all
  select o.*,
    case when o.id = min(o.id) over same_key then o.id = ${headOf(names, 'o.ordering_key', p.destination)} else false end,
    count(*) over same_key - 1
  from due_ordered o window same_key as (partition by o.ordering_key)`;
}

/** The deliveries that start a chain, with at most one suspect. */
export const HEADS = `select * from seen
  where is_head and (not is_suspect or id = (select min(id) from seen where is_head and is_suspect))
  order by available_at, id limit ${p.maxChains}`;

/** How many followers fit, and how many chains share them. */
export function followerRoom(kinds: Kinds): string {
  return `select least(${p.batchSize} - count(ordering_key), ${p.maxFollowers}) as followers,
    count(*) filter (where ${leadsChain(kinds)}) as chains
  from heads`;
}

/** Locks the deliveries behind each head, up to the first that cannot be taken. */
export function followers(names: OutboxNames, kinds: Kinds): string {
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
      limit (select greatest(h.behind, (followers + chains - 1) / chains) from follower_room)) next
  ) f
  where ${leadsChain(kinds)} and f.is_unbroken
  order by f.id limit (select followers from follower_room)`;
}

/** Heads and followers with the bytes before each. Followers sort last and by id, so every limit leaves a prefix of a chain. */
export function sized(kinds: Kinds): string {
  const heads = 'select id, ordering_key, payload_bytes, available_at from heads';
  return `select id, available_at,
    sum(payload_bytes) over (partition by ordering_key is null order by available_at, id rows unbounded preceding)
      - payload_bytes as bytes_before
  from (${kinds === 'unordered' ? heads : `${heads} union all select * from followers`}) chained`;
}

/** One row: the ids that fit the byte limit and the gate's allowance. */
export const TAKEN = `select array(
    select id from sized where bytes_before < ${p.batchBytes}
    order by available_at, id limit (select allowance from gate)) as ids`;
