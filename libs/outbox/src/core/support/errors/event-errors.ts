import { OutboxError } from './outbox-error.js';

/**
 * An event class is incomplete, or an event or emit option failed validation. Nothing was sent to PostgreSQL.
 *
 * What to do: fix the class or field that the message names. An event class needs `@OutboxEvent` and `@AggregateId`.
 * Let the error roll back the transaction.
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
    unit: 'characters' | 'bytes',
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
 * What to do: add the event to `routes` of OutboxModule; `to: []` keeps it in the event log only.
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
  constructor(message: string, details: { readonly retryable: boolean; readonly cause: unknown }) {
    super(message, { code: 'OUTBOX_EVENT_NOT_STORED', ...details });
  }
}
