import type { InboxNames } from '../table-names.js';

/**
 * Raises the applied sequence of an aggregate. $1 consumer, $2 digest of the aggregate, $3 sequence without leading zeros.
 * Uses the primary key, and locks the row until the transaction ends. No row if a higher sequence was applied.
 */
export function advanceSequenceSql({ sequence }: InboxNames): string {
  return `insert into ${sequence} as s (consumer_name, aggregate_digest, sequence) values ($1, $2, $3)
on conflict (consumer_name, aggregate_digest) do update set sequence = excluded.sequence
where (length(s.sequence), s.sequence) <= (length(excluded.sequence), excluded.sequence)
returning 1 as is_advanced`;
}
