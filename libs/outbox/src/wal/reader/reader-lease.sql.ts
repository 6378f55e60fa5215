import type { OutboxNames } from '../../core/database/table-names.js';
import { OWN_SLOTS } from '../control/slot-identity.sql.js';

/** The `owner` while a switch to polling holds the reader's lease; see `RelayState.isEnding`. */
export const SWITCH_TO_POLLING = 'switch to polling';

/**
 * Makes $1 the WAL reader for $2 ms. The lease must be free or expired, or its holder must be disconnected from the
 * slot and not have renewed for $3 ms. The new epoch fences off the previous reader. Locks the relay's row. No row:
 * another process is the reader, or this database has no such slot.
 */
export function takeReaderLeaseSql(names: OutboxNames): string {
  return `update ${names.relay} r
set epoch = r.epoch + 1, owner = $1, lease_until = clock_timestamp() + $2 * interval '1 millisecond'
from ${OWN_SLOTS} s
where s.slot_name = r.slot and (r.lease_until is null or r.lease_until < clock_timestamp()
  or r.lease_until < clock_timestamp() + ($2::float8 - $3::float8) * interval '1 millisecond'
    and r.owner is distinct from '${SWITCH_TO_POLLING}' and not s.active)
returning r.epoch::text, r.slot, r.position::text, r.part_lsn::text, r.part_taken`;
}

/**
 * Fences off the reader and holds its lease for $1 ms, while a switch to polling queues the unread events. If the
 * switch crashes, other processes take over when the lease expires.
 */
export function seizeReaderLeaseSql(names: OutboxNames): string {
  return `update ${names.relay} set epoch = epoch + 1, owner = '${SWITCH_TO_POLLING}', lease_until = clock_timestamp() + $1 * interval '1 millisecond'
returning epoch::text`;
}

/** Releases the lease of epoch $1, so that other processes need not wait for it to expire. */
export function releaseReaderLeaseSql(names: OutboxNames): string {
  return `update ${names.relay} set owner = null, lease_until = null where epoch = $1`;
}

/** Records the error $2 of the reader with epoch $1. No row: that reader has been fenced off. */
export function noteReaderErrorSql(names: OutboxNames): string {
  return `update ${names.relay} set last_error = $2 where epoch = $1 returning epoch`;
}
