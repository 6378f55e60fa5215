import { isDeepStrictEqual, types } from 'node:util';
import { Logger } from '@nestjs/common';
import { withoutVariables } from '../../database/failure-cause.js';
import type { ReceivedEvent } from '../../event/envelope.js';
import { InboxConflictError, InboxRefusedError, InboxUnavailableError } from '../../support/errors.js';
import { describeErrorInDetail, logLine, printableStack, stackOf } from '../../support/log-text.js';
import { monotonicMs } from '../../support/timing.js';

const LOGGED_BY_THE_INBOX = [InboxConflictError, InboxRefusedError, InboxUnavailableError];
const MINUTE_MS = 60_000;
const LINES_PER_MINUTE = 10;
/** One error can have many texts, as with a name in it. They must leave lines for other errors. */
const SIMILAR_LINES_PER_MINUTE = 3;

interface Line {
  readonly atMs: number;
  /** The first frame of the stack. */
  readonly place: string | undefined;
  readonly phrase: string;
  /** Those of the error's text, without its ids. */
  readonly words: readonly string[];
}

interface FailedCall {
  readonly handler: { readonly consumer: string; readonly where: string };
  /** Undefined for a batch, in which the event at fault is not known yet. */
  readonly event: ReceivedEvent | undefined;
  readonly attempt: number | undefined;
  readonly error: unknown;
}

/** Logs each different error of one listener with its stack, at most once a minute. Ids do not make errors different. */
export class ListenerFailureLog {
  private readonly logger = new Logger('OutboxListeners');
  /** Those of the last minute. */
  private lines: readonly Line[] = [];
  private suppressed = 0;

  report(phrase: string, { handler, event, attempt, error }: FailedCall, mask: (text: string) => string): void {
    if (LOGGED_BY_THE_INBOX.some((known) => error instanceof known)) return;
    const text = mask(describeErrorInDetail(error));
    const stack = stackWithCause(error);
    const place = stack?.match(/^ +at .*/m)?.[0];
    if (!this.admit({ atMs: monotonicMs(), place, phrase, words: withoutVariables(text).split(/\s+/) })) {
      this.suppressed += 1;
      return;
    }
    const fields = {
      handler: handler.where,
      id: event?.id,
      type: event?.type,
      destination: handler.consumer,
      aggregateType: event?.aggregateType,
      aggregateId: event?.aggregateId && mask(event.aggregateId),
      attempt,
      error: text,
      suppressed: this.suppressed || undefined,
    };
    this.suppressed = 0;
    this.logger.error(logLine(phrase, fields), stack && printableStack(mask(stack)));
  }

  private admit(line: Line): boolean {
    const recent = this.lines.filter(({ atMs }) => line.atMs - atMs < MINUTE_MS);
    const similar = recent.filter((other) => isSimilar(other, line));
    if (recent.length >= LINES_PER_MINUTE || similar.length >= SIMILAR_LINES_PER_MINUTE) return false;
    if (similar.some(({ words }) => isDeepStrictEqual(words, line.words))) return false;
    this.lines = [...recent, line];
    return true;
  }
}

/** True for errors from one place that share most of their words. */
function isSimilar(one: Line, other: Line): boolean {
  if (one.place !== other.place || one.phrase !== other.phrase) return false;
  const words = new Set(one.words);
  return 2 * other.words.filter((word) => words.has(word)).length > Math.max(one.words.length, other.words.length);
}

function stackWithCause(error: unknown): string | undefined {
  if (!types.isNativeError(error)) return undefined;
  return types.isNativeError(error.cause) ? `${stackOf(error)}\nCaused by: ${stackOf(error.cause)}` : stackOf(error);
}
