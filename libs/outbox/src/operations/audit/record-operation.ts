import type { OutboxNames } from '../../core/database/table-names.js';
import { ManualChange } from '../../core/manual-changes/manual-change.js';

/** The parameters with which a statement records its change in the audit log. */
export const AUDIT_TYPES = { actor: 'text', reason: 'text', details: 'jsonb' } as const;

type AuditParameters = Readonly<Record<keyof typeof AUDIT_TYPES, string>>;

export function auditValues({ by, reason }: ManualChange, details: object): AuditParameters {
  return { actor: by, reason, details: JSON.stringify(details) };
}

/** The `with` query `operation`, which reserves the `id` of a new audit entry. */
export function operationId(names: OutboxNames): string {
  const table = names.operation.replaceAll("'", "''");
  return `operation as materialized (select nextval(pg_get_serial_sequence('${table}', 'id'))::int as id)`;
}

/** The `with` query `recorded`, which writes the audit entry unless the query `changed` returns no rows. */
export function recordOperation(
  names: OutboxNames,
  action: string,
  { actor, reason, details }: AuditParameters,
): string {
  return `recorded as (
  insert into ${names.operation} (id, actor, action, reason, details, affected) overriding system value
  select (select id from operation), ${actor}, '${action}', ${reason}, ${details}, count(*)
  from changed having count(*) > 0
)`;
}
