import { FAILURES_IN_A_ROW, inMs, milliseconds, OWN_FAULT, PENDING, timeOfMs } from '../../database/fragments.sql.js';
import { namedParameters } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { ERASED } from '../../manual-changes/erasure.js';
import { SHORTEST_OUTAGE_MS } from './receiver-store.js';

/** The table of a receiver's row. The columns for the circuit breaker and the failures are the same in both. */
export type ReceiverTable = 'destination' | 'receiver';

const RECEIVER_KEY = { destination: 'text', receiver: 'text' } as const;

export const OF_RECEIVER = namedParameters(RECEIVER_KEY);
export const TAKE_PROBE = namedParameters({ ...RECEIVER_KEY, leaseMs: 'float8' });
export const TRIP_BREAKER = namedParameters({
  ...RECEIVER_KEY,
  isProbe: 'boolean',
  isRequested: 'boolean',
  baseMs: 'float8',
  capMs: 'float8',
  jitter: 'float8',
  error: 'text',
  deliveryId: 'bigint',
});

/**
 * Opens a circuit breaker. Returns the time until `resume_at`, capped at the length of one pause: during a probe,
 * `resume_at` is the end of the probe's lease, which the retry of an earlier call must not wait for.
 */
export function tripBreakerSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const p = TRIP_BREAKER.placeholders;
  const startsPause = `(${p.isProbe} or t.failures = 0)`;
  const pauseMs = `least(${p.capMs}, ${p.baseMs} * 2 ^ least(t.failures, 40)) * ${p.jitter}`;
  const pauseEnd = `clock_timestamp() + ${milliseconds(pauseMs)}`;
  const assignments = `failures = case when ${startsPause} then least(t.failures, 1000) + 1 else t.failures end,
  resume_at = case when ${startsPause} then ${pauseEnd}
    when ${p.isRequested} then greatest(t.resume_at, ${pauseEnd})
    else t.resume_at end,
  is_down = t.is_down or ${p.isRequested},
  last_error = ${unlessErased(names, p)}`;
  return `${updateReceiver(names, table, p, assignments)}
returning least(${pauseMs}, greatest(0, ${inMs('t.resume_at - clock_timestamp()')}))::float8 as pause_ms`;
}

/** Zero rows mean that the circuit breaker was already closed. */
export function closeBreakerSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const assignments = "failures = 0, resume_at = 'epoch', last_error = null, is_down = false, only_failed_id = null";
  return `${updateReceiver(names, table, OF_RECEIVER.placeholders, assignments)} and t.failures > 0`;
}

/** Zero rows mean that the circuit breaker has closed. */
export function giveProbeBackSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  return `${updateReceiver(names, table, OF_RECEIVER.placeholders, 'resume_at = now()')} and t.failures > 0`;
}

/** Leases the probe of an endpoint or host (claims lease a destination's). Zero rows mean that no probe is due. */
export function takeProbeSql(names: OutboxNames): string {
  const p = TAKE_PROBE.placeholders;
  return `${updateReceiver(names, 'receiver', p, `resume_at = now() + ${milliseconds(p.leaseMs)}`)}
  and t.failures > 0 and t.resume_at <= now()
returning true as is_taken`;
}

export const ADD_RECEIVER = namedParameters({ ...RECEIVER_KEY, kind: 'text', name: 'text' });
export const READ_RECEIVERS = namedParameters({ destination: 'text', keys: 'text[]' });
export const NOTE_FAILURE = namedParameters({
  ...RECEIVER_KEY,
  count: 'int',
  queuedAtMs: 'float8',
  isDown: 'boolean',
  isOwnFault: 'boolean',
  isProbe: 'boolean',
  error: 'text',
  deliveryId: 'bigint',
});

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
 * Records a failure and returns the FailureStreak. A new streak starts if no delivery has been waiting since the
 * previous failure. Uses `…_by_receiver`.
 */
export function noteFailureSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const p = NOTE_FAILURE.placeholders;
  const startsAnew = `(t.failing_since is null
    or (t.failed_at < ${timeOfMs(p.queuedAtMs)} and not ${awaitsReceiver(names, p.destination, p.receiver)}))`;
  const assignments = `failing_since = case when ${startsAnew} then now() else t.failing_since end,
  failed_at = now(),
  failed_count = ${p.count} + case when ${startsAnew} then 0 else least(t.failed_count, ${MOST_FAILURES_COUNTED}) end,
  only_failed_id = case when ${p.isOwnFault} then ${OWN_FAULT} end,
  is_down = ${p.isDown} or (t.is_down and t.failures > 0 and not ${p.isProbe}),
  last_error = case when ${p.error} is null then t.last_error else ${unlessErased(names, p)} end`;
  return `${updateReceiver(names, table, p, assignments)}
returning ${streakOf('t')}`;
}

