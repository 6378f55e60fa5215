/** One row if row-level security applies to this role on the table $1, which has or recently had rows. */
export const FIND_SECURED_SQL = `select quote_ident(current_user) as role
where row_security_active($1::regclass) and pg_relation_size($1::regclass) > 0`;

/**
 * Scans the table, with `all` only up to the first visible row, and returns the plan. Only the plan tells hidden rows from
 * deleted ones. The sample rules out an index scan, which would not count the hidden rows.
 */
export function explainScanSql(table: string, hidden: 'all' | 'any'): string {
  return `explain (analyze, format json) select from ${table} tablesample system (100) ${hidden === 'all' ? 'limit 1' : ''}`;
}
