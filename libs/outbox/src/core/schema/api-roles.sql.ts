import { literal } from '../database/sql.js';
import { QUOTED } from '../database/table-names.js';

/** The roles with which Supabase's Data API runs requests from browsers. It grants them every new table in `public`. */
export const API_ROLES: readonly string[] = ['anon', 'authenticated'];

const CREATE_RELATION = new RegExp(`^create (?:table|view|sequence if not exists) (${QUOTED}\\.${QUOTED})`);

/** The tables, views and sequences that the statements create, and that get the server's default privileges. */
export function relationsCreatedBy(statements: readonly string[]): string[] {
  return statements.flatMap((statement) => CREATE_RELATION.exec(statement)?.[1] ?? []);
}

/** The grants `a` on the relations `c` that a text array names, their partitions, their sequences and their columns. */
function grantsOn(names: string): string {
  return `from (select distinct member.oid from unnest(${names}) as name, to_regclass(name) as named, lateral (
    select named::oid as oid union select inhrelid from pg_inherits where inhparent = named
    union select d.objid from pg_depend d join pg_class s on s.oid = d.objid and s.relkind = 'S'
      where d.classid = 'pg_class'::regclass and d.refclassid = 'pg_class'::regclass and d.refobjid = named) member) relations
  join pg_class c on c.oid = relations.oid
  cross join lateral (select c.relacl union all select attacl from pg_attribute where attrelid = c.oid and not attisdropped) as acl(items)
  cross join lateral aclexplode(acl.items) a`;
}

/**
 * Revokes what `roles` were granted on the relations, and locks none of them. Only a grantor can revoke its grant, and
 * PostgreSQL ignores any other role's attempt, so that case fails with the statement to run.
 *
 * @param relations quoted and qualified.
 */
export function revokeSql(relations: readonly string[], roles = API_ROLES): string {
  // Each name is written in two parts, so that a migration does not take it for a table to lock (`namesUsedBy`).
  const names = `array[${relations.map((name) => literal(name).replace('".', `"' || '.`)).join(', ')}]`;
  return `do ${literal(`declare
  given record;
  own_role text := current_setting('role');
begin
  for given in select distinct c.oid, a.grantor::regrole, a.grantor = c.relowner as is_by_owner,
    format('revoke all on %s.%I from %s', c.relnamespace::regnamespace, c.relname, a.grantee::regrole) as statement
  ${grantsOn(names)}
  where a.grantee <> c.relowner and pg_get_userbyid(a.grantee) in (${roles.map(literal).join(', ')})
  loop
    if not pg_has_role(given.grantor, 'usage') then
      raise insufficient_privilege using message = format('Role %1$I may not run \`%2$s\`, because role %3$s made that grant. Run the statement as %3$s, or run \`grant %3$s to %1$I\`, and then migrate again.',
        current_user, given.statement, given.grantor);
    end if;
    if not given.is_by_owner then perform set_config('role', pg_get_userbyid(given.grantor), true); end if;
    execute given.statement;
    if not given.is_by_owner then perform set_config('role', own_role, true); end if;
  end loop;
end`)}`;
}

/** Those of $1 whose schema the current role may use. It cannot store anything in the others, or look them up by name. */
const USABLE_RELATIONS = `array(select relation from unnest($1::text[]) as relation
    where has_schema_privilege(to_regnamespace(quote_ident((parse_ident(relation))[1])), 'usage'))`;

/**
 * For each grantor, the statement that closes the relations $1 (quoted, qualified) to the roles $2. A grantee may be `public`
 * or an inherited role. Zero rows: they are closed. Reading a sequence does not count, nor does a table whose row-level
 * security has no policy for the role.
 */
export const READ_REVOCATIONS_SQL = `select a.grantor::regrole::text as grantor, string_agg(distinct r.rolname, ' and ') as roles,
  format('revoke all on %s from %s', string_agg(distinct format('%s.%I', c.relnamespace::regnamespace, c.relname), ', '),
    string_agg(distinct case when a.grantee = 0 then 'public' else a.grantee::regrole::text end, ', ')) as statement
${grantsOn(USABLE_RELATIONS)}
join pg_roles r on r.rolname = any($2::text[]) and r.rolname <> current_user and has_schema_privilege(r.oid, c.relnamespace, 'usage')
where (a.grantee = 0 or pg_has_role(r.oid, a.grantee, 'usage'))
  and not (c.relkind = 'S' and a.privilege_type = 'SELECT')
  and (not c.relrowsecurity or r.rolbypassrls or exists (
    select from pg_policy p cross join lateral unnest(p.polroles) as target
    where p.polrelid = c.oid and p.polpermissive and (target = 0 or pg_has_role(r.oid, target, 'usage'))
  ))
group by a.grantor order by bool_or(a.grantor = c.relowner), 1`;
