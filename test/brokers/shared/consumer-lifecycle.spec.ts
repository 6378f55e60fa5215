import { Controller } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { TerminusModule } from '@nestjs/terminus';
import { Test } from '@nestjs/testing';
import { CloudEventDeserializer, Inbox, InboxHealthService } from 'nestjs-transactional-outbox';
import { InboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { describe, expect, it, onTestFinished } from 'vitest';
import { inboxImports } from '../../core/inbox/inbox-app.js';
import { rabbitmq } from '../../support/brokers.js';
import { captureLog } from '../../support/capture-log.js';
import { createMigratedDatabase } from '../../support/database.js';
import { shutOut } from '../../support/database-access.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from '../../support/rabbitmq-queue.js';

const PATIENT = { timeout: 15_000 };
const EVENT = { specversion: '1.0', id: 'e1', source: '/orders', type: 'order.placed', data: {} };

/** A hybrid application that is not started yet, and whose queue holds one event. */
async function createHybrid(handle = async (): Promise<void> => undefined, inbox = {}) {
  @Controller()
  class Shipping {
    @Inbox('shipping')
    @EventPattern<string>('order.placed')
    onPlaced() {
      return handle();
    }
  }
  const database = await createMigratedDatabase();
  const queue = await openRabbitmqQueue(ORDERED_QUEUE);
  queue.channel.sendToQueue(queue.name, Buffer.from(JSON.stringify(EVENT)));
  const module = await Test.createTestingModule({
    imports: inboxImports(database, { inbox, imports: [TerminusModule] }),
    controllers: [Shipping],
    providers: [InboxHealthIndicator],
  }).compile();
  const app = module.createNestApplication();
  const options = {
    urls: [rabbitmq.url],
    queue: queue.name,
    queueOptions: ORDERED_QUEUE,
    noAck: false,
    deserializer: new CloudEventDeserializer(),
  };
  app.connectMicroservice({ transport: Transport.RMQ, options });
  onTestFinished(async () => {
    await app.close();
    await queue.close();
    await database.drop();
  });
  return { app, database, queue };
}

describe.skipIf(rabbitmq.mayLack)('a consumer in a hybrid application', () => {
  it('processes a backlog that arrives between startAllMicroservices() and listen()', async () => {
    const { app, database, queue } = await createHybrid();
    await app.startAllMicroservices();
    await expect.poll(() => queue.waiting(), PATIENT).toBe(0);
    await app.init();
    await expect.poll(() => database.query('select 1 from processed_events'), PATIENT).toHaveLength(1);
  });

  it('reports a stalled handler in health and in the log until it returns', async () => {
    const errors = captureLog('error');
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => {
      release = resolve;
    });
    const { app } = await createHybrid(() => released, { stalledAfterMs: 50 });
    await app.init();
    await app.startAllMicroservices();
    const health = () => app.get(InboxHealthIndicator).isHealthy('inbox').inbox;
    await expect.poll(health, PATIENT).toMatchObject({ status: 'down', reasons: ['stalled'] });
    expect(app.get(InboxHealthService).check().reasons).toEqual([expect.stringContaining('Shipping.onPlaced')]);
    expect(errors).toContainEqual(expect.stringContaining('handler stalled'));
    release();
    await expect.poll(health, PATIENT).toEqual({ status: 'up', ignored: 0 });
  });

  it('is reported as not receiving when its queue is deleted', async () => {
    const { app, queue } = await createHybrid();
    await app.init();
    await app.startAllMicroservices();
    await queue.channel.deleteQueue(queue.name);
    const health = () => app.get(InboxHealthIndicator).isHealthy('inbox').inbox;
    await expect.poll(health, PATIENT).toEqual({ status: 'down', reasons: ['not receiving'], ignored: 0 });
  });

  it('closes while it replaces its connection', async () => {
    const { app, queue } = await createHybrid();
    await app.init();
    await app.startAllMicroservices();
    const server = Object(app.getMicroservices()[0]).serverInstance;
    const { connection } = server.server;
    const closeConnection = connection.close.bind(connection);
    const closed = new Promise((resolve) => {
      connection.close = () => {
        connection.close = closeConnection;
        queueMicrotask(() => resolve(server.close()));
        return closeConnection();
      };
    });
    await queue.channel.deleteQueue(queue.name);
    await expect(closed).resolves.toBeUndefined();
  });

  it('closes during a database outage and leaves the message with the broker', async () => {
    const { app, database, queue } = await createHybrid(undefined, { retryAfterSeconds: 1 });
    await app.init();
    await shutOut(database);
    await app.startAllMicroservices();
    await expect.poll(() => app.get(InboxHealthService).check().status, PATIENT).toBe('down');
    await app.close();
    await expect.poll(() => queue.waiting(), PATIENT).toBe(1);
  });
});
