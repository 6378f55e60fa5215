import { APPLICATION_CANCEL, CANCELED_COLUMNS, CANCELLATION_DETAILS } from '../../database/fragments.sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { releaseDedupeKeys } from './release-dedupe-keys.sql.js';

/** Audit log ids are 32-bit. Cancellations are not recorded above this id, to leave ids for operator actions. */
const LAST_CANCELLATION_ID = 2_000_000_000;

const IN_TRANSACTION = '($3::xid8 is null or pg_current_xact_id_if_assigned() = $3::xid8)';

/**
 * Locks the cancel key $2, or that of the event with id $1, until the transaction ends. Does nothing for an event
 * without a key, or in a transaction other than $3. Returns no rows.
 *
 * The lock is a dedupe row without events, which expires like any other. An advisory lock would fill the shared lock
 * table in a transaction with many keys. A write also makes a transaction above READ COMMITTED fail if its snapshot
 * lacks the previous cancellation. Each transaction writes the row once, because `now()` is constant in it.
 */
export function lockCancelKeySql(names: OutboxNames): string {
  return `insert into ${names.dedupe} as d (digest, event_ids, expires_at)
select sha256(convert_to('cancel:' || cancel_key, 'UTF8')), '{}', now() + interval '24 hours'
from coalesce($2::text, (select s.cancel_key from ${names.scheduled} s where s.id = $1::uuid)) as cancel_key
where cancel_key is not null and ${IN_TRANSACTION}
on conflict (digest) do update set expires_at = excluded.expires_at where d.expires_at <> excluded.expires_at`;
}

/**
 * Deletes the scheduled events with id $1 or cancel key $2, by their indexes, and frees their dedupe keys. The row lock
 * decides a race with a dispatcher. Returns no row in a transaction other than $3.
 *
 * `details` is for recordCancellationsSql, and null if nothing was canceled or writing to the audit log would fail.
 *
 * Must follow lockCancelKeySql as a separate statement: only a new snapshot has the events of the key's last holder.
 */
export function cancelEventsSql(names: OutboxNames): string {
  return `with bound as materialized (
  select where ${IN_TRANSACTION}
), canceled as (
  delete from ${names.scheduled} where (id = $1::uuid or cancel_key = $2::text) and exists (select from bound)
  returning ${CANCELED_COLUMNS}
), ${releaseDedupeKeys(names, 'canceled')}
select exists (select from canceled) as is_canceled,
  (select jsonb_agg(${CANCELLATION_DETAILS})::text from canceled c
    where ${mayInsertInto(names.operation)} and ${hasSpareIds(names.operation)}) as details
from bound`;
}

/**
 * Writes an audit entry for each element of the JSON array $1, unless the transaction is other than $2. Returns no rows.
 *
 * It is a statement of its own, because PostgreSQL checks the grants on all tables of a statement, and a role may cancel
 * events without one on the audit log. An id that is taken, as after logical replication, must not fail the caller either.
 */
export function recordCancellationsSql(names: OutboxNames): string {
  return `insert into ${names.operation} (actor, action, reason, details, affected)
select 'the application', ${APPLICATION_CANCEL}, '', details, 1 from jsonb_array_elements($1::jsonb) as details
where $2::xid8 is null or pg_current_xact_id_if_assigned() = $2::xid8
on conflict do nothing`;
}

/** An expression: the table's ids are below LAST_CANCELLATION_ID. True if the role may not read the sequence. */
function hasSpareIds(table: string): string {
  const sequence = `pg_get_serial_sequence('${table.replaceAll("'", "''")}', 'id')`;
  return `case when has_sequence_privilege(${sequence}, 'usage, select')
    then coalesce(pg_sequence_last_value(${sequence}::regclass), 0) < ${LAST_CANCELLATION_ID} else true end`;
}

/** An expression: the role may insert. Row-level security must allow every row and have no restrictive policy. */
function mayInsertInto(table: string): string {
  const oid = `to_regclass('${table.replaceAll("'", "''")}')`;
  const allowsAll = `pg_get_expr(coalesce(polwithcheck, polqual), polrelid) = 'true'`;
  return `has_table_privilege(${oid}, 'insert') and (not row_security_active(${oid}) or (
    select bool_or(polpermissive and ${allowsAll}) and bool_and(polpermissive) from pg_policy
    where polrelid = ${oid} and polcmd in ('*', 'a')
      and exists (select from unnest(polroles) as role where case when role = 0 then true else pg_has_role(role, 'usage') end)))`;
}
