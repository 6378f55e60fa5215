import { APPLICATION_CANCEL, CANCELED_AGGREGATE_ID } from '../../core/database/cancellations.js';
import { namedParameters } from '../../core/database/parameters.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ERASED } from '../../core/manual-changes/erasure-request.js';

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
 * Removes the strings of the events $1 from the errors of other deliveries to their destinations, because all events of a batch
 * get its error. A string stays if the other event has an equal one. Reads the queue and the archive, and locks the rows that
 * it changes. Returns no rows.
 */
export function eraseQuotesSql({ event, delivery, archive }: OutboxNames): string {
  const asPattern = String.raw`regexp_replace(q.value, '[][$^(){}.*+?|\\]', '\\\&', 'g')`;
  const history = `(select jsonb_agg(jsonb_set_lax(entry, '{error}', c.texts -> (entry ->> 'error'), false, 'return_target') order by place)
    from jsonb_array_elements(d.history) with ordinality as h(entry, place))`;
  return `with errors as materialized (
  select d.id, d.event_id, t.error
  from (select id, event_id, destination, history, last_error from ${delivery}
    union all select id, event_id, destination, history, null from ${archive}) d,
    lateral (select d.last_error union select jsonb_array_elements(d.history) ->> 'error') t(error)
  where (d.history is not null or d.last_error is not null) and d.event_id <> all ($1::uuid[])
    and d.destination in (select unnest(destinations) from ${event} where id = any ($1))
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
 * locks those entries. Returns no rows.
 */
export function eraseOperationsSql(names: OutboxNames): string {
  const p = ERASE_OPERATIONS.placeholders;
  const aggregate = `'"aggregatetype":' || to_json(${p.aggregateType}) || ',"aggregateid":' || to_json(${p.aggregateId})`;
  const hasType = `coalesce(details ->> 'aggregateType', ${p.aggregateType}) = ${p.aggregateType}`;
  return `update ${names.operation} set reason = '${ERASED}', details = '{}'
where ${CANCELED_AGGREGATE_ID} = ${p.aggregateId} and ${hasType} or action <> ${APPLICATION_CANCEL} and (
  details ->> 'aggregateId' = ${p.aggregateId} and ${hasType}
  or lower(details ->> 'eventId') = any (${p.eventIds})
  or lower(details ->> 'eventIds')::jsonb ?| ${p.eventIds}
  or details -> 'ids' ?| ${p.deliveryIds}
  or details ->> 'endpoint' = any (${p.endpoints})
  or position(convert_to(${aggregate}, 'UTF8') in decode(details ->> 'content', 'base64')) > 0)`;
}

/** Records an erasure: $1 who, $2 why, $3 details, $4 number of events. Returns no rows. */
export function recordErasureSql(names: OutboxNames): string {
  return `insert into ${names.operation} (actor, action, reason, details, affected) values ($1, 'erase', $2, $3, $4)`;
}
