import { type Dialect, POSTGRES } from '../../database/dialect.js';
import { namedParameters } from '../../database/sql.js';
import type { InboxNames } from '../../database/table-names.js';

export const RECORD_PARAMETERS = namedParameters({
  consumer: 'text',
  eventId: 'text',
  eventType: 'text',
  digest: 'bytea',
  waitMs: 'text',
  idleLimitMs: 'text',
});

/** Limits the idle time for the rest of the transaction, unless the parameter is null or the session's limit is shorter. */
function limitIdleTime(ms: string): string {
  const name = "'idle_in_transaction_session_timeout'";
  return `case when ${ms} is null or nullif(current_setting(${name}), '0')::interval <= (${ms} || ' ms')::interval
    then null else set_config(${name}, ${ms}, true) end`;
}

/**
 * Records an event for a consumer; `is_recorded` is false if a record already exists. Then `content_digest` and
 * `result` are those of the record, or null when it was committed after this statement began: its snapshot does not
 * have it. `backend_pid` is for PreparedSession.
 *
 * Uses the primary key. An uncommitted record of another transaction is waited for, under READ COMMITTED and above;
 * after `waitMs` the statement fails with 55P03, and above READ COMMITTED with 40001 when that transaction commits.
 * `lock_timeout` is set for this statement only: the insert reads from the CTE that sets it, and the expression that
 * restores it reads from the insert. If the statement fails, the rollback restores it.
 */
export function recordProcessedEventSql(names: InboxNames): string {
  return recording(names, 'null');
}

/** Like `recordProcessedEventSql`, with the aggregate's digest as a further parameter. `held` is null unless the event must wait. */
export function recordUnlessHeldSql(names: InboxNames): string {
  return recording(names, `(${lastHeld(names, RECORD_PARAMETERS.placeholders.consumer, '$7::text')})`);
}

/** Selects the id of the last parked message that holds an aggregate or waits. Uses the partial index. */
export function lastHeld({ failed }: InboxNames, consumer: string, digest: string, on: Dialect = POSTGRES): string {
  return `select id from ${failed} where consumer_name = ${consumer} and ${on.sortableEqual('aggregate_digest', digest)} and hold is not null
  order by aggregate_digest desc, id desc limit 1`;
}

function recording(names: InboxNames, held: string): string {
  const $ = RECORD_PARAMETERS.placeholders;
  return `with bounded as materialized (
  select current_setting('lock_timeout') as outer_timeout, set_config('lock_timeout', ${$.waitMs}, true) as inner_timeout,
    ${limitIdleTime($.idleLimitMs)} as idle_limit
), recorded as (
  insert into ${names.processed} (consumer_name, event_id, event_type, content_digest)
  select ${$.consumer}, ${$.eventId}, ${$.eventType}, ${$.digest} from bounded
  on conflict (consumer_name, event_id) do nothing
  returning 1
), outcome as materialized (
  select count(*) = 1 as is_recorded from recorded
)
select o.is_recorded, ${held} as held, p.content_digest, p.result, pg_backend_pid() as backend_pid,
  set_config('lock_timeout', b.outer_timeout, true) as lock_timeout
from outcome o cross join bounded b
left join ${names.processed} p on not o.is_recorded and p.consumer_name = ${$.consumer} and p.event_id = ${$.eventId}`;
}

/**
 * Records several events for a consumer. One row: `recorded` has the ids that were new, or is null. `backend_pid` is for
 * PreparedSession.
 *
 * $1 consumer, $2 the events as JSON with `id`, `type` and the `digest` in hexadecimal, $3 longest wait in ms, as text,
 * $4 the transaction's idle limit in ms, as text, or null.
 *
 * It waits and sets `lock_timeout` like the statement for one event. Inserting in the order of the ids keeps two batches
 * with the same events from deadlocking.
 */
export function recordProcessedEventsSql(names: InboxNames): string {
  return `with bounded as materialized (
  select current_setting('lock_timeout') as outer_timeout, set_config('lock_timeout', $3, true) as inner_timeout,
    ${limitIdleTime('$4::text')} as idle_limit
), recorded as (
  insert into ${names.processed} (consumer_name, event_id, event_type, content_digest)
  select $1, e.id, e.type, decode(e.digest, 'hex')
  from bounded, json_to_recordset($2::json) as e (id text, type text, digest text)
  order by e.id collate "C"
  on conflict (consumer_name, event_id) do nothing
  returning event_id
), outcome as materialized (
  select json_agg(event_id)::text as recorded from recorded
)
select o.recorded, pg_backend_pid() as backend_pid, set_config('lock_timeout', b.outer_timeout, true) as lock_timeout
from outcome o cross join bounded b`;
}

/**
 * The record of an event. $1 consumer, $2 event id.
 *
 * Uses the primary key, locks nothing. No row: never processed, or pruned.
 */
export function findProcessedEventSql(names: InboxNames): string {
  return `select content_digest, result from ${names.processed} where consumer_name = $1 and event_id = $2`;
}

export const RESULT_PARAMETERS = namedParameters({
  consumer: 'text',
  eventId: 'text',
  resultJson: 'jsonb',
  aggregateDigest: 'text',
});

/** Adds a result to the record that this transaction has inserted. Uses the primary key and changes no indexed column. */
export function keepProcessedResultSql(names: InboxNames): string {
  const $ = RESULT_PARAMETERS.placeholders;
  return `update ${names.processed} set result = ${$.resultJson}, aggregate_digest = ${$.aggregateDigest}
where consumer_name = ${$.consumer} and event_id = ${$.eventId}`;
}

/**
 * Locks the two rows of an aggregate until the transaction ends, and creates them if they are missing. $1 to $3 and $4 to
 * $6: consumer, digest and text of each. Uses the primary key. Returns both rows, as last committed or as created.
 */
export function lockPositionSql(names: InboxNames): string {
  return `${upsertBoth(names)} s.sequence returning aggregate_digest, sequence`;
}

/** Overwrites the two rows, which the transaction has locked. Parameters as above. */
export function savePositionSql(names: InboxNames): string {
  return `${upsertBoth(names)} excluded.sequence`;
}

function upsertBoth({ sequence }: InboxNames): string {
  return `insert into ${sequence} as s (consumer_name, aggregate_digest, sequence) values ($1, $2, $3), ($4, $5, $6)
on conflict (consumer_name, aggregate_digest) do update set sequence =`;
}

// The statements for SQLite. Each uses the primary key.

/** Records an event. Parameters: consumer, event id, type and digest. No row: a record already exists. */
export function recordProcessedEventOnSqliteSql(names: InboxNames): string {
  return `insert into ${names.processed} (consumer_name, event_id, event_type, content_digest) values (?, ?, ?, ?)
on conflict (consumer_name, event_id) do nothing returning 1 as is_recorded`;
}

/** The record of an event. Parameters: consumer and event id. No row: never processed, or pruned. */
export function findProcessedEventOnSqliteSql(names: InboxNames): string {
  return `select content_digest, result from ${names.processed} where consumer_name = ? and event_id = ?`;
}

/** Adds a result to a record. Parameters: result, aggregate digest, consumer and event id. */
export function keepProcessedResultOnSqliteSql(names: InboxNames): string {
  return `update ${names.processed} set result = ?, aggregate_digest = ? where consumer_name = ? and event_id = ?`;
}
