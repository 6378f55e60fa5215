import { APPLICATION_CANCEL, CANCELED_AGGREGATE_ID, DONE, isUnread } from '../../core/database/fragments.sql.js';
import { namedParameters } from '../../core/database/sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { isOrderedEvent } from '../../core/emit/store/insert-deliveries.sql.js';
import { releaseDedupeKeys } from '../../core/emit/store/release-dedupe-keys.sql.js';
import { UNTRACED } from '../../core/event/origin.js';
import { MARKS_HEADER, ORIGIN_MARK } from '../../core/event/sensitive.js';
import { ERASED } from '../../core/manual-changes/erasure.js';
import { AUDIT_TYPES } from '../audit/record-operation.js';
import { IS_WEBHOOK_MESSAGE } from '../backfill/backfill.sql.js';
import { allDestinations } from '../backfill/backfill-records.sql.js';

// Results are text, because the caller's connection may have custom type parsers.

const IS_RECEIVED = "aggregatetype = 'inbox.' || destinations[1]";

/** A condition. A notice of WebhooksModule names the message whose request led to it, but is only about the endpoint. */
const IS_NO_NOTICE = `not (aggregatetype = 'webhook-endpoint' and type in
  ('webhook.endpoint-failing', 'webhook.endpoint-recovered', 'webhook.endpoint-disabled', 'webhook.endpoint-changed'))`;

/** The ids of the scheduled and logged events of aggregate $1, $2. Uses the search index, or reads the whole log. Locks no row. */
export function findEmittedSql(names: OutboxNames): string {
  return scheduledOrLogged(names, 'aggregatetype = $1 and aggregateid = $2');
}

/** Like `findEmittedSql`, for events that the events $1 caused directly. The condition matches the search index. */
export function findCausedSql(names: OutboxNames): string {
  return scheduledOrLogged(names, `left(headers ->> 'causation-id', 255) = any ($1::text[]) and ${IS_NO_NOTICE}`);
}

const MARKS = `coalesce(headers ->> '${MARKS_HEADER}', '')`;

/** Like `findEmittedSql`, for events whose origin has the digest $1. Reads the whole log. */
export function findByOriginSql(names: OutboxNames): string {
  return scheduledOrLogged(names, `strpos(${MARKS}, $1) > 0 and ${IS_NO_NOTICE}`);
}

/**
 * Counts the events, apart from $1, whose origin is incomplete, or that have no origin and whose cause is not in the log.
 * Reads the whole log and locks no row. One row.
 */
export function countUntracedSql({ scheduled, event }: OutboxNames): string {
  return `select count(*)::text as count
from (select id, ${MARKS} as marks, headers ->> 'causation-id' as cause
  from (select id, headers from ${scheduled} where ${IS_NO_NOTICE}
    union all select id, headers from ${event} where ${IS_NO_NOTICE}) stored) e
where e.id <> all ($1::uuid[]) and case
  when strpos(marks, '"${ORIGIN_MARK}"') > 0 then strpos(marks, '"${UNTRACED}"') > 0
  when cause ~ '^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$' then not exists (select from ${event} c where c.id = cause::uuid)
  else cause is not null end`;
}

/**
 * The events $1 that have one of the aggregate types $2, and are scheduled, ordered, pending, dead or unread in the WAL. One
 * snapshot serves all of these, so an event that moves meanwhile is still found. Uses primary keys, and locks no row.
 */
export function findLeftToRetentionSql(names: OutboxNames, { readsRelay } = { readsRelay: true }): string {
  const columns = 'e.id::text, e.aggregatetype::text, e.aggregateid::text';
  const isListed = `e.id = any ($1::uuid[]) and e.aggregatetype = any ($2::text[]) and not ${IS_WEBHOOK_MESSAGE}`;
  return `select ${columns} from ${names.scheduled} e where ${isListed}
union all select ${columns} from ${names.event} e where ${isListed}
  and (${isOrderedEvent('e')} or exists (select from ${names.delivery} d where d.event_id = e.id and d.status <> ${DONE})
    ${readsRelay ? `or ${isUnread(names, 'e')}` : ''})
order by aggregatetype, aggregateid`;
}

