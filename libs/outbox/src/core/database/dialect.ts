/** The parts in which a statement of the inbox differs between PostgreSQL and SQLite. */
export interface Dialect {
  readonly now: string;
  /** Locks the selected rows. SQLite lets only one transaction write, so it needs no such clause. */
  lock(strength: 'update' | 'no key update' | 'key share'): string;
  /** Tests whether a column is among the ids of a parameter. Its value comes from `bindIds`. */
  among(column: string, parameter: string): string;
  bindIds(ids: readonly string[]): unknown;
  /** An equality that a statement can sort by. PostgreSQL drops a sort key that `=` fixes, and may then use the wrong index. */
  sortableEqual(column: string, value: string): string;
  /** The text and the values for the driver, from a statement with PostgreSQL's placeholders and casts. */
  bind(sql: string, values: readonly unknown[]): [string, unknown[]];
}

export const POSTGRES: Dialect = {
  now: 'clock_timestamp()',
  lock: (strength) => `for ${strength}`,
  among: (column, parameter) => `${column} = any (${parameter}::bigint[])`,
  bindIds: (ids) => ids,
  sortableEqual: (column, value) => `${column} between ${value} and ${value}`,
  bind: (sql, values) => [sql, [...values]],
};

const PARAMETER = /\$(\d+)(?:::\w+(?:\[\])?)?/g;

export const SQLITE: Dialect = {
  now: "strftime('%Y-%m-%dT%H:%M:%fZ', 'now')",
  lock: () => '',
  among: (column, parameter) => `${column} in (select value from json_each(${parameter}))`,
  bindIds: (ids) => JSON.stringify(ids),
  sortableEqual: (column, value) => `${column} = ${value}`,
  // better-sqlite3 does not bind a list of values to numbered placeholders.
  bind: (sql, values) => [
    sql.replaceAll(PARAMETER, '?'),
    [...sql.matchAll(PARAMETER)].map(([, number]) => values[Number(number) - 1]),
  ],
};
