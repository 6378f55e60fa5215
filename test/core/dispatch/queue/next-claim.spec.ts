import { describe, expect, it } from 'vitest';
import {
  AT_ONCE,
  type ClaimContext,
  type NextClaim,
  nextClaim,
  WHEN_WOKEN,
} from '../../../../libs/outbox/src/core/dispatch/claim/claim-state.js';
import type { Claim, ClaimAnswer } from '../../../../libs/outbox/src/core/dispatch/store/delivery-store.js';

const CONTEXT: ClaimContext = {
  wasFullScan: true,
  knowsNextRetry: true,
  wasRateRefunded: false,
  hasProbeEnded: false,
  contentionJitter: undefined,
};
const CLAIM: Claim = {
  token: '1',
  destination: 'mail',
  isProbe: false,
  deliveries: [],
  reaped: [],
  lastUs: undefined,
};
const REAPED = { id: '1', eventId: 'event', attempts: 3, orderingKey: undefined, type: undefined };
const NOTHING = { kind: 'nothing', isProbe: false } as const;
const EMPTY_PROBE = { ...NOTHING, isProbe: true };
const THROTTLED = { ...NOTHING, throttledMs: 40 };
const BREAKER_OPEN = { kind: 'breaker-open', resumeMs: 700 } as const;
const CONTENDED = { kind: 'contended' } as const;
const PAUSE: NextClaim = { kind: 'pause', ms: Number.POSITIVE_INFINITY };

const claimed = (fields: Partial<Claim> = {}): ClaimAnswer => ({ kind: 'claimed', claim: { ...CLAIM, ...fields } });

describe('nextClaim()', () => {
  it.each<[string, ClaimAnswer, Partial<ClaimContext>, NextClaim]>([
    ['waits after a claim that took everything', claimed(), {}, WHEN_WOKEN],
    ['keeps claiming after a full claim', claimed({ lastUs: 5 }), {}, { kind: 'backlog' }],
    ['waits for the outcome of a probe', claimed({ isProbe: true, lastUs: 5 }), {}, WHEN_WOKEN],
    ['claims again after a partial scan', claimed(), { wasFullScan: false }, AT_ONCE],
    ['claims again to learn the time of the next retry', claimed(), { knowsNextRetry: false }, AT_ONCE],
    ['claims again after reaping a delivery', claimed({ reaped: [REAPED] }), {}, AT_ONCE],
    ['waits after an empty full scan', NOTHING, {}, WHEN_WOKEN],
    ['claims again after an empty partial scan', NOTHING, { wasFullScan: false }, AT_ONCE],
    ['waits if a full scan finds no probe', EMPTY_PROBE, {}, WHEN_WOKEN],
    ['pauses if a partial scan finds no probe', EMPTY_PROBE, { wasFullScan: false }, PAUSE],
    ['backs off for the rate limit', THROTTLED, {}, { kind: 'back-off', ms: 40 }],
    ['claims again if the rate limit was refunded meanwhile', THROTTLED, { wasRateRefunded: true }, AT_ONCE],
    ['pauses while the circuit breaker is open', BREAKER_OPEN, {}, { kind: 'pause', ms: 700 }],
    ['claims again if the probe has ended meanwhile', BREAKER_OPEN, { hasProbeEnded: true }, AT_ONCE],
    ['repeats a contended claim that made progress', { ...CONTENDED, madeProgress: true }, {}, AT_ONCE],
    ['backs off after a contended claim', CONTENDED, { contentionJitter: 0.5 }, { kind: 'back-off', ms: 3.5 }],
    ['waits after too many contended claims', CONTENDED, { contentionJitter: undefined }, WHEN_WOKEN],
    ['pauses if an operator has paused the destination', { kind: 'paused-by-hand' }, {}, PAUSE],
  ])('%s', (_, result, context, expected) => {
    expect(nextClaim(result, { ...CONTEXT, ...context })).toEqual(expected);
  });
});
