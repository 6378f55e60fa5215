import { randomUUID } from 'node:crypto';
import { type ModuleRef, ModulesContainer } from '@nestjs/core';
import type { DispatcherOptions } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { resolveOptions } from '../../../../libs/outbox/src/core/config/resolved-options.js';
import { DispatchSchedule } from '../../../../libs/outbox/src/core/dispatch/schedule/dispatch-schedule.js';
import { captureLog } from '../../../support/capture-log.js';
import { type ClaimWatch, watchClaims } from '../../../support/claim-watch.js';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { noted, OrderNoted, type OutboxApp, startOutboxApp } from '../../../support/outbox-app.js';
import { SeededRandom } from '../../../support/seeded-random.js';
import { startTcpProxy, type TcpProxy } from '../../../support/tcp-proxy.js';

const LISTENING = /outbox-listen/;
/** Without ScheduleModule. */
const NO_SCHEDULER = { get: () => new ModulesContainer() } as unknown as ModuleRef;

function dispatcherOf(options: DispatcherOptions) {
  const transport = new MemoryTransport();
  return resolveOptions({ destinations: { memory: { transport } }, routes: [], dispatcher: options }).dispatcher;
}

describe('the poll interval', () => {
  it.each<[string, DispatcherOptions, number, number]>([
    ['is 5 s while wake-ups arrive, and 1 s while they do not', {}, 5000, 1000],
    ['is 1 s without wake-ups', { wakeUp: false }, 1000, 1000],
    ['is the configured value, whether or not wake-ups arrive', { pollIntervalMs: 300 }, 300, 300],
    ['is the configured value when wake-ups are disabled', { pollIntervalMs: 30_000, wakeUp: false }, 30_000, 30_000],
  ])('%s', (_, options, withWakeUps, without) => {
    const { pollIntervalMs, pollIntervalWithoutWakeUpMs } = dispatcherOf(options);
    expect([pollIntervalMs, pollIntervalWithoutWakeUpMs]).toEqual([withWakeUps, without]);
  });
});

describe('the fallback poll', () => {
  const schedules: DispatchSchedule[] = [];
  beforeEach(() => void vi.useFakeTimers());
  afterEach(async () => {
    await Promise.all(schedules.splice(0).map((schedule) => schedule.stop()));
    expect(vi.getTimerCount()).toBe(0);
    vi.useRealTimers();
  });

  const start = async (seed: number, options: DispatcherOptions = {}) => {
    const random = new SeededRandom(seed);
    const ticks: number[] = [];
    const startedAt = Date.now();
    const schedule = new DispatchSchedule('test', dispatcherOf(options), NO_SCHEDULER, () => random.next());
    schedules.push(schedule);
    await schedule.start(() => ticks.push(Date.now() - startedAt));
    const waits = (): number[] => ticks.slice(1).map((tick, index) => tick - (ticks[index] ?? 0));
    return { schedule, ticks, waits };
  };

  it('waits at least three quarters of the interval, and at most the whole interval', async () => {
    const { ticks, waits } = await start(1, { wakeUp: false });
    vi.advanceTimersByTime(1_000_000);
    expect(ticks[0]).toBeLessThanOrEqual(1000);
    expect(Math.min(...waits())).toBeGreaterThanOrEqual(749);
    expect(Math.min(...waits())).toBeLessThan(760);
    expect(Math.max(...waits())).toBeLessThanOrEqual(1000);
    expect(Math.max(...waits())).toBeGreaterThan(990);
  });

  it('is staggered across instances that start, or stop receiving wake-ups, at the same moment', async () => {
    const all = await Promise.all(Array.from({ length: 20 }, (_, index) => start(index)));
    for (const { schedule } of all) schedule.relyOnWakeUps(true);
    vi.advanceTimersByTime(60_000);
    const together = (from: number, width: number): number =>
      Math.max(
        ...Array.from({ length: Math.ceil(width / 50) }, (_, index) => from + index * 50).map(
          (begin) => all.filter(({ ticks }) => ticks.some((tick) => tick >= begin && tick < begin + 50)).length,
        ),
      );
    expect(together(0, 5000)).toBeLessThan(5);
    for (const { schedule } of all) schedule.relyOnWakeUps(false);
    vi.advanceTimersByTime(10_000);
    expect(together(60_000, 1000)).toBeLessThan(7);
  });

  it('runs every five seconds while wake-ups arrive, and every second before and after', async () => {
    const { schedule, ticks } = await start(1);
    const in100s = (): number => {
      ticks.splice(0);
      vi.advanceTimersByTime(100_000);
      return ticks.length;
    };
    expect(in100s()).toBeGreaterThanOrEqual(99);
    schedule.relyOnWakeUps(true);
    expect(in100s()).toBeLessThan(30);
    expect(ticks.length).toBeGreaterThanOrEqual(19);
    schedule.relyOnWakeUps(false);
    expect(in100s()).toBeGreaterThanOrEqual(99);
  });

  it('does not run after it is stopped, even if the wake-up state changes', async () => {
    const { schedule, ticks } = await start(1);
    await schedule.stop();
    schedule.relyOnWakeUps(true);
    vi.advanceTimersByTime(100_000);
    expect(ticks).toEqual([]);
  });
});

