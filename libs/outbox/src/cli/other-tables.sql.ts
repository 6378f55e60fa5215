/** The version tables that this role can read, in the schema $1 or, if that is null, in all schemas. Locks nothing. */
export const VERSION_TABLES_SQL = `select n.nspname::text as schema, format('%I.%I', n.nspname, c.relname) as name
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.relname = 'outbox_schema_version' and n.nspname = coalesce($1, n.nspname)
  and exists (select from pg_attribute where attrelid = c.oid and attname = 'component')
  and has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') and not row_security_active(c.oid)
order by 1`;

/** Limits how long the rest of the transaction waits for a lock. */
export const LIMIT_LOCK_WAIT_SQL = "set local lock_timeout = '1s'";

/** The components of the kind $1 in a version table. Locks nothing. No rows: it records none of that kind. */
export function readComponentsSql(table: string): string {
  return `select component from ${table} where split_part(component, ' ', 1) = $1`;
}

/**
 * The owner of the table $1, unless it also owns the event log $2 or, if there is none, is this role, which would create it.
 * If $3 is true, it is also enough that this role has the owner's privileges. Locks nothing.
 */
export const OTHER_OWNER_SQL = `select t.relowner::regrole::text as owner
from pg_class t left join pg_class e on e.oid = to_regclass($2)
where t.oid = to_regclass($1) and pg_get_userbyid(t.relowner) <> coalesce(pg_get_userbyid(e.relowner), current_user)
  and not ($3 and pg_has_role(t.relowner, 'usage'))`;
