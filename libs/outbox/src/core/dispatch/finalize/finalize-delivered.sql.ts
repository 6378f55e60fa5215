import type { Completion } from '../../config/module-options.js';
import { DONE } from '../../database/delivery-state.js';
import { namedParameters } from '../../database/parameters.js';
import type { OutboxNames } from '../../database/table-names.js';

export const FINALIZE_DELIVERED = namedParameters({ token: 'bigint', ids: 'bigint[]' });
const p = FINALIZE_DELIVERED.placeholders;
const OURS = `id = any (${p.ids}) and lease_version = ${p.token} and status <> ${DONE}`;

/**
 * Completes what was delivered. A success is kept even for a dead letter, if the token is still its own: it was reaped
 * while the publish was running. A delivery that has had a failed attempt is archived with its history, unless it is kept.
 *
 * Uses the primary key. One row for each delivery that carried the token. An erased one counts as lost, so that the dispatcher
 * does not start the erased events behind it.
 */
export function finalizeDeliveredSql(names: OutboxNames, completion: Completion): string {
  if (completion === 'keep') {
    return `with kept as (
  update ${names.delivery} set status = ${DONE}, done_at = clock_timestamp(), holds_key = false,
    lease_owner = null, lease_until = null, last_error = null
  where ${OURS} returning id, is_erased
)
select id from kept where not is_erased`;
  }
  const isArchived = completion === 'archive' ? 'true' : `history @? '$[*].error'`;
  return `with gone as (
  delete from ${names.delivery} where ${OURS} returning id, event_id, destination, attempts, history, is_erased
), archived as (
  insert into ${names.archive} (id, event_id, destination, attempts, history, done_at)
  select id, event_id, destination, attempts, history, clock_timestamp() from gone where ${isArchived} and not is_erased
  on conflict do nothing
)
select id from gone where not is_erased`;
}

/** The same for `completion: 'delete'` and a role that may not write to the archive. The history is lost. */
export function finalizeWithoutHistorySql(names: OutboxNames): string {
  return `with gone as (
  delete from ${names.delivery} where ${OURS} returning id, is_erased
)
select id from gone where not is_erased`;
}
