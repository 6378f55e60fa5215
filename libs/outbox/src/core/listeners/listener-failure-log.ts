import { types } from 'node:util';
import { Logger } from '@nestjs/common';
import type { ReceivedEvent } from '../event/envelope.js';
import { InboxConflictError, InboxRefusedError, InboxUnavailableError } from '../support/errors.js';
import { describeError, logLine } from '../support/log-text.js';
import { monotonicMs } from '../support/timing.js';

const QUIET_MS = 60_000;
const LOGGED_BY_THE_INBOX = [InboxConflictError, InboxRefusedError, InboxUnavailableError];

/** Logs the first failure of each listener with its stack, then at most one per minute. */
export class ListenerFailureLog {
  private readonly logger = new Logger('OutboxListeners');
  private readonly last = new Map<string, { readonly atMs: number; suppressed: number }>();

  /** @param event undefined for a batch, in which the event at fault is not known yet. */
  report(
    phrase: string,
    handler: string,
    event: ReceivedEvent | undefined,
    error: unknown,
    mask: (text: string) => string,
  ): void {
    if (LOGGED_BY_THE_INBOX.some((known) => error instanceof known)) return;
    const key = `${phrase} ${handler}`;
    const last = this.last.get(key);
    if (last !== undefined && monotonicMs() - last.atMs < QUIET_MS) {
      last.suppressed += 1;
      return;
    }
    this.last.set(key, { atMs: monotonicMs(), suppressed: 0 });
    const fields = {
      handler,
      id: event?.id,
      type: event?.type,
      error: mask(describeError(error)),
      suppressed: last?.suppressed,
    };
    const stack = stackOf(error);
    this.logger.error(logLine(phrase, fields), stack && mask(stack));
  }
}

function stackOf(error: unknown): string | undefined {
  if (!types.isNativeError(error)) return undefined;
  return types.isNativeError(error.cause) ? `${error.stack}\nCaused by: ${error.cause.stack}` : error.stack;
}
