import type { OutboxNames } from '../table-names.js';
import { releaseDedupeKeys } from './release-dedupe-keys.js';

const IN_TRANSACTION = '($3::xid8 is null or pg_current_xact_id_if_assigned() = $3::xid8)';

/**
 * Locks the cancel key $2, or that of the event with id $1, until the transaction ends. Does nothing for an event
 * without a key, or in a transaction other than $3. Returns no rows.
 *
 * The lock is a dedupe row without events, which expires like any other. An advisory lock would fill the shared lock
 * table in a transaction with many keys. A write also makes a transaction above READ COMMITTED fail if its snapshot
 * lacks the previous cancellation. Each transaction writes the row once, because `now()` is constant in it.
 */
export function lockCancelKeySql(names: OutboxNames): string {
  return `insert into ${names.dedupe} as d (digest, event_ids, expires_at)
select sha256(convert_to('cancel:' || cancel_key, 'UTF8')), '{}', now() + interval '24 hours'
from coalesce($2::text, (select s.cancel_key from ${names.scheduled} s where s.id = $1::uuid)) as cancel_key
where cancel_key is not null and ${IN_TRANSACTION}
on conflict (digest) do update set expires_at = excluded.expires_at where d.expires_at <> excluded.expires_at`;
}

/**
 * Deletes the scheduled events with id $1 or cancel key $2, by their indexes, and frees their dedupe keys. The row lock
 * decides a race with a dispatcher. Returns no row in a transaction other than $3.
 *
 * Must follow lockCancelKeySql as a separate statement: only a new snapshot has the events of the key's last holder.
 */
export function cancelEventsSql(names: OutboxNames): string {
  return `with bound as materialized (
  select where ${IN_TRANSACTION}
), canceled as (
  delete from ${names.scheduled} where (id = $1::uuid or cancel_key = $2::text) and exists (select from bound)
  returning id, due_at, dedupe_digest
), ${releaseDedupeKeys(names, 'canceled')}
select exists (select from canceled) as is_canceled from bound`;
}
