import { DEAD, PENDING } from '../../core/database/delivery-state.js';
import { hasCause } from '../../core/database/failure-cause.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { withRedrive } from '../../core/dispatch/queue/delivery-expressions.js';
import { operationId, recordOperation } from '../audit/record-operation.js';

/**
 * Each null for all: $1 destination, $2 delivery ids, $3 event type, $4 aggregate type, $5 aggregate id, $6 created before,
 * $7 created after, $8 cause, $9 endpoint. Rides `…_dead` (destination, id).
 */
const SELECTED = `d.status = ${DEAD} and ($1::text is null or d.destination = $1) and ($2::bigint[] is null or d.id = any ($2::bigint[]))
  and ($3::text is null or e.type = $3) and ($4::text is null or e.aggregatetype = $4)
  and ($5::text is null or e.aggregateid = $5)
  and ($6::timestamptz is null or d.created_at < $6) and ($7::timestamptz is null or d.created_at >= $7)
  and ${hasCause('$8')} and ($9::text is null or d.endpoint = $9)`;

const COLUMNS = `d.id::text, d.event_id, d.destination, d.endpoint, d.attempts, d.last_error, d.created_at, d.holds_key,
  e.type, e.aggregatetype, e.aggregateid`;

const OPERATION = { actor: '$11', reason: '$12', details: '$13' };

/** Dead letters, oldest first, at most $10; null or after id $11. Locks nothing. */
export function listDeadLettersSql(names: OutboxNames): string {
  return `select ${COLUMNS}
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED} and ($11::bigint is null or d.id > $11)
order by d.id limit $10`;
}

/** How many dead letters there are. Locks nothing. */
export function countDeadLettersSql(names: OutboxNames): string {
  return `select count(*)::int as total
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED}`;
}

/** Their ids, oldest first. Locks nothing. */
export function listDeadLetterIdsSql(names: OutboxNames): string {
  return `select d.id::text from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED} order by d.id`;
}

/** When the oldest of their events was emitted; null if there is none. Locks nothing. */
export function oldestDeadLetterSql(names: OutboxNames): string {
  return `select min(least(e.created_at, d.created_at)) as oldest
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED}`;
}

/** Dead letter $1 with its event and what was tried. Locks nothing; zero rows mean that it is none, or none any more. */
export function showDeadLetterSql(names: OutboxNames): string {
  return `select ${COLUMNS}, d.history, d.redrives,
  e.payload::text as payload, e.headers, e.version, e.sequence::text, e.created_at as emitted_at,
  (select count(*) from ${names.delivery} f
    where d.holds_key and f.destination = d.destination and f.lane = d.lane and f.ordering_key = d.ordering_key
      and f.status = ${PENDING} and f.id > d.id)::int as followers
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where d.id = $1 and d.status = ${DEAD}`;
}

/**
 * Puts dead letters back, the oldest $10 at most, one every $15 ms where that is not null. A key that one of them holds stays
 * held by it until it is claimed; those that have to wait hold theirs. Locks those rows. One row for each destination.
 */
export function redriveDeadLettersSql(names: OutboxNames): string {
  return `with ${operationId(names)}, selected as materialized (
  ${selectedForChange(names)}
), numbered as (
  select id, row_number() over (order by id) - 1 as place from selected
), changed as (
  update ${names.delivery} d
  set status = ${PENDING}, attempts = 0, redrives = (select id from operation), lease_owner = null, lease_until = null,
    available_at = clock_timestamp() + n.place * coalesce($15::float8, 0) * interval '1 millisecond',
    holds_key = d.holds_key or (d.lane is not null and n.place > 0 and $15::float8 > 0),
    redriven_at = clock_timestamp(), failed_at = null, receiver = null, is_postponed = false,
    history = ${withRedrive('$11::text')}
  from numbered n where d.id = n.id and d.status = ${DEAD}
  returning d.destination
), ${recordOperation(names, 'redrive', OPERATION)}
select destination, count(*)::int as count from changed group by destination`;
}

/** Gives dead letters up for good, the oldest $10 at most; their keys are free. Locks those rows. One row for each destination. */
export function discardDeadLettersSql(names: OutboxNames): string {
  return `with ${operationId(names)}, selected as materialized (
  ${selectedForChange(names)}
), changed as (
  delete from ${names.delivery} d using selected s where d.id = s.id and d.status = ${DEAD}
  returning d.id, d.event_id, d.destination, d.attempts, d.history
), kept as (
  insert into ${names.archive} (id, event_id, destination, attempts, history, done_at, outcome)
  select id, event_id, destination, attempts, history, clock_timestamp(), 'discarded' from changed
), ${recordOperation(names, 'discard', OPERATION)}
select destination, count(*)::int as count from changed group by destination`;
}

/** $14 is null, or has the ids that an operator has confirmed. */
function selectedForChange(names: OutboxNames): string {
  return `select d.id from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
  where ${SELECTED} and ($14::bigint[] is null or d.id = any ($14))
  order by d.id limit $10 for update of d`;
}