/** Ends the FailureStreak and returns it: the subquery reads the row as it was. Zero rows mean that there was none. */
export function noteDeliverySql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const wasOutage = `t.failing_since <= now() - ${milliseconds(String(SHORTEST_OUTAGE_MS))}
    and (t.failures > 0 or t.failed_count >= ${FAILURES_IN_A_ROW})`;
  const assignments = `failing_since = null, failed_count = 0, last_error = case when t.failures > 0 then t.last_error end,
  recovered_at = case when ${wasOutage} then now() else t.recovered_at end`;
  const isSameRow = `was.destination = t.destination${table === 'receiver' ? ' and was.receiver = t.receiver' : ''}`;
  return `${updateReceiver(names, table, OF_RECEIVER.placeholders, assignments)} and t.failing_since is not null
returning (select ${streakOf('was')} from ${names[table]} was where ${isSameRow})`;
}

/** Zero rows mean that another call has cleared the mark. */
export function clearOwnFaultSql(names: OutboxNames, table: ReceiverTable = 'receiver'): string {
  return `${updateReceiver(names, table, OF_RECEIVER.placeholders, 'only_failed_id = null')} and t.only_failed_id = ${OWN_FAULT}`;
}

function streakOf(row: string): string {
  return `json_build_object('failingMs', greatest(0, ${inMs(`now() - ${row}.failing_since`)}),
  'failedCount', ${row}.failed_count, 'isOpen', ${row}.failures > 0)`;
}

/** One ReceiverState as JSON for each key. Uses the primary key and `…_by_receiver`; locks nothing. */
export function readReceiversSql(names: OutboxNames): string {
  const p = READ_RECEIVERS.placeholders;
  return `select json_build_object(
  'key', k.key,
  'probeInMs', case when t.failures > 0 then greatest(0, ${inMs('t.resume_at - now()')}) end,
  'isFailing', t.failing_since is not null,
  'hasOwnFault', t.only_failed_id is not distinct from ${OWN_FAULT},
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
    and not ${awaitsReceiver(names, 't.destination', 't.receiver')}
  limit ${PRUNED_PER_PASS} for update skip locked) unused
where r.destination = unused.destination and r.receiver = unused.receiver`;
}

/** A condition: a pending delivery has failed at the receiver, or is postponed for it. */
function awaitsReceiver(names: OutboxNames, destination: string, receiver: string): string {
  const either = ['d.is_postponed', 'not d.is_postponed'].map((kind) =>
    hasDelivery(names, destination, receiver, kind),
  );
  return `(${either.join(' or ')})`;
}

/** Matches the receiver as a range, so that the planner must use `…_by_receiver`, whatever the statistics say. */
function hasDelivery(names: OutboxNames, destination: string, receiver: string, condition: string): string {
  return `(select d.id from ${names.delivery} d
    where d.destination = ${destination} and d.status = ${PENDING} and d.receiver >= ${receiver} and d.receiver <= ${receiver}
      and ${condition}
    order by d.receiver, d.id limit 1) is not null`;
}

/**
 * An expression: the error, unless the delivery that it may quote was erased while it was in flight. The lock waits for
 * an erasure that has not committed yet.
 */
function unlessErased(names: OutboxNames, p: { readonly error: string; readonly deliveryId: string }): string {
  return `case when ${p.deliveryId} is null or exists (select from ${names.delivery} where id = ${p.deliveryId} and not is_erased for key share)
    then ${p.error} else '${ERASED}' end`;
}

/** An `update` of one receiver's row, which has the alias `t`. It locks that row. */
function updateReceiver(
  names: OutboxNames,
  table: ReceiverTable,
  key: Readonly<Record<keyof typeof RECEIVER_KEY, string>>,
  assignments: string,
): string {
  return `update ${names[table]} t
set ${assignments}
where t.destination = ${key.destination} and ${table === 'receiver' ? 't.receiver' : "''"} = ${key.receiver}`;
}
