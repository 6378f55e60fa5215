import { hasErrorCode } from '../../database/sql-state.js';

/** Serialization failure, deadlock, lock not available, a canceled statement, and SQLite's busy timeout. */
const CONTENTION = /^(40001|40P01|55P03|57014)$|^SQLITE_(BUSY|LOCKED)/;

/** Data exception, integrity constraint violation, program limit exceeded. */
const CONTENT = /^(22|23|54)...$/;

/** Whether a database error concerns one event's transaction, so that the database can still take other events. */
export function isLimitedToEvent(error: unknown): boolean {
  return hasErrorCode(error, CONTENTION) || hasErrorCode(error, CONTENT);
}
