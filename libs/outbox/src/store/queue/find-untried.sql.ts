import { namedParameters } from '../db/parameters.js';
import type { OutboxNames } from '../table-names.js';
import { headOf, IS_READY, IS_UNORDERED } from './ordered-rows.js';

/** The search examines at most this many deliveries of each kind. */
const MOST_EXAMINED = 5000;

export const FIND_UNTRIED = namedParameters({ destination: 'text', position: 'float8' });
const p = FIND_UNTRIED.placeholders;

/**
 * Finds a due delivery that has never failed, at a position of the backlog: 0 is the oldest and 1 the newest. Uses
 * `…_unordered` and `…_ready`; locks nothing. Returns its time in µs since 1970, or null. Zero rows mean that the circuit
 * breaker is closed, or that the destination is certainly down.
 */
export function findUntriedSql(names: OutboxNames): string {
  const kinds = [IS_UNORDERED, IS_READY].map(
    (kind) => `from ${names.delivery} d where d.destination = ${p.destination} and ${kind}`,
  );
  const oldest = kinds.map((kind) => `(select d.available_at ${kind} order by d.available_at, d.id limit 1)`);
  const untriedUpTo = (time: string): string => {
    const newestOfKinds = kinds.map(
      (kind) => `(select s.available_at
    from (select d.* ${kind} and d.available_at <= ${time} order by d.available_at desc, d.id desc limit ${MOST_EXAMINED}) s
    where s.last_error is null and s.lease_until is null
      and (s.lane is null or s.id = ${headOf(names, 's.ordering_key', p.destination)})
    limit 1)`,
    );
    return `greatest(${newestOfKinds.join(', ')})`;
  };
  return `with span as materialized (
  select least(${oldest.join(', ')}) as oldest, ${untriedUpTo('now()')} as newest
  from ${names.destination} where destination = ${p.destination} and failures > 0 and failing_since is not null and not is_down
)
select extract(epoch from coalesce(${untriedUpTo(`newest - (newest - oldest) * (1 - ${p.position})`)}, newest)) * 1000000
from span`;
}
