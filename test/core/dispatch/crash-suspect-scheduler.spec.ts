import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { CrashSuspectScheduler } from '../../../libs/outbox/src/core/dispatch/publish/crash-suspect-scheduler.js';
import type { ClaimedDelivery } from '../../../libs/outbox/src/core/dispatch/store/delivery-store.js';
import { sleep } from '../../support/skipping-clock.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Each destination makes its calls one after another. Returns the destinations in the order in which calls ended. */
async function runSuspects(callsMs: Record<string, number[]>) {
  const scheduler = new CrashSuspectScheduler();
  const ended: string[] = [];
  const runs = Object.entries(callsMs).map(async ([destination, calls]) => {
    for (const ms of calls) {
      const delivery = {} as ClaimedDelivery;
      await scheduler.enter({ destination, delivery, isExclusive: true }, new AbortController().signal);
      await sleep(ms);
      ended.push(destination);
      scheduler.leave([delivery]);
      await sleep(20);
    }
  });
  await Promise.all([...runs, vi.runAllTimersAsync()]);
  return ended;
}

it('the fast calls of a destination wait for only one slow call of another', async () => {
  const ended = await runSuspects({ report: [8000, 8000], mail: [10, 10, 10] });
  expect(ended).toEqual(['report', 'mail', 'mail', 'mail', 'report']);
});

it('a call that takes more than a minute loses its reservation', async () => {
  expect(await runSuspects({ report: [61_000], mail: [10] })).toEqual(['mail', 'report']);
});
