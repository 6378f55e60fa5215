import { AsyncResource } from 'node:async_hooks';
import { Injectable } from '@nestjs/common';
import { InboxTransaction, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource, type EntityManager } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { ListenerSlots } from '../../../libs/outbox/src/core/listeners/listener-slots.js';
import { eventually } from '../../support/eventually.js';
import { ItemSold, type Setup, sell, useApplications } from './listener-app.js';
import { automatic, type RecordingListener, recordingListener } from './recording-listener.js';

const runningOf = (listeners: RecordingListener[]): number => listeners.reduce((sum, one) => sum + one.running, 0);

describe('with a pool of 10 connections', () => {
  const { start } = useApplications();

  async function startBlocked(count: number, setup: Setup = {}) {
    const slow = Array.from({ length: count }, (_, index) => recordingListener(`slow-${index}`));
    const releases = slow.map((listener) => listener.block());
    const providers = [...slow.map(({ provider }) => provider), ...(setup.providers ?? [])];
    const app = await start({ outbox: automatic({ publishTimeoutMs: 25_000 }), ...setup, providers });
    const release = (): void => {
      for (const one of releases) one();
    };
    return { app, slow, release };
  }

  it.each([2, 4])('a listener does not wait for the slow calls of %i other listeners', async (count) => {
    const quick = recordingListener('quick');
    const { app, slow, release } = await startBlocked(count, { providers: [quick.provider] });
    await sell(app, 8);
    const drained = drain(app, { timeoutMs: 25_000 });
    await eventually(() => {
      expect(quick.calls).toHaveLength(8);
      expect(slow.filter(({ running }) => running === 0)).toEqual([]);
    });
    release();
    expect(await drained).toMatchObject({ delivered: 8 * (count + 1), left: [] });
  });

  it('slow listeners leave one connection for the application', async () => {
    const { app, slow, release } = await startBlocked(11);
    await sell(app);
    const drained = drain(app, { timeoutMs: 25_000 });
    await eventually(() => expect(runningOf(slow)).toBe(9));
    expect(await app.get(DataSource).query('select 1 as one')).toEqual([{ one: 1 }]);
    expect(runningOf(slow)).toBe(9);
    release();
    expect(await drained).toMatchObject({ delivered: 11, left: [] });
  });

  it('an explicit listenerConcurrency is not exceeded, even by slow calls', async () => {
    const { app, slow } = await startBlocked(4, { inbox: { listenerConcurrency: 2 } });
    let mostAtOnce = 0;
    for (const listener of slow) {
      listener.work = async () => {
        mostAtOnce = Math.max(mostAtOnce, runningOf(slow));
        await app.get(DataSource).query('select pg_sleep(0.2)');
      };
    }
    await sell(app);
    expect(await drain(app)).toMatchObject({ delivered: 4, left: [] });
    expect(mostAtOnce).toBeLessThanOrEqual(2);
  });
});

describe('ListenerSlots', () => {
  beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'performance', 'hrtime'] }));
  afterEach(() => void vi.useRealTimers());

  /** Requests one slot for each letter, which is the name of its consumer. */
  function request(limit: number, ceiling: number, consumers: string) {
    const slots = new ListenerSlots({ limit, ceiling });
    slots.shareAmong(new Set(consumers).size);
    let started = '';
    const requests = [...consumers].map((consumer) => {
      const abort = new AbortController();
      const slot = slots.acquire(consumer, abort.signal);
      void slot.then((release) => {
        if (release !== undefined) started += consumer;
      });
      return { slot, abort };
    });
    return { requests, startedAfter: (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => started) };
  }

  it('gives one extra slot to each consumer that has no running call, once the running calls are slow', async () => {
    const { startedAfter } = request(3, 6, 'aaabbccd');
    expect(await startedAfter(10)).toBe('aab');
    expect(await startedAfter(1000)).toBe('aabcd');
  });

  it('gives a consumer extra slots up to an equal share, even if its own running call is slow', async () => {
    const { startedAfter } = request(5, 9, 'aaaaabcccc');
    expect(await startedAfter(1000)).toBe('aaaabccc');
  });

  it('never exceeds the maximum number of slots, and gives a freed slot to the next waiting request', async () => {
    const { requests, startedAfter } = request(2, 3, 'abcde');
    expect(await startedAfter(1000)).toBe('abc');
    (await requests[0]?.slot)?.();
    expect(await startedAfter(1000)).toBe('abcd');
  });

  it('gives no extra slot to a request that was aborted', async () => {
    const { requests, startedAfter } = request(1, 2, 'abc');
    requests[1]?.abort.abort();
    expect(await startedAfter(1000)).toBe('ac');
  });

  it('ends the wait of a request that is aborted while no slot is free', async () => {
    const { requests } = request(1, 1, 'ab');
    requests[1]?.abort.abort();
    expect(await Promise.race([requests[1]?.slot, vi.advanceTimersByTimeAsync(1).then(() => 'waits')])).toBeUndefined();
  });
});

describe('the warning about an idle transaction', () => {
  const { start, logs } = useApplications();
  afterEach(() => void vi.useRealTimers());

  /** Fires the timers that are due in that time, outside the listener's context. */
  const passSeconds = AsyncResource.bind((seconds: number) => void vi.advanceTimersByTime(seconds * 1000));

  async function warningsAfter(work: (manager: EntityManager) => unknown, events = 1): Promise<string[]> {
    @Injectable()
    class Invoices {
      @OnOutboxEvent('invoices', ItemSold, { concurrency: 1, batchesInFlight: 1 })
      async onSold(@InboxTransaction() manager: EntityManager): Promise<void> {
        await work(manager);
      }
    }
    const app = await start({ outbox: automatic(), providers: [Invoices] });
    await sell(app, events);
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'], shouldAdvanceTime: true });
    expect(await drain(app, { timeoutMs: 60_000 })).toMatchObject({ delivered: events, left: [] });
    passSeconds(5);
    return logs.filter((line) => line.includes('idle'));
  }

  it('appears once, and names the listener and the option', async () => {
    const warnings = await warningsAfter((manager) => manager.query('select 1').then(() => passSeconds(5)), 3);
    expect(warnings).toEqual([expect.stringMatching(/^Invoices\.onSold .*"transaction: false"/)]);
  });

  it('does not appear for a short pause', async () => {
    expect(await warningsAfter(() => passSeconds(2), 3)).toEqual([]);
  });

  it('does not appear for a listener that keeps sending statements', async () => {
    const warnings = await warningsAfter(async (manager) => {
      for (let second = 0; second < 6; second++) await manager.query('select 1').then(() => passSeconds(1));
    });
    expect(warnings).toEqual([]);
  });

  it('does not appear during one long statement', async () => {
    const warnings = await warningsAfter(async (manager) => {
      const statement = manager.query('select 1');
      passSeconds(6);
      await statement;
    });
    expect(warnings).toEqual([]);
  });

  it('does not appear for a listener without a transaction', async () => {
    const mail = recordingListener('mail', { transaction: false });
    mail.work = () => passSeconds(6);
    const app = await start({ outbox: automatic(), providers: [mail.provider] });
    await sell(app);
    vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'], shouldAdvanceTime: true });
    expect(await drain(app)).toMatchObject({ delivered: 1 });
    expect(logs.filter((line) => line.includes('idle'))).toEqual([]);
  });
});
