import { wallClockMs } from '../../core/support/timing.js';
import { delivered, type PublishOutcome } from '../../core/transport/publish-outcome.js';

/** Response headers by lowercase name. A repeated header is an array. */
export type HttpResponseHeaders = Readonly<Record<string, string | readonly string[] | undefined>>;

/** The status and headers of a response, which determine the outcome. */
export interface HttpResponseHead {
  readonly status: number;
  readonly headers: HttpResponseHeaders;
}

/** Client errors that do not reject the event: a wrong secret (401, 403), a missing route (404, 410), 408, 425 and 429. */
const TRANSIENT_CLIENT_ERRORS: ReadonlySet<number> = new Set([401, 403, 404, 408, 410, 425, 429]);

/** Statuses that mean that the request was not processed. */
const REFUSALS: ReadonlySet<number> = new Set([429, 503]);

/**
 * The default outcomes: 2xx delivered; 429 and 503 `unreachable`; 401, 403, 404, 408, 410, 425 and other 5xx `retry`;
 * 3xx and every other 4xx `dead`. A valid `Retry-After` turns 503 and the listed 4xx into a `defer` of the whole endpoint.
 * Another 5xx remains a `retry`, because the header does not say that the request had no effect.
 * `inbox-outcome: duplicate` on a 2xx marks the delivery as a duplicate.
 */
export function classifyResponse(response: HttpResponseHead, origin: string, maxRetryAfterMs: number): PublishOutcome {
  const { status, headers } = response;
  const error = `${origin} responded ${status}`;
  if (status >= 200 && status < 300) {
    return headers['inbox-outcome'] === 'duplicate' ? { kind: 'delivered', duplicate: true } : delivered;
  }
  // The inbox deferred this one event, so the receiver itself is healthy.
  const deferredMs = Number(headers['inbox-retry-after-ms']);
  if (deferredMs >= 1) {
    return {
      kind: 'defer',
      reason: `${error}: the handler asked to retry later.`,
      delayMs: Math.min(Math.ceil(deferredMs), maxRetryAfterMs),
    };
  }
  if (status < 400) return { kind: 'dead', error: `${error}; redirects are not followed.` };
  if (status < 500 && !TRANSIENT_CLIENT_ERRORS.has(status)) return { kind: 'dead', error: `${error}.` };
  const delayMs = retryAfterMs(headers['retry-after'], maxRetryAfterMs);
  if (delayMs !== undefined && status >= 500 && !REFUSALS.has(status)) {
    return { kind: 'retry', error: `${error} with Retry-After.`, mayBeOutage: true, retryAfterMs: delayMs };
  }
  if (delayMs !== undefined) return { kind: 'defer', reason: `${error} with Retry-After.`, delayMs, scope: 'endpoint' };
  if (REFUSALS.has(status)) return { kind: 'unreachable', error: `${error}.`, mayBeEvent: true };
  return { kind: 'retry', error: `${error}.`, mayBeOutage: status !== 425 };
}

/** For `requireInbox`: the outcome of a 2xx response that no inbox has confirmed. Undefined for any other response. */
export function retryWithoutReceipt({ status, headers }: HttpResponseHead, origin: string): PublishOutcome | undefined {
  if (status >= 300 || headers['inbox-receipt'] || headers['inbox-outcome']) return undefined;
  return {
    kind: 'retry',
    error: `${origin} responded ${status} without the header inbox-receipt or inbox-outcome, which "requireInbox" requires. Check that the URL leads to a route with @Inbox, and that no proxy removes these headers.`,
    mayBeOutage: true,
  };
}

/**
 * Milliseconds that a `Retry-After` asks for: from 1 to `maxMs`. Undefined when it is absent, malformed, given several
 * times, zero or past; the normal back-off applies then.
 */
function retryAfterMs(value: string | readonly string[] | undefined, maxMs: number): number | undefined {
  if (typeof value !== 'string') return undefined;
  const delayMs = parseDelayMs(value.trim());
  // Math.min caps the Infinity of a long digit string, and the comparison rejects the NaN of an invalid date.
  return delayMs > 0 ? Math.min(delayMs, maxMs) : undefined;
}

function parseDelayMs(text: string): number {
  if (/^\d+$/.test(text)) return Number(text) * 1000;
  // `Date` also reads "3600 GMT" and November 31, so the text must be the standard form of the date that it yields.
  const date = new Date(text);
  return date.toUTCString() === text ? date.getTime() - wallClockMs() : Number.NaN;
}
