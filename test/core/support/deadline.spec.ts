import { getEventListeners } from 'node:events';
import { describe, expect, it } from 'vitest';
import { resolvesWithin, within } from '../../../libs/outbox/src/core/support/deadline.js';

describe('resolvesWithin()', () => {
  it('keeps the process alive only until the work ends, and not at all with "ref: false"', async () => {
    const timers = () => process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
    const before = timers();
    const waits = [{}, { ref: false }].map((options) => resolvesWithin(60_000, Promise.resolve(), options));
    expect(timers() - before).toBe(1);
    expect(await Promise.all(waits)).toEqual([true, true]);
    expect(timers() - before).toBe(0);
  });
});

describe('within()', () => {
  it('ends all waits when their signal aborts, with one listener for all', async () => {
    const controller = new AbortController();
    const waits = [1, 2, 3].map(() => within(60_000, 'late', new Promise(() => undefined), controller.signal));
    expect(getEventListeners(controller.signal, 'abort')).toHaveLength(1);
    controller.abort();
    expect((await Promise.allSettled(waits)).map(({ status }) => status)).toEqual(Array(3).fill('rejected'));
  });
});
