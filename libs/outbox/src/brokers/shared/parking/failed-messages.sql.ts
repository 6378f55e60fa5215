import type { InboxNames } from '../../../core/database/table-names.js';

/** Counts a failure. $1 consumer, $2 message id, $3 event type or null, $4 error, $5 aggregate digest or null. One row, `attempts`. Locks that row. */
export function countFailureSql({ failed }: InboxNames): string {
  return `insert into ${failed} as f (consumer_name, message_id, event_type, last_error, aggregate_digest)
values ($1, $2, $3, $4, $5)
on conflict (consumer_name, message_id) do update
set attempts = f.attempts + 1, last_error = excluded.last_error, failed_at = excluded.failed_at,
  aggregate_digest = excluded.aggregate_digest
returning attempts`;
}

/** Records a deferral and locks its row. Takes the parameters of `countFailureSql`. Returns one row, `age_ms`. */
export function deferMessageSql(names: InboxNames): string {
  return deferring(names, 'extract(epoch from clock_timestamp() - failed_at) * 1000');
}

export function deferMessageOnSqliteSql(names: InboxNames): string {
  return deferring(names, "(julianday('now') - julianday(failed_at)) * 86400000");
}

function deferring({ failed }: InboxNames, ageMs: string): string {
  return `insert into ${failed} (consumer_name, message_id, event_type, last_error, aggregate_digest, attempts)
values ($1, $2, $3, $4, $5, 0)
on conflict (consumer_name, message_id) do update set last_error = excluded.last_error
returning ${ageMs} as age_ms`;
}

/** $1 consumer, $2 message id. Uses the unique index and locks nothing. No row if the message has never failed. */
export function readFailureCountSql({ failed }: InboxNames): string {
  return `select attempts from ${failed} where consumer_name = $1 and message_id = $2`;
}

/** Deletes the failure count of an unparked message: $1 consumer, $2 message id. Locks and returns that row. */
export function forgetFailureSql({ failed }: InboxNames): string {
  return `with removed as (
  delete from ${failed} where consumer_name = $1 and message_id = $2 and parked_at is null returning 1 as removed
)
select removed from removed`;
}

export function forgetFailureOnSqliteSql({ failed }: InboxNames): string {
  return `delete from ${failed} where consumer_name = ? and message_id = ? and parked_at is null returning 1 as removed`;
}

/** Locks and deletes the row of a message, parked or not: $1 consumer, $2 message id. Uses the unique index. */
export function removeMessageSql({ failed }: InboxNames): string {
  return `with removed as (delete from ${failed} where consumer_name = $1 and message_id = $2 returning 1 as removed)
select removed from removed`;
}

const PARKED_COLUMNS =
  'id, consumer_name, message_id, event_type, attempts, last_error, parked_at, source, content_type, headers, body';
const PARKED = `parked_at is not null and ($1::text is null or consumer_name = $1) and ($2::bigint[] is null or id = any ($2::bigint[]))`;

/** `PARKED` for SQLite: ?1 the consumer or null, ?2 the ids as a JSON list, or null. */
const PARKED_ON_SQLITE =
  'parked_at is not null and (?1 is null or consumer_name = ?1) and (?2 is null or id in (select value from json_each(?2)))';

/**
 * Parks a message. $1 to $5 as above, $6 source, $7 content type, $8 headers as JSON, $9 body. Locks that row. Returns no
 * row when another body is parked under the id.
 */
export function parkMessageSql(names: InboxNames): string {
  return parking(names, 'clock_timestamp()');
}

export function parkMessageOnSqliteSql(names: InboxNames): string {
  return parking(names, "strftime('%Y-%m-%dT%H:%M:%fZ', 'now')");
}

function parking({ failed }: InboxNames, now: string): string {
  return `insert into ${failed} as f
  (consumer_name, message_id, event_type, last_error, aggregate_digest, source, content_type, headers, body, parked_at)
values ($1, $2, $3, $4, $5, $6, $7, $8, $9, ${now})
on conflict (consumer_name, message_id) do update
set last_error = excluded.last_error, failed_at = excluded.failed_at, source = excluded.source,
  content_type = excluded.content_type, headers = excluded.headers, body = excluded.body, parked_at = excluded.parked_at,
  aggregate_digest = coalesce(excluded.aggregate_digest, f.aggregate_digest)
where f.body is null or f.body = excluded.body
returning attempts`;
}

/** Parked messages, oldest first. $1 consumer or null for all, $2 ids or null for all, $3 most rows. Locks nothing. */
export function listParkedSql({ failed }: InboxNames): string {
  return `select ${PARKED_COLUMNS} from ${failed} where ${PARKED} order by id limit $3`;
}

