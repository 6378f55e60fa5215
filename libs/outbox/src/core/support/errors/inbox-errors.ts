import { OutboxError } from './outbox-error.js';

/** The HTTP status of a permanent rejection. */
export type RefusalStatus = 400 | 401 | 413 | 415 | 422;

/**
 * The message is malformed, unsigned or of a type that this handler does not accept. A retry succeeds only after a
 * change of configuration.
 *
 * What to do: read `problems` and the status. 401: compare the secrets of both sides, and their clocks. 413: raise
 * `maxBodyBytes`. 422: give the type a handler, or route it elsewhere. Otherwise fix the sender. Then redrive the
 * sender's dead letter or the parked message.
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
