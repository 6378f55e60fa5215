import { AsyncResource } from 'node:async_hooks';
import { once } from 'node:events';
import { Controller, type Type, UseInterceptors } from '@nestjs/common';
import { ClientProxyFactory, MessagePattern, Transport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import { type HandlerAttempt, Inbox, InboxAttempt, RetryLaterError } from 'nestjs-transactional-outbox';
import { retry } from 'rxjs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { InboxShutdown } from '../../../libs/outbox/src/core/inbox/inbox-shutdown.js';
import { nats, redis } from '../../support/brokers.js';
import { gate } from '../../support/gate.js';
import { controller, inboxController, on, publish, startConsumer } from './consumer.js';
import { openJetStream, openRedis } from './queues.js';

it.skipIf(redis.mayLack).each([
  ['has committed', 1, () => undefined],
  ['is retrying', 3, () => Promise.reject(new RetryLaterError('not yet', 10))],
])(
  'a shutdown aborts a handler without the inbox, although the inbox handler of its message %s',
  async (_, runs, work) => {
    const queue = await openRedis();
    const [shipping, metrics] = [
      inboxController('shipping', on('order.placed')),
      controller('Metrics', on('order.placed')),
    ];
    const ended = gate();
    let signal: AbortSignal | undefined;
    shipping.work.mockImplementation(work);
    metrics.work.mockImplementation((context) => {
      signal = context.signal;
      return ended.opened;
    });
    const { app } = await startConsumer(queue.consumer(), [shipping, metrics], { shutdownGraceMs: 10 });
    onTestFinished(ended.open);
    await publish(queue);
    await expect.poll(() => shipping.work.mock.calls.length).toBeGreaterThanOrEqual(runs);
    if (runs === 1) await expect.poll(queue.remaining).toBe(0);
    await app.get(InboxShutdown).stop();
    await expect.poll(() => signal?.aborted).toBe(true);
  },
);

it('a shutdown aborts the second run of a request that an interceptor of the class retries', async () => {
  const signals: AbortSignal[] = [];
  const ended = gate();
  @Controller()
  @UseInterceptors({ intercept: (_, next) => next.handle().pipe(retry(1)) })
  class Shipping {
    @MessagePattern('order.placed')
    @Inbox('shipping')
    async onOrder(@InboxAttempt() { signal }: HandlerAttempt) {
      if (signals.push(signal) === 1) throw new Error('the carrier is down');
      await Promise.race([once(signal, 'abort'), ended.opened]);
    }
  }
  const tcp = { transport: Transport.TCP, options: { host: '127.0.0.1', port: await findFreePort() } } as const;
  const { app } = await startConsumer(tcp, [Shipping], { shutdownGraceMs: 10 });
  const client = ClientProxyFactory.create(tcp);
  const event = { specversion: '1.0', id: 'first', source: '/orders', type: 'order.placed', data: {} };
  const request = client.send('order.placed', event).subscribe({ error: () => undefined });
  onTestFinished(() => {
    ended.open();
    request.unsubscribe();
    return client.close();
  });
  await expect.poll(() => signals).toHaveLength(2);
  await app.get(InboxShutdown).stop();
  await expect.poll(() => signals[1]?.aborted).toBe(true);
});

describe.skipIf(nats.mayLack)('a handler without the inbox, whose message is parked for a wildcard,', () => {
  async function start(others: Type[] = []) {
    const queue = await openJetStream();
    const metrics = controller('Metrics', on('order.archived'));
    const audit = inboxController('audit', on(`${queue.prefix}.event.>`), {});
    const consumer = await startConsumer(queue.consumer(), [audit, ...others, metrics], { shutdownGraceMs: 10 });
    const ended = gate();
    onTestFinished(ended.open);
    let readSignal = (): AbortSignal => expect.unreachable();
    metrics.work.mockImplementation((context) => {
      // The signal depends on the handler that asks for it.
      readSignal = AsyncResource.bind(() => context.signal);
      return ended.opened;
    });
    await publish(queue, { type: 'order.archived' });
    await expect.poll(() => metrics.work).toHaveBeenCalled();
    return { ...consumer, queue, context: metrics.work.mock.calls[0]?.[0], readSignal };
  }

  it('is aborted by a shutdown, also if it shares the message', async () => {
    const { app, readSignal, queue } = await start([inboxController('archive', on('order.archived'), {})]);
    await expect.poll(queue.remaining).toBe(0);
    const signal = readSignal();
    await app.get(InboxShutdown).stop();
    await expect.poll(() => signal.aborted).toBe(true);
  });

  it('acknowledges the message if it finishes during a shutdown', async () => {
    const { app, queue, context, parked } = await start();
    await app.get(InboxShutdown).stop();
    await context.accept();
    expect(await context.wasAcknowledged()).toBe(true);
    await expect.poll(queue.remaining).toBe(0);
    expect(await parked.list()).toMatchObject([{ consumer: 'audit' }]);
  });
});
