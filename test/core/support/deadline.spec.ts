import { AsyncLocalStorage } from 'node:async_hooks';
import { getEventListeners } from 'node:events';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { Deadline, within } from '../../../libs/outbox/src/core/support/deadline.js';

afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

describe('a deadline', () => {
  beforeEach(() => void vi.useFakeTimers());

  it.each([0, 1, 499, 500, 501, 600, 30_000])(
    'of %i ms is reached at that time, wherever it starts in a group',
    (ms) => {
      const waited: number[] = [];
      for (let started = 0; started < 40; started++) {
        const startedAt = performance.now();
        new Deadline(ms, () => waited.push(performance.now() - startedAt));
        vi.advanceTimersByTime(17);
      }
      vi.runAllTimers();
      expect(waited).toEqual(Array(40).fill(ms));
    },
  );

  it.each([0, 499, 500, 999])('is not reached if it is canceled after %i ms', (afterMs) => {
    const [canceled, kept] = [vi.fn(), vi.fn()];
    const deadline = new Deadline(1000, canceled);
    new Deadline(1000, kept);
    vi.advanceTimersByTime(afterMs);
    deadline.cancel();
    vi.runAllTimers();
    expect([canceled.mock.calls.length, kept.mock.calls.length]).toEqual([0, 1]);
  });

  it('shares one timer with those that start at about the same time', () => {
    for (let count = 0; count < 100; count++) new Deadline(30_000, () => undefined);
    expect(vi.getTimerCount()).toBe(1);
  });
});

describe('a deadline with real timers', () => {
  it('is reached after fake timers have been removed', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    new Deadline(1000, () => undefined);
    vi.useRealTimers();
    await expect(new Promise((resolve) => new Deadline(501, () => resolve('reached')))).resolves.toBe('reached');
  });

  it('does not run in the context of the request that started its group', async () => {
    const request = new AsyncLocalStorage<string>();
    vi.useFakeTimers();
    new Deadline(1000, () => undefined); // ends the open group
    vi.useRealTimers();
    request.run('first', () => new Deadline(1000, () => undefined).cancel());
    const seen = await new Promise((resolve) => new Deadline(501, () => resolve(request.getStore())));
    expect(seen).toBeUndefined();
  });

  it('keeps the process alive only while one that asks for it is pending', () => {
    const timers = () => process.getActiveResourcesInfo().filter((type) => type === 'Timeout').length;
    const before = timers();
    const deadlines = [false, true, true].map((ref) => new Deadline(1000, () => undefined, ref));
    const counts = deadlines.toReversed().map((deadline) => {
      deadline.cancel();
      deadline.cancel();
      return timers() - before;
    });
    expect(counts).toEqual([1, 0, 0]);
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
