import { randomUUID } from 'node:crypto';
import type { CallHandler, ExecutionContext } from '@nestjs/common';
import { APP_INTERCEPTOR } from '@nestjs/core';
import { type MicroserviceOptions, type RmqContext, Transport } from '@nestjs/microservices';
import { CloudEventDeserializer, RetryLaterError, type SourceMessage } from 'nestjs-transactional-outbox';
import { tap } from 'rxjs';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { gate } from '../../support/gate.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { type RabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { closedAfterTest } from '../shared/server-harness.js';
import { inboxController, on, publish, startConsumer, UNORDERED } from './consumer.js';
import { acknowledge, openGolevelup, openRabbitmq } from './queues.js';

const QUORUM = { 'x-queue-type': 'quorum' };
const FULL = [expect.stringContaining('fill "prefetchCount"')];

const intercept = (host: ExecutionContext, next: CallHandler) =>
  next.handle().pipe(tap(() => acknowledge(host.switchToRpc().getContext())));
const ACKNOWLEDGING = { providers: [{ provide: APP_INTERCEPTOR, useValue: { intercept } }] };

/** A queue, and a handler that records the step of each event. It defers the steps in `deferred`. */
async function openSteps(args = {}, url = rabbitmq.url, options = {}) {
  const queue = closedAfterTest(await openRabbitmqQueue({ durable: true, arguments: args }, url));
  const shipping = inboxController('shipping', on('order.step'), options);
  const deferred = new Set<string>();
  const applied: string[] = [];
  shipping.work.mockImplementation((context: RmqContext) => {
    const { step } = JSON.parse(context.getMessage().content.toString()).data;
    if (deferred.has(step)) throw new RetryLaterError('not yet', 50);
    applied.push(step);
  });
  const server = (prefetchCount: number): MicroserviceOptions => ({
    transport: Transport.RMQ,
    options: {
      urls: [url],
      queue: queue.name,
      noAssert: true,
      noAck: false,
      prefetchCount,
      deserializer: new CloudEventDeserializer(),
    },
  });
  return {
    ...queue,
    work: shipping.work,
    deferred,
    applied,
    start: (prefetchCount: number, inbox: Parameters<typeof startConsumer>[2] = {}) =>
      startConsumer(server(prefetchCount), [shipping], inbox),
    send(step: string, order?: { subject: string; sequence: number }) {
      const position = order && { subject: order.subject, aggregatetype: 'order', sequence: String(order.sequence) };
      const event = { specversion: '1.0', id: randomUUID(), source: '/orders', type: 'order.step', ...position };
      queue.channel.sendToQueue(queue.name, Buffer.from(JSON.stringify({ ...event, data: { step } })));
    },
  };
}

const BUSY = Array.from({ length: 30 }, (_, index) => `busy ${index + 1}`);

/** The first of an aggregate's many events is deferred, and an event of another aggregate comes last. */
async function openBusy(...args: Parameters<typeof openSteps>) {
  const steps = await openSteps(...args);
  steps.deferred.add('busy 1');
  for (const [index, step] of BUSY.entries()) steps.send(step, { subject: 'busy', sequence: index + 1 });
  steps.send('other', { subject: 'other', sequence: 1 });
  return steps;
}

function itKeepsTheLimit(args: object, url: () => string): void {
  it('with a limit of 1, nothing overtakes a deferred event, although an interceptor acknowledges', async () => {
    const steps = await openSteps(args, url());
    steps.deferred.add('paid');
    for (const step of ['paid', 'shipped']) steps.send(step);
    const { health } = await steps.start(1, ACKNOWLEDGING);
    await expect.poll(() => steps.work.mock.calls.length).toBeGreaterThan(3);
    expect(steps.applied).toEqual([]);
    expect(health()).toMatchObject({ status: 'degraded', reasons: FULL });
    steps.deferred.clear();
    await expect.poll(() => steps.applied).toEqual(['paid', 'shipped']);
    expect(health().status).toBe('up');
  });

  it('a deferred, busy aggregate fills a limit of 20, and health is down until it goes on', async () => {
    const steps = await openBusy(args, url());
    const { health } = await steps.start(20, { stalledAfterMs: 300 });
    await expect.poll(health).toMatchObject({ status: 'down', reasons: FULL });
    expect(steps.applied).toEqual([]);
    steps.deferred.clear();
    await expect.poll(() => steps.applied.filter((step) => step !== 'other')).toEqual(BUSY);
    await expect.poll(health).toMatchObject({ status: 'up' });
  });

  it('a deferred, busy aggregate lets others pass with a limit of 500', async () => {
    const steps = await openBusy(args, url());
    const { health } = await steps.start(500);
    await expect.poll(() => steps.applied).toEqual(['other']);
    expect(health().status).toBe('up');
    steps.deferred.clear();
    await expect.poll(() => steps.applied).toEqual(['other', ...BUSY]);
  });

  it('with "ordered: false", only the deferred event waits', async () => {
    const steps = await openBusy(args, url(), { ordered: false });
    const { committed } = await steps.start(20);
    await expect.poll(committed).toHaveLength(BUSY.length);
    steps.deferred.clear();
    await expect.poll(committed).toHaveLength(BUSY.length + 1);
  });
}

