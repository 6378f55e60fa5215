import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { WakeUpNotifier, WakeUpPacer } from '../../../../libs/outbox/src/core/dispatch/wake-up/wake-up.js';
import { RecordingLogger } from '../../../support/bare-dispatcher.js';

describe('the wake-up notifications of a process', () => {
  let at: { readonly ms: number; readonly destinations: readonly string[] }[];
  let answer: () => Promise<void>;
  let logger: RecordingLogger;
  let notifier: WakeUpNotifier;
  beforeEach(() => {
    vi.useFakeTimers();
    at = [];
    answer = async () => undefined;
    logger = new RecordingLogger();
    const startedAt = performance.now();
    notifier = new WakeUpNotifier(
      {
        query: async (_, [, destinations]) => {
          at.push({ ms: Math.round(performance.now() - startedAt), destinations: destinations as string[] });
          await answer();
          return { rows: [] };
        },
      },
      'channel',
      logger,
    );
  });
  afterEach(() => void vi.useRealTimers());

  it('delay the shutdown only once if the database does not respond, unless there are new ones', async () => {
    answer = () => new Promise(() => undefined);
    const timeToStop = async () => {
      const startedAt = performance.now();
      await Promise.all([notifier.stop(), vi.runAllTimersAsync()]);
      return performance.now() - startedAt;
    };
    notifier.notify('a');
    expect([await timeToStop(), await timeToStop()]).toEqual([2000, 0]);
    notifier.notify('a');
    expect(await timeToStop()).toBe(2000);
  });

  it('are sent immediately after a quiet period, and merged into one during the next 5 ms', async () => {
    notifier.notify('a');
    expect(at).toEqual([{ ms: 0, destinations: ['a'] }]);
    await vi.advanceTimersByTimeAsync(1);
    for (const destination of ['b', 'a', 'b']) notifier.notify(destination);
    await vi.advanceTimersByTimeAsync(3);
    expect(at).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(1);
    expect(at.slice(1)).toEqual([{ ms: 5, destinations: ['b', 'a'] }]);
    await vi.advanceTimersByTimeAsync(100);
    notifier.notify('c');
    expect(at.slice(2)).toEqual([{ ms: 105, destinations: ['c'] }]);
  });

  it.each([
    { commitsPerMs: 0.2, atMost: 201, atLeast: 190 },
    { commitsPerMs: 1, atMost: 201, atLeast: 190 },
    { commitsPerMs: 10, atMost: 45, atLeast: 40 },
  ])('use at most $atMost statements a second at $commitsPerMs commits a millisecond', async (load) => {
    for (let commit = 0; commit < 1000 * load.commitsPerMs; commit += 1) {
      notifier.notify('a');
      await vi.advanceTimersByTimeAsync(1 / load.commitsPerMs);
    }
    expect(at.length).toBeGreaterThanOrEqual(load.atLeast);
    expect(at.length).toBeLessThanOrEqual(load.atMost);
  });

  it('are sent one at a time, so they use at most one connection', async () => {
    let arrive = (): void => undefined;
    answer = () =>
      new Promise((resolve) => {
        arrive = resolve;
      });
    notifier.notify('a');
    for (let ms = 0; ms < 100; ms += 1) {
      notifier.notify('b');
      await vi.advanceTimersByTimeAsync(1);
    }
    expect(at).toHaveLength(1);
    arrive();
    await vi.advanceTimersByTimeAsync(0);
    expect(at.slice(1)).toEqual([{ ms: 100, destinations: ['b'] }]);
    arrive();
    await vi.advanceTimersByTimeAsync(5);
  });

  it('log a failure only once until the next success, and block nothing', async () => {
    answer = () => Promise.reject(new Error('the database is away'));
    for (let count = 0; count < 10; count += 1) {
      notifier.notify('a');
      await vi.advanceTimersByTimeAsync(10);
    }
    expect(at).toHaveLength(10);
    expect(logger.lines).toHaveLength(1);
    expect(logger.lines[0]).toContain('wake-up not sent');
    answer = async () => undefined;
    notifier.notify('a');
    await vi.advanceTimersByTimeAsync(10);
    answer = () => Promise.reject(new Error('the database is away'));
    notifier.notify('a');
    await vi.advanceTimersByTimeAsync(10);
    expect(logger.lines).toHaveLength(2);
  });

  it('are flushed at shutdown, without waiting for an unresponsive database', async () => {
    notifier.notify('a');
    notifier.notify('b');
    await notifier.stop();
    expect(at.map(({ ms, destinations }) => [ms, destinations])).toEqual([
      [0, ['a']],
      [0, ['b']],
    ]);
    answer = () => new Promise(() => undefined);
    notifier.notify('c');
    const stopped = notifier.stop();
    await vi.advanceTimersByTimeAsync(2000);
    await stopped;
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('the pacing of wake-ups', () => {
  let looks: string[];
  let claimMs: number;
  let pacer: WakeUpPacer;
  beforeEach(() => {
    vi.useFakeTimers();
    looks = [];
    claimMs = 0;
    pacer = new WakeUpPacer(
      new Set(['a', 'b']),
      (destination) => looks.push(destination),
      () => claimMs,
    );
  });
  afterEach(() => {
    pacer.stop();
    expect(vi.getTimerCount()).toBe(0);
    vi.useRealTimers();
  });

  it('a wake-up polls its destination immediately, and again 5 ms later', () => {
    pacer.wake('a');
    expect(looks).toEqual(['a']);
    vi.advanceTimersByTime(4);
    expect(looks).toEqual(['a']);
    vi.advanceTimersByTime(1);
    expect(looks).toEqual(['a', 'a']);
    vi.advanceTimersByTime(1_000_000);
    expect(looks).toHaveLength(2);
  });

  it('wake-ups within 5 ms share one poll, and one more poll follows the last wake-up', () => {
    for (let ms = 0; ms < 1000; ms += 1) {
      pacer.wake('a');
      vi.advanceTimersByTime(1);
    }
    expect(looks).toHaveLength(201);
    vi.advanceTimersByTime(5);
    expect(looks).toHaveLength(202);
    vi.advanceTimersByTime(1000);
    expect(looks).toHaveLength(202);
  });

  it('frequent wake-ups are throttled, down to one poll every 25 ms', () => {
    for (let ms = 0; ms < 1000; ms += 1) {
      for (let count = 0; count < 10; count += 1) pacer.wake('a');
      vi.advanceTimersByTime(1);
    }
    expect(looks.length).toBeGreaterThanOrEqual(40);
    expect(looks.length).toBeLessThanOrEqual(43);
  });

  it.each([
    { tookMs: 1, gapMs: 5 },
    { tookMs: 4, gapMs: 12 },
    { tookMs: 30_000, gapMs: 25 },
  ])(
    'after a claim of $tookMs ms, five wake-ups that shared a poll delay the next by $gapMs ms',
    ({ tookMs, gapMs }) => {
      claimMs = tookMs;
      pacer.wake('a');
      for (let count = 0; count < 5; count += 1) pacer.wake('a');
      vi.advanceTimersByTime(5 + gapMs - 1);
      expect(looks).toHaveLength(2);
      vi.advanceTimersByTime(1);
      expect(looks).toHaveLength(3);
    },
  );

  it('slow claims delay no wake-up at 100 per second, and only the last has a follow-up poll', () => {
    claimMs = 8;
    for (let count = 0; count < 100; count += 1) {
      pacer.wake('a');
      expect(looks).toHaveLength(count + 1);
      vi.advanceTimersByTime(10);
    }
    vi.runAllTimers();
    expect(looks).toHaveLength(101);
  });

  it('a wake-up is not delayed by those of another destination', () => {
    pacer.wake('a');
    pacer.wake('b');
    expect(looks).toEqual(['a', 'b']);
  });

  it('a wake-up without a destination polls every destination', () => {
    pacer.wake(undefined);
    vi.advanceTimersByTime(5);
    expect(looks.toSorted()).toEqual(['a', 'a', 'b', 'b']);
  });

  it('a wake-up is ignored for an unknown destination, and after stop()', () => {
    pacer.wake('elsewhere');
    pacer.wake('a');
    pacer.stop();
    pacer.wake('b');
    vi.advanceTimersByTime(1000);
    expect(looks).toEqual(['a']);
  });
});
