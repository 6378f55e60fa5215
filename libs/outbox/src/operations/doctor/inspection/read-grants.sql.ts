/**
 * The grants through which the roles $2 can use the relations $1 (quoted, qualified), their partitions and their
 * sequences: a row for each relation and grantee, which may be `public` or an inherited role. Zero rows: there are none.
 * Reading a sequence does not count, nor does a table whose row-level security has no policy for the role. Locks nothing.
 */
export const READ_GRANTS_SQL = `with named as (select to_regclass(name)::oid as oid from unnest($1::text[]) as name),
relations as (
  select oid from named
  union select inhrelid from pg_inherits where inhparent in (select oid from named)
  union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = 'S'
    where d.classid = 'pg_class'::regclass and d.refclassid = 'pg_class'::regclass and d.refobjid in (select oid from named)
)
select distinct format('%I.%I', n.nspname, c.relname) as relation, r.rolname::text as role,
  case when a.grantee = 0 then 'public' else a.grantee::regrole::text end as grantee
from relations
join pg_class c on c.oid = relations.oid
join pg_namespace n on n.oid = c.relnamespace
join pg_roles r on r.rolname = any($2::text[]) and r.rolname <> current_user and has_schema_privilege(r.oid, n.oid, 'usage')
cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid) as acl(items)
cross join lateral aclexplode(acl.items) a
where (a.grantee = 0 or pg_has_role(r.oid, a.grantee, 'usage'))
  and not (c.relkind = 'S' and a.privilege_type = 'SELECT')
  and (not c.relrowsecurity or r.rolbypassrls or exists (
    select from pg_policy p cross join lateral unnest(p.polroles) as target
    where p.polrelid = c.oid and p.polpermissive and (target = 0 or pg_has_role(r.oid, target, 'usage'))
  ))
order by relation, role, grantee`;

/**
 * The statements that stop the owners of the relations $1 from granting new tables and sequences in the same schema to
 * the roles $2. Zero rows: there are no such default privileges. Locks nothing.
 */
export const READ_DEFAULT_GRANTS_SQL = `select format('alter default privileges for role %s%s revoke all on %s from %s',
    d.defaclrole::regrole, case when d.defaclnamespace <> 0 then ' in schema ' || d.defaclnamespace::regnamespace::text end,
    case d.defaclobjtype when 'r' then 'tables' else 'sequences' end,
    string_agg(distinct quote_ident(r.rolname), ', ')) as statement
from pg_default_acl d
cross join lateral aclexplode(d.defaclacl) a
join pg_roles r on r.oid = a.grantee and r.rolname = any($2::text[])
where d.defaclobjtype in ('r', 'S') and exists (
  select from unnest($1::text[]) as name join pg_class c on c.oid = to_regclass(name)
  where c.relowner = d.defaclrole and d.defaclnamespace in (0, c.relnamespace)
)
group by d.defaclrole, d.defaclnamespace, d.defaclobjtype
order by statement`;
