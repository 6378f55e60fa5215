import { PENDING } from '../../core/database/delivery-state.js';
import { hasCause } from '../../core/database/failure-cause.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { operationId, recordOperation } from '../audit/record-operation.js';
import { queueState } from './expressions.js';

const IS_FREE = '(d.lease_until is null or d.lease_until < now())';

/** These may be for the endpoint or for any other: only a dispatcher can call the `url` function. */
const UNLABELED = `(select count(*) from candidates
    where not is_match and destination in (select destination from matching))::int as unlabeled`;

/** One row: the ids that `discardPendingSql` would discard, and the numbers of those that it would leave. Locks nothing. */
export function countPendingSql(names: OutboxNames): string {
  return `with ${matching(names)}
select array(select id::text from matching where is_free) as ids,
  (select count(*) from matching where not is_free)::int as in_flight, ${UNLABELED}`;
}

/**
 * Moves the oldest $13 selected deliveries to the archive; $14 to $16 are for the audit log, and $17 is null or has the ids
 * that an operator has confirmed. The delete trigger resumes their aggregates.
 * A leased delivery stays, because its successor could otherwise overtake a publish that is still running.
 *
 * Locks the deliveries, and skips those that a dispatcher has locked. The lock rechecks the lease, so a concurrent claim
 * wins. Reads the queue unless the filter has event ids. Returns one row.
 */
export function discardPendingSql(names: OutboxNames): string {
  return `with ${operationId(names)}, ${matching(names)}, chosen as materialized (
  select id from matching where is_free and ($17::bigint[] is null or id = any ($17)) order by id limit $13
), locked as materialized (
  select d.id from ${names.delivery} d
  where d.id = any (array(select id from chosen)) and d.status = ${PENDING} and ${IS_FREE}
  for update skip locked
), changed as (
  delete from ${names.delivery} where id = any (array(select id from locked))
  returning id, event_id, destination, attempts, history
), archived as (
  insert into ${names.archive} (id, event_id, destination, attempts, history, done_at, outcome)
  select id, event_id, destination, attempts, history, clock_timestamp(), 'discarded' from changed
), ${recordOperation(names, 'discard-pending', { actor: '$14', reason: '$15', details: '$16' })}
select count(*)::int as discarded, coalesce(json_agg(distinct destination), '[]')::text as destinations,
  ((select count(*) from matching where not is_free) + (select count(*) from chosen) - count(*))::int as in_flight,
  ${UNLABELED}
from changed`;
}

/**
 * Each null for all: $1 event ids, $2 destination, $3 endpoint, $4 state, $5 cause, $6 event type, $7 aggregate type,
 * $8 aggregate id, $9 correlation id, $10 causation id, $11 emitted from, $12 emitted before.
 */
function matching(names: OutboxNames): string {
  return `candidates as materialized (
  select d.id, d.destination, ${IS_FREE} as is_free, $3::text is null or d.endpoint is not null as is_match
  from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
  where d.status = ${PENDING} and not d.is_erased and ($1::uuid[] is null or d.event_id = any ($1))
    and ($2::text is null or d.destination = $2) and ($3::text is null or d.endpoint = $3 or d.endpoint is null)
    and ($4::text is null or ${queueState(names)} = $4) and ${hasCause('$5')}
    and ($6::text is null or e.type = $6)
    and ($7::text is null or e.aggregatetype = $7) and ($8::text is null or e.aggregateid = $8)
    and ($9::text is null or e.headers ->> 'correlation-id' = $9 or e.id::text = lower($9))
    and ($10::text is null or e.headers ->> 'causation-id' = $10)
    and ($11::timestamptz is null or e.created_at >= $11) and ($12::timestamptz is null or e.created_at < $12)
), matching as (select * from candidates where is_match)`;
}
