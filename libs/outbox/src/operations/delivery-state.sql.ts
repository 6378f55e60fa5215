import { DEAD, DONE, PENDING } from '../core/database/fragments.sql.js';
import type { OutboxNames } from '../core/database/table-names.js';
import { headOf, ofAggregate } from '../core/dispatch/store/delivery-expressions.sql.js';

// The state of the delivery `d`, and whether it blocks its aggregate. Every view and every action takes them from here.

/** Its last call failed or was deferred. A postponed delivery only waits for its endpoint, whatever happened before. */
const HAS_FAILED = `d.status = ${PENDING} and not d.is_postponed and d.last_error is not null`;

/** A lease that has expired does not count, because the next claim can take its delivery. */
export const IS_IN_FLIGHT = '(d.lease_until >= now()) is true';

/** An expression: the state. A delivery is `waiting` behind any earlier one of its aggregate that is not finished. */
export function queueState(names: OutboxNames): string {
  return `case when d.status = ${DEAD} then 'dead' when d.status = ${DONE} then 'delivered'
    when ${IS_IN_FLIGHT} then 'in-flight'
    when ${isFollower(names)} then 'waiting'
    when ${HAS_FAILED} then 'retrying'
    else 'pending' end`;
}

/** A condition: the state is `retrying`. Only a delivery that has failed costs a lookup. */
export function isRetrying(names: OutboxNames): string {
  return `(${HAS_FAILED} and ${queueState(names)} = 'retrying')`;
}

/**
 * A condition: the delivery is a holder. That is a dead letter that later events of its aggregate may not pass, or the aggregate's
 * first event from its first failure on, also while it is tried again. Uses `…_holding`.
 */
export function isHolder(names: OutboxNames): string {
  return `(d.holds_key and (d.status = ${DEAD} or (${HAS_FAILED} and not ${isFollower(names)})))`;
}

/** A condition: the delivery is a holder, and events wait behind it. Most holders have none, so that is looked up first. */
export function holdsBack(names: OutboxNames): string {
  const isNextPending = `(select k.status ${later(names)} order by k.ordering_key, k.id limit 1) = ${PENDING}`;
  return `case when d.holds_key and ${isNextPending} then ${isHolder(names)} else false end`;
}

/** An expression: how many deliveries `d` holds back. Those behind a further dead letter count for that one. */
export function countFollowers(names: OutboxNames): string {
  const nextDead = `(select k.id ${later(names)} and k.status <> ${PENDING} order by k.ordering_key, k.id limit 1)`;
  return `case when ${holdsBack(names)}
    then (select count(*) ${later(names)} and k.id < coalesce(${nextDead}, ${LARGEST_ID}))::int else 0 end`;
}

const LARGEST_ID = '9223372036854775807';

function isFollower(names: OutboxNames): string {
  return `(d.ordering_key is not null and ${headOf(names, 'd.ordering_key', 'd.destination')} < d.id)`;
}

function later(names: OutboxNames): string {
  return `${ofAggregate(names, 'd.ordering_key', 'd.destination')} and k.id > d.id`;
}
