import { Controller, Logger } from '@nestjs/common';
import { ClientRMQ, EventPattern, Transport as NestTransport } from '@nestjs/microservices';
import { Inbox, InboxEvent, type InboxSource, ReplayService, type Transport } from 'nestjs-transactional-outbox';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { lastValueFrom } from 'rxjs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { exampleOf, importExample } from '../../docs/load-example.js';
import { rabbitmq } from '../../support/brokers.js';
import { emitSteps, OrderStep, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';
import { inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { openRabbitmq } from '../settlement/queues.js';
import { startPlainConsumer } from '../shared/plain-nest.js';
import { closedAfterTest } from '../shared/server-harness.js';

const STEPS = [1, 2, 3, 4, 5];
const stepsOf = (orderId: string, steps = STEPS) => steps.map((step) => ({ orderId, step }));

/** A queue with Nest's defaults, and the page's transport and source for it. */
async function openPage({ keepsExchange = false } = {}) {
  const queue = await openRabbitmq();
  const code = exampleOf('transports/rabbitmq.md', 'Services that use plain Nest messages');
  const page = await importExample<{ transport: Transport; source: InboxSource }>(
    keepsExchange
      ? code.replace(/exchange: '',\s+routingKey: .*/, `exchange: '${queue.place}',`)
      : code.replace("'shipping'", `'${queue.place}'`),
  );
  const options = { urls: [rabbitmq.url], queue: queue.place, queueOptions: queue.queueOptions };
  const client = closedAfterTest(new ClientRMQ(options));
  const emit = (data: object, eventId?: string) => lastValueFrom(client.emit('order.step', { ...data, eventId }));
  return { ...page, queue, emit, server: { transport: NestTransport.RMQ as const, options } };
}

type Page = Awaited<ReturnType<typeof openPage>>;

async function startSender(transport: Transport, database?: OutboxApp['database']) {
  const app = await startOutboxApp({ database, outbox: { destinations: { memory: { transport } } } });
  onTestFinished(() => app.close());
  return app;
}

async function replay({ module, dispatcher }: OutboxApp) {
  await module.get(ReplayService).replay({ destination: 'memory' }, { by: 'test', reason: 'lost' });
  return dispatcher.drain();
}

async function startNewConsumer({ server, source }: Page, work: (event: OrderStep) => void) {
  const applied: unknown[] = [];
  @Controller()
  class Shipping {
    @EventPattern<string>('order.step')
    @Inbox('shipping', { source, events: ['order.step'] })
    async onStep(@InboxEvent(OrderStep) event: OrderStep): Promise<void> {
      work(event);
      applied.push({ orderId: event.orderId, step: event.step });
    }
  }
  const options = { ...server.options, noAck: false, prefetchCount: 20 };
  return { applied, ...(await startConsumer({ ...server, options }, [Shipping], { parkAfter: 3 })) };
}

describe.skipIf(rabbitmq.mayLack)('beside services that use plain Nest messages on RabbitMQ', () => {
  it.each(['old', 'new'])('the %s consumer loses nothing from an old or a new sender', async (age) => {
    const page = await openPage();
    const sender = await startSender(page.transport);
    // Without the order, the later steps would overtake the first one.
    const work = vi.fn().mockImplementationOnce(outOfStock).mockImplementationOnce(outOfStock);
    await emitSteps(sender, 'new', ...STEPS);
    expect(await sender.dispatcher.drain()).toMatchObject({ delivered: STEPS.length });
    const consumer = age === 'new' ? await startNewConsumer(page, work) : undefined;
    const applied = consumer?.applied ?? (await startPlainConsumer(page.server, 'order.step'));
    await expect.poll(() => applied).toEqual(stepsOf('new'));

    expect(await replay(sender)).toMatchObject({ delivered: STEPS.length });
    // As the last event of its aggregate, it runs after every duplicate.
    await emitSteps(sender, 'new', 6);
    await sender.dispatcher.drain();
    const fromNew = stepsOf('new', [...STEPS, ...(age === 'new' ? [] : STEPS), 6]);
    await expect.poll(() => applied).toEqual(fromNew);

    const equalMessages = stepsOf('old', [1, 1, 1]);
    for (const [index, data] of equalMessages.entries()) await page.emit(data, `e${index}`);
    await expect.poll(() => applied).toMatchObject([...fromNew, ...equalMessages]);
    expect((await consumer?.parked.list()) ?? []).toEqual([]);
  });

  it('events without a sequence keep their order', async () => {
    const page = await openPage();
    const transport = closedAfterTest(page.transport);
    for (const payload of stepsOf('a')) {
      await publish(
        { transport },
        { type: 'order.step', aggregateId: 'a', sequence: undefined, isOrdered: true, payload },
      );
    }
    const work = vi.fn().mockImplementationOnce(outOfStock).mockImplementationOnce(outOfStock);
    const { applied } = await startNewConsumer(page, work);
    await expect.poll(() => applied).toHaveLength(STEPS.length);
    expect(applied).toEqual(stepsOf('a'));
  });

  it('a sender that keeps its exchange reaches an old and a new consumer on their own queues', async () => {
    const page = await openPage({ keepsExchange: true });
    const other = await openRabbitmq();
    await other.channel.bindQueue(other.place, page.queue.place, '#');
    const sender = await startSender(page.transport);
    await emitSteps(sender, 'a', ...STEPS);
    await sender.dispatcher.drain();
    const options = { ...page.server.options, queue: other.place };
    const received = await startPlainConsumer({ ...page.server, options }, 'order.step');
    const { applied } = await startNewConsumer(page, vi.fn().mockImplementationOnce(outOfStock));
    await expect.poll(() => [received, applied]).toEqual([stepsOf('a'), stepsOf('a')]);
  });

  it("an old sender's message is parked if it keeps failing or has no id", async () => {
    const page = await openPage();
    const work = vi.fn<() => void>(outOfStock);
    const { applied, parked } = await startNewConsumer(page, work);
    await page.emit({ orderId: 'old', step: 1 }, 'e1');
    await page.emit({ orderId: 'old', step: 2 });
    await expect.poll(() => parked.list()).toHaveLength(2);
    work.mockImplementation(() => undefined);
    expect((await parked.redrive()).failed).toHaveLength(1);
    expect(applied).toEqual(stepsOf('old', [1]));
  });

  it('a new consumer with the source parks a CloudEvent, also if its handler names no class', async () => {
    const { queue, server, source } = await openPage();
    const shipping = inboxController('shipping', on('order.step'), { source, events: ['order.step'] });
    const { parked } = await startConsumer({ ...server, options: { ...server.options, noAck: false } }, [shipping]);
    const sender = await startSender(queue.transport);
    await emitSteps(sender, 'a', 1);
    await sender.dispatcher.drain();
    await expect.poll(() => parked.list()).toHaveLength(1);
    expect(shipping.work).not.toHaveBeenCalled();
  });

  it('an old consumer discards CloudEvents, and gets those events in a replay with the format "nest"', async () => {
    const { queue, server, transport } = await openPage();
    const error = vi.spyOn(Logger.prototype, 'error').mockImplementation(() => undefined);
    onTestFinished(() => error.mockRestore());
    const received = await startPlainConsumer(server, 'order.step');
    const before = await startSender(queue.transport);
    await emitSteps(before, 'lost', ...STEPS);
    expect(await before.dispatcher.drain()).toMatchObject({ delivered: STEPS.length });
    await expect
      .poll(() => error.mock.calls.filter(([line]) => /no matching event handler/.test(line)))
      .toHaveLength(STEPS.length);
    expect([received, await queue.remaining()]).toEqual([[], 0]);

    await replay(await startSender(transport, before.database));
    await expect.poll(() => received).toEqual(stepsOf('lost'));
  });

  it('a replay with the format "nest" gives an inbox the events that reached no queue, and repeats no other', async () => {
    const { queue, transport } = await openPage();
    const shipping = inboxController('shipping', on('order.step'), { events: ['order.step'] });
    const { committed, parked } = await startConsumer(queue.consumer({ prefetchCount: 1 }), [shipping]);
    // The spy makes the second event count as delivered without sending it.
    const losing = new RabbitmqTransport({ url: rabbitmq.url, exchange: queue.place, format: 'cloudevents' });
    const before = await startSender(losing);
    for (const step of [1, 2]) {
      await emitSteps(before, 'a', step);
      await before.dispatcher.drain();
      vi.spyOn(losing, 'publish').mockResolvedValue([{ kind: 'delivered' }]);
    }
    await expect.poll(committed).toHaveLength(1);

    await replay(await startSender(transport, before.database));
    await expect.poll(committed).toHaveLength(2);
    expect(shipping.work).toHaveBeenCalledTimes(2);
    expect(await parked.list()).toEqual([]);
  });

  it('a packet that an earlier version has parked without a type can be redriven', async () => {
    const queue = await openRabbitmq();
    const shipping = inboxController('shipping', on('order.placed'));
    const { committed, parked, database } = await startConsumer(queue.consumer(), [shipping]);
    await queue.publishRaw('{}');
    await expect.poll(() => parked.list()).toHaveLength(1);
    await database.query('update processed_events_failed set headers = $1, body = $2', [
      JSON.stringify({ cloudEvents_id: 'e1', 'amqp-message-id': 'e1' }),
      Buffer.from('{"pattern":"order.placed","data":{}}'),
    ]);
    expect((await parked.redrive()).processed).toHaveLength(1);
    expect(await committed()).toEqual(['shipping']);
  });
});

function outOfStock(): never {
  throw new Error('out of stock');
}
