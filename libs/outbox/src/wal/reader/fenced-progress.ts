import type { OutboxNames } from '../../core/database/table-names.js';
import { isPublished } from '../control/publication.js';

/**
 * Two expressions of a `with` list behind `input`, whose `xid` are transactions: `gate` tells whether others see them all and
 * whether the publication is still the one of the slot, and
 * `held`, which is empty for a reader that was fenced off, moves the position of epoch $1 on: everything whose commit begins
 * before $2 is in the queue, and of the transaction that commits at $3 the first $4 events. Renews the lease to $5 ms. $6
 * whether the commit waits for the disk.
 *
 * Locks the row of the relay. The horizon is a snapshot of which everything has been read: it was taken before the position
 * that has been passed by now.
 */
export function fencedProgress(names: OutboxNames): string {
  return `gate as materialized (
  select coalesce(bool_and(pg_visible_in_snapshot(xid, pg_current_snapshot())), true) as is_visible,
    (select ${isPublished(names)} from ${names.relay} r where r.epoch = $1::bigint) as is_published
  from input
), held as (
  update ${names.relay} r
  set position = greatest($2::pg_lsn, r.position), part_lsn = $3::pg_lsn, part_taken = $4::int,
    lease_until = clock_timestamp() + $5::float8 * interval '1 millisecond', last_error = null,
    horizon = case when r.next_lsn <= $2::pg_lsn then r.next_horizon else r.horizon end,
    horizon_at = case when r.next_lsn <= $2::pg_lsn then r.next_horizon_at else r.horizon_at end,
    next_horizon = case when r.next_lsn > $2::pg_lsn then r.next_horizon else pg_current_snapshot() end,
    next_horizon_at = case when r.next_lsn > $2::pg_lsn then r.next_horizon_at else now() end,
    next_lsn = case when r.next_lsn > $2::pg_lsn then r.next_lsn else pg_current_wal_insert_lsn() end
  where r.epoch = $1::bigint and (select is_visible and is_published from gate)
  returning set_config('synchronous_commit', case when not $6::boolean then 'off'
    else coalesce(nullif(current_setting('synchronous_commit'), 'off'), 'on') end, true) as commit
)`;
}

/** What became of it, as members of a JSON object. */
export const PROGRESS_FACTS = `'isVisible', (select is_visible from gate), 'isPublished', (select is_published from gate),
  'isHeld', exists (select from held)`;