function scheduledOrLogged({ scheduled, event }: OutboxNames, condition: string): string {
  return `select id::text from ${scheduled} where ${condition} union all select id::text from ${event} where ${condition}`;
}

/**
 * Like `findEmittedSql`, for events of background routes (see apply-event.ts). Reads the whole log. PostgreSQL may be
 * unable to parse an event stored as text, so any that contains $3 is returned in `json` for the caller to check.
 */
export function findReceivedSql(names: OutboxNames): string {
  return `select id::text, payload ->> 'json' as json from ${names.event}
where ${IS_RECEIVED}
  and (payload ->> 'aggregateType' = $1 and payload ->> 'aggregateId' = $2 or strpos(payload ->> 'json', $3) > 0)`;
}

/** Counts the events of background routes that name no aggregate. Reads the whole log and locks no row. One row. */
export function countUnattributedSql(names: OutboxNames): string {
  const has = (key: string): string => `(payload ->> '${key}' is not null or payload ->> 'json' like '%"${key}":"%')`;
  return `select count(*)::text as count from ${names.event}
where ${IS_RECEIVED} and (${has('aggregateType')} and ${has('aggregateId')}) is not true`;
}

/** Finds the scheduled events with the ids $1. Locks no row. */
export function findScheduledSql(names: OutboxNames): string {
  return `select id::text from ${names.scheduled} where id = any ($1::uuid[])`;
}

/**
 * Deletes the scheduled events with the ids $1, and frees their dedupe keys. Waits for a dispatcher that is moving such
 * an event to the log, so that the next statement finds it there. Returns one row per deleted event.
 */
export function eraseScheduledSql(names: OutboxNames): string {
  return `with erased as (
  delete from ${names.scheduled} where id = any ($1::uuid[]) returning id, due_at, dedupe_digest
), ${releaseDedupeKeys(names, 'erased')}
select id::text from erased`;
}

/**
 * Deletes the events $1 by primary key. Returns one row.
 *
 * Until the commit, the WAL relay could still queue a deleted event, which would become a dead letter. So each unread
 * event gets finished deliveries, which the relay's insert waits for and then skips. `fences` has their ids.
 */
export function eraseLoggedSql(names: OutboxNames): string {
  return `with erased as (
  delete from ${names.event} e where e.id = any ($1::uuid[]) returning e.id, e.destinations, e.wal_xid, e.created_at
), fenced as (
  insert into ${names.delivery} (event_id, destination, payload_bytes, status, done_at)
  select e.id, t.destination, 0, ${DONE}, clock_timestamp()
  from erased e cross join lateral unnest(e.destinations) as t(destination) where ${isUnread(names, 'e')}
  on conflict (event_id, destination) do nothing
  returning id
)
select json_build_object('count', (select count(*) from erased), 'fences', array(select id::text from fenced),
  'destinations', array(select distinct unnest(${allDestinations(names, 'e')}) from erased e))::text as result`;
}

/**
 * Finds the deliveries of the events $1, except the delivery ids $2. Also finds deliveries with the ordering key $3
 * whose event was deleted by other means. Reads the queue for $3 and locks no row. One row for each delivery.
 */
export function findDeliveriesSql(names: OutboxNames): string {
  return `with found as materialized (
  select id from ${names.delivery} where event_id = any ($1::uuid[]) and id <> all ($2::bigint[])
  union
  select d.id from ${names.delivery} d
  where d.ordering_key = $3::bigint and not exists (select from ${names.event} e where e.id = d.event_id)
)
select d.id::text, d.destination, d.endpoint, (d.status <> ${DONE})::text as is_undelivered,
  (d.lease_until > clock_timestamp())::text as is_in_flight
from ${names.delivery} d join found f on f.id = d.id`;
}

/** The `destination` of each undelivered row of `findDeliveriesSql`, and each one of the scheduled events $1. Locks no row. */
export function findWaitingSql(names: OutboxNames): string {
  return `select destination::text from (${findDeliveriesSql(names)}) queued where is_undelivered = 'true'
union all select unnest(destinations) from ${names.scheduled} where id = any ($1::uuid[])`;
}

/** A row if the role may read the table $1. */
export const MAY_READ_SQL = `select where has_table_privilege($1::text, 'select')`;

