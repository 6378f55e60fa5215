import { PENDING, POLL, WAL } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';

const APPLIES = `p.polrelid = c.oid and p.polcmd::text in ('*', command.code)
        and exists (select from unnest(p.polroles) r where r = 0 or pg_has_role(r, 'usage'))`;

const ALLOWS_EVERY_ROW = `pg_get_expr(coalesce(p.polqual, p.polwithcheck), c.oid) = 'true'
        and coalesce(pg_get_expr(p.polwithcheck, c.oid), 'true') = 'true'`;

/** What row-level security hides from this role, at worst over its granted commands: 0 nothing, 1 some, 2 all. */
const HIDDEN = `(select max(case
      when not exists (select from pg_policy p where p.polpermissive and ${APPLIES})
        then case command.code when 'r' then 2 else 1 end
      when exists (select from pg_policy p where not p.polpermissive and ${APPLIES}) then 1
      when exists (select from pg_policy p where ${APPLIES} and ${ALLOWS_EVERY_ROW}) then 0
      else 1 end)
    from (values ('r', 'select'), ('a', 'insert'), ('w', 'update'), ('d', 'delete')) as command(code, privilege)
    where has_table_privilege(c.oid, command.privilege))`;

/** The granted commands that find no row, because none of their policies has a USING clause. That suits a role that only inserts. */
const WITHOUT_USING = `array(select command.privilege
    from (values ('r', 'select'), ('w', 'update'), ('d', 'delete')) as command(code, privilege)
    where row_security_active(c.oid) and has_table_privilege(c.oid, command.privilege)
      and not exists (select from pg_policy p where p.polpermissive and p.polqual is not null and ${APPLIES}))`;

/**
 * One row for each existing table of $1: what row-level security hides from this role, its identity column, and
 * whether this role may read the table and that column's sequence. Reads only the catalog.
 */
export const READ_TABLE_STATES_SQL = `select t.name, quote_ident(current_user) as role,
  case when row_security_active(c.oid) then coalesce(${HIDDEN}, 0) else 0 end as hidden,
  ${WITHOUT_USING} as without_using,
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

/** The tables of $1 in which row-level security may hide rows from this role. Reads only the catalog. */
export const FIND_HIDING_TABLES_SQL = `select name from (${READ_TABLE_STATES_SQL}) states where hidden > 0`;

/** The tables of $1 in which the command $2 finds no row, because no policy has a USING clause. Reads only the catalog. */
export const FIND_TABLES_WITHOUT_USING_SQL = `select name from (${READ_TABLE_STATES_SQL}) states where $2 = any (without_using)`;

/** An identity column. */
export interface Identity {
  readonly table: string;
  readonly column: string;
  /** The tables that store its values. */
  readonly storedIn: readonly string[];
}

/**
 * One row: whether a stored value is ahead of the sequence of table $1. The sequence is read after the snapshot, so a
 * concurrent insert never appears to be ahead. Uses the index if the column is the primary key.
 */
export function isBehindSql({ column, storedIn }: Identity): string {
  const last = `(select coalesce(pg_sequence_last_value(pg_get_serial_sequence($1, '${column}')), 0))`;
  const firstAhead = (table: string): string =>
    `(select ${column} from ${table} where ${column} > ${last} order by ${column} limit 1) is not null`;
  return `select ${storedIn.map(firstAhead).join(' or ')} as is_behind`;
}

/** As isBehindSql, for a column without an index: finds only a sequence that was never used, and reads at most one row. */
export function isUnusedSql({ table, column }: Identity): string {
  return `select pg_sequence_last_value(pg_get_serial_sequence($1, '${column}')) is null
  and exists (select from ${table}) as is_behind`;
}

/** Moves the sequence of table $1 past every stored value, and never back. The caller has locked the table. */
export function advanceSql({ column, storedIn }: Identity): string {
  const highest = storedIn.map((table) => `(select max(${column}) from ${table})`).join(', ');
  return `select setval(name, greatest(nextval(name), ${highest})) from pg_get_serial_sequence($1, '${column}') as name`;
}

/** Blocks writers, and `select … for update`, to the end of the transaction. */
export function lockSql({ table }: Identity): string {
  return `lock table ${table} in exclusive mode`;
}

/**
 * Returns a row if the tables were copied from a server with a WAL relay, but the relay mode sequence was not. Emits
 * then queue new events ahead of unread ones. Skipped on a standby, which cannot see its primary's slot.
 */
export function findLostRelayModeSql(names: OutboxNames): string {
  return `select from ${names.relay} r
