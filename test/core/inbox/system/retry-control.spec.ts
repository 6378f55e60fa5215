import { once } from 'node:events';
import { applyDecorators, Controller, Post, type Type } from '@nestjs/common';
import { ClientProxyFactory, EventPattern, MessagePattern, Transport as NestTransport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import {
  type HandlerAttempt,
  Inbox,
  InboxAttempt,
  NonRetryableError,
  OnOutboxEvent,
  ParkedMessageService,
  RetryLaterError,
  type Transport,
} from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { describe, expect, it, onTestFinished } from 'vitest';
import { abandon } from '../../../../libs/outbox/src/core/support/abandonment.js';
import { startInboxMicroservice } from '../../../brokers/shared/inbox-service.js';
import { closedAfterTest, PATIENT } from '../../../brokers/shared/server-harness.js';
import { outgoingEvent, publishOne } from '../../transport/transport-events.js';
import { OrderPlaced, type Platform, SECRET, startInboxApp } from '../inbox-app.js';
import { JETSTREAM, RABBITMQ, REDIS } from '../order/brokers.js';
import { openLedger, publish } from '../order/ledger.js';

let work: (attempt: HandlerAttempt) => unknown;

function controllerWith(...decorators: MethodDecorator[]): Type {
  @Controller()
  class Handlers {
    @applyDecorators(...decorators)
    async handle(@InboxAttempt() attempt: HandlerAttempt): Promise<void> {
      await work(attempt);
    }
  }
  return Handlers;
}

async function overHttp(platform: Platform): Promise<Transport> {
  const controllers = [controllerWith(Post(), Inbox('shipping'))];
  const { url } = closedAfterTest(await startInboxApp({ platform, controllers }));
  return closedAfterTest(new HttpTransport({ url, secret: SECRET, requireInbox: false }));
}

async function inProcess(): Promise<Transport> {
  const controllers = [controllerWith(OnOutboxEvent('shipping', OrderPlaced))];
  const { app } = closedAfterTest(await startInboxApp({ controllers }));
  const transport = new InProcessTransport();
  transport.attach({ destination: 'shipping', types: [], findAll: (token) => [app.get(token)] });
  return transport;
}

async function overRequests(): Promise<Transport> {
  const options = { transport: NestTransport.TCP, options: { port: await findFreePort() } } as const;
  closedAfterTest(
    await startInboxMicroservice(options, {}, [controllerWith(MessagePattern('order.placed'), Inbox('shipping'))]),
  );
  const client = ClientProxyFactory.create(options);
  onTestFinished(() => client.close());
  return new ClientProxyTransport({ client, method: 'send' });
}

const COUNTING_SENDERS = [
  { name: 'Express', open: () => overHttp('express') },
  { name: 'Fastify', open: () => overHttp('fastify') },
  { name: 'NodeAdapter', open: () => overHttp('node') },
  { name: 'in-process', open: inProcess },
];

describe('retry control when the sender retries', () => {
  it.each([...COUNTING_SENDERS, { name: '@MessagePattern', open: overRequests }])(
    '$name: RetryLaterError defers the event, NonRetryableError makes it a dead letter, and neither is recorded',
    async ({ open }) => {
      const transport = await open();
      const event = outgoingEvent();
      work = () => Promise.reject(new RetryLaterError('not yet', 250));
      expect(await publishOne(transport, event)).toMatchObject({ kind: 'defer', delayMs: 250 });
      work = () => Promise.reject(new NonRetryableError('never'));
      expect(await publishOne(transport, event)).toMatchObject({ kind: 'dead' });
      work = () => undefined;
      expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    },
  );

  it.each(COUNTING_SENDERS)(
    '$name: the handler gets the attempt number, and its signal aborts when the sender stops waiting',
    async ({ open }) => {
      const sender = new AbortController();
      const seen: unknown[] = [];
      work = async ({ number, signal }) => {
        seen.push(number, signal.aborted);
        await Promise.all([once(signal, 'abort'), sender.abort(), abandon(sender.signal)]);
        seen.push(signal.aborted);
      };
      await publishOne(await open(), outgoingEvent({}, 3), sender.signal);
      await expect.poll(() => seen, PATIENT).toEqual([3, false, true]);
    },
  );
});

for (const broker of [RABBITMQ, REDIS, JETSTREAM]) {
  describe.skipIf(broker.mayLack)(`retry control over ${broker.name}`, () => {
    it('a deferral spends no attempt, and NonRetryableError parks at once', async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const errors = [
        new Error('failed'),
        ...Array(25).fill(new RetryLaterError('not yet', 1)),
        new NonRetryableError('never'),
      ];
      const reported: unknown[] = [];
      const numbers: unknown[] = [];
      const service = await ledger.start(queue.consumer(), {
        inbox: { parkAfter: 3, hooks: { onParked: ({ error }) => Promise.reject(reported.push(error)) } },
        work: (_, { number }) => Promise.reject(errors[numbers.push(number) - 1]),
      });
      await publish(queue, 'a');
      await expect
        .poll(() => service.get(ParkedMessageService).list(), PATIENT)
        .toMatchObject([{ error: expect.stringContaining('never') }]);
      expect(numbers).toEqual([1, ...Array(26).fill(2)]);
      await expect.poll(() => reported, PATIENT).toHaveLength(1);
      expect(reported[0]).toBe(errors.at(-1));
    });

    it('other messages run during a deferral, and closing aborts the signal of a running handler', async () => {
      const [queue, ledger] = [await broker.open(), await openLedger()];
      const signals: AbortSignal[] = [];
      const service = await ledger.start(queue.consumer(), {
        inbox: { shutdownGraceMs: 10 },
        async work(step, { signal }) {
          if (step === 'a') throw new RetryLaterError('not yet', 3_600_000);
          if (step === 'b') return;
          signals.push(signal);
          await once(signal, 'abort');
        },
      });
      await publish(queue, 'a', 'b');
      await expect.poll(ledger.effects, PATIENT).toEqual(['b']);
      await publish(queue, 'c');
      await expect.poll(() => signals[0]?.aborted, PATIENT).toBe(false);
      await service.close();
      await expect.poll(() => signals[0]?.aborted).toBe(true);
    });
  });
}

