import { LANES } from '../../database/fragments.sql.js';
import type { OutboxNames } from '../../database/table-names.js';

/** The SQL expression for each column of a new delivery. */
interface DeliveryColumns {
  readonly event_id: string;
  readonly destination: string;
  /** Omitted when no event is ordered. The lane is derived from it. */
  readonly ordering_key?: string;
  readonly payload_bytes: string;
  readonly redrives?: string;
  readonly history?: string;
}

/** The `insert … select` that starts every statement that adds to the queue. The caller appends its `from` clause. */
export function insertDeliveries(names: OutboxNames, columns: DeliveryColumns, alias?: string): string {
  const values = Object.entries(columns).flatMap(([column, value]: [string, string]) => [
    { column, value },
    ...(column === 'ordering_key' ? [{ column: 'lane', value: `${value} & ${LANES - 1}` }] : []),
  ]);
  const table = alias === undefined ? names.delivery : `${names.delivery} as ${alias}`;
  return `insert into ${table} (${values.map(({ column }) => column).join(', ')})
  select ${values.map(({ value }) => value).join(', ')}`;
}
