import { DEAD, DONE } from '../../core/database/delivery-state.js';
import type { OutboxNames } from '../../core/database/table-names.js';

/**
 * What has not been delivered, oldest first, with what keeps it. Locks nothing and reads the whole queue: for tests.
 * No rows: everything was delivered or discarded.
 */
export function readUnfinishedSql(names: OutboxNames): string {
  return `select d.id::text, d.event_id::text, d.destination, e.type,
  case when d.status = ${DEAD} then 'dead'
    when d.lease_until >= clock_timestamp() then 'processing'
    when d.available_at > clock_timestamp() then 'waiting'
    when t.paused_at is not null then 'paused'
    when t.failures > 0 then 'unreachable'
    when exists (select 1 from ${names.delivery} b
      where b.destination = d.destination and b.ordering_key = d.ordering_key and b.id < d.id and b.status = ${DEAD} and b.holds_key)
    then 'blocked'
    else 'due' end as state,
  d.attempts, coalesce(d.last_error, t.last_error) as last_error,
  (extract(epoch from d.available_at - clock_timestamp()) * 1000)::float8 as due_in_ms
from ${names.delivery} d
left join ${names.event} e on e.id = d.event_id
left join ${names.destination} t on t.destination = d.destination
where d.status <> ${DONE}
order by d.id`;
}