where r.slot is not null and (select last_value from ${names.relayMode}) = ${POLL} and not pg_is_in_recovery()
  and not exists (select from pg_replication_slots s where s.slot_name = r.slot and s.database = current_database())`;
}

/**
 * Sets the relay mode sequence $1 to `wal`, so that the reader queues new events behind the unread ones. Locks the
 * relay's row, and so waits for a switch to polling. Zero rows mean that the mode was not lost.
 */
export function restoreRelayModeSql(names: OutboxNames): string {
  return `with lost as materialized (${findLostRelayModeSql(names)} for update of r)
select setval($1::regclass, ${WAL}) from lost`;
}

const HOLDS_AGGREGATE = `d.lane is not null and (d.status = ${PENDING} or d.holds_key)`;

/**
 * Finds deliveries that would be claimed too early, because an older delivery of their aggregate has a higher id.
 * "Older" means both by queue time and by event sequence, so that neither a replay nor a clock change counts. Without a
 * sequence, the event id decides, and the queue times must be 100 ms apart: concurrent inserts can swap them.
 */
function overtaking(names: OutboxNames): string {
  return `select first.destination, first.ordering_key, first.created_at
  from (
    select d.destination, d.ordering_key, d.id, d.event_id, d.created_at,
      min(d.created_at) over (partition by d.destination, d.ordering_key order by d.id desc) as oldest_behind
    from ${names.delivery} d where ${HOLDS_AGGREGATE}) first
  where first.oldest_behind < first.created_at and exists (
    select from ${names.delivery} d join ${names.event} e on e.id = d.event_id join ${names.event} f on f.id = first.event_id
    where d.destination = first.destination and d.ordering_key = first.ordering_key and ${HOLDS_AGGREGATE}
      and d.id > first.id and d.created_at < first.created_at
      and coalesce(e.sequence < f.sequence, e.id < f.id and d.created_at < first.created_at - interval '100 ms'))`;
}

/** A condition on a delivery `d`: the archive has its id, so it can be neither archived nor discarded. */
function reusesId(names: OutboxNames): string {
  return `exists (select from ${names.archive} a where a.id = d.id)`;
}

/** One row: how many deliveries have an id that the archive has. Reads the queue, and locks nothing. */
export function countReusedIdsSql(names: OutboxNames): string {
  return `select count(*)::int as count from ${names.delivery} d where ${reusesId(names)}`;
}

/** One row: how many deliveries would overtake older events of their aggregate. Reads every ordered delivery, and locks nothing. */
export function countOvertakingSql(names: OutboxNames): string {
  return `select count(*)::int as count from (${overtaking(names)}) found`;
}

/**
 * Gives new ids to overtaking deliveries, deliveries with a reused id, and the later deliveries of their aggregates, in
 * the order in which they were queued. The caller has locked the queue and advanced its sequence. A delivery that is in
 * flight is sent again when its lease ends.
 */
export function restoreOrderSql(names: OutboxNames): string {
  return `with since as (
  select destination, ordering_key, min(created_at) as created_at
  from (${overtaking(names)}
    union all
    select d.destination, d.ordering_key, d.created_at from ${names.delivery} d where ${HOLDS_AGGREGATE} and ${reusesId(names)}) found
  group by 1, 2
), moved as (
  delete from ${names.delivery} where id in (
    select d.id from ${names.delivery} d join since s using (destination, ordering_key)
    where d.created_at >= s.created_at and ${HOLDS_AGGREGATE}
    union
    select d.id from ${names.delivery} d where ${reusesId(names)})
  returning *
), queued as (
  insert into ${names.delivery} overriding user value select * from moved order by created_at, id returning 1
)
select count(*)::int as count from queued`;
}
