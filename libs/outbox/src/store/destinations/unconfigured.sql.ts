import type { OutboxNames } from '../table-names.js';

/**
 * Marks the destinations that are not among $1, and unmarks those that are. Locks the rows that change, and skips locked
 * ones, which another process is serving. No rows: the marks were right.
 */
export function markUnconfiguredSql({ destination }: OutboxNames): string {
  return `update ${destination} set is_unconfigured = not is_unconfigured
where destination in (
  select destination from ${destination} where is_unconfigured = (destination = any($1::text[])) for update skip locked
)`;
}

/** Reads the destination table and locks nothing. No rows: the dispatcher that started last has every destination. */
export function listUnconfiguredSql({ destination }: OutboxNames): string {
  return `select destination from ${destination} where is_unconfigured`;
}
