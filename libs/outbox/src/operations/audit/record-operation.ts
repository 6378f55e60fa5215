import type { OutboxNames } from '../../core/database/table-names.js';
import { ManualChange } from '../../core/manual-changes/manual-change.js';

/** The parameters with which a statement records its change in the audit log. */
export const AUDIT_TYPES = { actor: 'text', reason: 'text', details: 'jsonb' } as const;

/** An entry lists this many of its deliveries, so that its row stays small. */
export const MOST_LISTED = 1000;

type AuditParameters = Readonly<Record<keyof typeof AUDIT_TYPES, string>>;

export function auditValues({ by, reason }: ManualChange, details: object): AuditParameters {
  return { actor: by, reason, details: JSON.stringify(details) };
}

/** The `with` query `operation`, which reserves the `id` and the time `at` of a new audit entry. */
export function operationId(names: OutboxNames): string {
  const table = names.operation.replaceAll("'", "''");
  return `operation as materialized (select nextval(pg_get_serial_sequence('${table}', 'id'))::int as id, clock_timestamp() as at)`;
}

/** The `with` query `recorded`, which writes the audit entry unless the query `changed` returns no rows. */
export function recordOperation(
  names: OutboxNames,
  action: string,
  { actor, reason, details }: AuditParameters,
): string {
  return `recorded as (
  insert into ${names.operation} (id, at, actor, action, reason, details, affected) overriding system value
  select (select id from operation), (select at from operation), ${actor}, '${action}', ${reason}, ${details}, count(*)
  from changed having count(*) > 0
)`;
}

/** Like `recordOperation`, for a query `changed` that returns the `event_id` and `destination` of deliveries. */
export function recordDeliveries(names: OutboxNames, action: string, p: AuditParameters): string {
  return recordOperation(names, action, { ...p, details: withDeliveries(p.details, 'changed') });
}

/** The `with` query `counted`, which adds the deliveries of the query `queued` to an entry of `beginOperationSql`. */
export function addQueued(names: OutboxNames, operation: string, { mayList }: { readonly mayList: boolean }): string {
  const list = `, details = case when affected < ${MOST_LISTED} then ${withDeliveries('details', 'queued', 'affected')} else details end`;
  return `counted as (
  update ${names.operation} set affected = affected + (select count(*) from queued)${mayList ? list : ''}
  where id = ${operation}
)`;
}

/** Only ids are stored. The aggregate is read from the event log, so that it goes when the event is erased or pruned. */
function withDeliveries(details: string, rows: string, listed = '0'): string {
  return `${details} || jsonb_build_object('deliveries', coalesce(${details} -> 'deliveries', '[]') || (
    select coalesce(jsonb_agg(jsonb_build_object('eventId', event_id, 'destination', destination)), '[]')
    from (select event_id, destination from ${rows} limit ${MOST_LISTED} - ${listed}) listed))`;
}
