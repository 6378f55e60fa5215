import { literal } from '../../database/sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import type { SchemaStep } from '../component.js';

/** Columns that track a receiver's recent failures, in both the destination table and the receiver table. */
const EVIDENCE_COLUMNS = {
  /** The first failure since the receiver last accepted an event. Null if there is none. */
  failing_since: 'timestamptz',
  failed_at: 'timestamptz',
  /** Failures since `failing_since`. */
  failed_count: 'integer not null default 0',
  /** Holds OWN_FAULT of database/fragments.sql.ts if the last failure was the sender's own fault. */
  only_failed_id: 'bigint',
  /** The last failure cannot have been caused by its event. */
  is_down: 'boolean not null default false',
  /** Unused. */
  accepted_at: 'timestamptz',
  /** When its last outage ended. */
  recovered_at: 'timestamptz',
};

const IS_CANCELLATION = "action in ('cancel', 'application-cancel')";

/** The search indexes are not partial, because the planner ignores the statistics of a partial index. */
const AUDIT_INDEXES = {
  op_manual: "(id) where action <> 'application-cancel'",
  op_time: "((coalesce(to_timestamp((details ->> 'emittedEpoch')::float8), at)))",
  op_event: `((case when ${IS_CANCELLATION} then (details ->> 'eventId')::uuid end))`,
  op_agg: `((case when ${IS_CANCELLATION} then details ->> 'aggregateId' end))`,
  op_chain: "(left(details ->> 'correlation-id', 255))",
  op_cause: "(left(details ->> 'causation-id', 255))",
};

/**
 * The failures and circuit breakers of receivers, which all dispatchers share (docs/contributing/decisions/0004). A receiver is a destination,
 * or one of its endpoints or hosts. The receiver table has a row only for an endpoint or host that has failed.
 *
 * A delivery names the `receiver` at which it last failed or for which it `is_postponed`; the empty text is the destination.
 * A postponed delivery also has an ordinary due time, so released dispatchers take it for a deferred one.
 *
 * From `unconfigured_at`, no dispatcher is known to have a destination. A starting dispatcher that lacks it sets the time, and
 * a running one that has it keeps the time in the future.
 *
 * The audit log records every canceled event, so it gets indexes for the event search, and one for the entries of operators.
 */
export function failingReceivers(names: OutboxNames): SchemaStep {
  const { delivery, destination, receiver, schema } = names;
  const evidence = Object.entries(EVIDENCE_COLUMNS).map(([name, type]) => `${name} ${type}`);
  const [byReceiver, waiting] = [names.index('delivery', 'by_receiver'), names.index('delivery', 'waiting')];
  const scheduledTo = names.index('event', 'scheduled_to');
  const auditIndexes = Object.entries(AUDIT_INDEXES).map(([suffix, keys]) => ({
    name: names.index('delivery', suffix),
    keys,
  }));
  return {
    version: 6,
    name: 'failing-receivers',
    compatibleFrom: 1,
    up: [
      `alter table ${delivery}
  add column failed_at timestamptz,
  add column redriven_at timestamptz,
  add column endpoint text,
  add column receiver text,
  add column is_postponed boolean not null default false`,
      `alter table ${destination}
  ${evidence.map((column) => `add column ${column}`).join(',\n  ')}`,
      `alter table ${destination} add column unconfigured_at timestamptz`,
      `create table ${receiver} (
  destination varchar(100) not null,
  receiver text not null,
  kind text not null check (kind in ('endpoint', 'host')),
  name text not null,
  failures integer not null default 0,
  resume_at timestamptz not null default 'epoch',
  last_error text,
  ${evidence.join(',\n  ')},
  primary key (destination, receiver)
) with (fillfactor = 70)`,
      copyGrants(destination, receiver),
      `create index ${byReceiver} on ${delivery} (destination, is_postponed, receiver, id) where status = 0 and receiver is not null`,
      `create index ${waiting} on ${delivery} (destination, ordering_key) where status = 0 and is_waiting`,
      // A hash, because a long list of destinations would exceed the size of an index entry.
      `create index ${scheduledTo} on ${names.scheduled} (hash_array_extended(destinations, 0))`,
      ...auditIndexes.map(({ name, keys }) => `create index ${name} on ${names.operation} ${keys}`),
    ],
    down: [
      `drop index if exists ${schema}.${byReceiver}, ${schema}.${waiting}`,
      `drop index if exists ${schema}.${scheduledTo}`,
      ...auditIndexes.map(({ name }) => `drop index if exists ${schema}.${name}`),
      `alter table ${destination} drop column unconfigured_at`,
      `drop table ${receiver}`,
      `alter table ${destination} ${Object.keys(EVIDENCE_COLUMNS)
        .map((name) => `drop column ${name}`)
        .join(', ')}`,
      `alter table ${delivery}
  drop column failed_at, drop column redriven_at, drop column endpoint, drop column receiver, drop column is_postponed`,
    ],
  };
}

/** Copies a table's grants, so that dispatchers can use table `to` at once. `update` is replaced by `forUpdate`. */
export function copyGrants(from: string, to: string, forUpdate = 'update, delete'): string {
  const body = `declare
  given record;
begin
  for given in
    select case when a.grantee = 0 then 'public' else a.grantee::regrole::text end as role,
      case when a.privilege_type = 'UPDATE' then '${forUpdate}' else a.privilege_type end as privileges
    from pg_class c, aclexplode(coalesce(c.relacl, acldefault('r', c.relowner))) a
    where c.oid = ${literal(from)}::regclass and a.privilege_type in ('SELECT', 'INSERT', 'UPDATE')
  loop
    execute format('grant %s on %s to %s', given.privileges, ${literal(to)}, given.role);
  end loop;
end`;
  return `do ${literal(body)}`;
}
