import { DEAD, DONE, isUnread, mayBeUnread, PENDING } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { isArchivedDelivery } from '../backfill/backfill-records.sql.js';
import { hasGaps, isMissed } from '../backfill/missed-events.sql.js';

/**
 * Reads the partitions of the event log $1 (qualified) with their bounds on `id`. A log without partitions yields one
 * row without a name. Zero rows mean that there is no such table.
 *
 * It waits for exclusive locks. A partition that is dropped meanwhile is still in the statement's snapshot, but has no
 * size and perhaps no bound; its row has no name either. `offset 0` makes PostgreSQL read those two only once.
 */
export const READ_LOG_LAYOUT_SQL = `select case when p.relkind = 'p' then pg_get_partkeydef(p.oid) end as partition_key,
  (extract(epoch from clock_timestamp()) * 1000)::float8 as now_ms,
  case when b.text is not null and b.bytes is not null then c.relname end as name, b.text = 'DEFAULT' as is_default,
  substring(b.text from 'FROM \\(''([0-9a-f-]{36})''\\)') as from_id,
  substring(b.text from 'TO \\(''([0-9a-f-]{36})''\\)') as to_id,
  greatest(c.reltuples, 0)::float8 as estimated_rows, b.bytes::float8
from pg_class p
left join pg_inherits i on i.inhparent = p.oid and p.relkind = 'p'
left join pg_class c on c.oid = i.inhrelid
left join lateral (select pg_get_expr(c.relpartbound, c.oid), pg_total_relation_size(c.oid) offset 0) as b(text, bytes) on true
where p.oid = to_regclass($1)
order by to_id nulls last, c.relname`;

/** The unquoted `name` of each partition of the table $1, whichever tool created it. Locks nothing. */
export const READ_PARTITION_NAMES_SQL = `select c.relname::text as name
from pg_inherits i join pg_class c on c.oid = i.inhrelid where i.inhparent = to_regclass($1)`;

/** How many events with ids from $1 up to $2 the default partition has, counted up to $3. Uses its primary key. */
export function countInDefaultSql(names: OutboxNames, defaultPartition = names.event): string {
  return `select count(*)::int as present
from (select from ${defaultPartition} where id >= $1 and id < $2 limit $3) as found`;
}

/** Moves the events with ids from $1 up to $2 out of the default partition. Returns one row, `moved`. */
export function moveFromDefaultSql(
  names: OutboxNames,
  defaultPartition = names.event,
  partition = names.event,
): string {
  return `with taken as (
  delete from ${defaultPartition} where id >= $1 and id < $2 returning *
), moved as (
  insert into ${partition} select * from taken returning 1
)
select count(*)::int as moved from moved`;
}

/** The statement that gives table $2 the owner of table $1; zero rows if the owners are equal. */
export const TAKE_OVER_OWNER_SQL = `select format('alter table %s owner to %I', $2::text, o.rolname) as statement
from pg_class l join pg_roles o on o.oid = l.relowner
where l.oid = to_regclass($1) and l.relowner <> (select relowner from pg_class where oid = to_regclass($2::text))`;

/**
 * The `PartitionContents` of the partition with ids from $1 up to $2, for a retention period of $3 ms. Locks nothing.
 * Uses the queue's `…_event` index and the partition's BRIN index, and reads the whole archive.
 */
export function countPartitionContentsSql(names: OutboxNames, partition = names.event): string {
  return `select
  (count(*) filter (where d.status = ${PENDING})
    + (select count(*) from ${partition} e where ${mayBeUnread(names)} and ${isUnread(names, 'e')})
    + (select count(*) from ${partition} e where ${isMissed(names)}))::int as undelivered,
  count(*) filter (where d.status = ${DEAD})::int as dead_letters,
  (count(*) filter (where d.status = ${DONE})
    + (select count(*) from ${names.archive} a where a.event_id >= $1 and a.event_id < $2 and ${isArchivedDelivery('a')}
      and (a.outcome <> 'discarded' or a.done_at >= now() - $3 * interval '1 millisecond')))::int as kept,
  (select count(*)::int from ${partition} e
    where e.created_at >= now() - $3 * interval '1 millisecond') as young
from ${names.delivery} d where d.event_id >= $1 and d.event_id < $2`;
}

/**
 * Whether an event with an id from $1 up to $2 must be kept, for a retention period of $3 ms. Run it under the
 * partition's lock: a transaction that queues such an event has then committed, or waits and will not find the event.
 */
export function mustPartitionStaySql(names: OutboxNames, partition = names.event): string {
  return `select exists (select from ${names.delivery} d where d.event_id >= $1 and d.event_id < $2)
  or exists (select from ${partition} e where e.created_at >= now() - $3 * interval '1 millisecond')
  or ${mayBeUnread(names)} and exists (select from ${partition} e where ${isUnread(names, 'e')})
  or ${hasGaps(names)} and exists (select from ${partition} e where ${isMissed(names)}) as must_stay`;
}

/**
 * A session that holds a lock on one of the tables $1 (qualified) in a transaction older than $2 ms. An exclusive lock
 * request would wait behind it and block all other sessions. Zero rows: this role sees no such session.
 */
export const LONG_HOLDER_SQL = `select coalesce(nullif(a.application_name, ''), a.backend_type) || ' (pid ' || a.pid || ')' as holder
from pg_locks l join pg_stat_activity a on a.pid = l.pid
where l.database = (select oid from pg_database where datname = current_database())
  and l.relation = any (array(select to_regclass(name)::oid from unnest($1::text[]) as name)) and l.granted
  and a.pid <> pg_backend_pid() and a.xact_start < clock_timestamp() - $2 * interval '1 millisecond'
order by a.xact_start limit 1`;
