import { setImmediate as nextTurn } from 'node:timers/promises';
import { Controller } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import {
  CloudEventDeserializer,
  Inbox,
  InboxEnvelope,
  InboxModule,
  type ReceivedEvent,
  RetryLaterError,
} from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { FailedMessageStore } from '../../../libs/outbox/src/brokers/shared/parking/failed-message-store.js';
import { SharedCrashState, SharedLock } from '../../../libs/outbox/src/brokers/shared/shared-crash-state.js';
import { inboxImports } from '../../core/inbox/inbox-app.js';
import { rabbitmq } from '../../support/brokers.js';
import { createMigratedDatabase } from '../../support/database.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { closedAfterTest, PATIENT } from './server-harness.js';

const SECOND = getDataSourceToken('second');

async function openSystem() {
  const [database, second] = [await createMigratedDatabase(), await createMigratedDatabase()];
  onTestFinished(async () => void (await Promise.all([database.drop(), second.drop()])));
  const queueOptions = { durable: false };
  const { name, channel } = closedAfterTest(await openRabbitmqQueue(queueOptions));
  const send = (id: string, type = 'first') =>
    channel.sendToQueue(name, Buffer.from(JSON.stringify({ specversion: '1.0', source: '/shop', id, type, data: {} })));
  const marks = async () => {
    const sql = "select attempts from processed_events_failed where message_id like 'running:%'";
    return (await database.query<{ attempts: number }>(sql)).map(({ attempts }) => attempts);
  };

  async function start(handle: (id: string) => unknown) {
    @Controller()
    class Handlers {
      @EventPattern<string>('first')
      @Inbox('first', { ordered: 'arrival-per-process' })
      first(@InboxEnvelope() { id }: ReceivedEvent) {
        return handle(id);
      }

      @EventPattern<string>('second')
      @Inbox('second', { dataSource: SECOND, ordered: 'arrival-per-process' })
      second(@InboxEnvelope() { id }: ReceivedEvent) {
        return handle(id);
      }
    }
    const imports = [
      ...(inboxImports(database, { inbox: { shutdownGraceMs: 50 } }) ?? []),
      TypeOrmModule.forRoot({ name: 'second', type: 'postgres', url: second.url }),
      InboxModule.forRoot({ dataSource: SECOND }),
    ];
    const module = await Test.createTestingModule({ imports, controllers: [Handlers] }).compile();
    const deserializer = new CloudEventDeserializer();
    const options = { urls: [rabbitmq.url], queue: name, queueOptions, noAck: false, prefetchCount: 10, deserializer };
    const service = module.createNestMicroservice({ transport: Transport.RMQ, options, logger: false });
    onTestFinished(() => service.close());
    await service.listen();
    return service;
  }

  /** Publishes messages that the broker has already delivered once. */
  async function sendRedelivered(...ids: string[]) {
    for (const id of ids) send(id);
    for (const _ of ids) await vi.waitUntil(() => channel.get(name), PATIENT);
    channel.nackAll(true);
    await vi.waitUntil(async () => (await channel.checkQueue(name)).messageCount === ids.length, PATIENT);
  }

  /** Leaves the mark that a process would leave if it died in the handler of this message. */
  async function sendAfterCrash(id: string) {
    await sendRedelivered(id);
    const gate = closedGate();
    const service = await start(() => gate.opened.then(() => Promise.reject(new Error('closed'))));
    await expect.poll(marks, PATIENT).toEqual([1]);
    await database.query('create table left_behind as table processed_events_failed');
    await service.close();
    gate.open();
    await database.query('insert into processed_events_failed overriding system value table left_behind');
  }

  return { database, send, sendRedelivered, sendAfterCrash, marks, start };
}

function closedGate() {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  onTestFinished(open);
  return { opened, open };
}

