/** SQLSTATE of node-postgres' error, or of the one that TypeORM wrapped. */
export function sqlStateOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null) return undefined;
  const { code, driverError } = error as { code?: unknown; driverError?: unknown };
  if (typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code)) return code;
  return driverError === error ? undefined : sqlStateOf(driverError);
}

/** True when a lock was not to be had within the time given, or not without a deadlock: the same may work later. */
export function isLockTimeout(error: unknown): boolean {
  return ['55P03', '40P01'].includes(sqlStateOf(error) ?? '');
}

/** True if the database rejected the data of a statement: a value, a constraint, a limit or a trigger. A retry is futile. */
export function isRejectedData(error: unknown): boolean {
  return /^(22|23|54|P0)/.test(sqlStateOf(error) ?? '');
}

/** True if a statement was rejected because the database is read-only, as a standby is. */
export function isReadOnly(error: unknown): boolean {
  return sqlStateOf(error) === '25006';
}

/** True if a table is missing, or if privileges or row-level security deny this role access to it. */
export function isInaccessible(error: unknown): boolean {
  return ['42P01', '42501'].includes(sqlStateOf(error) ?? '');
}

/** True for a statement that was canceled, by `statement_timeout` or on request. */
export function isCanceled(error: unknown): boolean {
  return sqlStateOf(error) === '57014';
}
