import { DatabaseUnreachableError, SchemaVersionError } from '../support/errors.js';

/** SQLSTATE of node-postgres' error, or of the one that TypeORM or the startup check wrapped. */
export function sqlStateOf(error: unknown): string | undefined {
  if (typeof error !== 'object' || error === null) return undefined;
  if (error instanceof SchemaVersionError) return sqlStateOf(error.cause);
  const { code, driverError } = error as { code?: unknown; driverError?: unknown };
  if (typeof code === 'string' && /^[0-9A-Z]{5}$/.test(code)) return code;
  return driverError === error ? undefined : sqlStateOf(driverError);
}

/** True for a lock timeout or a deadlock. A retry may succeed. */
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

/** True if the error, or one that it wraps, is a database timeout or has a code that matches `codes`. */
export function isTransientError(error: unknown, codes: RegExp): boolean {
  return causesOf(error).some((one) => one instanceof DatabaseUnreachableError) || hasErrorCode(error, codes);
}

/** True if the error, or one that it wraps, is the database's and has a code that matches `codes`. */
export function hasErrorCode(error: unknown, codes: RegExp): boolean {
  return causesOf(error).some((one) => {
    const code = 'code' in one ? String(one.code) : '';
    // Errors of other services have five-character codes too; only PostgreSQL's have a severity.
    return codes.test(code) && (code.length !== 5 || 'severity' in one);
  });
}

/** The error and everything that it wraps. */
function causesOf(error: unknown): readonly object[] {
  const errors = new Set([error].filter(isObject));
  for (const one of errors) {
    if ('driverError' in one && isObject(one.driverError)) errors.add(one.driverError);
    if ('cause' in one && isObject(one.cause)) errors.add(one.cause);
  }
  return [...errors];
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}

const UNTRANSLATABLE_CHARACTER = '22P05';

/**
 * Runs a write that stores error texts or labels. If the database's encoding lacks one of their characters, it runs again
 * with every character outside ASCII escaped.
 */
export async function withAsciiFallback<T>(write: (encode: (text: string) => string) => Promise<T>): Promise<T> {
  try {
    return await write((text) => text);
  } catch (error) {
    if (sqlStateOf(error) !== UNTRANSLATABLE_CHARACTER) throw error;
    return write(escapeToAscii);
  }
}

function escapeToAscii(text: string): string {
  return text.replace(/\P{ASCII}/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);
}