describe.skipIf(rabbitmq.mayLack)('the crash marker of a redelivered message', () => {
  it('a mark that an outage has left behind is removed when the message is accepted', async () => {
    const { database, sendRedelivered, marks, start } = await openSystem();
    const removals = vi.spyOn(FailedMessageStore.prototype, 'forget');
    onTestFinished(() => removals.mockRestore());
    await sendRedelivered('a');
    await start(vi.fn().mockImplementationOnce(() => shutOut(database)));
    await vi.waitUntil(() => removals.mock.settledResults.some(({ type }) => type === 'rejected'), PATIENT);
    await letInAgain(database);
    await expect.poll(() => database.query('select from processed_events'), PATIENT).toHaveLength(1);
    await expect.poll(marks, PATIENT).toEqual([]);
  });

  it('is removed by a graceful shutdown, although its handler has not finished', async () => {
    const { sendRedelivered, start, marks } = await openSystem();
    await sendRedelivered('slow');
    const gate = closedGate();
    const service = await start(() => gate.opened);
    await expect.poll(marks, PATIENT).toEqual([1]);
    await service.close();
    expect(await marks()).toEqual([]);
  });

  it('does not make a duplicate in the same process count as a crash', async () => {
    const { sendRedelivered, send, start, marks } = await openSystem();
    await sendRedelivered('stuck', 'stuck');
    const [gate, handled] = [closedGate(), [] as string[]];
    await start((id) => (id === 'stuck' ? gate.opened : handled.push(id)));
    await expect.poll(marks, PATIENT).toEqual([1]);
    send('next');
    await expect.poll(() => handled, PATIENT).toEqual(['next']);
    expect(await marks()).toEqual([1]);
    gate.open();
  });

  it('still counts an earlier crash during each retry, and is removed when the message is acknowledged', async () => {
    const { sendAfterCrash, start, marks } = await openSystem();
    await sendAfterCrash('deferring');
    const seen: number[][] = [];
    await start(async () => {
      if (seen.push(await marks()) < 3) throw new RetryLaterError('not yet', 5);
    });
    await expect.poll(() => seen, PATIENT).toEqual([[2], [2], [2]]);
    await expect.poll(marks, PATIENT).toEqual([]);
  });

  it('makes the messages of another inbox wait while a message suspected of a crash is processed', async () => {
    const { sendAfterCrash, send, start } = await openSystem();
    await sendAfterCrash('suspect');
    const acquire = vi.spyOn(SharedLock.prototype, 'acquire');
    onTestFinished(() => acquire.mockRestore());
    const [gate, steps] = [closedGate(), [] as string[]];
    await start(async (id) => {
      steps.push(`${id} starts`);
      if (id === 'suspect') await gate.opened;
    });
    await expect.poll(() => steps, PATIENT).toEqual(['suspect starts']);
    send('other', 'second');
    await expect.poll(() => acquire.mock.calls, PATIENT).toEqual([['exclusive'], ['shared']]);
    expect(acquire.mock.contexts[1]).toBe(acquire.mock.contexts[0]);
    expect(steps).toEqual(['suspect starts']);
    gate.open();
    await expect.poll(() => steps, PATIENT).toEqual(['suspect starts', 'other starts']);
  });
});

describe('with a simulated clock', () => {
  function useFakeClock() {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
  }

  it('a stuck handler blocks other requests for the SharedLock for at most 30 seconds', async () => {
    useFakeClock();
    const [lock, granted] = [new SharedLock(), [] as string[]];
    const releaseStuck = await lock.acquire('shared');
    void lock.acquire('exclusive').then(() => granted.push('exclusive'));
    void lock.acquire('shared').then(() => granted.push('shared'));
    await vi.advanceTimersByTimeAsync(29_000);
    expect(granted).toEqual([]);
    await vi.advanceTimersByTimeAsync(1000);
    releaseStuck();
    await nextTurn();
    expect(granted).toEqual(['exclusive']);
  });

  it('SharedCrashState.hasSeenCrash becomes false one minute after a crash', () => {
    useFakeClock();
    const state = new SharedCrashState();
    state.noteCrash();
    vi.advanceTimersByTime(59_000);
    expect(state.hasSeenCrash).toBe(true);
    vi.advanceTimersByTime(1000);
    expect(state.hasSeenCrash).toBe(false);
  });
});
