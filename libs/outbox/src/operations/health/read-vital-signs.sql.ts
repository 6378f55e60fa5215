import { DEAD, LANES, PENDING } from '../../core/database/delivery-state.js';
import { POLL } from '../../core/database/relay-mode.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { headOf, IS_READY } from '../../core/dispatch/queue/delivery-expressions.js';
import { failingEndpoints } from './failing-endpoints.js';
import { queueSample } from './queue-sample.js';

/** Dead letters are counted up to here. */
const MOST_DEAD_COUNTED = 1000;
/** A failed delivery is rescheduled behind the untried ones, so these are near the front of the queue. */
const MOST_EXAMINED = 100;

/**
 * Of the destinations $1, and of those that dispatchers have served: since when there is work that a dispatcher could take, how
 * old the oldest work is, when something was last delivered, and whether it can be reached; and whether events come by the WAL. Looks at the ends of indexes
 * only, however long the queue is: `…_unordered`, `…_lane` for each lane, `…_ready`, `…_key`, `…_dead` and `…_by_receiver`. Locks nothing.
 *
 * In a long queue, a retrying event in the middle of an index may be older than the reported oldest. Nothing is due
 * while a destination waits for its rate limit.
 */
export function readVitalSignsSql(names: OutboxNames): string {
  const { delivery } = names;
  const first = `(select d.available_at from ${delivery} d
    where d.destination = n.destination and d.lane is null and d.status = ${PENDING} order by d.available_at, d.id limit 1)`;
  // A range, because with an equality the planner may walk the primary key for every empty lane.
  const firstOfLane = `(select d.available_at, d.created_at from ${delivery} d
      where d.destination = n.destination and d.lane >= l.lane and d.lane <= l.lane and d.status = ${PENDING} order by d.lane, d.id limit 1)`;
  const firstFree = `(select d.available_at from ${delivery} d
    where d.destination = n.destination and ${IS_READY} and d.available_at <= now()
      and d.id = ${headOf(names, 'd.ordering_key', 'n.destination')}
    order by d.available_at, d.id limit 1)`;
  // The array and the null limit make the planner expect one destination. It would assume hundreds for a table without
  // statistics, and that cost would start JIT, which takes far longer than the statement.
  return `with named as (
  select unnest(array(select unnest($1::text[]) union select destination from ${names.destination})) as destination
  limit (select null::bigint)
)
select n.destination, (select last_value > ${POLL} from ${names.relayMode}) as reads_wal,
  coalesce(t.failures, 0) as failures, t.paused_at is not null as is_paused,
  case when t.failures > 0 or t.failing_since is not null then t.last_error end as last_error,
  (extract(epoch from clock_timestamp() - t.failing_since) * 1000)::float8 as failing_ms,
  coalesce(t.is_down, false) as is_down,
  coalesce(t.unconfigured_at <= now(), false) as is_unconfigured,
  endpoints.count as endpoint_count, endpoints.names as endpoint_names,
  s.expired_leases, s.is_in_flight, s.most_attempts, s.failed_attempts, s.event_error,
  (extract(epoch from clock_timestamp() - t.failed_at) * 1000)::float8 as failure_ms,
  (extract(epoch from clock_timestamp() - t.progressed_at) * 1000)::float8 as progress_ms,
  (extract(epoch from clock_timestamp() - least(s.created_at, o.created_at)) * 1000)::float8 as oldest_ms,
  case when t.failures = 0 and t.resume_at > now() - interval '1 second' then null else
    (extract(epoch from clock_timestamp() - least(case when u.available_at <= now() then u.available_at end, ${firstFree})) * 1000)::float8 end as due_ms,
  case when t.failures > 0 then (extract(epoch from clock_timestamp() - ${untriedDueSince(names)}) * 1000)::float8 end as untried_due_ms,
  (select count(*) from (
    select from ${delivery} d where d.destination = n.destination and d.status = ${DEAD} limit ${MOST_DEAD_COUNTED}) x)::int as dead
from named n
left join ${names.destination} t on t.destination = n.destination
left join lateral ${first} u on true
cross join lateral ${queueSample(names)} s
cross join lateral ${failingEndpoints(names)} endpoints
left join lateral (
  select min(f.created_at) as created_at
  from generate_series(0, ${LANES - 1}) as l(lane)
  left join lateral ${firstOfLane} f on true
) o on true
order by n.destination`;
}

/** An expression: since when a delivery of destination `n` is due that has never failed and waits behind no other. */
function untriedDueSince(names: OutboxNames): string {
  const first = (kind: string): string => `(select front.available_at
    from (select d.id, d.ordering_key, d.available_at, d.last_error from ${names.delivery} d
      where d.destination = n.destination and ${kind} and d.available_at <= now()
      order by d.available_at, d.id limit ${MOST_EXAMINED}) front
    where front.last_error is null
      and (front.ordering_key is null or front.id = ${headOf(names, 'front.ordering_key', 'n.destination')})
    order by front.available_at limit 1)`;
  return `least(${first(`d.lane is null and d.status = ${PENDING}`)}, ${first(IS_READY)})`;
}
