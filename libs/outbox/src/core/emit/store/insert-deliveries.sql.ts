import { LANES } from '../../database/fragments.sql.js';
import type { OutboxNames } from '../../database/table-names.js';

/** The SQL expression for each column of a new delivery. */
interface DeliveryColumns {
  readonly id?: string;
  readonly event_id: string;
  readonly destination: string;
  /** Null for an unordered delivery; see `orderingKeyAt`. The lane is derived from it. */
  readonly ordering_key: string;
  readonly payload_bytes: string;
  readonly redrives?: string;
  readonly history?: string;
  readonly done_at?: string;
  readonly allows_out_of_order?: string;
}

/** A condition: the stored event has a sequence, or keeps its order at a destination. */
export function isOrderedEvent(event: string): string {
  return `(${event}.sequence is not null or coalesce(${event}.ordered_for, '{}') <> '{}')`;
}

/**
 * A condition: an event keeps its order at one of its `destinations`.
 *
 * @param event the alias of a row with `ordered_for` and `sequence`.
 */
export function isOrderedAt(event: string, destination: string): string {
  return `coalesce(${destination} = any (${event}.ordered_for), ${event}.sequence is not null)`;
}

/** An expression: the `key` of the event's aggregate if the event keeps its order at the destination, and otherwise null. */
export function orderingKeyAt(event: string, destination: string, key: string): string {
  return `case when ${isOrderedAt(event, destination)} then ${key} end`;
}

/** An expression: the emit time, raised where necessary so that it follows the sequence of the aggregate's numbered events. */
export function emitTime(event: string): string {
  return `case when ${event}.sequence is null then ${event}.created_at
    else max(${event}.created_at) over (partition by ${event}.aggregatetype, ${event}.aggregateid order by ${event}.sequence) end`;
}

/** The expressions that sort stored events as they were emitted. */
export function emitOrder(event: string): string {
  return `${emitTime(event)}, ${event}.sequence, ${event}.id`;
}

/** The `insert … select` that starts every statement that adds to the queue. The caller appends its `from` clause. */
export function insertDeliveries(names: OutboxNames, columns: DeliveryColumns, alias?: string): string {
  const values = Object.entries(columns).flatMap(([column, value]: [string, string]) => [
    { column, value },
    ...(column === 'ordering_key' ? [{ column: 'lane', value: `${value} & ${LANES - 1}` }] : []),
  ]);
  const table = alias === undefined ? names.delivery : `${names.delivery} as ${alias}`;
  return `insert into ${table} (${values.map(({ column }) => column).join(', ')})${columns.id ? ' overriding system value' : ''}
  select ${values.map(({ value }) => value).join(', ')}`;
}
