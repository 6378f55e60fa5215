import { DEAD, PENDING } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { ofAggregate } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import { AUDIT_TYPES, operationId, recordOperation } from '../audit/record-operation.js';
import { filterParameters } from '../filter-parameters.js';

export const LIST_BLOCKED = filterParameters(BLOCKED_KEY_FILTER, {
  status: 'int',
  needsFollowers: 'boolean',
  limit: 'bigint',
});
export const RELEASE = filterParameters(BLOCKED_KEY_FILTER, { ...AUDIT_TYPES, confirmedIds: 'bigint[]' });

const SELECTED = `d.holds_key and ${LIST_BLOCKED.matches()}`;

/**
 * The deliveries that block an aggregate, oldest first. A postponed delivery is only waiting for its turn, like any pending
 * one, and so is a retry that is due, unless `status` asks for it. Uses `…_holding` and `…_key`. Locks nothing.
 */
export function listBlockedKeysSql(names: OutboxNames): string {
  const p = LIST_BLOCKED.placeholders;
  return `select d.destination, e.aggregatetype as aggregate_type, e.aggregateid as aggregate_id, d.id::text, d.event_id, e.type,
  case d.status when ${DEAD} then 'dead' else 'waiting' end as state, d.available_at, d.last_error as error,
  (select count(*) ${ofAggregate(names, 'd.ordering_key', 'd.destination')}
      and k.status = ${PENDING} and k.id > d.id)::int as followers
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${SELECTED}
  and coalesce(d.status = ${p.status},
    d.status = ${DEAD} or (d.status = ${PENDING} and not d.is_postponed and d.available_at > clock_timestamp()))
  and (${p.needsFollowers} is not true or exists (
    select ${ofAggregate(names, 'd.ordering_key', 'd.destination')} and k.status = ${PENDING} and k.id > d.id))
order by d.id limit ${p.limit}`;
}

/**
 * Lets the followers of the selected dead letters pass; they stay dead. `confirmedIds` is null, or has the ids that an
 * operator has confirmed. Locks those rows. One row for each destination.
 */
export function releaseBlockedKeysSql(names: OutboxNames): string {
  const p = RELEASE.placeholders;
  return `with ${operationId(names)}, changed as (
  update ${names.delivery} d set holds_key = false
  where d.status = ${DEAD} and (${p.confirmedIds} is null or d.id = any (${p.confirmedIds})) and d.id = any (array(
    select d.id from ${names.delivery} d left join ${names.event} e on e.id = d.event_id where d.status = ${DEAD} and ${SELECTED}))
  returning d.destination
), ${recordOperation(names, 'release', p)}
select destination, count(*)::int as count from changed group by destination`;
}
