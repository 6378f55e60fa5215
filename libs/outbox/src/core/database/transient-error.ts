import { DatabaseUnreachableError } from '../support/errors/startup-errors.js';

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
