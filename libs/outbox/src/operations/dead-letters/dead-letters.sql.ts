import { DEAD, PENDING } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { REAPED_ERROR } from '../../core/dispatch/store/claim-deliveries.sql.js';
import { withRedrive } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { isOrderedAt } from '../../core/emit/store/insert-deliveries.sql.js';
import { DEAD_LETTER_FILTER } from '../../core/manual-changes/filters.js';
import { archiveDiscarded, DISCARDED_COLUMNS } from '../archive-discarded.sql.js';
import { AUDIT_TYPES, operationId, recordDeliveries } from '../audit/record-operation.js';
import { isBeyondRecords } from '../dedupe-window.sql.js';
import { countFollowers } from '../delivery-state.sql.js';
import { filterParameters } from '../filter-parameters.js';

const CHANGE_TYPES = { ...AUDIT_TYPES, limit: 'bigint', confirmedIds: 'bigint[]' };

export const MATCH_DEAD = filterParameters(DEAD_LETTER_FILTER, {});
export const LIST_DEAD = filterParameters(DEAD_LETTER_FILTER, { limit: 'bigint', after: 'bigint' });
export const COUNT_REPEATS = filterParameters(DEAD_LETTER_FILTER, { windowMs: 'float8' });
export const DISCARD_DEAD = filterParameters(DEAD_LETTER_FILTER, CHANGE_TYPES);
export const REDRIVE_DEAD = filterParameters(DEAD_LETTER_FILTER, {
  ...CHANGE_TYPES,
  spacingMs: 'float8',
  delayMs: 'float8',
  allowOutOfOrder: 'boolean',
  exceptIds: 'bigint[]',
});

/** An emit reads the clock for a delivery just before its event. A filter from the event's time on must still include it. */
const QUEUED_AT = 'greatest(d.created_at, e.created_at)';
const { createdBefore, createdAfter } = MATCH_DEAD.placeholders;

/** Uses the index `…_dead` (destination, id). The comparisons of `d` alone spare most dead letters the lookup of their event. */
const SELECTED = `d.status = ${DEAD} and ${MATCH_DEAD.matches({
  createdBefore: `d.created_at < ${createdBefore} and ${QUEUED_AT} < ${createdBefore}`,
  createdAfter: `d.created_at >= ${createdAfter} - interval '1 minute' and ${QUEUED_AT} >= ${createdAfter}`,
})}`;

const COLUMNS = `d.id::text, d.event_id, d.destination, d.endpoint, e.type, e.aggregatetype as aggregate_type,
  e.aggregateid as aggregate_id, d.attempts, d.last_error as error, ${QUEUED_AT} as created_at, d.holds_key as blocks_key`;

/** One page of dead letters, oldest first. Locks nothing. */
export function listDeadLettersSql(names: OutboxNames): string {
  const p = LIST_DEAD.placeholders;
  return `select ${COLUMNS}
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED} and (${p.after} is null or d.id > ${p.after})
order by d.id limit ${p.limit}`;
}

/** How many dead letters there are. Locks nothing. */
export function countDeadLettersSql(names: OutboxNames): string {
  return `select count(*)::int as total
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED}`;
}

/** The ids of the matching dead letters, oldest first. Locks nothing. */
export function listDeadLetterIdsSql(names: OutboxNames): string {
  return `select d.id::text from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED} order by d.id`;
}

/**
 * The matching ordered dead letters that let later events pass, and have no permission to follow them. One that was released while
 * it was deferred has lost its ordering key. Locks nothing.
 */
export function listPassableSql(names: OutboxNames): string {
  return `select d.id::text, d.event_id, d.destination, d.ordering_key is not null as keeps_place
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED} and (d.ordering_key is not null or ${isOrderedAt('e', 'd.destination')})
  and not d.holds_key and not d.allows_out_of_order order by d.id`;
}

/**
 * For each destination, the `count` of the matching dead letters that were certainly delivered before, and are beyond its records:
 * they come from a replay that could not select discarded events, and did not allow repeats. Locks nothing.
 */