/** Each `destination` of the events $1 that the WAL relay has yet to queue. Locks no row. */
export function findUnreadSql(names: OutboxNames): string {
  return `select unnest(e.destinations) as destination from ${names.event} e
where e.id = any ($1::uuid[]) and ${isUnread(names, 'e')} and not exists (select from ${names.delivery} d where d.event_id = e.id)`;
}

/**
 * Locks the rows of `findDeliveriesSql`. That query uses a join, because PostgreSQL would process an array of ids again
 * for each row that was updated concurrently.
 */
export function lockDeliveriesSql(names: OutboxNames): string {
  return `${findDeliveriesSql(names)} for update of d`;
}

/**
 * Deletes the locked deliveries $1, and the archived ones of the events $2. The delete trigger resumes their aggregates. An
 * ordered delivery in flight is only emptied, so that no later event overtakes its call: another trigger deletes it when its
 * lease ends. One row for each archived delivery.
 */
export function eraseDeliveriesSql(names: OutboxNames): string {
  return `with emptied as (
  update ${names.delivery} set is_erased = true, last_error = null, history = null, endpoint = null, receiver = null
  where id = any ($1::bigint[]) and ordering_key is not null and lease_until > clock_timestamp()
  returning id
), deleted as (
  delete from ${names.delivery} where id = any ($1::bigint[]) and id not in (select id from emptied)
), unarchived as (
  delete from ${names.archive} where event_id = any ($2::uuid[]) returning id
)
select id::text from unarchived`;
}

/**
 * Replaces the last errors of the destinations $1 and of their receivers, because nothing records which event they
 * quote. Deletes the rows of the endpoints $2 unless another delivery waits for them. Locks only rows of failing
 * receivers. Returns no rows.
 */
export function eraseReceiverErrorsSql(names: OutboxNames): string {
  const hasError = `destination = any ($1::text[]) and last_error <> '${ERASED}'`;
  return `with destinations as (
  update ${names.destination} set last_error = '${ERASED}' where ${hasError}
), forgotten as (
  delete from ${names.receiver} r
  where r.destination = any ($1::text[]) and r.kind = 'endpoint' and r.name = any ($2::text[])
    and not exists (select from ${names.delivery} d where d.destination = r.destination and d.receiver = r.receiver)
  returning r.destination, r.receiver
)
update ${names.receiver} set last_error = '${ERASED}'
where ${hasError} and (destination, receiver) not in (select destination, receiver from forgotten)`;
}

/**
 * Removes payload strings of the events $1 from the errors of other deliveries to the same destinations, because all
 * events of a batch share one error text. A string stays if the other event's payload contains it too. Reads the queue
 * and the archive, and locks the rows that it changes. Returns no rows.
 */
export function eraseQuotesSql(names: OutboxNames): string {
  const { event, delivery, archive } = names;
  const asPattern = String.raw`regexp_replace(q.value, '[][$^(){}.*+?|\\]', '\\\&', 'g')`;
  const history = `(select jsonb_agg(jsonb_set_lax(entry, '{error}', c.texts -> (entry ->> 'error'), false, 'return_target') order by place)
    from jsonb_array_elements(d.history) with ordinality as h(entry, place))`;
  return `with errors as materialized (
  select d.id, d.event_id, t.error
  from (select id, event_id, destination, history, last_error from ${delivery}
    union all select id, event_id, destination, history, null from ${archive}) d,
    lateral (select d.last_error union select jsonb_array_elements(d.history) ->> 'error') t(error)
  where (d.history is not null or d.last_error is not null) and d.event_id <> all ($1::uuid[])
    and d.destination in (select unnest(${allDestinations(names, 'e')}) from ${event} e where e.id = any ($1))
), strings as materialized (
  select distinct s #>> '{}' as value from ${event} e, jsonb_path_query(e.payload, 'strict $.** ? (@.type() == "string")') s
  where e.id = any ($1) and length(s #>> '{}') >= 3 and exists (select from errors)
), quotes as materialized (
  select error, value from (select distinct error from errors) t join strings on strpos(error, value) > 0
), replaced as (
  select r.id, r.error,
    regexp_replace(r.error, string_agg(${asPattern}, '|'), '${ERASED}', 'g') as text
  from errors r join quotes q using (error)
  where not exists (select from ${event} e where e.id = r.event_id
    and jsonb_path_exists(e.payload, 'strict $.** ? (@ == $value)', jsonb_build_object('value', q.value)))
  group by r.id, r.error
), cleaned as (
  select id, jsonb_object_agg(error, text) as texts from replaced group by id
), archived as (
  update ${archive} d set history = ${history} from cleaned c where d.id = c.id
)
update ${delivery} d set last_error = coalesce(c.texts ->> d.last_error, d.last_error), history = ${history}
from cleaned c where d.id = c.id`;
}