export function listParkedOnSqliteSql({ failed }: InboxNames): string {
  return `select ${PARKED_COLUMNS} from ${failed} where ${PARKED_ON_SQLITE} order by id limit ?3`;
}

/** The keys of parked messages. $1 consumer or null for all, $2 ids or null for all. Locks nothing. */
export function listParkedKeysSql({ failed }: InboxNames): string {
  return `select id, consumer_name, message_id, parked_at from ${failed} where ${PARKED} order by id`;
}

export function listParkedKeysOnSqliteSql({ failed }: InboxNames): string {
  return `select id, consumer_name, message_id, parked_at from ${failed} where ${PARKED_ON_SQLITE} order by id`;
}

/**
 * Rows for each parked message of consumer $1 that has one of the ids $2 and a digest: for each `order_digest` of its aggregate,
 * the id of a `newer` event that was processed, or null. A record that it could not see has a time after `since`. Reads the consumer's records once,
 * from the oldest of those messages, and locks nothing. It skips the record of the running event $3, which may be rolled back.
 */
export function scanNewerRecordsSql(names: InboxNames): string {
  const openSince =
    'select min(xact_start) from pg_stat_activity where datname = current_database() and backend_xid is not null';
  return newerRecords(names, PARKED, '$', `to_json(least(now(), (${openSince})) - interval '1 minute') #>> '{}'`);
}

export function scanNewerRecordsOnSqliteSql(names: InboxNames): string {
  return newerRecords(names, PARKED_ON_SQLITE, '?', `strftime('%Y-%m-%dT%H:%M:%fZ', 'now', '-1 minute')`);
}

function newerRecords({ failed, processed }: InboxNames, isSelected: string, sign: '$' | '?', since: string): string {
  return `with parked as (
  select message_id, aggregate_digest from ${failed} where ${isSelected} and aggregate_digest is not null
), newest as materialized (
  select substr(aggregate_digest, 1, 64) as aggregate_digest, aggregate_digest as order_digest, max(event_id) as event_id from ${processed}
  where consumer_name = ${sign}1 and event_id <> ${sign}3 and event_id > (select min(message_id) from parked)
    and (substr(aggregate_digest, 1, 64) in (select distinct aggregate_digest from parked)) is true
  group by 1, 2
)
select message_id, aggregate_digest, order_digest, case when event_id > message_id then event_id end as newer, ${since} as since
from parked left join newest using (aggregate_digest)`;
}

/** A row if consumer $1 has processed an event with an id above $2 and one of the digests $3 to $5 since the time $6. Locks nothing. */
export function findNewerRecordSql({ processed }: InboxNames): string {
  return `select event_id from ${processed}
where consumer_name = $1 and event_id > $2 and aggregate_digest in ($3, $4, $5) and processed_at >= $6 limit 1`;
}

/** The plus sign makes SQLite use the index on `processed_at` instead of the primary key. */
export function findNewerRecordOnSqliteSql({ processed }: InboxNames): string {
  return `select event_id from ${processed}
where +consumer_name = ? and event_id > ? and aggregate_digest in (?, ?, ?) and processed_at >= ? limit 1`;
}

/** The errors of the next 2,000 parked messages after id $1, by primary key. Locks nothing. No rows: the end. */
export function listParkedErrorsSql({ failed }: InboxNames): string {
  return `select id, consumer_name, last_error, parked_at from ${failed} where parked_at is not null and id > $1 order by id limit 2000`;
}

/** Locks and deletes parked messages. $1 consumer or null, $2 ids or null. Returns one row per deleted message. */
export function removeParkedSql({ failed }: InboxNames): string {
  return `with removed as (delete from ${failed} where ${PARKED} returning 1 as removed) select removed from removed`;
}

export function removeParkedOnSqliteSql({ failed }: InboxNames): string {
  return `delete from ${failed} where ${PARKED_ON_SQLITE} returning 1 as removed`;
}

/** Deletes at most $2 failures that were not parked and are older than $1 ms. Returns one row per deletion. */
export function pruneFailuresSql({ failed }: InboxNames): string {
  return `with old as (
  select id from ${failed} where parked_at is null and failed_at < now() - $1 * interval '1 millisecond'
  order by failed_at limit $2 for update skip locked
), pruned as (
  delete from ${failed} f using old where f.id = old.id returning 1 as pruned
)
select pruned from pruned`;
}

/** `pruneFailuresSql` for SQLite: ?1 the age as a time modifier, ?2 the maximum number of rows. */
export function pruneFailuresOnSqliteSql({ failed }: InboxNames): string {
  return `delete from ${failed} where id in (
  select id from ${failed} where parked_at is null and failed_at < strftime('%Y-%m-%dT%H:%M:%fZ', 'now', ?)
  order by failed_at limit ?) returning 1 as pruned`;
}