describe('RetryLaterError', () => {
  it.skipIf(REDIS.mayLack)('parks a broker message after maxDeferAgeMs', async () => {
    const [queue, ledger] = [await REDIS.open(), await openLedger()];
    const service = await ledger.start(queue.consumer(), {
      inbox: { maxDeferAgeMs: 100 },
      work: () => Promise.reject(new RetryLaterError('not yet', 3_600_000)),
    });
    await publish(queue, 'a');
    await expect.poll(() => service.get(ParkedMessageService).list(), PATIENT).toMatchObject([{ attempts: 0 }]);
  });

  it.skipIf(REDIS.mayLack)(
    "does not block the next message while one of a message's two handlers is still deferred",
    async () => {
      const queue = await REDIS.open();
      const delays = [300, 3_600_000];
      let succeeded = 0;
      work = () => {
        const delayMs = delays.shift();
        if (delayMs !== undefined) throw new RetryLaterError('not yet', delayMs);
        succeeded += 1;
      };
      const controllers = ['one', 'two'].map((name) =>
        controllerWith(EventPattern<string>('order.placed'), Inbox(name)),
      );
      closedAfterTest(await startInboxMicroservice(queue.consumer(), {}, controllers));
      await publish(queue, 'a');
      await expect.poll(() => succeeded, PATIENT).toBe(1);
      await publish(queue, 'b');
      await expect.poll(() => succeeded, PATIENT).toBe(3);
    },
  );

  it('bounds its delay, and rejects one that is not a number', () => {
    expect([-5, 1.2, 1e15].map((ms) => new RetryLaterError('', ms).delayMs)).toEqual([1, 2, 2 ** 31 - 1]);
    expect(() => new RetryLaterError('', Number.NaN)).toThrow('"delayMs" is NaN');
  });
});
