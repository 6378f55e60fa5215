import type { Relay } from '../config/module-options.js';
import type { OutboxNames } from './table-names.js';

// Values of the queue's `status` column. They are stored data, so changing one needs a migration. Statements interpolate
// them instead of binding them, because a generic plan can use a partial index only with a literal.

/** Waiting or leased. */
export const PENDING = 0;
/** A dead letter. */
export const DEAD = 1;
/** Delivered, and kept because of `completion: 'keep'`. */
export const DONE = 2;

/**
 * An ordered delivery's `lane` is its ordering key modulo this power of two. Health reads the oldest delivery of each lane.
 * Part of the stored data: changing it needs a migration.
 */
export const LANES = 32;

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

/** Stored in a receiver's `only_failed_id` if its last failure was the sender's own fault. No delivery has this id. */
export const OWN_FAULT = -1;

// Values of the sequence from which emitters read the relay. They are stored data, and statements rely on their order.
export const POLL = 1;
export const WAL = 2;
export const WAL_ONLY = 3;

export function relayOfMode(mode: number): Relay | 'wal-only' {
  if (mode === WAL_ONLY) return 'wal-only';
  return mode === WAL ? 'wal' : 'poll';
}

/**
 * A condition on a row `alias` of the event log: the event was left to the WAL reader, and may not have been read. The
 * horizon is a snapshot whose events have all been read; every later event counts as unread. The time is compared too,
 * because a copy of the database has different transaction ids.
 */
export function isUnread(names: OutboxNames, alias: string): string {
  return `(${alias}.wal_xid is not null and not coalesce((
      select pg_visible_in_snapshot(${alias}.wal_xid, r.horizon) and ${alias}.created_at <= r.horizon_at or ${isRestored(alias)}
      from ${names.relay} r), false))`;
}

/**
 * A condition on an event `alias` and the relay's row `r`: the event comes from another server (its transaction id is
 * in this server's future), and a later relay switch has queued all unread events.
 */
export function isRestored(alias: string): string {
  return `(${alias}.wal_xid >= pg_snapshot_xmax(pg_current_snapshot()) and ${alias}.created_at <= r.switched_at)`;
}

/** A cheap condition that is false if the WAL relay is not in use, which saves checking each row. */
export function mayBeUnread(names: OutboxNames): string {
  // Check both the sequence and the row: logical replication loses the sequence, and a truncation loses the row.
  return `((select last_value > ${POLL} from ${names.relayMode}) or exists (select from ${names.relay} r where r.slot is not null))`;
}

/**
 * An expression: whether the role `r`, a row of `pg_roles`, may use replication slots. On Amazon RDS and Aurora no role
 * has the attribute REPLICATION; members of `rds_replication` have the same rights.
 */
export const MAY_REPLICATE = `(r.rolsuper or r.rolreplication or exists (
    select from pg_roles g where g.rolname = 'rds_replication' and pg_has_role(r.oid, g.oid, 'member')
  ))`;

/** A condition: the server allows a logical slot. From PostgreSQL 19 on, the first such slot raises the level `replica` by itself. */
export const CAN_DECODE = `(current_setting('wal_level') = 'logical'
    or current_setting('wal_level') = 'replica' and current_setting('server_version_num')::int >= 190000)`;

/** An expression: a number of milliseconds as an interval. */
export function milliseconds(number: string): string {
  return `${number} * interval '1 millisecond'`;
}

/** An expression: the milliseconds since 1970 of a time, or the length of an interval. */
export function inMs(value: string): string {
  return `(extract(epoch from ${value}) * 1000)::float8`;
}

/** An expression: the time for a number of milliseconds since 1970. */
export function timeOfMs(number: string): string {
  return `to_timestamp(${number} / 1000)`;
}

/**
 * The action of an audit entry for an event that the application canceled. Unlike the entries of operators, these are routine:
 * only the event search shows them, and retention deletes them.
 */
export const APPLICATION_CANCEL = `'application-cancel'`;

const IS_CANCELLATION = `action in ('cancel', ${APPLICATION_CANCEL})`;

/** An indexed expression: the event that an audit entry canceled. Null for other entries and erased ones. */
export const CANCELED_EVENT_ID = `case when ${IS_CANCELLATION} then (details ->> 'eventId')::uuid end`;

/** An indexed expression: the aggregate id of the event that an audit entry canceled. */
export const CANCELED_AGGREGATE_ID = `case when ${IS_CANCELLATION} then details ->> 'aggregateId' end`;

/** The columns of a deleted scheduled event that `CANCELLATION_DETAILS` reads. */
export const CANCELED_COLUMNS =
  'id, due_at, dedupe_digest, type, aggregatetype, aggregateid, destinations, created_at, headers';

/**
 * An expression: what the audit log keeps of the canceled event `c`. It has neither the payload nor the cancel key, and an
 * erasure finds it by its aggregate. The emit time is a number, because an index cannot parse a time.
 */
export const CANCELLATION_DETAILS = `jsonb_strip_nulls(jsonb_build_object('eventId', c.id, 'type', c.type,
  'aggregateType', c.aggregatetype, 'aggregateId', c.aggregateid, 'destinations', c.destinations,
  'emittedEpoch', extract(epoch from c.created_at), 'dueAt', c.due_at,
  'correlation-id', c.headers ->> 'correlation-id', 'causation-id', c.headers ->> 'causation-id'))`;
