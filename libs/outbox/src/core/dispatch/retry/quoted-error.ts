import type { OutboxNames } from '../../database/table-names.js';
import { ERASED } from '../../manual-changes/erasure-request.js';

/**
 * An expression: the error, unless the delivery that it may quote was erased while it was in flight. The lock waits for
 * an erasure that has not committed yet.
 */
export function unlessErased(names: OutboxNames, p: { readonly error: string; readonly deliveryId: string }): string {
  return `case when ${p.deliveryId} is null or exists (select from ${names.delivery} where id = ${p.deliveryId} and not is_erased for key share)
    then ${p.error} else '${ERASED}' end`;
}
