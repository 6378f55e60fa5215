import type { OutboxNames } from '../../core/database/table-names.js';

/** A query: the aggregate types that are held. Reads the entries of operators by `…_op_manual`, and locks nothing. */
export function heldTypesSql(names: OutboxNames): string {
  return `select jsonb_array_elements_text(details #> '{hold,aggregateTypes}') from ${names.operation}
    where action <> 'application-cancel' and action in ('replay', 'backfill') and (details #>> '{hold,until}')::timestamptz > now()`;
}

/** Holds the aggregate types $2 for an hour. Locks the audit entry $1. No row: row-level security forbids the update. */
export function holdSql(names: OutboxNames): string {
  return `update ${names.operation} set details = details || jsonb_build_object('hold',
  jsonb_build_object('aggregateTypes', $2::text[], 'until', now() + interval '1 hour')) where id = $1 returning id`;
}

/** Ends the hold of the audit entry $1, and locks that entry. No row: as for `holdSql`. */
export function releaseSql(names: OutboxNames): string {
  return `update ${names.operation} set details = details - 'hold' where id = $1 returning id`;
}
