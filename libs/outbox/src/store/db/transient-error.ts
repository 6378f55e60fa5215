import { DatabaseUnreachableError } from '../../errors/index.js';

/** True if the error, or one that it wraps, is a database timeout or has a code that matches `codes`. */
export function isTransientError(error: unknown, codes: RegExp): boolean {
  const errors = new Set([error]);
  for (const one of errors) {
    if (typeof one !== 'object' || one === null) continue;
    if (one instanceof DatabaseUnreachableError) return true;
    const code = 'code' in one ? String(one.code) : '';
    // Errors of other services have five-character codes too; only PostgreSQL's have a severity.
    if (codes.test(code) && (code.length !== 5 || 'severity' in one)) return true;
    if ('driverError' in one) errors.add(one.driverError);
    if ('cause' in one) errors.add(one.cause);
  }
  return false;
}