describe('a dispatcher at its defaults', () => {
  let database: TestDatabase;
  let proxy: TcpProxy;
  let watch: ClaimWatch;
  let app: OutboxApp | undefined;
  beforeEach(async () => {
    database = await createMigratedDatabase();
    proxy = await startTcpProxy(database.url);
    watch = watchClaims();
  });
  afterEach(async () => {
    await app?.close();
    watch.stop();
    await proxy.close();
    await database.drop();
  });

  it('polls 100 idle destinations without running a claim for each, and still finds a new event', async () => {
    const transport = new MemoryTransport();
    const names = Array.from({ length: 100 }, (_, index) => `idle-${index}`);
    const outbox = {
      destinations: Object.fromEntries(names.map((name) => [name, { transport }])),
      routes: [{ events: [OrderNoted], to: ['idle-57'] }],
    };
    app = await startOutboxApp({
      database,
      outbox: { ...outbox, dispatcher: { schedule: 'loop', wakeUp: false, pollIntervalMs: 20 } },
    });
    await eventually(async () => {
      const { claims, polls } = watch;
      await eventually(() => expect(watch.polls).toBeGreaterThan(polls + 5));
      expect(claims).toBeGreaterThanOrEqual(names.length);
      expect(watch.claims).toBe(claims);
    });
    const emitter = await startOutboxApp({ database, outbox: { ...outbox, dispatcher: { enabled: false } } });
    await emitter.outbox.transaction(() => emitter.outbox.emit(noted(randomUUID())));
    await transport.waitForCount(1, 10_000);
    await emitter.close();
  });

  it('polls every second while it cannot listen, and less often when it can', async () => {
    // The cast reaches a private method.
    const scheduled = vi.spyOn(DispatchSchedule.prototype as unknown as { tickAfter(ms: number): void }, 'tickAfter');
    const said = captureLog('log');
    onTestFinished(() => void vi.restoreAllMocks());
    /** The delay that the next tick asks for. A busy machine changes the observed time between two polls, but not this. */
    const nextDelayMs = async (): Promise<number | undefined> => {
      const { polls } = watch;
      scheduled.mockClear();
      await eventually(() => expect(scheduled).toHaveBeenCalled());
      await eventually(() => expect(watch.polls).toBeGreaterThan(polls));
      return scheduled.mock.lastCall?.[0];
    };

    proxy.refuse(LISTENING);
    app = await startOutboxApp({
      database: { ...database, url: proxy.through(database.url) },
      outbox: { dispatcher: { schedule: 'loop' } },
    });
    expect(await nextDelayMs()).toBeLessThanOrEqual(1000);

    proxy.refuse(undefined);
    await eventually(() => expect(said).toContainEqual('wake-up connection restored'));
    await eventually(async () => expect(await nextDelayMs()).toBeGreaterThan(3000));
  });
});
