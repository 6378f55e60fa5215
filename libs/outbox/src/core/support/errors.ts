/** The fields that an OutboxError adds to a standard error. */
export interface OutboxErrorDetails {
  /** A stable identifier, listed in docs/reference/errors.md. */
  readonly code: string;
  /** True when the same call may succeed later without a change of code, configuration or data. */
  readonly retryable?: boolean;
  /** What was caught, if anything. */
  readonly cause?: unknown;
}

/** The base class of the library's errors, with a stable `code`. */
export class OutboxError extends Error {
  /** Stable: it does not change within a major version. */
  readonly code: string;
  /** True when the same call may succeed later without a change of code, configuration or data. */
  readonly retryable: boolean;

  constructor(message: string, details: OutboxErrorDetails) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.name = new.target.name;
    this.code = details.code;
    this.retryable = details.retryable ?? false;
  }
}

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

/**
 * An event class is incomplete, or an event or emit option failed validation. Nothing was sent to PostgreSQL.
 *
 * What to do: fix the class or field that the message names. An event class needs `@OutboxEvent`, and either its
 * option `aggregateId` or a property with `@AggregateId`. Let the error roll back the transaction.
 */
export class InvalidEventError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_INVALID_EVENT', cause });
  }
}

/**
 * JSON would lose or change a value, or PostgreSQL could not store it; nothing was sent to PostgreSQL.
 *
 * What to do: convert the value at `path` to a string, a finite number, an array or a plain object. For example, emit a
 * bigint as a string.
 */
export class UnserializablePayloadError extends OutboxError {
  constructor(
    /** The location of the value, for example `payload.items[3].total`. */
    readonly path: string,
    problem: string,
    cause?: unknown,
  ) {
    super(`${path}: ${problem}`, { code: 'OUTBOX_UNSERIALIZABLE_PAYLOAD', cause });
  }
}

/**
 * A field is longer than the tables or the configuration allow; nothing was sent to PostgreSQL.
 *
 * What to do: check `field` and `limit`. Shorten the value, keep large content elsewhere and send a reference to it, or
 * raise `maxPayloadBytes` if the payload is too large.
 */
export class LimitExceededError extends OutboxError {
  constructor(
    readonly field: string,
    readonly actual: number,
    readonly limit: number,
    /** `or more` means that counting stopped at `actual`. */
    unit: `${'characters' | 'bytes'}${'' | ' or more'}`,
  ) {
    super(
      `${field} has ${actual} ${unit}, but the limit is ${limit}. Shorten it or raise the limit where one can be configured.`,
      {
        code: 'OUTBOX_LIMIT_EXCEEDED',
      },
    );
  }
}

/**
 * No route names this event type, so it would not be delivered; nothing was sent to PostgreSQL.
 *
 * What to do: if its listener runs in another process, add that class to `listeners.classes` of OutboxModule. Otherwise,
 * add the listener to `providers`, or the event to `routes`. A route with `to: []` only stores the event in the event log:
 * no destination gets it, and no listener that this process does not know.
 */
export class UnroutedEventError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_UNROUTED_EVENT' });
  }
}

/**
 * PostgreSQL rejected the statement that stores the events, and the transaction can only be rolled back.
 *
 * What to do: let the error propagate. If `retryable` is true, as after a deadlock or serialization failure, run the
 * whole transaction again. Otherwise see PostgreSQL's error in `cause`.
 */
export class EventNotStoredError extends OutboxError {
  /**
   * PostgreSQL's error after a serialization failure (40001) or a deadlock (40P01), where retry helpers for TypeORM look
   * for it. It is not enumerable.
   */
  declare readonly driverError?: Error & { readonly code: string };

  constructor(message: string, details: { readonly retryable: boolean; readonly cause: unknown }) {
    super(message, { code: 'OUTBOX_EVENT_NOT_STORED', ...details });
    if (['40001', '40P01'].includes(Object(details.cause).code)) {
      Object.defineProperty(this, 'driverError', { value: details.cause, configurable: true, writable: true });
    }
  }
}

