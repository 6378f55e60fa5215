import { types } from 'node:util';
import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../event/envelope.js';
import { InboxConflictError, InboxRefusedError, InboxUnavailableError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { LogThrottle } from '../support/log-throttle.js';

const LOGGED_BY_THE_INBOX = [InboxConflictError, InboxRefusedError, InboxUnavailableError];

interface FailedCall {
  readonly handler: { readonly consumer: string; readonly where: string };
  /** Undefined for a batch, in which the event at fault is not known yet. */
  readonly event: ReceivedEvent | undefined;
  readonly attempt: number | undefined;
  readonly error: unknown;
}

/** Logs the first failure of one listener with its stack, then at most one per minute. */
export class ListenerFailureLog {
  private readonly logger = new Logger('OutboxListeners');
  private readonly throttle = new LogThrottle();

  report(phrase: string, { handler, event, attempt, error }: FailedCall, mask: (text: string) => string): void {
    if (LOGGED_BY_THE_INBOX.some((known) => error instanceof known)) return;
    const admitted = this.throttle.admit(phrase);
    if (admitted === undefined) return;
    const fields = {
      handler: handler.where,
      id: event?.id,
      type: event?.type,
      destination: handler.consumer,
      aggregateType: event?.aggregateType,
      aggregateId: event?.aggregateId && mask(event.aggregateId),
      attempt,
      error: mask(describeError(error)),
      ...admitted,
    };
    const stack = stackOf(error);
    this.logger.error(logLine(phrase, fields), stack && mask(stack));
  }
}

function stackOf(error: unknown): string | undefined {
  if (!types.isNativeError(error)) return undefined;
  return types.isNativeError(error.cause) ? `${error.stack}\nCaused by: ${error.cause.stack}` : error.stack;
}
