const APPLIES = `p.polrelid = c.oid and p.polcmd::text in ('*', command.code)
        and exists (select from unnest(p.polroles) r where r = 0 or pg_has_role(r, 'usage'))`;

const ALLOWS_EVERY_ROW = `pg_get_expr(coalesce(p.polqual, p.polwithcheck), c.oid) = 'true'
        and coalesce(pg_get_expr(p.polwithcheck, c.oid), 'true') = 'true'`;

/** The worst result among the commands that this role is granted: 0 no row is hidden, 1 some may be, 2 none can be read. */
const HIDDEN = `(select max(case
      when not exists (select from pg_policy p where p.polpermissive and ${APPLIES})
        then case command.code when 'r' then 2 else 1 end
      when exists (select from pg_policy p where not p.polpermissive and ${APPLIES}) then 1
      when exists (select from pg_policy p where ${APPLIES} and ${ALLOWS_EVERY_ROW}) then 0
      else 1 end)
    from (values ('r', 'select'), ('a', 'insert'), ('w', 'update'), ('d', 'delete')) as command(code, privilege)
    where has_table_privilege(c.oid, command.privilege))`;

/**
 * One row for each existing table of $1: what row-level security hides from this role, its identity column, and
 * whether this role may read the table and that column's sequence. Reads only the catalog.
 */
export const READ_TABLE_STATES_SQL = `select t.name, quote_ident(current_user) as role,
  case when row_security_active(c.oid) then coalesce(${HIDDEN}, 0) else 0 end as hidden,
  a.attname::text as identity_column,
  has_sequence_privilege(s.oid, 'select, usage') as is_sequence_readable,
  has_table_privilege(c.oid, 'select') as is_readable,
  array(select privilege from unnest(array['select', 'update']) as privilege
    where not has_any_column_privilege(c.oid, privilege)) as denied,
  current_setting('transaction_read_only') = 'on' as is_read_only
from unnest($1::text[]) as t(name)
join pg_class c on c.oid = to_regclass(t.name)
left join pg_attribute a on a.attrelid = c.oid and a.attidentity <> '' and not a.attisdropped
left join pg_class s on s.oid = to_regclass(pg_get_serial_sequence(t.name, a.attname))`;
