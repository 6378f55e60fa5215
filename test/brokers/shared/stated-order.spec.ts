import { SQS } from '@aws-sdk/client-sqs';
import { EventPattern, MessagePattern, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { Inbox, NonRetryableError, OutboxEvent } from 'nestjs-transactional-outbox';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { describe, expect, it, onTestFinished } from 'vitest';
import { rabbitmq, redis } from '../../support/brokers.js';
import { startLocalFauxqs } from '../../support/fauxqs.js';
import { OrderNoted } from '../../support/outbox-app.js';
import { accountsController, Booked, openAccounts } from '../rabbitmq/accounts.js';
import { controller, inboxController, on, publish, type Queue, startConsumer } from '../settlement/consumer.js';
import { openGolevelup, openRabbitmq, openRedis, openSqs, withoutArgument } from '../settlement/queues.js';
import { closedAfterTest, SQS_ACCOUNT } from './server-harness.js';

@OutboxEvent('order.placed', { aggregate: 'order', ordered: false })
class UnorderedPlaced {
  orderId: string;
}

const UNSTATED = { ordered: undefined };
const BY_ARRIVAL = { ordered: 'arrival-per-process' } as const;
const SOURCE = { read: () => ({ id: 'e1', type: 'order.placed', payload: {} }) };
const REFUSAL =
  /^shipping\.handle can get ordered events .* To keep the order.* "ordered: false" .* "ordered: 'arrival-per-process'"/;

async function openOrdinaryRabbitmq() {
  const queue = await withoutArgument(await openRabbitmq());
  return { ...queue, consumer: (options = {}) => queue.consumer({ queueOptions: {}, ...options }) };
}

async function openOrdinaryGolevelup() {
  const queue = await withoutArgument(await openGolevelup());
  return { ...queue, decorator: queue.subscribe({ queueOptions: {} }) };
}

async function openFifo() {
  const emulator = await startLocalFauxqs();
  onTestFinished(() => emulator.stop());
  const sqs = { ...SQS_ACCOUNT, endpoint: emulator.url };
  const client = new SQS(sqs);
  const { QueueUrl = '' } = await client.createQueue({ QueueName: 'orders.fifo', Attributes: { FifoQueue: 'true' } });
  client.destroy();
  return {
    place: 'orders.fifo',
    transport: closedAfterTest(new SqsTransport({ queueUrl: QueueUrl, sqs })),
    consumer: (): MicroserviceOptions => ({ strategy: new SqsServer({ queueUrl: QueueUrl, sqs, waitSeconds: 1 }) }),
  };
}

async function expectConsumed(queue: Pick<Queue, 'transport'>, starting: ReturnType<typeof startConsumer>) {
  const { committed } = await starting;
  await publish(queue, { payload: { orderId: 'a' } });
  await expect.poll(committed).toEqual(['shipping']);
}

for (const { name, mayLack, open, advice } of [
  { name: 'an ordinary RabbitMQ queue', mayLack: rabbitmq.mayLack, open: openOrdinaryRabbitmq, advice: 'rabbitmq.md' },
  { name: "golevelup's ordinary queue", mayLack: rabbitmq.mayLack, open: openOrdinaryGolevelup, advice: 'rabbitmq.md' },
  { name: 'a standard SQS queue', mayLack: false, open: openSqs, advice: 'FIFO queue' },
]) {
  describe.skipIf(mayLack)(`a handler on ${name}`, () => {
    function start(queue: Queue, options: Parameters<typeof inboxController>[2]) {
      const shipping = inboxController('shipping', queue.decorator ?? on('order.placed'), { ...UNSTATED, ...options });
      return { shipping, starting: startConsumer(queue.consumer(), [shipping]) };
    }

    it.each([
      ['takes every type', {}],
      ['names a type without a class', { events: ['order.placed'] }],
      ['has an ordered class beside an unordered one', { events: [UnorderedPlaced, Booked] }],
      ['names a type beside an unordered class', { events: [OrderNoted, 'order.placed'] }],
      ['states "ordered: true"', { ordered: true }],
      ['has a source, and states "ordered: true"', { source: SOURCE, ordered: true }],
    ])('fails the start before it receives a message, if it %s', async (_, options) => {
      const queue = await open();
      await publish(queue);
      const { shipping, starting } = start(queue, options);
      await expect(starting).rejects.toThrow(REFUSAL);
      await expect(starting).rejects.toThrow(new RegExp(`queue "${queue.place}".*${advice}`));
      expect([await queue.remaining(), shipping.work.mock.calls]).toEqual([1, []]);
    });

    it.each([
      ['asks only for the order of arrival', BY_ARRIVAL],
      ['states "ordered: false"', { ordered: false }],
      ['has only unordered classes', { events: [UnorderedPlaced] }],
      ['has only unordered classes, and states "ordered: true"', { events: [UnorderedPlaced], ordered: true }],
      ['has a source', { source: SOURCE }],
    ])('consumes if it %s', async (_, options) => {
      const queue = await open();
      await expectConsumed(queue, start(queue, options).starting);
    });

    it('holds the aggregate of a parked message, if it asks for the order of arrival', async () => {
      const queue = await open();
      const { shipping, starting } = start(queue, BY_ARRIVAL);
      shipping.work.mockRejectedValueOnce(new NonRetryableError('the address is missing'));
      const { database, committed } = await starting;
      const countStored = async () => (await database.query('select from processed_events_failed')).length;
      for (const count of [1, 2]) {
        await publish(queue, { aggregateId: 'a', sequence: undefined, isOrdered: true });
        await expect.poll(countStored).toBe(count);
      }
      expect([await committed(), shipping.work.mock.calls.length]).toEqual([[], 1]);
    });
  });
}

it.each(['true', 'false', 'arrival', null, 0])('@Inbox refuses "ordered: %j"', (ordered) => {
  expect(() => Inbox('shipping', Object({ ordered }))).toThrow(
    `"ordered" must be true, false or 'arrival-per-process'`,
  );
});

describe.skipIf(rabbitmq.mayLack)('a RabbitMQ handler that does not state "ordered"', () => {
  const shipping = (subscription = on('order.placed')) => inboxController('shipping', subscription, UNSTATED);

  it('keeps every balance right with two replicas, if the queue has the argument', async () => {
    const [queue, accounts] = [await openRabbitmq(), await openAccounts()];
    for (const _ of ['first', 'second']) {
      const { database } = accounts;
      await startConsumer(queue.consumer({ prefetchCount: 500 }), [accountsController(on('order.booked'))], {
        database,
      });
    }
    expect(await queue.channel.checkQueue(queue.place)).toMatchObject({ consumerCount: 2 });
    const booked = { type: 'order.booked', sequence: undefined, isOrdered: true as const };
    for (let account = 0; account < 20; account += 1) {
      const accountId = `a${account}`;
      for (const step of [0, 1, 2])
        await publish(queue, { ...booked, aggregateId: accountId, payload: { accountId, step } });
    }
    await expect.poll(accounts.countEffects).toBe(60);
    expect(await accounts.list()).toEqual(Array(20).fill({ cents: 200, steps: [0, 1, 2] }));
  });

  it.each([
    ['"noAssert"', { noAssert: true }],
    ['"noAssert" in "queueOptions"', { queueOptions: { noAssert: true } }],
  ])('consumes a queue that the process does not declare, by %s', async (_, options) => {
    const queue = await openOrdinaryRabbitmq();
    await expectConsumed(queue, startConsumer(queue.consumer(options), [shipping()]));
  });

  it.each([
    ['has the argument', openRabbitmq, {}],
    ['is not declared by the process', openOrdinaryRabbitmq, { noAssert: true }],
  ])('may also state "ordered: true" if the queue %s', async (_, open, options) => {
    const queue = await open();
    const stating = inboxController('shipping', on('order.placed'), { ordered: true });
    await expectConsumed(queue, startConsumer(queue.consumer(options), [stating]));
  });

  it.each([
    ['an exclusive queue', { queueOptions: { exclusive: true } }],
    ['a queue that RabbitMQ names', { queue: '', queueOptions: { autoDelete: true } }],
    ['a stream', { queueOptions: { arguments: { 'x-queue-type': 'stream' } } }],
  ])('consumes %s, whose messages no other process takes away', async (_, options) => {
    const queue = await openRabbitmq();
    await queue.channel.deleteQueue(queue.place);
    const server = queue.consumer({ exchange: queue.place, routingKey: '#', prefetchCount: 10, ...options });
    const { close, committed } = await startConsumer(server, [shipping()]);
    await publish(queue);
    await expect.poll(committed).toEqual(['shipping']);
    await close();
  });

  it.each([
    ['a quorum queue', { 'x-queue-type': 'quorum' }],
    ['a queue whose argument is false', { 'x-single-active-consumer': false }],
  ])('is refused on %s', async (_, queueArguments) => {
    const server = (await openRabbitmq()).consumer({ queueOptions: { arguments: queueArguments } });
    await expect(startConsumer(server, [shipping()])).rejects.toThrow(REFUSAL);
  });

  it('is refused with @MessagePattern, which also gets the events that have no caller', async () => {
    const queue = await openOrdinaryRabbitmq();
    const subscription = MessagePattern<string>('order.placed');
    await expect(startConsumer(queue.consumer(), [shipping(subscription)])).rejects.toThrow(
      /only responds to requests/,
    );
    const stating = inboxController('shipping', subscription, BY_ARRIVAL);
    await expectConsumed(queue, startConsumer(queue.consumer(), [stating]));
  });

  it('is refused with an exclusive consumer of golevelup', async () => {
    const { consumer, subscribe } = await openOrdinaryGolevelup();
    const subscription = subscribe({ queueOptions: { consumerOptions: { exclusive: true } } });
    await expect(startConsumer(consumer(), [shipping(subscription)])).rejects.toThrow(REFUSAL);
  });

  it("is refused if only golevelup's module declares the queue", async () => {
    const { consumer, subscribe, place } = await openOrdinaryGolevelup();
    const subscription = subscribe({ queueOptions: {}, createQueueIfNotExists: false });
    await expect(startConsumer(consumer({ queues: [{ name: place }] }), [shipping(subscription)])).rejects.toThrow(
      REFUSAL,
    );
  });

  it.each(['the decorator', 'the module'])("consumes with golevelup if %s has the queue's argument", async (where) => {
    const queue = await openGolevelup();
    const byModule = where === 'the module';
    const subscription = queue.subscribe(byModule ? { queueOptions: {}, createQueueIfNotExists: false } : {});
    const queues = byModule ? [{ name: queue.place, options: queue.queueOptions }] : [];
    await expectConsumed(queue, startConsumer(queue.consumer({ queues }), [shipping(subscription)]));
  });

  it('consumes a queue that golevelup does not declare', async () => {
    const queue = await openOrdinaryGolevelup();
    const subscription = queue.subscribe({ queueOptions: {}, createQueueIfNotExists: false });
    await expectConsumed(queue, startConsumer(queue.consumer(), [shipping(subscription)]));
  });
});

describe('an application with a queue that keeps no order beside another server', () => {
  const statistics = () => inboxController('statistics', on('order.counted'), { ordered: false });

  it("asks nothing of a handler whose pattern is a FIFO queue's name", async () => {
    const [standard, fifo] = [await openSqs(), await openFifo()];
    const controllers = [inboxController('shipping', on(fifo.place), UNSTATED), statistics()];
    await expectConsumed(fifo, startConsumer([standard.consumer(), fifo.consumer()], controllers));
  });

  it('receives from neither server if a handler can get events from both', async () => {
    const [standard, fifo] = [await openSqs(), await openFifo()];
    await publish(fifo);
    const shipping = inboxController('shipping', on('order.placed'), UNSTATED);
    const starting = startConsumer([fifo.consumer(), standard.consumer()], [shipping]);
    await expect(starting).rejects.toThrow(/can get ordered events .* meant for another server/);
    // A message that the refused application had taken would be deleted or invisible.
    await expect.poll((await startConsumer(fifo.consumer(), [shipping])).committed).toEqual(['shipping']);
    expect(shipping.work).toHaveBeenCalledOnce();
  });

  it.skipIf(rabbitmq.mayLack || redis.mayLack)(
    "asks nothing of a handler whose pattern is a stream's name",
    async () => {
      const [queue, stream] = [await openOrdinaryRabbitmq(), await openRedis()];
      const controllers = [inboxController('shipping', on(stream.place), UNSTATED), statistics()];
      await expectConsumed(stream, startConsumer([queue.consumer(), stream.consumer()], controllers));
    },
  );

  it.skipIf(rabbitmq.mayLack)('asks nothing of a handler that names the transport of the other server', async () => {
    const [standard, queue] = [await openSqs(), await openRabbitmq()];
    const shipping = () => inboxController('shipping', EventPattern<string>('order.placed', Transport.RMQ), UNSTATED);
    await expectConsumed(queue, startConsumer([standard.consumer(), queue.consumer()], [shipping()]));
    // Without that server, the handler gets its events from SQS.
    await expect(startConsumer(standard.consumer(), [shipping()])).rejects.toThrow(REFUSAL);
  });

  it.skipIf(rabbitmq.mayLack)('asks nothing of a handler without the inbox', async () => {
    const queue = await openOrdinaryRabbitmq();
    const controllers = [inboxController('shipping', on('order.placed'), BY_ARRIVAL), controller('Ping', on('ping'))];
    await expectConsumed(queue, startConsumer(queue.consumer(), controllers));
  });
});
