import type { OutboxNames } from './table-names.js';

// Values of the queue's `status` column. They are stored data, so changing one needs a migration. Statements interpolate
// them instead of binding them, because a generic plan can use a partial index only with a literal.

/** Waiting or leased. */
export const PENDING = 0;
/** A dead letter. */
export const DEAD = 1;
/** Delivered, and kept because of `completion: 'keep'`. */
export const DONE = 2;

/** Lanes of each destination; a power of two. Part of the stored data: changing it needs a migration. */
export const LANES = 32;

/** The token of a lane that all current dispatchers hold together, to exclude dispatchers of version 0.1.0. */
export const SHARED_LANE = -1;

/** A receiver counts as down after this many failures with no delivery in between, even if each may be the event's fault. */
export const FAILURES_IN_A_ROW = 5;

/** A condition: the receiver `r` has not recovered. Its row stays for some time after a recovery. */
export const IS_FAILING = '(r.failing_since is not null or r.failures > 0)';

/**
 * A condition: a pending delivery has failed at the receiver `r`, or is postponed for it. It costs at most two lookups in
 * `…_by_receiver`. The receiver is a range so that only that index can supply the order, whatever the statistics say.
 */
export function hasPendingDelivery(names: OutboxNames): string {
  const first = (kind: string): string => `(select d.id from ${names.delivery} d
    where d.destination = r.destination and d.is_postponed = ${kind} and d.status = ${PENDING}
      and d.receiver >= r.receiver and d.receiver <= r.receiver
    order by d.receiver, d.id limit 1)`;
  return `(coalesce(${first('true')}, ${first('false')}) is not null)`;
}
