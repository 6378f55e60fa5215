import { type Dialect, POSTGRES } from '../../../core/database/dialect.js';
import type { InboxNames } from '../../../core/database/table-names.js';
import { lastHeld } from '../../../core/inbox/store/inbox.sql.js';

// The parked messages of one consumer and aggregate that have a `hold` form a line, in the order of their ids. The first
// is the holder. That is not stored, so no crash can leave the others without one.
//
// hold:    'holds' if the message has failed, 'waits' if it was never tried, null if later events pass it.
// arrival: how the message was given to its handler; see arrival.ts.
//
// A message joins a line under a key share lock on its last row, and a row leaves under an update lock. So whoever removes
// a row then sees every message that has joined behind it.

/** Selects the first row of a line from an id on. Deleted rows stay in the index for a while, so a higher id is faster. */
export function firstHeld(
  { failed }: Pick<InboxNames, 'failed'>,
  on: Dialect,
  consumer: string,
  digest: string,
  from = '0',
): string {
  return `select id from ${failed} where consumer_name = ${consumer} and ${on.sortableEqual('aggregate_digest', digest)}
  and hold is not null and id >= ${from} order by aggregate_digest, id limit 1`;
}

/** Whether a row in the line of this digest comes before the row `f`. */
export function isBehind({ failed }: InboxNames, on: Dialect, digest = 'f.aggregate_digest'): string {
  return `((select id from ${failed} where consumer_name = f.consumer_name and ${on.sortableEqual('aggregate_digest', digest)}
  and hold is not null and id < f.id order by aggregate_digest desc, id desc limit 1) is not null)`;
}

/** The number of other rows in the line of the row `f`. */
export function followersOf({ failed }: InboxNames): string {
  return `(select count(*) - 1 from ${failed} where consumer_name = f.consumer_name and aggregate_digest = f.aggregate_digest and hold is not null)`;
}

/**
 * Parks a message at the end of its line. $1 to $10 as in `parkMessageSql`. No row if the line has
 * ended, or the message id has a row. That is tested first, because waiting for the row under the lock could deadlock with a delete.
 */
export function parkBehindSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `insert into ${names.failed}
  (consumer_name, message_id, event_type, last_error, aggregate_digest, source, content_type, headers, body, arrival, hold, attempts, parked_at)
select $1::text, $2::text, $3::text, $4::text, $5::text, $6::text, $7::text, $8::jsonb, $9::bytea, $10::bytea, 'waits', 0, ${on.now}
from (${lastHeld(names, '$1::text', '$5::text', on)} ${on.lock('key share')}) tail
where not exists (select 1 from ${names.failed} where consumer_name = $1::text and message_id = $2::text)
on conflict (consumer_name, message_id) do nothing returning id`;
}

/** A row if consumer $1 has parked a message under the id $2. `is_same` if its body is $3. Locks nothing. */
export function compareParkedSql({ failed }: InboxNames): string {
  return `select body = $3::bytea as is_same from ${failed} where consumer_name = $1 and message_id = $2 and parked_at is not null`;
}

/** The parked message $1, and whether it `is_behind` another. Locks nothing. */
export function readParkedSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `select f.*, case when hold is not null then ${isBehind(names, on)} end as is_behind
from ${names.failed} f where id = $1 and parked_at is not null`;
}

/** The first message in the line of consumer $1 and digest $2, from the id $3 on. Locks nothing. */
export function readNextHeldSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `select * from ${names.failed} where id = (${firstHeld(names, on, '$1', '$2', '$3::bigint')})`;
}

/**
 * Keeps the parked message $1 with the message id $2 from being discarded or released until its handler's transaction ends.
 * Messages can still join behind it. No row if it is gone. If it is in no line, it `is_behind` the earlier rows in that of digest $3.
 */
export function lockForRedriveSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `select hold, case when hold is null then ${isBehind(names, on, '$3::text')} end as is_behind
from ${names.failed} f where id = $1 and message_id = $2 ${on.lock('no key update')}`;
}

/**
 * Stores that the parked message $1 with the message id $2 has failed: $3 error, $4 digest or null, $5 attempts to add,
 * $6 its `hold` if it has one. Locks that row. No row if it is gone.
 */
export function parkAgainSql({ failed }: InboxNames, on: Dialect = POSTGRES): string {
  return `update ${failed} set last_error = $3, aggregate_digest = coalesce(aggregate_digest, $4), attempts = attempts + $5::int,
  hold = case when hold is not null then $6::text end, failed_at = ${on.now}, parked_at = ${on.now}
where id = (select id from ${failed} where id = $1 and message_id = $2 ${on.lock('update')}) returning attempts`;
}

/** Locks and deletes the parked message $1 with the message id $2. SQLite reuses the ids of deleted rows. */
export function removeRedrivenSql({ failed }: InboxNames): string {
  return `delete from ${failed} where id = $1 and message_id = $2 returning id`;
}

/** Locks and deletes the parked messages $1. One row for each, with a digest if it was in a line. */
export function discardParkedSql({ failed }: InboxNames, on: Dialect = POSTGRES): string {
  return `delete from ${failed} where id in (
  select id from ${failed} where ${on.among('id', '$1')} and parked_at is not null order by id ${on.lock('update')}
) returning id, consumer_name, case when hold is not null then aggregate_digest end as aggregate_digest`;
}

/** Locks those of the parked messages $1 that hold their aggregate, and takes them out of their lines. One row for each. */
export function releaseParkedSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `update ${names.failed} set hold = null where id in (
  select id from ${names.failed} f where ${on.among('id', '$1')} and hold is not null
    and (hold = 'holds' or not ${isBehind(names, on)}) order by id ${on.lock('update')}
) returning id, consumer_name, aggregate_digest`;
}

/** A row if the line of consumer $1 and digest $2 has a message before the id $3. Locks nothing. */
export function findEarlierSql(names: InboxNames, on: Dialect = POSTGRES): string {
  return `select 1 from (select cast($1 as text) as consumer_name, cast($3 as bigint) as id) f where ${isBehind(names, on, '$2::text')}`;
}

/** The number of untried messages in the line of consumer $1 and digest $2. Locks nothing. */
export function countUntriedSql({ failed }: InboxNames): string {
  return `select count(*) as total from ${failed} where consumer_name = $1 and aggregate_digest = $2 and hold is not null and hold = 'waits'`;
}

/** The number of untried messages that wait behind the holders among the messages $1, and are not among them. Reads every line and locks nothing. */
export function countFollowersSql({ failed }: InboxNames, on: Dialect = POSTGRES): string {
  return `select coalesce(sum(untried), 0) as total from (
  select cast(min(id) as bigint) as holder, count(*) filter (where hold = 'waits' and not (${on.among('id', '$1')})) as untried from ${failed}
  where hold is not null group by consumer_name, aggregate_digest
) line where ${on.among('holder', '$1')}`;
}

/** The oldest $2 holders of consumer $1, or of all if it is null. Each row has the `total` number of holders. Reads every line and locks nothing. */
export function listHoldersSql({ failed }: InboxNames): string {
  return `select f.id, f.consumer_name, f.message_id, f.event_type, f.parked_at, line.followers, line.total from (
  select min(id) as id, count(*) - 1 as followers, count(*) over () as total from ${failed}
  where hold is not null and ($1::text is null or consumer_name = $1) group by consumer_name, aggregate_digest order by 1 limit $2
) line join ${failed} f on f.id = line.id order by f.id`;
}
