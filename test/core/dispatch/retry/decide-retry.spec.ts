import { DestinationUnavailableError, RetryLaterError } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { resolveDestination } from '../../../../libs/outbox/src/core/config/resolve-destination.js';
import { decideRetry, failureOf } from '../../../../libs/outbox/src/core/dispatch/retry/retry-rule.js';
import {
  lateRetry,
  outcomeOfThrown,
  type PublishOutcome,
} from '../../../../libs/outbox/src/core/transport/publish-outcome.js';
import { classifyResponse } from '../../../../libs/outbox/src/http/transport/response-outcome.js';
import { MemoryTransport } from '../../../../libs/outbox/src/testing/memory/memory-transport.js';

const [SECOND, MINUTE, HOUR, DAY] = [1000, 60_000, 3_600_000, 86_400_000];
const FIRST = {
  attempt: 1,
  eventFailingMs: undefined,
  singledOutMs: 0,
  streak: { failingMs: 0, failedCount: 1 },
  isProbe: false,
  hasEndpoint: false,
  jitter: 0,
};
const FIFTH_IN_A_ROW = { streak: { failingMs: SECOND, failedCount: 5 } };

const response = (status: number, retryAfter?: string) =>
  classifyResponse({ status, headers: { 'retry-after': retryAfter } }, '', HOUR);
const NO_CONNECTION: PublishOutcome = { kind: 'unreachable', error: '', scope: 'host' };
const TIMEOUT: PublishOutcome = { kind: 'retry', error: '', mayBeOutage: true };

const late = (error: Error) => lateRetry(outcomeOfThrown(error, ''), '');

function decide(outcome: PublishOutcome, circumstances = {}, options = {}) {
  const destination = resolveDestination('mail', { transport: new MemoryTransport(), ...options });
  return decideRetry(failureOf(outcome) ?? expect.unreachable(), { ...FIRST, ...circumstances }, destination);
}

describe('decideRetry', () => {
  // The table under "Outages" in docs/guides/failures.md, with the circuit breaker after one failure and after five.
  it.each([
    ['a transport cannot connect', [NO_CONNECTION], false, 'open', 'open'],
    ['DestinationUnavailableError', [outcomeOfThrown(new DestinationUnavailableError(''), '')], false, 'open', 'open'],
    ['503 or a 4xx with Retry-After', [403, 429, 503].map((status) => response(status, '60')), false, 'open', 'open'],
    ['429 or 503', [response(429), response(503)], false, 'leave', 'open'],
    ['a timeout or reset', [TIMEOUT], true, 'leave', 'report'],
    ['another status', [401, 403, 404, 408, 410, 500, 502].map((status) => response(status)), true, 'leave', 'report'],
    ['another 5xx with Retry-After', [500, 502, 504].map((status) => response(status, '60')), true, 'leave', 'report'],
    [
      'DestinationUnavailableError after the abort',
      [late(new DestinationUnavailableError(''))],
      true,
      'leave',
      'leave',
    ],
    ['RetryLaterError after the abort', [late(new RetryLaterError('', HOUR))], true, 'leave', 'leave'],
    ['any other error', [outcomeOfThrown(new Error(), '')], true, 'leave', 'leave'],
  ])('follows the manual: %s', (_, outcomes, spendsAttempt, afterOne, afterFive) => {
    for (const outcome of outcomes) {
      expect(decide(outcome)).toMatchObject({ spendsAttempt, breaker: afterOne });
      expect(decide(outcome, FIFTH_IN_A_ROW)).toMatchObject({ spendsAttempt, breaker: afterFive });
    }
  });

  it.each([
    [1, 2 * SECOND],
    [2, 10 * SECOND],
    [3, 30 * SECOND],
    [4, 2 * MINUTE],
    [5, 5 * MINUTE],
    [6, 15 * MINUTE],
    [7, HOUR],
    [8, 3 * HOUR],
    [9, 8 * HOUR],
    [10, 12.5 * HOUR],
    [11, DAY],
  ])('waits after attempt %i for %i ms, or up to a tenth longer', (attempt, delayMs) => {
    expect(decide(TIMEOUT, { attempt })).toMatchObject({ delayMs, isExhausted: false });
    expect(decide(TIMEOUT, { attempt, jitter: 1 }).delayMs).toBeCloseTo(1.1 * delayMs);
  });

  it('waits for the longer of the schedule and the Retry-After of a 502', () => {
    expect(decide(response(502, '60'), { attempt: 3 }).delayMs).toBe(MINUTE);
    expect(decide(response(502, '60'), { attempt: 4 }).delayMs).toBe(2 * MINUTE);
  });

  it('gives up only when the last attempt is spent', () => {
    expect(decide(TIMEOUT, { attempt: 12 }).isExhausted).toBe(true);
    expect(decide(NO_CONNECTION, { attempt: 12 }).isExhausted).toBe(false);
  });

  it.each([{ eventFailingMs: 7 * DAY }, { streak: { failingMs: 7 * DAY, failedCount: 5 } }])(
    'spends an attempt after maxOutageMs, and opens the circuit breaker only for Retry-After: %o',
    (circumstances) => {
      expect(decide(NO_CONNECTION, circumstances)).toMatchObject({ spendsAttempt: true, breaker: 'report' });
      expect(decide(response(503, '60'), circumstances)).toMatchObject({ spendsAttempt: true, breaker: 'open' });
    },
  );

  it('opens the circuit breaker of a failing endpoint that shares a rate limit', () => {
    const options = { rateLimit: { limit: 1 } };
    expect(decide(TIMEOUT, { ...FIFTH_IN_A_ROW, hasEndpoint: true }, options).breaker).toBe('open');
    expect(decide(TIMEOUT, FIFTH_IN_A_ROW, options).breaker).toBe('report');
  });

  it('keeps the circuit breaker open after a refused probe', () => {
    expect(decide(response(503), { isProbe: true }).breaker).toBe('open');
  });

  it.each([
    ['at first', response(503), {}, SECOND],
    ['after ten seconds', response(503), { eventFailingMs: 10 * SECOND }, 10 * SECOND],
    ['in a long outage', response(503), { eventFailingMs: DAY }, 30 * SECOND],
    ['while others are accepted', response(503), { singledOutMs: 10 * MINUTE }, 5 * MINUTE],
    ['while others are accepted for a day', response(503), { singledOutMs: DAY }, 15 * MINUTE],
    ['that cannot be the cause', NO_CONNECTION, { eventFailingMs: DAY, singledOutMs: DAY }, 30 * SECOND],
    ['with Retry-After', response(503, '60'), {}, MINUTE],
  ])('delays a refused event %s', (_, outcome, circumstances, delayMs) => {
    expect(decide(outcome, { ...circumstances, jitter: 1 }).delayMs).toBe(delayMs);
  });
});
