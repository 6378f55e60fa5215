import { Logger } from '@nestjs/common';
import {
  describeError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  storableText,
} from '../../errors/index.js';
import type { ReceivedEvent } from '../../event/index.js';
import { logLine } from '../../runtime/index.js';
import type { GuardedHandler } from './guarded-handler.js';

/** Logs what the inbox itself decided. An error of the handler is left to the application. */
export function reportRefusal(error: unknown, handler: GuardedHandler, event?: ReceivedEvent): void {
  const logger = new Logger('Inbox');
  const fields = { consumer: handler.consumer, handler: handler.where, id: event?.id, type: event?.type };
  if (error instanceof InboxConflictError) {
    logger.error(logLine('event id reused with different content', fields));
  } else if (error instanceof InboxRefusedError) {
    // Only the class of the cause, because its message can quote a secret or the body.
    const details = { problems: storableText(error.problems.join('; ')) || undefined, cause: Object(error.cause).name };
    logger.warn(logLine('message refused', { ...fields, status: error.status, reason: error.message, ...details }));
  } else if (error instanceof InboxUnavailableError) {
    const reason = error.cause === undefined ? error.message : describeError(error.cause);
    logger.warn(logLine('message deferred', { ...fields, reason }));
  }
}
