import { hasErrorCode } from '../database/sql-state.js';
import { DestinationUnavailableError, InboxUnavailableError } from '../support/errors.js';

/** The inbox cannot take any event at present. Applications see it as an InboxUnavailableError. */
export class InboxOutageError extends InboxUnavailableError {
  override readonly name = 'InboxUnavailableError';
}

/** An outage in which the database cannot be reached or refuses writes. */
export class DatabaseOutageError extends InboxOutageError {}

/** The database has rejected the transaction of one event, and can take others. */
export class ContentionError extends InboxUnavailableError {
  override readonly name = 'InboxUnavailableError';
}

/** The error for an event that the database did not take. Without a cause, another delivery of it is in progress. */
export function toUnavailableError(message: string, retryAfterSeconds: number, cause: unknown): InboxUnavailableError {
  if (cause === undefined) return new InboxUnavailableError(message, retryAfterSeconds);
  if (isLimitedToEvent(cause)) return new ContentionError(message, retryAfterSeconds, cause);
  return new DatabaseOutageError(message, retryAfterSeconds, cause);
}

/** Whether the sender's other events would fail too. Any other InboxUnavailableError concerns only its own event. */
export function concernsEveryEvent(error: InboxUnavailableError): boolean {
  return error instanceof InboxOutageError || error instanceof DestinationUnavailableError;
}

/** Serialization failure, deadlock, lock not available, a canceled statement, and SQLite's busy timeout. */
const CONTENTION = /^(40001|40P01|55P03|57014)$|^SQLITE_(BUSY|LOCKED)/;

/** Data exception, integrity constraint violation, program limit exceeded. */
const CONTENT = /^(22|23|54)...$/;

/** Whether a database error concerns one event's transaction, so that the database can still take other events. */
function isLimitedToEvent(error: unknown): boolean {
  return hasErrorCode(error, CONTENTION) || hasErrorCode(error, CONTENT);
}
