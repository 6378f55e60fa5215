import { DEAD, DONE } from '../../core/database/fragments.sql.js';
import type { OutboxNames } from '../../core/database/table-names.js';
import { headOf } from '../../core/dispatch/store/delivery-expressions.sql.js';

/** A condition on a pending delivery `d`. A redrive keeps the last error, but has not failed yet. */
export const IS_RETRYING = `not d.is_postponed and d.last_error is not null
  and (d.attempts > 0 or d.history -> -1 -> 'redrivenBy' is null)`;

/** An expression: the state of the delivery `d`. */
export function queueState(names: OutboxNames): string {
  return `case when d.status = ${DEAD} then 'dead' when d.status = ${DONE} then 'delivered'
    when d.lease_until > now() then 'in-flight'
    when d.ordering_key is not null and ${headOf(names, 'd.ordering_key', 'd.destination')} < d.id then 'waiting'
    when ${IS_RETRYING} then 'retrying'
    else 'pending' end`;
}

/** An expression: the index key of a header. It is truncated, because an oversized index entry fails the emit. */
export function headerKey(header: string): string {
  return `left(headers ->> '${header}', 255)`;
}
