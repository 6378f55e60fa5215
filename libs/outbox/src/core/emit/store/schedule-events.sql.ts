import type { OutboxNames } from '../../database/table-names.js';
import { unlessDuplicate } from './emitted-input.js';
import { selectTakeover } from './event-relay.js';

/**
 * Stores events (emitted-input.ts, $1 to $4) that are due at $5, or else in $6 ms, under the cancel key $7.
 * Creates missing counters of ordered aggregates and locks no existing one: a dispatcher can skip a locked counter, but
 * would have to wait for an uncommitted one. A relay that has taken over events is the only writer of counters.
 * Returns one row; `stored` is 0 for a duplicate or in another transaction.
 */
export function scheduleEventsSql(names: OutboxNames): string {
  const dueAt = `coalesce($5::timestamptz, statement_timestamp() + $6::float8 * interval '1 millisecond')`;
  const emitted = unlessDuplicate(names, dueAt);
  return `with ${emitted.where('true')}, counters as (
  insert into ${names.aggregate} (aggregatetype, aggregateid, sequence)
  select i.aggregatetype, i.aggregateid, 0 from input i
  where i.adds is not null and (${selectTakeover(names)}) <> 'events' and not exists (
    select from ${names.aggregate} a where a.aggregatetype = i.aggregatetype and a.aggregateid = i.aggregateid offset 0)
  order by i.aggregatetype, i.aggregateid
  on conflict do nothing
), stored as (
  insert into ${names.scheduled} (id, due_at, cancel_key, dedupe_digest, aggregatetype, aggregateid, type, payload,
    payload_bytes, headers, version, ordering_key, destinations)
  select i.id, ${dueAt}, $7::text, $3,
    i.aggregatetype, i.aggregateid, i.type, i.payload, i.payload_bytes, i.headers, i.version, i.ordering_key, i.destinations
  from input i order by i.place
)
select count(*)::int as stored, pg_backend_pid() as backend_pid${emitted.columns} from input`;
}