describe.skipIf(rabbitmq.mayLack)('on a classic queue', () => {
  itKeepsTheLimit({}, () => rabbitmq.url);

  it('the waiting events of a closed channel do not count', async () => {
    const steps = await openSteps();
    steps.work.mockRejectedValueOnce(new RetryLaterError('not yet', 3_600_000));
    steps.send('paid');
    const { health, close } = await steps.start(1);
    await expect.poll(health).toMatchObject({ reasons: FULL });
    await close();
    expect(health().reasons).not.toContainEqual(FULL[0]);
  });

  it('a backlog without a limit leaves connections to the application', async () => {
    const steps = await openSteps();
    const end = gate();
    onTestFinished(end.open);
    steps.work.mockImplementation(() => end.opened);
    for (const step of BUSY) steps.send(step);
    const { app, committed } = await steps.start(0);
    await expect.poll(() => steps.work.mock.calls.length).toBeGreaterThanOrEqual(5);
    await expect.poll(steps.waiting).toBe(0);
    await app.get(DataSource).query('select 1');
    expect(steps.work).toHaveBeenCalledTimes(5);
    end.open();
    await expect.poll(committed).toHaveLength(BUSY.length);
  });

  it("a slow handler with a source does not keep another queue's from running", async () => {
    const [slowQueue, quickQueue] = [await openRabbitmq(), await openRabbitmq()];
    const source = { read: () => ({ id: randomUUID(), payload: {} }) };
    const slow = inboxController('slow', on('order.placed'), { source });
    const quick = inboxController('quick', on('order.paid'), { source });
    const end = gate();
    slow.work.mockImplementation(() => end.opened);
    const { committed } = await startConsumer([slowQueue.consumer(), quickQueue.consumer()], [slow, quick]);
    onTestFinished(end.open);
    for (let count = 0; count < 6; count += 1) await publish(slowQueue, UNORDERED);
    await expect.poll(() => slow.work.mock.calls.length).toBeGreaterThanOrEqual(4);
    await publish(quickQueue, { type: 'order.paid', ...UNORDERED });
    await expect.poll(committed).toEqual(['quick']);
  });

  it('events of a source that wait for their turn hold no slot', async () => {
    let sequence = 0n;
    const numbers = new Map<string, bigint>();
    const read = ({ body }: SourceMessage) => {
      const { id } = JSON.parse(body.toString());
      numbers.set(id, numbers.get(id) ?? ++sequence);
      return { id, payload: {}, aggregateType: 'order', aggregateId: 'busy', sequence: numbers.get(id) };
    };
    const steps = await openSteps({}, rabbitmq.url, { source: { read } });
    steps.deferred.add('busy 1');
    for (const step of BUSY) steps.send(step);
    await steps.start(500);
    await expect.poll(() => numbers.size).toBe(BUSY.length);
    steps.deferred.clear();
    await expect.poll(() => steps.applied).toEqual(BUSY);
  });
});

describe.skipIf(rabbitmq4.mayLack)('on a quorum queue of RabbitMQ 4', { timeout: 90_000 }, () => {
  let server: RabbitmqServer;
  beforeAll(async () => {
    server = await startRabbitmqServer('4');
  }, 120_000);
  afterAll(() => server.stop());
  itKeepsTheLimit(QUORUM, () => server.url);

  it("a handler's nack() fails the attempt, and its ack() loses nothing", async () => {
    const steps = await openSteps(QUORUM, server.url);
    steps.work
      .mockImplementationOnce((context: RmqContext) => context.getChannelRef().nack(context.getMessage()))
      .mockImplementationOnce((context: RmqContext) => {
        acknowledge(context);
        throw new Error('out of stock');
      });
    steps.send('paid');
    await steps.start(500, { parkAfter: 3 });
    await expect.poll(() => steps.applied).toEqual(['paid']);
  });
});

it.skipIf(rabbitmq.mayLack)('a golevelup consumer is degraded while waiting events fill its prefetch', async () => {
  const queue = await openGolevelup();
  const shipping = inboxController('shipping', queue.decorator);
  shipping.work.mockRejectedValue(new RetryLaterError('not yet', 50));
  const { health, committed } = await startConsumer(queue.consumer({ prefetchCount: 2 }), [shipping]);
  for (const _ of [1, 2]) await publish(queue, UNORDERED);
  await expect.poll(health).toMatchObject({ status: 'degraded', reasons: FULL });
  shipping.work.mockReset();
  await expect.poll(committed).toHaveLength(2);
  await expect.poll(health).toMatchObject({ status: 'up' });
});
