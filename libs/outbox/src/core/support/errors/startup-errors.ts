import { OutboxError } from './outbox-error.js';

/**
 * An option, route, decorator or argument is invalid. Most cases are detected at startup.
 *
 * What to do: correct the setting that the message names.
 */
export class ConfigurationError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_CONFIGURATION', cause });
  }
}

/**
 * The tables are missing, or their schema version is incompatible with this version of the library.
 *
 * What to do: run the migrations of the version that you deploy (`npx outbox migrate`, or `outboxMigrations()` and
 * `inboxMigrations()` in your DataSource) before its processes start. If the schema requires a newer library, deploy
 * that version.
 */
export class SchemaVersionError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_SCHEMA_VERSION', cause });
  }
}

/**
 * The database could not be queried at startup, or a connection did not respond within `databaseTimeoutMs`.
 *
 * What to do: check that PostgreSQL accepts connections from this host and that the pool is not exhausted; see `cause`.
 * Restarting the process is safe. A commit that received no response may have succeeded.
 */
export class DatabaseUnreachableError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_DATABASE_UNREACHABLE', retryable: true, cause });
  }
}
