/** The policies `p` on the queue `c` that apply when the function `f` runs the command `command`. */
const POLICIES = `from pg_policy p where p.polrelid = c.oid and p.polcmd::text in ('*', command)
      and exists (select from unnest(p.polroles) r where r = 0 or pg_has_role(f.proowner, r, 'usage'))`;

/** A condition on `p`: it lets `command` reach every row. Null if it has no USING clause. */
const IS_OPEN = `(pg_get_expr(p.polqual, c.oid) = 'true'
      and (command = 'r' or coalesce(pg_get_expr(p.polwithcheck, c.oid), 'true') = 'true'))`;

/** What `row_security_active` returns for the function's owner `o`. */
const IS_SECURED = `c.relrowsecurity and not (o.rolsuper or o.rolbypassrls)
    and (c.relforcerowsecurity or not pg_has_role(o.oid, c.relowner, 'usage'))`;

const READ_AND_UPDATE = `unnest(array['r', 'w']) as command`;

/**
 * Whether the order's trigger is disabled, and what its owner lacks to read and update every row of the queue $1. All names are
 * quoted for SQL. Reads only the catalog, so a role that only emits can run it.
 * No row: the queue has no trigger that runs as its owner.
 */
export const READ_TRIGGER_OWNER_SQL = `select o.oid::regrole::text as role, c.relowner::regrole::text as queue_owner,
  n.oid::regnamespace::text as schema, n.nspowner::regrole::text as schema_owner,
  quote_ident(left('order_trigger_' || o.rolname, 63)) as policy, t.tgenabled not in ('O', 'A') as is_disabled,
  not has_schema_privilege(o.oid, n.oid, 'usage') as lacks_schema,
  not (has_table_privilege(o.oid, c.oid, 'select') and has_table_privilege(o.oid, c.oid, 'update')) as lacks_grant,
  ${IS_SECURED} and exists (select from ${READ_AND_UPDATE}
    where not exists (select ${POLICIES} and p.polpermissive and ${IS_OPEN})) as lacks_policy,
  (select string_agg(distinct quote_ident(p.polname), ', ')
    from ${READ_AND_UPDATE}, lateral (select p.polname ${POLICIES} and not p.polpermissive and not ${IS_OPEN}) p
    where ${IS_SECURED}) as restrictive
from pg_class c join pg_namespace n on n.oid = c.relnamespace
join pg_trigger t on t.tgrelid = c.oid and t.tgname = 'place_at_commit'
join pg_proc f on f.oid = t.tgfoid and f.prosecdef
join pg_roles o on o.oid = f.proowner
where c.oid = to_regclass($1)`;
