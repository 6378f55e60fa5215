import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../event/envelope.js';
import { describeError, storableText } from '../support/errors/describe-error.js';
import { InboxConflictError, InboxRefusedError, InboxUnavailableError } from '../support/errors/inbox-errors.js';
import { logLine } from '../support/runtime/log-line.js';
import { maskReceived, type WithClasses } from './sensitive-fields.js';

/** Why a handler did not process a message. */
export interface Failure {
  readonly error: unknown;
  readonly handler: { readonly consumer: string; readonly where: string } & WithClasses;
  /** Undefined if the message could not be read. */
  readonly event: ReceivedEvent | undefined;
  /** Whether the handler threw the error, and not the inbox. */
  readonly isFromHandler?: boolean;
}

/** When and why a handler gets a broker message again. */
export interface Retry {
  readonly delayMs: number;
  /** The end of the delay, on the monotonic clock. */
  readonly dueAtMs: number;
  /** In an `outage` the inbox's database is at fault; a `deferral` was requested with RetryLaterError. */
  readonly reason: 'failure' | 'outage' | 'deferral';
}

/**
 * Logs what the inbox itself decided. An error of the handler is left to the application.
 *
 * @param events those that the error may quote.
 */
export function logFailure({ error, handler, event }: Failure, events = [event]): void {
  const mask = (text: string): string => maskReceived(text, handler, ...events);
  const logger = new Logger('Inbox');
  const fields = { consumer: handler.consumer, handler: handler.where, id: event?.id, type: event?.type };
  if (error instanceof InboxConflictError) {
    logger.error(logLine('event id reused with different content', fields));
  } else if (error instanceof InboxRefusedError) {
    // Only the class of the cause, because its message can quote a secret or the body.
    const details = { problems: storableText(error.problems.join('; ')) || undefined, cause: Object(error.cause).name };
    logger.warn(
      logLine('message refused', { ...fields, status: error.status, reason: mask(error.message), ...details }),
    );
  } else if (error instanceof InboxUnavailableError) {
    const reason = error.cause === undefined ? error.message : describeError(error.cause);
    logger.warn(logLine('message deferred', { ...fields, reason: mask(reason) }));
  }
}
