import { wholeNumber } from './number-option.js';

/** Stays undefined when it is not set, because another module on the same DataSource may set it. */
export function resolveDatabaseTimeout(given: number | undefined): number | undefined {
  return given === undefined ? undefined : wholeNumber('databaseTimeoutMs', given, given, 1000, 3_600_000);
}
