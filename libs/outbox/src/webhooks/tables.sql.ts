/**
 * Whether the table $1 exists, and whether it and the table $2 have all their columns. `is_sampled`: the third migration,
 * which adds none, is pending, and this role may run it. One row.
 */
export const READ_STATE_SQL = `select case when to_regclass($1) is null then 'missing'
  when to_regclass($2) is not null and exists (select from pg_attribute where attrelid = to_regclass($1) and attname = 'reported_at')
  then 'current' else 'outdated' end as state,
  exists (select from pg_class c join pg_attribute a on a.attrelid = c.oid where c.oid = to_regclass($1) and a.attname = 'secrets'
    and a.attstattarget is distinct from 0 and pg_has_role(c.relowner, 'usage')) as is_sampled`;

/** The schema of the event log $1. One row; null if it is `public`. */
export const READ_LOG_SCHEMA_SQL = `select nullif((parse_ident($1))[1], 'public') as schema`;

/** The statements that `OutboxService.cancel()` runs on the tables beside the event log, and their codes in `pg_policy`. */
const CANCEL_COMMANDS = `(values ('_scheduled', 'select', 'r'), ('_scheduled', 'delete', 'd'),
  ('_dedupe', 'select', 'r'), ('_dedupe', 'insert', 'a'), ('_dedupe', 'update', 'w'), ('_dedupe', 'delete', 'd'))`;

/** A policy without USING allows only inserts. */
const ALLOWS_EVERY_ROW = `pg_get_expr(coalesce(polqual, case command.code when 'a' then polwithcheck end), polrelid) = 'true'
  and coalesce(pg_get_expr(polwithcheck, polrelid), 'true') = 'true'`;

/** For the event log $1, a row for each of those statements that a missing privilege or row-level security could deny. */
export const FIND_DENIED_COMMANDS_SQL = `select from pg_class e cross join ${CANCEL_COMMANDS} as command(suffix, privilege, code)
  join pg_class t on t.relnamespace = e.relnamespace and t.relname = (e.relname || command.suffix)::name
  where e.oid = to_regclass($1) and (has_table_privilege(t.oid, command.privilege) and (not row_security_active(t.oid) or (
    select bool_or(${ALLOWS_EVERY_ROW}) and bool_and(polpermissive) from pg_policy
    where polrelid = t.oid and polcmd::text in ('*', command.code)
      and exists (select from unnest(polroles) as role where case when role = 0 then true else pg_has_role(role, 'usage') end)
  ))) is not true`;

/** One row: those of the privileges $2 that the `role` lacks on the table $1, or null. Reads only the catalog. */
export const FIND_DENIED_PRIVILEGES_SQL = `select string_agg(privilege, ', ') as denied, quote_ident(current_user) as role
  from unnest($2::text[]) as privilege where not has_any_column_privilege($1::text, privilege)`;

/** Takes the advisory lock for migrating the table $1, until the transaction ends. */
export const LOCK_MIGRATION_SQL = 'select pg_advisory_xact_lock(hashtext($1))';

/** Limits how long the rest of the migration waits for a lock. */
export const LIMIT_LOCK_WAIT_SQL = "set local lock_timeout = '5s'";
