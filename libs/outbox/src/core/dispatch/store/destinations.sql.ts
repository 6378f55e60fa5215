import { milliseconds, PENDING } from '../../database/fragments.sql.js';
import type { OutboxNames } from '../../database/table-names.js';
import { IS_UNORDERED } from './delivery-expressions.sql.js';

/** Creates the row of destination $1 if it is missing. Neither locks nor waits for an existing row. */
export function prepareDestinationSql(names: OutboxNames): string {
  return `insert into ${names.destination} (destination)
select $1::text where not exists (select from ${names.destination} where destination = $1::text)
on conflict do nothing`;
}

/** Gives $2 ms of the rate limit back to destination $1. Locks its row; zero rows mean that its circuit breaker is open. */
export function refundRateSql(names: OutboxNames): string {
  return `update ${names.destination} set resume_at = resume_at - ${milliseconds('$2::float8')} where destination = $1 and failures = 0`;
}

/**
 * Returns the destinations among $1 that have a pending delivery. Reads the start of `…_unordered` and `…_lane`; locks
 * nothing.
 */
export function findBusySql(names: OutboxNames): string {
  const any = (kind: string, order: string): string =>
    `(select d.id from ${names.delivery} d where d.destination = n.destination and ${kind} order by ${order} limit 1) is not null`;
  return `select n.destination from unnest($1::text[]) as n(destination)
where ${any(IS_UNORDERED, 'd.available_at, d.id')}
  or ${any(`d.status = ${PENDING} and d.lane is not null`, 'd.lane, d.id')}`;
}

/** Adds $2 to the delivered count of destination $1, and records the time. Locks its row. */
export function noteProgressSql(names: OutboxNames): string {
  return `update ${names.destination} set delivered = delivered + $2, progressed_at = clock_timestamp() where destination = $1`;
}

/**
 * Marks the destinations that are not among $1 as unconfigured, and unmarks the others. Locks the rows that change, and
 * skips locked ones, which another process is serving. No rows: the marks were right.
 */
export function markUnconfiguredSql({ destination }: OutboxNames): string {
  return `update ${destination} set unconfigured_at = case when unconfigured_at is null then now() end
where destination in (
  select destination from ${destination}
  where (unconfigured_at is not null) = (destination = any($1::text[])) for update skip locked
)`;
}

/**
 * Lists the destinations that are marked as unconfigured or external. A feature module can add the latter, so the CLI's
 * configuration may lack them. Reads `is_external` through JSON, because older tables lack the column. Locks nothing.
 */
export function listMarksSql({ destination }: OutboxNames): string {
  return `select destination, unconfigured_at <= now() as is_unconfigured, to_jsonb(t) ->> 'is_external' = 'true' as is_external
from ${destination} t
where unconfigured_at is not null or to_jsonb(t) ->> 'is_external' = 'true'`;
}

/** Records that, of the destinations $1, those in $2 have external endpoints. Locks only the rows that change. */
export function markExternalSql({ destination }: OutboxNames): string {
  return `insert into ${destination} (destination, is_external)
select name, name = any ($2::text[]) from unnest($1::text[]) as name
where (name = any ($2::text[])) <> exists (select from ${destination} where destination = name and is_external)
order by name
on conflict (destination) do update set is_external = excluded.is_external`;
}
