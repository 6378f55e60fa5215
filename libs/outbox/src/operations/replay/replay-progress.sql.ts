import { APPLICATION_CANCEL } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';

// The audit entry of a replay that the dashboard runs has `run` in its details: the `total`, the `state`, an `error`, and when
// its process last wrote (`at`). So every process can show it and stop it.

/** The replays with a `run` among the newest entries of operators. Uses `…_op_manual`. */
function recentRuns(names: OutboxNames): string {
  return `(select * from ${names.operation} where action <> ${APPLICATION_CANCEL} order by id desc limit 10000) o
  where action = 'replay' and details ? 'run'`;
}

/** The newest run of the last hour. One whose process has been silent for a minute has failed. Locks nothing. */
export function readRunSql(names: OutboxNames): string {
  return `select by, reason, queued, total, case when is_lost then 'failed' else state end as state,
  case when is_lost then 'Its process no longer responds.' else error end as error
from (select actor as by, reason, affected as queued, (details #>> '{run,total}')::int as total, details #>> '{run,state}' as state,
    details #>> '{run,error}' as error, (details #>> '{run,at}')::timestamptz as at
  from ${recentRuns(names)} order by id desc limit 1) run
cross join lateral (select state = 'running' and at < now() - interval '1 minute' as is_lost) silence
where at > now() - interval '1 hour'`;
}

/** Sets the run $2 of entry $1, unless it has been stopped, and returns its `state`. Locks that entry. */
export function writeRunSql(names: OutboxNames): string {
  return `update ${names.operation} set details = details || jsonb_build_object('run', jsonb_build_object('at', now())
  || case when details #>> '{run,state}' = 'stopped' then (details -> 'run') - 'at' else $2::jsonb end)
where id = $1 returning details #>> '{run,state}' as state`;
}

/** Marks the running replays as stopped, and locks their entries. No row: none is running. */
export function stopRunsSql(names: OutboxNames): string {
  return `update ${names.operation} set details = jsonb_set(details, '{run,state}', '"stopped"')
where id = any (array(select id from ${recentRuns(names)})) and details #>> '{run,state}' = 'running' returning id`;
}
