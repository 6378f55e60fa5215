import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * Empties log, queue, archive, counters and the record of changes by hand; what is known of destinations and lanes stays, but no
 * destination counts as unreachable any more. Locks what it deletes: for tests. Answers one row, `events`: how many there were.
 */
export function clearOutboxSql(names: OutboxNames): string {
  return `with queue as (delete from ${names.delivery}),
archive as (delete from ${names.archive}),
counters as (delete from ${names.aggregate}),
operations as (delete from ${names.operation}),
receivers as (delete from ${names.receiver}),
reachable as (update ${names.destination}
  set failures = 0, resume_at = 'epoch', last_error = null, failing_since = null, failed_at = null, failed_count = 0,
    only_failed_id = null, is_down = false, accepted_at = null, recovered_at = null
  where failures > 0 or resume_at > now() or failed_at is not null),
log as (delete from ${names.event} returning 1)
select count(*)::int as events from log`;
}
