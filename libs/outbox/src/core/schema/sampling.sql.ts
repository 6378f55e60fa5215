import { literal } from '../database/sql.js';
import { requireOwnerSql } from './lock-tables.js';

/** The columns `a` that can hold more than ids, in the tables `t` that a text array names. */
function privateColumnsOf(tables: string): string {
  return `from unnest(${tables}) as name join pg_class t on t.oid = to_regclass(name) and t.relkind in ('r', 'p')
  join pg_attribute a on a.attrelid = t.oid and not a.attisdropped and (a.atttypid = 'jsonb'::regtype
    or a.attname in ('body', 'last_error', 'reason', 'pause_reason', 'disabled_reason', 'actor', 'paused_by', 'url', 'description'))`;
}

/** A column as `pa`, in its table and in each partition, as `p`. */
function copiesOf(table: string, column: string): string {
  return `from pg_class p join pg_namespace n on n.oid = p.relnamespace join pg_attribute pa on pa.attrelid = p.oid and pa.attname = ${column}
    where p.oid = any(${table} || array(select inhrelid from pg_inherits where inhparent = ${table}))`;
}

const SAMPLE_OF_COPY = `exists (select from pg_stats s where (s.schemaname, s.tablename, s.attname) = (n.nspname, p.relname, pa.attname)
      and (s.most_common_vals is not null or s.histogram_bounds is not null))`;

/**
 * Stops `ANALYZE` from copying payloads and errors into `pg_statistic`, where no erasure reaches them. That would keep an existing
 * sample forever, so it is removed too. A column whose sample cannot be removed stays as it is, and `outbox doctor` reports it.
 *
 * Before PostgreSQL 18, an owner can remove a sample only by setting the column to its own type. That reads no rows, unless
 * something depends on the column, but it needs an exclusive lock, resets the column's storage settings, and fails for one partition.
 *
 * @param tables quoted and qualified.
 */
export function stopSamplingSql(tables: readonly string[]): string {
  return `do ${literal(`declare
  c record;
  part record;
  own_timeout text := current_setting('lock_timeout');
  names text[] := array[${tables.map(literal).join(', ')}];
begin
  ${requireOwnerSql('names::regclass[]::oid[]')}
  for c in select t.oid, t.relispartition, a.attname, format_type(a.atttypid, a.atttypmod) as type ${privateColumnsOf('names')}
  loop
    begin
      execute format('alter table %s alter %I set statistics 0', c.oid::regclass, c.attname);
      for part in select p.oid, p.relkind, p.relname::text, n.nspname::text, pa.attnum, ${SAMPLE_OF_COPY} or row_security_active(p.oid) as is_sampled,
        bool_or(pa.attcompression <> '' or pa.attstorage <> 'x' or exists (select from pg_depend d where d.refclassid = 'pg_class'::regclass
          and (d.refobjid, d.refobjsubid) = (p.oid, pa.attnum) and d.classid <> 'pg_attrdef'::regclass)) over () as is_fixed
        ${copiesOf('c.oid', 'c.attname')}
      loop
        if current_setting('server_version_num')::int >= 180000 then
          perform pg_clear_attribute_stats(part.nspname, part.relname, c.attname::text, part.relkind = 'p');
        elsif has_table_privilege('pg_catalog.pg_statistic', 'delete') then
          delete from pg_catalog.pg_statistic where starelid = part.oid and staattnum = part.attnum;
        elsif part.is_sampled then
          if part.is_fixed or c.relispartition then raise feature_not_supported; end if;
          perform set_config('lock_timeout', '200ms', true);
          execute format('alter table %s alter %I type %s', c.oid::regclass, c.attname, c.type);
          perform set_config('lock_timeout', own_timeout, true);
          exit;
        end if;
      end loop;
    exception when feature_not_supported or lock_not_available then null;
    end;
  end loop;
end`)}`;
}

/**
 * The columns of the tables $1 that are sampled or have a sample, each with the statement that ends both. Zero rows: there
 * is none. Locks nothing.
 */
export const READ_SAMPLED_SQL = `select format('%I.%I', t.relname, a.attname) as name,
  format('alter table %s.%I alter %I set statistics 0%s', t.relnamespace::regnamespace, t.relname, a.attname,
    case when exists (select ${copiesOf('t.oid', 'a.attname')} and (${SAMPLE_OF_COPY} or row_security_active(p.oid) or not has_table_privilege(p.oid, 'select')))
    then format(', alter %I type %s', a.attname, format_type(a.atttypid, a.atttypmod)) end) as statement
${privateColumnsOf('$1::text[]')}
where exists (select ${copiesOf('t.oid', 'a.attname')} and (pa.attstattarget is distinct from 0 or ${SAMPLE_OF_COPY}))
order by 1`;

/** Runs the statements in one transaction. Meanwhile the status view does without `last_error`, whose change it would prevent. */
export function besideViewSql(view: string | undefined, statements: readonly string[]): string {
  const definition = `select format('create or replace view %s %s as %s', oid::regclass, 'with (' || array_to_string(reloptions, ',') || ')', pg_get_viewdef(oid)) from pg_class where oid = ${literal(view ?? '')}::regclass`;
  const withoutColumn = "execute replace(definition, 'd.last_error', 'null::text as last_error')";
  const [declaration, steps] =
    view === undefined
      ? ['', statements]
      : [`declare definition text := (${definition}); `, [withoutColumn, ...statements, 'execute definition']];
  return `do $samples$ ${declaration}begin set local lock_timeout = '200ms'; ${steps.join('; ')}; end $samples$`;
}
