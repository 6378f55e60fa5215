import type { OutboxNames } from '../../core/database/table-names.js';

/** The temporary check constraint that lets the old log be attached as a partition without a scan. */
export const BOUND_CONSTRAINT = 'outbox_partition_bound';

/** Finds an event whose id is not a version 7 UUID. Scans the whole log and locks nothing. */
export function findOtherIdSql({ event }: OutboxNames): string {
  return `select id::text from ${event} where substring(id::text from 15 for 1) <> '7' limit 1`;
}

/** Whether the bound constraint of table $1 is validated and has the bound $2. Zero rows: there is no constraint. */
export const READ_BOUND_SQL = `select k.convalidated as is_proven, position($2 in pg_get_constraintdef(k.oid)) > 0 as is_of_bound
from pg_constraint k where k.conrelid = to_regclass($1) and k.conname = '${BOUND_CONSTRAINT}'`;

export function isEmptySql(names: OutboxNames, table = names.event): string {
  return `select not exists (select from ${table}) as is_empty`;
}

/**
 * One row with `advice` for each object that depends on the event log $1 and would not move to a partitioned
 * replacement. Locks nothing. Zero rows: the log can be replaced. Indexes are copied, and `CARRY_OVER_SQL` moves the
 * rest.
 */
export const LOG_OBSTACLES_SQL = `with log as (select c.* from pg_class c where c.oid = to_regclass($1))
select 'foreign key ' || quote_ident(k.conname) || ' of ' || k.conrelid::regclass || ' refers to it' as obstacle,
  'drop it, because retention deletes events' as advice
from log join pg_constraint k on k.confrelid = log.oid where k.contype = 'f'
union all
select 'trigger ' || quote_ident(t.tgname), 'drop it, and create it again on the partitioned log'
from log join pg_trigger t on t.tgrelid = log.oid where not t.tgisinternal
union all
select 'row-level security', 'disable it and drop its policies, and restore both afterwards (until then, every role with a grant sees all events)'
from log where log.relrowsecurity or exists (select from pg_policy p where p.polrelid = log.oid)
union all
select 'rule ' || quote_ident(r.rulename), 'drop it, and create it again on the partitioned log'
from log join pg_rewrite r on r.ev_class = log.oid
union all
select distinct 'materialized view ' || v.oid::regclass || ' reads it', 'drop it, and create it again afterwards'
from log join pg_depend d on d.refclassid = 'pg_class'::regclass and d.refobjid = log.oid and d.classid = 'pg_rewrite'::regclass
join pg_rewrite r on r.oid = d.objid join pg_class v on v.oid = r.ev_class and v.relkind = 'm'
union all
select distinct 'function ' || d.objid::regprocedure || ' reads it', 'drop it, and create it again afterwards'
from log join pg_depend d on d.refclassid = 'pg_class'::regclass and d.refobjid = log.oid and d.classid = 'pg_proc'::regclass
union all
select 'inheritance from or by other tables', 'remove it with "alter table … no inherit …"'
from log where exists (select from pg_inherits i where log.oid in (i.inhparent, i.inhrelid))
union all
select 'replica identity ' || log.relreplident::text, 'set it to default' from log where log.relreplident <> 'd'
union all
select 'unique index ' || i.indexrelid::regclass || ' without the column id', 'drop it: a partitioned table cannot have it'
from log join pg_index i on i.indrelid = log.oid and i.indisunique
where not exists (select from pg_attribute a where a.attrelid = log.oid and a.attname = 'id' and a.attnum = any (i.indkey))
union all
select 'publication ' || quote_ident(p.pubname) || ' would publish under partition names',
  format('run "alter publication %I set (publish_via_partition_root = true)", which also applies to its other partitioned tables', p.pubname)
from log join pg_namespace n on n.oid = log.relnamespace
join pg_publication_tables t on t.schemaname = n.nspname and t.tablename = log.relname
join pg_publication p on p.pubname = t.pubname where not p.pubviaroot
union all
select 'publication ' || quote_ident(p.pubname) || ' has a column list or a row filter for it',
  'remove the event log from the publication, and add it again afterwards with the same column list and row filter (stop emitting first, because events emitted in between are never published; dispatchers and background routes write events too)'
from log join pg_publication_rel r on r.prrelid = log.oid join pg_publication p on p.oid = r.prpubid
where to_jsonb(r) ->> 'prattrs' is not null or to_jsonb(r) ->> 'prqual' is not null`;

/**
 * Generates the statements that move the owner, grants, comment, views and publications of log $1 to its replacement.
 * Query it before the log is renamed to $2 (both qualified), and run the results in order afterwards. The search_path
 * must be empty, so that view definitions have qualified names.
 */
export const CARRY_OVER_SQL = `with log as (select c.* from pg_class c where c.oid = to_regclass($1))
select format('alter table %s owner to %I', $1::text, o.rolname) as statement, 1 as turn
from log join pg_roles o on o.oid = log.relowner where o.rolname <> current_user
union all
select format('grant %s on %s to %s%s', a.privilege_type, $1::text, coalesce(quote_ident(g.rolname), 'public'),
  case when a.is_grantable then ' with grant option' end), 2
from log cross join lateral aclexplode(log.relacl) a left join pg_roles g on g.oid = a.grantee
where a.grantee <> log.relowner
union all
select format('grant %s (%I) on %s to %s%s', a.privilege_type, c.attname, $1::text, coalesce(quote_ident(g.rolname), 'public'),
  case when a.is_grantable then ' with grant option' end), 2
from log join pg_attribute c on c.attrelid = log.oid and not c.attisdropped
cross join lateral aclexplode(c.attacl) a left join pg_roles g on g.oid = a.grantee
union all
select format('comment on table %s is %L', $1::text, obj_description(log.oid, 'pg_class')), 3
from log where obj_description(log.oid, 'pg_class') is not null
union all
select format('create or replace view %I.%I%s as %s', n.nspname, v.relname,
  ' with (' || array_to_string(v.reloptions, ', ') || ')', pg_get_viewdef(v.oid)), 4
from log join pg_depend d on d.refclassid = 'pg_class'::regclass and d.refobjid = log.oid and d.classid = 'pg_rewrite'::regclass
join pg_rewrite r on r.oid = d.objid join pg_class v on v.oid = r.ev_class and v.relkind = 'v'
join pg_namespace n on n.oid = v.relnamespace
group by v.oid, n.nspname, v.relname, v.reloptions
union all
select format(change.text, p.pubname, change.place), change.turn
from log join pg_publication_rel r on r.prrelid = log.oid join pg_publication p on p.oid = r.prpubid
cross join lateral (values ('alter publication %I drop table %s', $2::text, 5), ('alter publication %I add table %s', $1::text, 6))
  as change(text, place, turn)
order by turn`;
