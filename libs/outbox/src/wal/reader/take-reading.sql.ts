import type { OutboxNames } from '../../core/database/table-names.js';

/** The owner of a reading that a switch to polling has seized; see `RelayState.isEnding`. */
export const SWITCH_TO_POLLING = 'switch to polling';

/**
 * Makes $1 the reader of the WAL for $2 ms, if there is something to read and nobody else does: no lease holds, or the
 * slot of the one who holds it has been without a connection since its last renewal, $3 ms ago at least. The new epoch
 * fences off whoever read before. Locks the only row of the relay. No row: somebody else reads, or nothing is to be read.
 */
export function takeReadingSql(names: OutboxNames): string {
  return `update ${names.relay} r
set epoch = r.epoch + 1, owner = $1, lease_until = clock_timestamp() + $2 * interval '1 millisecond'
where r.slot is not null and (r.lease_until is null or r.lease_until < clock_timestamp()
  or r.lease_until < clock_timestamp() + ($2::float8 - $3::float8) * interval '1 millisecond'
    and r.owner is distinct from '${SWITCH_TO_POLLING}'
    and not exists (select from pg_replication_slots s where s.slot_name = r.slot and s.active))
returning r.epoch::text, r.slot, r.position::text, r.part_lsn::text, r.part_taken`;
}

/**
 * Fences off whoever reads, and lets nobody read for $1 ms: a switch to polling queues what is unread. When it dies, others look
 * after the slot again at the end of that time.
 */
export function seizeReadingSql(names: OutboxNames): string {
  return `update ${names.relay} set epoch = epoch + 1, owner = '${SWITCH_TO_POLLING}', lease_until = clock_timestamp() + $1 * interval '1 millisecond'
returning epoch::text`;
}

/** Gives the reading of epoch $1 back, so that others need not wait for the end of the lease. */
export function giveReadingBackSql(names: OutboxNames): string {
  return `update ${names.relay} set owner = null, lease_until = null where epoch = $1`;
}

/** Notes $2 as what keeps the reader of epoch $1 from reading on. No row: somebody else reads by now, or nothing is to be read. */
export function noteReadingErrorSql(names: OutboxNames): string {
  return `update ${names.relay} set last_error = $2 where epoch = $1 returning epoch`;
}
