/** An identity column. Its statements take table names, so they are not in a `.sql.ts` file. */
export interface Identity {
  readonly table: string;
  readonly column: string;
  /** The tables that store its values. */
  readonly storedIn: readonly string[];
}

/**
 * One row: whether a stored value is ahead of the sequence of table $1. The sequence is read after the snapshot was taken,
 * so a concurrent insert cannot look like one. Uses the primary key where the column is one.
 */
export function isBehindSql({ column, storedIn }: Identity): string {
  const last = `(select coalesce(pg_sequence_last_value(pg_get_serial_sequence($1, '${column}')), 0))`;
  const firstAhead = (table: string): string =>
    `(select ${column} from ${table} where ${column} > ${last} order by ${column} limit 1) is not null`;
  return `select ${storedIn.map(firstAhead).join(' or ')} as is_behind`;
}

/** As isBehindSql, for a column without an index: finds only a sequence that was never used, and reads at most one row. */
export function isUnusedSql({ table, column }: Identity): string {
  return `select pg_sequence_last_value(pg_get_serial_sequence($1, '${column}')) is null
  and exists (select from ${table}) as is_behind`;
}

/** Moves the sequence of table $1 past every stored value, and never back. The caller has locked the table. */
export function advanceSql({ column, storedIn }: Identity): string {
  const highest = storedIn.map((table) => `(select max(${column}) from ${table})`).join(', ');
  return `select setval(name, greatest(nextval(name), ${highest})) from pg_get_serial_sequence($1, '${column}') as name`;
}

/** Blocks writers, and `select … for update`, to the end of the transaction. */
export function lockSql({ table }: Identity): string {
  return `lock table ${table} in exclusive mode`;
}