/**
 * `emit()` was called outside a transaction; nothing was stored.
 *
 * What to do: pass the EntityManager of the open transaction to `emit()`, and write through it too. If another library
 * opens your transactions, you can instead set `currentManager`. Use `@EmitsEvent` or `OutboxService.transaction()` only if no
 * caller has a transaction: otherwise the event can stay after the caller's rollback.
 */
export class NoActiveTransactionError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_NO_ACTIVE_TRANSACTION' });
  }
}

/**
 * The EntityManager belongs to a different DataSource than this outbox; nothing was stored.
 *
 * What to do: use the EntityManager of this outbox's DataSource, or inject the outbox of the other DataSource with
 * `@InjectOutbox(dataSource)`.
 */
export class ForeignDataSourceError extends OutboxError {
  constructor(message: string) {
    super(message, { code: 'OUTBOX_FOREIGN_DATA_SOURCE' });
  }
}

/**
 * An event or statement was issued after its transaction ended, and was not stored.
 *
 * What to do: check for a missing `await` on work that starts inside the transaction.
 */
export class TransactionEndedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_TRANSACTION_ENDED', cause });
  }
}

/**
 * An error inside the transaction was swallowed, or other code kept the transaction from committing. Nothing was stored.
 *
 * What to do: find the `catch` that swallowed the error, which is in `cause` if known. Rethrow it, or wrap the
 * statement in a savepoint.
 */
export class TransactionNotCommittedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_TRANSACTION_NOT_COMMITTED', cause });
  }
}

/**
 * A connection to a broker, a proxy or PostgreSQL timed out, was closed or is unusable.
 *
 * What to do: dispatchers and servers reconnect automatically. If the error persists, check the server that the message
 * names and the network. A request that received no response may have succeeded.
 */
export class ConnectionError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_CONNECTION', retryable: true, cause });
  }
}

/**
 * An attempt to deliver or handle an event failed or was interrupted. Hooks receive it when the transport reported no
 * error object, and transports receive it as an abort reason.
 *
 * What to do: read the message for the reason. The library retries the event or stores it as a dead letter or parked
 * message; `retryable` does not affect that decision.
 */
export class DeliveryError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_DELIVERY', cause });
  }
}

/**
 * A database object, a stored row or a result of application code is not what the library requires.
 *
 * What to do: fix what the message names. Run `npx outbox doctor` if the tables or the publication were changed manually.
 */
export class UnexpectedStateError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_UNEXPECTED_STATE', cause });
  }
}

/**
 * A numeric argument is out of range. This class extends `RangeError`, not `OutboxError`.
 *
 * What to do: pass a value in the range that the message states.
 */
export class OutOfRangeError extends RangeError {
  /** Stable within a major version. */
  readonly code = 'OUTBOX_OUT_OF_RANGE';
  /** Always false. */
  readonly retryable = false;
}

/**
 * Table maintenance could not acquire its locks in time.
 *
 * What to do: follow any instruction in the message, and retry under lower load. If the error persists, check for
 * long-running transactions.
 */
export class UpkeepPostponedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_UPKEEP_POSTPONED', retryable: true, cause });
  }
}

/**
 * The relay mode was not changed. The server or role does not allow logical replication, no WAL reader has started, or
 * open transactions blocked the switch.
 *
 * What to do: fix the setting, privilege or process that the message names, then switch again.
 */
export class RelayNotChangedError extends OutboxError {
  constructor(message: string, cause?: unknown) {
    super(message, { code: 'OUTBOX_RELAY_NOT_CHANGED', retryable: true, cause });
  }
}

/** The HTTP status of a permanent rejection. */
export type RefusalStatus = 400 | 401 | 413 | 415 | 422;

/**
 * The message is malformed, unsigned, too large or invalid. A retry succeeds only after a change of configuration.
 *
 * What to do: read `problems` and the status. 401: compare the secrets of both sides, and their clocks. 413: raise
 * `maxBodyBytes`. Otherwise fix the sender or the event class. Then redrive the sender's dead letter or the parked message.
 */
export class InboxRefusedError extends OutboxError {
  /** One line for each invalid field. It may be empty. */
  readonly problems: readonly string[];

