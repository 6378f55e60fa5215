import { PENDING } from '../db/delivery-state.js';
import { namedParameters } from '../db/parameters.js';
import { inMs, timeOfMs } from '../db/sql-time.js';
import { IS_READY, IS_UNORDERED } from '../queue/ordered-rows.js';
import type { OutboxNames } from '../table-names.js';
import { unlessErased } from './quoted-error.js';
import { RECEIVER_KEY, type ReceiverTable, updateReceiver } from './receiver-row.js';

export const ADD_RECEIVER = namedParameters({ ...RECEIVER_KEY, kind: 'text', name: 'text' });
export const NOTE_ACCEPTANCE = namedParameters({ ...RECEIVER_KEY, claimedAtMs: 'float8', isProbe: 'boolean' });
export const READ_RECEIVERS = namedParameters({ destination: 'text', keys: 'text[]' });
export const NOTE_FAILURE = namedParameters({
  ...RECEIVER_KEY,
  count: 'int',
  onlyId: 'bigint',
  onlyOrderingKey: 'bigint',
  queuedAtMs: 'float8',
  isDown: 'boolean',
  isProbe: 'boolean',
  error: 'text',
  deliveryId: 'bigint',
});

const IS_FAILING = "t.failed_at >= coalesce(t.accepted_at, '-infinity')";
/** Events that fail one after the other within this time are not alone, even if the first has become a dead letter. */
const SUCCESSION = "interval '5 minutes'";
const MOST_FAILURES_COUNTED = 1_000_000_000;
const PRUNED_PER_PASS = 1000;

/** Creates the row of an endpoint or host. Zero rows mean that it has failed before. */
export function addReceiverSql(names: OutboxNames): string {
  const p = ADD_RECEIVER.placeholders;
  return `insert into ${names.receiver} (destination, receiver, kind, name, failed_at)
values (${p.destination}, ${p.receiver}, ${p.kind}, ${p.name}, now())
on conflict do nothing`;
}

/**
 * Records a failure and returns the Evidence as JSON. An outage starts anew if nothing has waited through the last one.
 * An acceptance in the future, after the clock went back, is moved to now. Uses `…_by_receiver`, `…_unordered` and `…_ready`.
 */
export function noteFailureSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const p = NOTE_FAILURE.placeholders;
  const pending = (condition: string, order: string): string =>
    `(select d.id from ${names.delivery} d where d.destination = ${p.destination} and ${condition} order by ${order} limit 1) is not null`;
  const isOtherAggregate = `(d.id <> ${p.onlyId} and (d.ordering_key = ${p.onlyOrderingKey}) is not true)`;
  const awaits = (condition = 'true'): string => awaitsReceiver(names, p.destination, p.receiver, condition);
  const otherWaits =
    table === 'receiver'
      ? awaits(isOtherAggregate)
      : [IS_UNORDERED, IS_READY]
          .map((kind) => pending(`${kind} and ${isOtherAggregate}`, 'd.available_at, d.id'))
          .join(' or ');
  const startsAnew = (gap: string): string =>
    `(t.failing_since is null or (t.failed_at + ${gap} < ${timeOfMs(p.queuedAtMs)} and not ${awaits()}))`;
  const assignments = `failing_since = case when ${startsAnew("interval '0'")} then now() else t.failing_since end,
  failed_at = now(),
  failed_count = ${p.count} + case when ${startsAnew(SUCCESSION)} then 0 else least(t.failed_count, ${MOST_FAILURES_COUNTED}) end,
  only_failed_id = case when ${startsAnew(SUCCESSION)} or t.only_failed_id = ${p.onlyId} then ${p.onlyId} end,
  accepted_at = case when t.accepted_at > now() then now() else t.accepted_at end,
  is_down = ${p.isDown} or (t.is_down and t.failures > 0 and not ${p.isProbe}),
  last_error = ${unlessErased(names, p)}`;
  return `${updateReceiver(names, table, p, assignments)}
returning json_build_object(
  'nowMs', ${inMs('now()')},
  'failingSinceMs', ${inMs('t.failing_since')},
  'failedCount', t.failed_count,
  'acceptedAtMs', ${inMs('t.accepted_at')},
  'recoveredAtMs', ${inMs('t.recovered_at')},
  'isOpen', t.failures > 0,
  'isAlone', case when t.only_failed_id is null then false else not (${otherWaits}) end)`;
}

/** Returns whether bad events may have opened the circuit breaker. Zero rows mean that the receiver was not failing. */
export function noteAcceptanceSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const p = NOTE_ACCEPTANCE.placeholders;
  const isOpenInDoubt = 't.failures > 0 and not t.is_down';
  const assignments = `failing_since = null, failed_count = 0, only_failed_id = null,
  accepted_at = greatest(t.accepted_at, ${timeOfMs(p.claimedAtMs)}),
  recovered_at = case when ${p.isProbe} and ${isOpenInDoubt} then now() else t.recovered_at end,
  last_error = case when t.failures > 0 then t.last_error end`;
  return `${updateReceiver(names, table, p, assignments)} and ${IS_FAILING}
returning ${isOpenInDoubt}`;
}

/** One ReceiverState as JSON for each key. Uses the primary key and `…_by_receiver`; locks nothing. */
export function readReceiversSql(names: OutboxNames): string {
  const p = READ_RECEIVERS.placeholders;
  return `select json_build_object(
  'key', k.key,
  'probeInMs', case when t.failures > 0 then greatest(0, ${inMs('t.resume_at - now()')}) end,
  'isFailing', (${IS_FAILING}) is true,
  'hasPostponed', ${hasDelivery(names, p.destination, 'k.key', 'd.is_postponed')})
from unnest(${p.keys}) as k(key)
left join lateral (select * from ${names.receiver} where destination = ${p.destination} and receiver = k.key limit 1) t on true`;
}

/**
 * Deletes endpoints and hosts of the destinations $1 that have not failed for a day, and for which nothing waits. Reads the
 * rows of those destinations, and skips locked ones.
 */
export function pruneReceiversSql(names: OutboxNames): string {
  return `delete from ${names.receiver} r
using (select t.destination, t.receiver from ${names.receiver} t
  where t.destination = any ($1::text[]) and greatest(t.failed_at, t.resume_at) < now() - interval '1 day'
    and not ${awaitsReceiver(names, 't.destination', 't.receiver', 'true')}
  limit ${PRUNED_PER_PASS} for update skip locked) unused
where r.destination = unused.destination and r.receiver = unused.receiver`;
}

/** A condition: a pending delivery has failed at the receiver, or is postponed for it. */
function awaitsReceiver(names: OutboxNames, destination: string, receiver: string, condition: string): string {
  const either = ['d.is_postponed', 'not d.is_postponed'].map((kind) =>
    hasDelivery(names, destination, receiver, `${kind} and ${condition}`),
  );
  return `(${either.join(' or ')})`;
}

/** The key is a range so that only `…_by_receiver` can supply the order, whatever the statistics say. */
function hasDelivery(names: OutboxNames, destination: string, receiver: string, condition: string): string {
  return `(select d.id from ${names.delivery} d
    where d.destination = ${destination} and d.status = ${PENDING} and d.receiver >= ${receiver} and d.receiver <= ${receiver}
      and ${condition}
    order by d.receiver, d.id limit 1) is not null`;
}