export function countRepeatsSql(names: OutboxNames, processed: readonly string[]): string {
  return `select d.destination, count(*)::int as count from ${names.delivery} d join ${names.event} e on e.id = d.event_id
join ${names.operation} o on o.id = d.redrives and o.action = 'replay'
where ${SELECTED} and not o.details ?| array['eventIds', 'includeDiscarded', 'allowRepeats']
  and ${isBeyondRecords(processed, 'd.destination', COUNT_REPEATS.placeholders.windowMs)}
group by d.destination order by d.destination`;
}

/** The earliest emit time of the matching dead letters; null if there are none. Locks nothing. */
export function oldestDeadLetterSql(names: OutboxNames): string {
  return `select min(least(e.created_at, d.created_at)) as oldest
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED}`;
}

/** Dead letter $1 with its event and history. Locks nothing; zero rows mean that it does not exist. */
export function showDeadLetterSql(names: OutboxNames): string {
  return `select ${COLUMNS}, d.history, d.redrives,
  ${countFollowers(names)} as followers,
  e.created_at as emitted_at, e.version, e.sequence::text, e.headers, e.payload::text as payload
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where d.id = $1 and d.status = ${DEAD}`;
}

/**
 * Queues the oldest `limit` dead letters again, due after `delayMs` and `spacingMs` apart. A delivery that was blocking, or
 * is not due at once, blocks its aggregate until it is claimed. Each counts as never claimed, so that a claim's search for a
 * running delivery can end at it (docs/contributing/decisions/0014). A reaped one keeps its token, because its call may still
 * succeed. Locks those rows. Returns one row for each destination.
 */
export function redriveDeadLettersSql(names: OutboxNames): string {
  const p = REDRIVE_DEAD.placeholders;
  return `with ${operationId(names)}, selected as materialized (
  ${selectedForChange(names, p, `d.id <> all (${p.exceptIds})`)}
), numbered as (
  select id, ${p.delayMs} + (row_number() over (order by id) - 1) * coalesce(${p.spacingMs}, 0) as wait_ms from selected
), changed as (
  update ${names.delivery} d
  set status = ${PENDING}, attempts = 0, redrives = (select id from operation), lease_owner = null, lease_until = null,
    lease_version = case when d.last_error = '${REAPED_ERROR}' then d.lease_version else 0 end, is_checked = false, last_error = null,
    available_at = clock_timestamp() + n.wait_ms * interval '1 millisecond',
    holds_key = d.holds_key or (d.lane is not null and n.wait_ms > 0),
    redriven_at = clock_timestamp(), failed_at = null, receiver = null, is_postponed = false,
    allows_out_of_order = d.allows_out_of_order or ${p.allowOutOfOrder}, history = ${withRedrive(p.actor)}
  from numbered n where d.id = n.id and d.status = ${DEAD}
  returning d.event_id, d.destination
), ${recordDeliveries(names, 'redrive', p)}
select destination, count(*)::int as count from changed group by destination`;
}

/** Archives the oldest `limit` dead letters, which unblocks their aggregates. Locks those rows. One row for each destination. */
export function discardDeadLettersSql(names: OutboxNames): string {
  const p = DISCARD_DEAD.placeholders;
  return `with ${operationId(names)}, selected as materialized (
  ${selectedForChange(names, p)}
), changed as (
  delete from ${names.delivery} d using selected s where d.id = s.id and d.status = ${DEAD}
  returning ${DISCARDED_COLUMNS}
), kept as (
  ${archiveDiscarded(names, 'changed', '(select at from operation)')}
), ${recordDeliveries(names, 'discard', p)}
select destination, count(*)::int as count from changed group by destination`;
}

/** `confirmedIds` is null, or has the ids that an operator has confirmed. */
function selectedForChange(names: OutboxNames, p: typeof DISCARD_DEAD.placeholders, condition = 'true'): string {
  return `select d.id from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
  where ${SELECTED} and ${condition} and (${p.confirmedIds} is null or d.id = any (${p.confirmedIds}))
  order by d.id limit ${p.limit} for update of d`;
}
