import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * Acts as if `maxOutageMs` had passed for every receiver whose circuit breaker bad events may have opened. Locks those rows: for
 * tests. Zero rows mean that no destination is in that state.
 */
export function endOutageWaitsSql(names: OutboxNames): string {
  const ended = "set failing_since = 'epoch' where failing_since is not null and failures > 0 and not is_down";
  return `with endpoints as (update ${names.receiver} ${ended})
update ${names.destination} ${ended}`;
}
