import { PENDING } from '../../database/delivery-state.js';
import type { OutboxNames } from '../../database/table-names.js';
import { IS_UNORDERED } from '../queue/ordered-rows.js';

/** Those of the destinations $1 that have a pending delivery. Reads the start of `…_unordered` and `…_lane`; locks nothing. */
export function findBusySql(names: OutboxNames): string {
  const any = (kind: string, order: string): string =>
    `(select d.id from ${names.delivery} d where d.destination = n.destination and ${kind} order by ${order} limit 1) is not null`;
  return `select n.destination from unnest($1::text[]) as n(destination)
where ${any(IS_UNORDERED, 'd.available_at, d.id')}
  or ${any(`d.status = ${PENDING} and d.lane is not null`, 'd.lane, d.id')}`;
}
