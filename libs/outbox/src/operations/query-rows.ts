import type { SqlClient } from '../core/database/sql.js';

/**
 * Runs a statement and returns its rows with camel-case keys, and undefined in place of null. The statement names its
 * columns after the fields of `Row`: `event_id` becomes `eventId`.
 */
export async function queryRows<Row>(client: SqlClient, text: string, values: readonly unknown[] = []): Promise<Row[]> {
  const { rows } = await client.query(text, values);
  return rows.map((row) => {
    const fields = Object.entries(row).map(([column, value]) => [camelCase(column), value ?? undefined]);
    return Object.fromEntries(fields);
  });
}

function camelCase(column: string): string {
  return column.replaceAll(/_([a-z])/g, (_, letter: string) => letter.toUpperCase());
}
