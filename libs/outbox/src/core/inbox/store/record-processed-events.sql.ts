import type { InboxNames } from '../../database/table-names.js';

/**
 * Records several events for a consumer. One row: `recorded` has the ids that were new, or is null. `backend_pid` is for
 * PreparedSession.
 *
 * $1 consumer, $2 the events as JSON with `id`, `type` and the `digest` in hexadecimal, $3 longest wait in ms, as text.
 *
 * It waits and sets `lock_timeout` like the statement for one event. Inserting in the order of the ids keeps two batches
 * with the same events from deadlocking.
 */
export function recordProcessedEventsSql(names: InboxNames): string {
  return `with bounded as materialized (
  select current_setting('lock_timeout') as outer_timeout, set_config('lock_timeout', $3, true) as inner_timeout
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