/** The `id` of each queued or archived delivery of the events $1. Uses `…_event` and `…_archived`, and locks no row. */
export function findDeliveryIdsSql({ delivery, archive }: OutboxNames): string {
  return `select id::text from ${delivery} where event_id = any ($1::uuid[])
union all select id::text from ${archive} where event_id = any ($1::uuid[])`;
}

export const ERASE_OPERATIONS = namedParameters({
  aggregateType: 'text',
  aggregateId: 'text',
  eventIds: 'text[]',
  deliveryIds: 'text[]',
  endpoints: 'text[]',
});

/**
 * Removes the reason and the details of audit entries that name the aggregate, its events, deliveries or endpoints, or
 * that hold a WAL message of it. Reads all entries of operators, finds the application's cancellations by `…_op_agg`, and
 * locks those entries. Other entries only lose the events from their list of deliveries.
 * A `RetentionHold` stays, because it also protects other aggregates. Returns no rows.
 */
export function eraseOperationsSql(names: OutboxNames): string {
  const p = ERASE_OPERATIONS.placeholders;
  const aggregate = `'"aggregatetype":' || to_json(${p.aggregateType}) || ',"aggregateid":' || to_json(${p.aggregateId})`;
  const hasType = `coalesce(details ->> 'aggregateType', ${p.aggregateType}) = ${p.aggregateType}`;
  const isNamed = `${CANCELED_AGGREGATE_ID} = ${p.aggregateId} and ${hasType} or action <> ${APPLICATION_CANCEL} and (
  details ->> 'aggregateId' = ${p.aggregateId} and ${hasType}
  or lower(details ->> 'eventId') = any (${p.eventIds})
  or lower(details ->> 'eventIds')::jsonb ?| ${p.eventIds}
  or details -> 'ids' ?| ${p.deliveryIds}
  or details ->> 'endpoint' = any (${p.endpoints})
  or position(convert_to(${aggregate}, 'UTF8') in decode(details ->> 'content', 'base64')) > 0)`;
  const listed = `jsonb_array_elements(details -> 'deliveries') as l(delivery)`;
  const isErased = `delivery ->> 'eventId' = any (${p.eventIds})`;
  return `with unlisted as (
  update ${names.operation} set details = details || jsonb_build_object('deliveries',
    (select coalesce(jsonb_agg(delivery), '[]') from ${listed} where not ${isErased}))
  where action <> ${APPLICATION_CANCEL} and exists (select from ${listed} where ${isErased}) and (${isNamed}) is not true
)
update ${names.operation} set reason = '${ERASED}', details = jsonb_strip_nulls(jsonb_build_object('hold', details -> 'hold'))
where ${isNamed}`;
}

export const RECORD_ERASURE = namedParameters({ ...AUDIT_TYPES, affected: 'int' });

/** Records an erasure in the audit log. Returns no rows. */
export function recordErasureSql(names: OutboxNames): string {
  const p = RECORD_ERASURE.placeholders;
  return `insert into ${names.operation} (actor, action, reason, details, affected)
values (${p.actor}, 'erase', ${p.reason}, ${p.details}, ${p.affected})`;
}

/** Takes the lock $1 until the transaction ends. Erasures share it, and wait only for a replay or a backfill. */
export const SHARE_ERASURE_LOCK_SQL = 'select from pg_advisory_xact_lock_shared(hashtextextended($1, 0))';

/** Waits until nobody holds the lock $1. If the process then stops, the server frees the lock after ten seconds. */
export const EXCLUSIVE_LOCK_SQL = `select set_config('idle_in_transaction_session_timeout', '10s', true)
from pg_advisory_xact_lock(hashtextextended($1, 0))`;
