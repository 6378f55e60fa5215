import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { resolveDestination } from '../../../libs/outbox/src/core/config/resolve-destination.js';
import type { Chain, HeldClaim } from '../../../libs/outbox/src/core/dispatch/claim/held-claim.js';
import { PublishWindow } from '../../../libs/outbox/src/core/dispatch/publish/publish-window.js';

/** A window of one slot that has made one call. */
function windowAfterCall(callMs: number, orderingKey?: string): PublishWindow {
  const transport = { capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false }, publish: vi.fn() };
  const window = new PublishWindow(resolveDestination('shipping', { transport, concurrency: 1 }), 1);
  // The window reads nothing else of a claim or delivery.
  const chain = [{ orderingKey }] as Chain;
  window.add({} as HeldClaim, [chain]);
  const job = window.start() ?? expect.unreachable();
  vi.advanceTimersByTime(callMs);
  chain.pop();
  window.finish(job);
  return window;
}

describe('claiming ahead', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
  afterEach(() => void vi.useRealTimers());

  it.each([
    { claimMs: 1, ahead: 11 },
    { claimMs: 4, ahead: 22 },
    { claimMs: 30_000, ahead: 55 },
  ])('covers $ahead calls of 9 ms after a claim of $claimMs ms', ({ claimMs, ahead }) => {
    expect(windowAfterCall(9).reserve(claimMs)?.maxChains).toBe(1 + ahead);
  });

  it('leaves to other processes what would not start within half a second', () => {
    expect(windowAfterCall(501).reserve(30_000)?.maxChains).toBe(1);
  });

  it('does not grow for a destination with ordered events', () => {
    expect(windowAfterCall(9, '1').reserve(30_000)?.maxChains).toBe(1 + 11);
  });
});
