import { AsyncLocalStorage, createHook } from 'node:async_hooks';
import { getEventListeners } from 'node:events';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Deadline, within } from '../../../libs/outbox/src/core/support/deadline.js';

afterEach(() => void vi.useRealTimers());

/** Resolves with the time that has passed. */
function reach(ms: number): Promise<number> {
  const startedAt = performance.now();
  return new Promise((resolve) => new Deadline(ms, () => resolve(performance.now() - startedAt)));
}

describe('a deadline', () => {
  it('is not reached early, whether it is shorter or longer than the shared timer', async () => {
    const durations = [1, 500, 501, 900];
    const waited = await Promise.all(durations.map(reach));
    // Node rounds the start of a timer down, and reads the clock once for each iteration of the event loop.
    expect(waited.map((ms, index) => ms > (durations[index] ?? 0) - 50)).toEqual([true, true, true, true]);
  });

  it('is not reached if it is canceled before or after it has got its own timer', async () => {
    const onReached = vi.fn();
    new Deadline(700, onReached).cancel();
    const late = new Deadline(700, onReached);
    await reach(501);
    late.cancel();
    await reach(501);
    expect(onReached).not.toHaveBeenCalled();
  });

  it('shares a timer with those that start at about the same time', () => {
    let timers = 0;
    const hook = createHook({ init: (_, type) => void (type === 'Timeout' && timers++) }).enable();
    for (let count = 0; count < 100; count++) new Deadline(30_000, () => undefined).cancel();
    hook.disable();
    expect(timers).toBeLessThan(10);
  });

  it('calls back in the context that created it', async () => {
    const request = new AsyncLocalStorage<string>();
    const seen = () => new Promise((resolve) => new Deadline(501, () => resolve(request.getStore())));
    const all = [request.run('first', seen), request.run('second', seen), seen()];
    expect(await Promise.all(all)).toEqual(['first', 'second', undefined]);
  });

  it('is an ordinary timer under fake timers', () => {
    vi.useFakeTimers();
    new Deadline(30_000, () => undefined).cancel();
    expect(vi.getTimerCount()).toBe(0);
    const onReached = vi.fn();
    new Deadline(30_000, onReached);
    vi.runOnlyPendingTimers();
    expect(onReached).toHaveBeenCalledOnce();
  });

  it('ignores fake timers that are installed after its start', async () => {
    const onReached = vi.fn();
    const deadline = new Deadline(30_000, onReached);
    const later = reach(600);
    vi.useFakeTimers();
    vi.advanceTimersByTime(3_600_000);
    await later;
    vi.runAllTimers();
    vi.useRealTimers();
    deadline.cancel();
    expect(onReached).not.toHaveBeenCalled();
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
