import { describeNewerVersion, describeUnknownType } from '../../core/event/envelope.js';
import { isObject, type JsonObject, memberAt, peekJson } from '../../core/event/json.js';
import { STALE_EVENT, STALE_PROBLEM } from '../../core/event/out-of-order.js';
import { UNMARKED_PAYLOADS } from '../../core/event/values-to-mask.js';
import { storableText } from '../../core/support/log-text.js';
import type { OutgoingEvent } from '../../core/transport/transport.js';
import type { ExchangeResult } from './exchange.js';

/** The codes that an inbox route sends with a 4xx status. Any other body may hold anything, and is not quoted. */
const INBOX_CODES: readonly unknown[] = ['INBOX_REFUSED', 'INBOX_CONFLICT', 'NON_RETRYABLE'];
const MAX_PROBLEM_CHARACTERS = 300;

/**
 * Why an inbox route has rejected the event; undefined for any other response. The body's `message` is never used, because
 * it can be the handler's own text. From a receiver that may have no inbox, only the library's fixed text is taken.
 */
export function inboxReasonOf(
  result: ExchangeResult,
  { envelope }: OutgoingEvent,
  { requireInbox }: { readonly requireInbox: boolean },
): string | undefined {
  const body = refusalOf(result);
  if (body === undefined) return undefined;
  const problems = shorten(body.problems);
  if (!requireInbox && problems !== STALE_PROBLEM) return undefined;
  // A problem can quote a sensitive value that the receiver has changed, which masking would not recognize.
  const isSafe = problems === STALE_PROBLEM || UNMARKED_PAYLOADS.has(Object(envelope.payload));
  return problems !== '' && isSafe ? `${body.code}: ${problems}` : String(body.code);
}

/** Whether an inbox route has rejected the event as stale. */
export function isRefusedAsStale(result: ExchangeResult): boolean {
  return refusalOf(result)?.reason === STALE_EVENT;
}

function refusalOf({ head, bodyStart }: ExchangeResult): JsonObject | undefined {
  if (head === undefined || head.status < 400 || head.status >= 500) return undefined;
  const body = peekJson(bodyStart.toString());
  return isObject(body) && body.statusCode === head.status && INBOX_CODES.includes(body.code) ? body : undefined;
}

/** The message of an inbox route that waits for a newer handler. No other text of the body is returned. */
export function awaitedDeploymentOf({ bodyStart }: ExchangeResult, { envelope }: OutgoingEvent): string | undefined {
  const message = memberAt(peekJson(bodyStart.toString()), 'message');
  return [describeNewerVersion(envelope), describeUnknownType(envelope)].find((expected) => expected === message);
}

function shorten(problems: unknown): string {
  if (!Array.isArray(problems) || !problems.every((problem) => typeof problem === 'string')) return '';
  const line = problems.join('; ').replace(/[\s\p{Cc}]+/gu, ' ');
  return storableText(line.length > MAX_PROBLEM_CHARACTERS ? `${line.slice(0, MAX_PROBLEM_CHARACTERS)}…` : line);
}