  constructor(
    message: string,
    /** 400 malformed, 401 unsigned, 413 too large, 415 not JSON, 422 not for this handler. */
    readonly status: RefusalStatus,
    details: { readonly cause?: unknown; readonly problems?: readonly string[] } = {},
  ) {
    super(message, { code: 'INBOX_REFUSED', cause: details.cause });
    this.problems = details.problems ?? [];
  }
}

/**
 * An event with this id was already processed with different content. The new message was not applied.
 *
 * What to do: check whether the producer reused an event id or the payload changed in transit. Each event needs a
 * unique id.
 */
export class InboxConflictError extends OutboxError {
  constructor(
    readonly consumer: string,
    readonly eventId: string,
  ) {
    super(
      `consumer "${consumer}" has processed event ${eventId} with different content. Check that the producer does not reuse event ids.`,
      { code: 'INBOX_CONFLICT' },
    );
  }
}

/**
 * The event cannot be processed now, because another delivery of it is in progress or the database is unavailable.
 *
 * What to do: the sender or broker redelivers the event. If the error persists, check the database and whether a
 * handler takes longer than `waitMs`.
 */
export class InboxUnavailableError extends OutboxError {
  constructor(
    message: string,
    readonly retryAfterSeconds: number,
    cause?: unknown,
  ) {
    super(message, { code: 'INBOX_UNAVAILABLE', retryable: true, cause });
  }
}

/** Longer delays overflow Node's timers. */
const MAX_DELAY_MS = 2_147_483_647;
const OUTAGE_RETRY_SECONDS = 5;

/**
 * Thrown by a handler when no retry can succeed. The transaction is rolled back, and the event is parked or becomes a
 * dead letter of its sender immediately.
 *
 * What to do: fix the cause, then redrive or discard the event.
 */
export class NonRetryableError extends InboxRefusedError {
  /** Distinguishes it from the inbox's own rejections. */
  override readonly code = 'NON_RETRYABLE';

  constructor(
    message: string,
    options: {
      readonly cause?: unknown;
      /** @internal */
      readonly problems?: readonly string[];
    } = {},
  ) {
    super(message, 422, options);
  }
}

/**
 * Thrown by a handler that cannot process its event yet. The transaction is rolled back, and the event is tried again
 * after `delayMs`. No attempt is spent, unless a listener throws it after its signal has aborted, by default after a
 * minute. The event then waits for the longer of `delayMs` and the backoff.
 *
 * What to do: nothing, unless it persists. After `maxDeferAgeMs` the event is parked or becomes a dead letter.
 */
export class RetryLaterError extends InboxUnavailableError {
  /** Distinguishes it from a database outage. */
  override readonly code = 'RETRY_LATER';
  /** Always true. */
  override readonly retryable = true;
  /** Whole milliseconds, from 1 to about 24 days. */
  readonly delayMs: number;

  /** @throws RangeError unless `delayMs` is a finite number. A negative one, such as the time until a past date, means now. */
  constructor(message: string, delayMs: number, options: { readonly cause?: unknown } = {}) {
    if (!Number.isFinite(delayMs)) {
      throw new OutOfRangeError(
        `RetryLaterError: "delayMs" is ${String(delayMs)}; pass a finite number of milliseconds.`,
      );
    }
    const boundedMs = Math.min(MAX_DELAY_MS, Math.max(1, Math.ceil(delayMs)));
    super(message, Math.ceil(boundedMs / 1000), options.cause);
    this.delayMs = boundedMs;
  }
}

/**
 * Thrown by a listener when the service that it calls is down for every event. No attempt is spent: the circuit breaker of
 * the listener's destination opens, and closes again when a probe succeeds. An HTTP route asks its sender to pause the
 * whole endpoint. In any other handler it defers the event. After a listener's signal has aborted, by default after a
 * minute, it counts as an ordinary error.
 *
 * What to do: restore the service. The events spend no attempts for `maxOutageMs`.
 */
export class DestinationUnavailableError extends InboxUnavailableError {
  /** Distinguishes it from an outage of the inbox's database. */
  override readonly code = 'DESTINATION_UNAVAILABLE';
  override readonly retryable = true;

  constructor(message: string, options: { readonly cause?: unknown } = {}) {
    super(message, OUTAGE_RETRY_SECONDS, options.cause);
  }
}
