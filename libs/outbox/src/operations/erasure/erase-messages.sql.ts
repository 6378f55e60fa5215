import type { InboxNames } from '../../core/database/table-names.js';
import { ERASED } from '../../core/manual-changes/erasure.js';

// Statements for PostgreSQL and SQLite. A filter by aggregate digest scans the table and locks only the matches.

/** The next 100 parked messages without a digest after id $1, by primary key. Locks nothing. No rows: the end. */
export function listUnattributedSql({ failed }: InboxNames): string {
  return `select id, source, content_type, headers, body from ${failed}
where parked_at is not null and aggregate_digest is null and id > $1 order by id limit 100`;
}

/** Counts parked messages with digest $1, results with digest $2, and results and errors with no digest. One row. */
export function countErasableSql({ failed, processed }: InboxNames): string {
  return `select (select count(*) from ${failed} where aggregate_digest = $1 and parked_at is not null) as parked,
  (select count(*) from ${processed} where aggregate_digest = $2 and result is not null) as results,
  (select count(*) from ${processed} where aggregate_digest is null and result is not null)
    + (select count(*) from ${failed} where aggregate_digest is null and parked_at is null) as unattributed`;
}

/** Gives the message $2 the digest $1. Locks that row. */
export function attributeMessageSql({ failed }: InboxNames): string {
  return `update ${failed} set aggregate_digest = $1 where id = $2 returning id`;
}

/** Deletes the parked messages with digest $1. One row for each. */
export function eraseParkedSql({ failed }: InboxNames): string {
  return `delete from ${failed} where aggregate_digest = $1 and parked_at is not null returning message_id`;
}

/** Removes the errors of the failing messages with digest $1, and keeps their counts. One row for each. */
export function eraseFailuresSql({ failed }: InboxNames): string {
  return `update ${failed} set last_error = '${ERASED}' where aggregate_digest = $1 returning message_id`;
}

/** Removes the digest and any result from the records whose digest begins with $1. They stay, so a redelivery is still a duplicate. One row for each. */
export function eraseResultsSql({ processed }: InboxNames): string {
  return `update ${processed} set result = null, aggregate_digest = null where substr(aggregate_digest, 1, 64) = $1 returning event_id`;
}

/** The audit entries that name messages. Reads the whole audit log and locks nothing. */
export function listMessageOperationsSql({ audit }: InboxNames): string {
  return `select id, cast(details as text) as details from ${audit} where action <> 'inbox-erase'`;
}

/** Removes the reason and the details of audit entry $1. Locks that row. */
export function eraseOperationSql({ audit }: InboxNames): string {
  return `update ${audit} set reason = '${ERASED}', details = '{}' where id = $1 returning id`;
}

/** Records an erasure: $1 actor, $2 reason, $3 details, $4 number of rows. One row. */
export function recordInboxErasureSql({ audit }: InboxNames): string {
  return `insert into ${audit} (actor, action, reason, details, affected) values ($1, 'inbox-erase', $2, $3, $4) returning id`;
}
