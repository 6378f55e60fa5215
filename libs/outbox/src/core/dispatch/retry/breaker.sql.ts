import { namedParameters } from '../../database/parameters.js';
import { inMs, milliseconds } from '../../database/sql-time.js';
import type { OutboxNames } from '../../database/table-names.js';
import { unlessErased } from './quoted-error.js';
import { RECEIVER_KEY, type ReceiverTable, updateReceiver } from './receiver-row.js';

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
 * Opens a circuit breaker. Returns the rest of the pause, but never more than the pause of a failure: while a probe is out,
 * `resume_at` is the end of its lease, and a call that was already running must not wait for that.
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

/** Zero rows mean that it was closed. */
export function closeBreakerSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  const assignments = "failures = 0, resume_at = 'epoch', last_error = null, is_down = false";
  return `${updateReceiver(names, table, OF_RECEIVER.placeholders, assignments)} and t.failures > 0`;
}

/** Zero rows mean that the circuit breaker has closed. */
export function giveProbeBackSql(names: OutboxNames, table: ReceiverTable = 'destination'): string {
  return `${updateReceiver(names, table, OF_RECEIVER.placeholders, 'resume_at = now()')} and t.failures > 0`;
}

/** For an endpoint or host; a claim takes the probe of a destination. Zero rows mean that no probe is due. */
export function takeProbeSql(names: OutboxNames): string {
  const p = TAKE_PROBE.placeholders;
  return `${updateReceiver(names, 'receiver', p, `resume_at = now() + ${milliseconds(p.leaseMs)}`)}
  and t.failures > 0 and t.resume_at <= now()
returning true as is_taken`;
}
