import type { OutboxNames } from '../database/table-names.js';

/**
 * Marks the unmarked destinations that are not among $1, and unmarks those that are. Locks the rows that change, and skips
 * locked ones, which another process is serving. No rows: the marks were right.
 */
export function markUnconfiguredSql({ destination }: OutboxNames): string {
  return `update ${destination} set unconfigured_at = case when unconfigured_at is null then now() end
where destination in (
  select destination from ${destination}
  where (unconfigured_at is not null) = (destination = any($1::text[])) for update skip locked
)`;
}

/** Reads the destination table and locks nothing. No rows: no starting dispatcher has lacked a destination. */
export function listMarksSql({ destination }: OutboxNames): string {
  return `select destination, unconfigured_at <= now() as is_unconfigured from ${destination} where unconfigured_at is not null`;
}
