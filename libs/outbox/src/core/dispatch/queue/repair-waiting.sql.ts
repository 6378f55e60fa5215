import { PENDING } from '../../database/delivery-state.js';
import type { OutboxNames } from '../../database/table-names.js';
import { headOf } from './ordered-rows.js';

const AGGREGATES_PER_PASS = 200;

/**
 * Resumes each head of destination $1 that is still marked as waiting, because the trigger did not fire when its predecessor
 * left. A pass examines a bounded run of aggregates from a random key on, so that repeated passes reach all of them without
 * a stored position. Uses `…_waiting` and `…_key`, and skips locked rows. Zero rows are the normal case.
 */
export function repairWaitingSql(names: OutboxNames): string {
  const first = (condition: string): string =>
    `(select d.ordering_key from ${names.delivery} d
      where d.destination = $1 and d.status = ${PENDING} and d.is_waiting and ${condition} order by d.ordering_key limit 1)`;
  const nextInRing = (key: string): string => `coalesce(${first(`d.ordering_key > ${key}`)}, ${first('true')})`;
  return `with recursive start(key) as materialized (
  select ((random() - 0.5) * 1.8e19)::bigint
), ring(key) as (
  select ${nextInRing('s.key')} from start s
  union
  select ${nextInRing('r.key')} from ring r
), heads as (
  select ${headOf(names, 'r.key', '$1')} as id from (select key from ring limit ${AGGREGATES_PER_PASS}) r
)
update ${names.delivery} set is_waiting = false, has_waiters = true
where id = any (array(
  select h.id from ${names.delivery} h where h.id = any (array(select id from heads)) and h.is_waiting for update skip locked))`;
}
