import type { InboxNames } from '../../database/table-names.js';

/**
 * Locks the two rows of an aggregate until the transaction ends, and creates them if they are missing. $1 to $3 and $4 to
 * $6: consumer, digest and text of each. Uses the primary key. Returns both rows, as last committed or as created.
 */
export function lockPositionSql(names: InboxNames): string {
  return `${upsertBoth(names)} s.sequence returning aggregate_digest, sequence`;
}

/** Overwrites the two rows, which the transaction has locked. Parameters as above. */
export function savePositionSql(names: InboxNames): string {
  return `${upsertBoth(names)} excluded.sequence`;
}

function upsertBoth({ sequence }: InboxNames): string {
  return `insert into ${sequence} as s (consumer_name, aggregate_digest, sequence) values ($1, $2, $3), ($4, $5, $6)
on conflict (consumer_name, aggregate_digest) do update set sequence =`;
}
