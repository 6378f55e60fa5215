import { CAN_DECODE, MAY_REPLICATE } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';

// These statements need no privileges and lock nothing. Columns added after PostgreSQL 14 are read through `to_jsonb`,
// which yields null for a missing one.

/**
 * Returns one row with the server's replication settings. `slot_limit_mb` is null if slots keep WAL without a limit.
 * Slots and senders are counted across all databases.
 */
export const READ_REPLICATION_SETTINGS_SQL = `select current_setting('wal_level') as wal_level,
  current_setting('max_replication_slots')::int as slots_allowed,
  (select count(*)::int from pg_replication_slots) as slots_used,
  (select count(*)::int from pg_replication_slots where slot_type = 'physical') as physical_slots,
  current_setting('max_wal_senders')::int as senders_allowed,
  (select count(*)::int from pg_stat_replication) as senders_used,
  (select nullif(setting::int, -1) from pg_settings where name = 'max_slot_wal_keep_size') as slot_limit_mb`;

/**
 * The slot $1, or zero rows. `kept_bytes` is the WAL that it retains, and `behind_bytes` the WAL that its reader has
 * not confirmed. Both are null for an invalidated slot, and `behind_bytes` also for a physical one. A standby measures
 * up to its replay position. Without a slot no WAL function is called, because Aurora may reject it.
 */
export const READ_REPLICATION_SLOT_SQL = `select s.plugin, s.database,
  coalesce(s.database = current_database(), false) as is_of_this_database,
  s.temporary as is_temporary, s.active as is_active, s.wal_status,
  coalesce(to_jsonb(s) ->> 'invalidation_reason',
    case when (to_jsonb(s) ->> 'conflicting')::boolean then 'conflict' end) as invalidated,
  (to_jsonb(s) ->> 'failover')::boolean as is_kept_in_failover,
  (extract(epoch from clock_timestamp() - (to_jsonb(s) ->> 'inactive_since')::timestamptz) * 1000)::float8 as inactive_ms,
  pg_wal_lsn_diff(present.lsn, s.restart_lsn)::float8 as kept_bytes,
  pg_wal_lsn_diff(present.lsn, s.confirmed_flush_lsn)::float8 as behind_bytes
from pg_replication_slots s
cross join lateral (
  select case when s.restart_lsn is null and s.confirmed_flush_lsn is null then null
    when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_lsn() end as lsn
) as present
where s.slot_name = $1::text`;

/**
 * Reads how the publication $1 publishes the table $2 (quoted, qualified). Zero rows: there is no such publication.
 * `has_table`: changes are published under the table's name; `has_partitions`: under its partitions' names.
 * `row_filter` and `left_out`, the columns that are not published, exist from PostgreSQL 15 on.
 */
export const READ_PUBLICATION_SQL = `with listed as (
  select to_jsonb(t) as entry, c.oid = to_regclass($2::text) as is_table
  from pg_publication_tables t
  join pg_namespace n on n.nspname = t.schemaname
  join pg_class c on c.relnamespace = n.oid and c.relname = t.tablename
  where t.pubname = $1::text
    and (c.oid = to_regclass($2::text) or c.oid in (select relid from pg_partition_tree(to_regclass($2::text))))
)
select p.pubinsert as has_inserts, p.pubupdate as has_updates, p.pubdelete as has_deletes, p.pubtruncate as has_truncates,
  p.pubviaroot as is_via_root,
  exists (select from listed where is_table) as has_table,
  exists (select from listed where not is_table) as has_partitions,
  (select count(*) from pg_publication_tables t where t.pubname = p.pubname) > (select count(*) from listed) as has_other_tables,
  (select min(entry ->> 'rowfilter') from listed) as row_filter,
  array(
    select a.attname::text from pg_attribute a
    where a.attrelid = to_regclass($2::text) and a.attnum > 0 and not a.attisdropped
      and exists (select from listed where not (entry -> 'attnames') ? a.attname::text)
    order by a.attnum
  ) as left_out
from pg_publication p
where p.pubname = $1::text`;

/**
 * Lists which of the table $1 (quoted, qualified) and its partitions have no replica identity, and which have a full
 * one. Zero rows: there is no such table.
 */
export const READ_REPLICATED_TABLE_SQL = `select r.relkind = 'p' as is_partitioned, pg_get_userbyid(r.relowner) as owner,
  coalesce(array_agg(c.relname::text order by c.relname) filter (where c.relreplident = 'n' or c.relreplident = 'd'
    and not exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary)), '{}') as without_identity,
  coalesce(array_agg(c.relname::text order by c.relname) filter (where c.relreplident = 'f'), '{}') as with_full_identity
from pg_class r
join pg_class c on c.oid = r.oid or c.oid in (select relid from pg_partition_tree(r.oid))
where r.oid = to_regclass($1::text)
group by r.oid, r.relkind, r.relowner`;

/** The privileges of role $1 (null for the current role), including those on table $2. Zero rows: there is no such role. */
export const READ_REPLICATION_ROLE_SQL = `select r.rolname as name, r.rolcanlogin as may_log_in,
  ${MAY_REPLICATE} as may_replicate,
  coalesce(has_schema_privilege(r.oid, c.relnamespace, 'usage') and has_table_privilege(r.oid, c.oid, 'select'), false) as may_read
from pg_roles r
left join pg_class c on c.oid = to_regclass($2::text)
where r.rolname = coalesce($1::text, current_user)`;

/**
 * The settings and publication that the WAL relay with slot $1 depends on. One row, with null for a missing publication
 * or limit. The publication is that of the recorded slot, which keeps its name when the database is renamed.
 */
export function readRelaySurroundingsSql(names: OutboxNames): string {
  const log = `to_regclass('${names.event.replaceAll("'", "''")}')`;
  return `select current_setting('wal_level') as wal_level, ${CAN_DECODE} as can_decode,
  current_setting('max_replication_slots')::int as max_slots,
  (select count(*) from pg_replication_slots)::int as slots,
  (select ${MAY_REPLICATE} from pg_roles r where r.rolname = current_user) as may_replicate,
  (select nullif(setting::bigint, -1) * 1048576 from pg_settings where name = 'max_slot_wal_keep_size')::float8 as kept_bytes,
  (select nullif(setting::bigint, 0) * case unit when 'min' then 60 when 'ms' then 0.001 else 1 end
    from pg_settings where name = 'idle_replication_slot_timeout')::float8 * 1000 as idle_timeout_ms,
  exists (select from pg_replication_slots s where s.slot_name = $1::text and s.database = current_database()
    and not exists (select from ${names.relay} r where r.slot = s.slot_name)) as is_left_over,
  (select relkind = 'p' from pg_class where oid = ${log}) as is_log_partitioned,
  (select jsonb_build_object('inserts', p.pubinsert, 'byRoot', p.pubviaroot, 'hasLog', t.oid is not null,
      'hasFilter', to_jsonb(t) ->> 'prqual' is not null, 'hasColumns', to_jsonb(t) ->> 'prattrs' is not null)
    from pg_publication p left join pg_publication_rel t on t.prpubid = p.oid and t.prrelid = ${log}
    where p.pubname = coalesce((select r.slot from ${names.relay} r), $1::text))::text as publication`;
}
