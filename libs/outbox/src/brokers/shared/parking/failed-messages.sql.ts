import { type Dialect, POSTGRES } from '../../../core/database/dialect.js';
import type { InboxNames } from '../../../core/database/table-names.js';
import { firstHeld, followersOf, isBehind } from './holds.sql.js';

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
  return `delete from ${failed} where consumer_name = $1 and message_id = $2 and parked_at is null returning id`;
}

/** Locks and deletes the row of a message, parked or not: $1 consumer, $2 message id. Uses the unique index. */
export function removeMessageSql({ failed }: InboxNames): string {
  return `delete from ${failed} where consumer_name = $1 and message_id = $2 returning id`;
}

/**
 * Parks a message. $1 to $5 as above, $6 source, $7 content type, $8 headers as JSON, $9 body, $10 arrival or null,
 * $11 its `hold`, which a message that is already parked keeps. Locks that row. Returns no row when another body is parked under the id.
 */
export function parkMessageSql({ failed }: InboxNames, on: Dialect = POSTGRES): string {
  return `insert into ${failed} as f
  (consumer_name, message_id, event_type, last_error, aggregate_digest, source, content_type, headers, body, arrival, hold, parked_at)
values ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, ${on.now})
on conflict (consumer_name, message_id) do update
set last_error = excluded.last_error, failed_at = excluded.failed_at, source = excluded.source,
  content_type = excluded.content_type, headers = excluded.headers, body = excluded.body, parked_at = excluded.parked_at,
  aggregate_digest = coalesce(excluded.aggregate_digest, f.aggregate_digest),
  arrival = coalesce(excluded.arrival, f.arrival), hold = case when f.parked_at is null then excluded.hold else f.hold end
where f.body is null or f.body = excluded.body
returning attempts`;
}

/** Selects parked messages `f`: $1 consumer or null for all, $2 ids. Without ids, it leaves out those that meet `unnamed`. */
function selected(on: Dialect, unnamed: string): string {
  return `f.parked_at is not null and ($1::text is null or f.consumer_name = $1)
  and (${on.among('f.id', '$2')} or ($2::bigint[] is null and not ${unnamed}))`;
}

/** A message `f` that has not failed, and waits behind another. */
function isFollower(names: InboxNames, on: Dialect): string {
  return `case when f.hold = 'waits' then ${isBehind(names, on)} else false end`;
}

/** Parked messages, oldest first. $1 and $2 as in `selected`, $3 most rows, $4 the id that they follow. Locks nothing. */
export function listParkedSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return withHolders(
    names,
    on,
    `select * from ${names.failed} f where ${selected(on, isFollower(names, on))} and f.id > $4::bigint order by id limit $3`,
  );
}

/** The messages behind the parked message $5, in their order. Otherwise like `listParkedSql`. */
export function listFollowersSql(names: InboxNames, on: Dialect = POSTGRES): string {
  const { failed } = names;
  return withHolders(
    names,
    on,
    `select f.* from ${failed} holder
  join ${failed} f on f.consumer_name = holder.consumer_name and f.aggregate_digest = holder.aggregate_digest and f.id > holder.id
  where holder.id = $5 and holder.hold is not null and f.hold is not null and ${selected(on, 'false')} and f.id > $4::bigint
  order by f.id limit $3`,
  );
}

function withHolders(names: InboxNames, on: Dialect, page: string): string {
  return `select f.*, case when holder = id then ${followersOf(names)} end as followers
from (select f.*, case when f.hold is not null then (${firstHeld(names, on, 'f.consumer_name', 'f.aggregate_digest')}) end as holder from (${page}) f) f
order by id`;
}

/**
 * The keys of parked messages. $1 and $2 as in `selected`. If $3 is 1, only ids select a message that was never tried.
 * If $4 is 1, it selects only what can be released. Locks nothing.
 */
export function listParkedKeysSql(names: InboxNames, on: Dialect = POSTGRES): string {
  const unnamed = `case when $3::int = 1 then coalesce(f.hold = 'waits', false) else ${isFollower(names, on)} end`;
  return `select id, consumer_name, message_id, parked_at from ${names.failed} f where ${selected(on, unnamed)}
  and ($4::int = 0 or (f.hold is not null and not ${isFollower(names, on)})) order by id`;
}

/** The errors of the next 2,000 parked messages after id $1, without followers. Uses the primary key and locks nothing. No rows: the end. */
export function listParkedErrorsSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `select id, consumer_name, last_error, parked_at, hold from ${names.failed} f
where parked_at is not null and id > $1 and not ${isFollower(names, on)} order by id limit 2000`;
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

/** `pruneFailuresSql` for SQLite: $1 the age as a time modifier, $2 the maximum number of rows. */
export function pruneFailuresOnSqliteSql({ failed }: InboxNames): string {
  return `delete from ${failed} where id in (
  select id from ${failed} where parked_at is null and failed_at < strftime('%Y-%m-%dT%H:%M:%fZ', 'now', $1)
  order by failed_at limit $2) returning 1 as pruned`;
}
