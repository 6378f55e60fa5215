import { DEAD, PENDING } from '../../core/database/fragments.sql.js';
import { literal } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/** Whether the server is a standby, and a text that identifies the database among running servers. One row; locks nothing. */
export const READ_SESSION_SQL = `select pg_is_in_recovery() as is_standby,
  format('%s/%s', extract(epoch from pg_postmaster_start_time()), current_database()) as identity`;

/** The database's time, which leases, retries and retention use. Locks nothing. */
export const READ_CLOCK_SQL = 'select clock_timestamp() as now';

/**
 * The connection limit, the connections in use, and the number of dispatcher processes, each of which has one LISTEN
 * connection. Locks nothing.
 */
export const READ_CONNECTIONS_SQL = `select current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int as allowed,
  (select sum(numbackends)::int from pg_stat_database) as used,
  (select count(*)::int from pg_stat_activity
    where datname = current_database() and application_name like '%:outbox-listen') as listening`;

/** The settings that determine whether commits survive a server crash. Locks nothing. */
export const READ_DURABILITY_SQL = `select current_setting('fsync') as fsync, current_setting('full_page_writes') as full_page_writes,
  current_setting('synchronous_commit') as synchronous_commit`;

/** Those of the names $1 (quoted and qualified) that belong to a valid index. Locks nothing. */
export const READ_VALID_INDEXES_SQL = `select name from unnest($1::text[]) as name
join pg_index i on i.indexrelid = to_regclass(name) where i.indisvalid and i.indisready`;

/**
 * The names for creating the index $2 on the table $1, without needless quotes, which a log line would escape. Zero rows:
 * the table is missing. Locks nothing.
 */
export const READ_INDEX_TARGET_SQL = `select format('%s.%I', c.relnamespace::regnamespace, c.relname) as "table",
  quote_ident((parse_ident($2))[2]) as "index", c.relkind = 'p' as is_partitioned,
  array(select format('%s.%I', p.relnamespace::regnamespace, p.relname)
    from pg_inherits i join pg_class p on p.oid = i.inhrelid where i.inhparent = c.oid order by p.relname) as partitions
from pg_class c where c.oid = to_regclass($1)`;

/**
 * The queue's autovacuum state, and the age of the oldest transaction visible to this role, which holds vacuum back.
 * Locks nothing.
 */
export function readVacuumSql(names: OutboxNames): string {
  return `select current_setting('autovacuum')::bool and current_setting('track_counts')::bool
    and not coalesce('autovacuum_enabled=false' = any(c.reloptions), false) as is_on,
  coalesce(s.n_dead_tup, 0)::float8 as dead_rows, coalesce(s.n_live_tup, 0)::float8 as live_rows,
  (select coalesce(extract(epoch from clock_timestamp() - min(a.xact_start)) * 1000, 0)::float8 from pg_stat_activity a
    where a.datname = current_database() and a.pid <> pg_backend_pid()) as oldest_transaction_ms
from pg_class c
left join pg_stat_all_tables s on s.relid = c.oid
where c.oid = to_regclass(${literal(names.delivery)})`;
}

/**
 * The ages in ms of the oldest event (by primary key) and the oldest dead letter, or null. Reads all dead letters;
 * locks nothing. Skips destinations with `externalEndpoints`, whose receivers do not use the application's inbox.
 */
export function readAgesSql(names: OutboxNames): string {
  const age = (since: string): string => `(extract(epoch from clock_timestamp() - ${since}) * 1000)::float8`;
  // Read `is_external` through JSON, because `outbox doctor` also examines older tables without that column.
  const external = `select t.destination from ${names.destination} t where to_jsonb(t) ->> 'is_external' = 'true'`;
  return `select ${age(`(select e.created_at from ${names.event} e order by e.id limit 1)`)} as oldest_event_ms,
  ${age(`(select min(d.created_at) from ${names.delivery} d where d.status = ${DEAD} and d.destination not in (${external}))`)} as oldest_dead_ms`;
}

/**
 * Counts the dead letters that were queued more than $1 ms ago, by destination and endpoint, oldest first. Reads all dead
 * letters; locks nothing. In older tables without the column `endpoint`, that name refers to the outer null.
 */
export function countOldDeadLettersSql(names: OutboxNames): string {
  return `select dead.destination, dead.endpoint, count(*)::int as count
from (select null::text as endpoint) fallback
cross join lateral (select d.destination, endpoint, d.created_at from ${names.delivery} d
  where d.status = ${DEAD} and d.created_at < now() - $1 * interval '1 millisecond') dead
group by dead.destination, dead.endpoint
order by min(dead.created_at), dead.destination, dead.endpoint`;
}

/** The conditions of the partial indexes that begin with the destination. */
const QUEUES = {
  unordered: `d.status = ${PENDING} and d.lane is null`,
  ordered: `d.status = ${PENDING} and d.lane is not null`,
  dead: `d.status = ${DEAD}`,
} as const;

/**
 * The destinations with pending deliveries or dead letters. Locks nothing. Skips through the queue's indexes, so the
 * cost depends only on the number of destinations.
 */
export function queuedDestinationsSql(names: OutboxNames): string {
  const next = (condition: string, after: string): string =>
    `(select d.destination from ${names.delivery} d where ${condition}${after} order by d.destination limit 1)`;
  const steps = Object.entries(QUEUES).map(
    ([queue, condition]) => `${queue} as (
  ${next(condition, '')}
  union all
  select ${next(condition, ' and d.destination > q.destination')} from ${queue} q where q.destination is not null
)`,
  );
  const all = Object.keys(QUEUES).map((queue) => `select destination from ${queue} where destination is not null`);
  return `with recursive ${steps.join(', ')}
${all.join('\nunion ')}
order by destination`;
}
