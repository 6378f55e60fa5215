import { DEAD } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { IS_DEFERRED, ofAggregate } from '../../core/dispatch/store/delivery-expressions.sql.js';
import { UNORDER } from '../../core/dispatch/store/waiting-deliveries.sql.js';
import { BLOCKED_KEY_FILTER } from '../../core/manual-changes/filters.js';
import { AUDIT_TYPES, operationId, recordDeliveries } from '../audit/record-operation.js';
import { countFollowers, holdsBack, isHolder } from '../delivery-state.sql.js';
import { filterParameters } from '../filter-parameters.js';

export const LIST_BLOCKED = filterParameters(BLOCKED_KEY_FILTER, {
  status: 'int',
  needsFollowers: 'boolean',
  isReleasable: 'boolean',
  limit: 'bigint',
  after: 'bigint',
});
export const RELEASE = filterParameters(BLOCKED_KEY_FILTER, { ...AUDIT_TYPES, confirmedIds: 'bigint[]' });

const selected = (names: OutboxNames): string => `${isHolder(names)} and ${LIST_BLOCKED.matches()}`;

/** Most deferrals end by themselves, so one is passed only if the filter names its aggregate. */
const IS_RELEASABLE = `(d.status = ${DEAD} or (${IS_DEFERRED} and ${LIST_BLOCKED.placeholders.aggregateId} is not null))`;

/** The holders, oldest first. Uses `…_holding` and `…_key`. Locks nothing. */
export function listBlockedKeysSql(names: OutboxNames): string {
  const p = LIST_BLOCKED.placeholders;
  return `select d.destination, e.aggregatetype as aggregate_type, e.aggregateid as aggregate_id, d.id::text, d.event_id, e.type,
  case d.status when ${DEAD} then 'dead' else 'waiting' end as state, d.available_at, d.last_error as error,
  (${IS_DEFERRED}) is true as is_deferred,
  ${countFollowers(names)} as followers
from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
where ${selected(names)}
  and (${p.status} is null or d.status = ${p.status}) and (${p.isReleasable} is not true or ${IS_RELEASABLE})
  and (${p.needsFollowers} is not true or ${holdsBack(names)})
  and (${p.after} is null or d.id > ${p.after})
order by d.id limit ${p.limit}`;
}

/**
 * Lets the followers of the selected deliveries pass. A dead letter stays dead, and a deferred event becomes unordered.
 * A follower that was emitted earlier and committed later will look older in the log, so the delivery is marked as overtaken now.
 * `confirmedIds` is null, or has the ids that an operator has confirmed. Locks those rows. One row for each destination.
 */
export function releaseBlockedKeysSql(names: OutboxNames): string {
  const p = RELEASE.placeholders;
  const emittedAt = (delivery: string): string =>
    `(select created_at from ${names.event} where id = ${delivery}.event_id)`;
  const release = (assignments: string, condition: string): string => `update ${names.delivery} d set ${assignments},
    is_overtaken = d.is_overtaken or exists (select ${ofAggregate(names, 'd.ordering_key', 'd.destination')}
      and k.id > d.id and k.redrives = 0 and ${emittedAt('k')} < ${emittedAt('d')})
  where ${condition} and d.id = any (array(select id from selected)) returning d.event_id, d.destination`;
  return `with ${operationId(names)}, selected as materialized (
  select d.id from ${names.delivery} d left join ${names.event} e on e.id = d.event_id
  where ${selected(names)} and ${IS_RELEASABLE} and (${p.confirmedIds} is null or d.id = any (${p.confirmedIds}))
), dead as (${release('holds_key = false', `d.status = ${DEAD}`)}
), deferred as (${release(UNORDER, IS_DEFERRED)}
), changed as (select event_id, destination from dead union all select event_id, destination from deferred
), ${recordDeliveries(names, 'release', p)}
select destination, count(*)::int as count from changed group by destination`;
}
