import { type CallHandler, type INestMicroservice, type Provider, ValidationPipe } from '@nestjs/common';
import { APP_GUARD, APP_INTERCEPTOR, ModulesContainer } from '@nestjs/core';
import { Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { ThrottlerGuard, ThrottlerModule } from '@nestjs/throttler';
import { CloudEventDeserializer, ParkedMessageService } from 'nestjs-transactional-outbox';
import { defer, lastValueFrom } from 'rxjs';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { TransactionContext } from '../../libs/outbox/src/core/transaction/transaction-context.js';
import { Faults, InventoryHandlers, ShippingHandlers } from '../brokers/shared/inbox-service.js';
import { inboxImports, orderPlaced, structured } from '../core/inbox/inbox-app.js';
import { rabbitmq } from '../support/brokers.js';
import { createMigratedDatabase } from '../support/database.js';
import { ORDERED_QUEUE, openRabbitmqQueue } from '../support/rabbitmq-queue.js';
import { AlwaysOkFilter, GLOBAL_JWT, STRICT_VALIDATION, skipHandlers, wrapResponses } from './enhancers.js';

const PATIENCE = { timeout: 10_000 };

/** Sends two events to two consumers. With a prefetch of 1, the second arrives only after the first is settled. */
async function consume(providers: Provider[], prepare?: (service: INestMicroservice) => void) {
  const [database, queue] = await Promise.all([createMigratedDatabase(), openRabbitmqQueue(ORDERED_QUEUE)]);
  const module = await Test.createTestingModule({
    imports: inboxImports(database, {
      inbox: { parkAfter: 2, redeliveryBaseMs: 20, redeliveryCapMs: 50 },
      imports: [ThrottlerModule.forRoot([{ ttl: 60_000, limit: 1 }])],
    }),
    controllers: [ShippingHandlers, InventoryHandlers],
    providers: [Faults, ...providers],
  }).compile();
  const service = module.createNestMicroservice({
    logger: false,
    transport: Transport.RMQ,
    options: {
      urls: [rabbitmq.url],
      queue: queue.name,
      queueOptions: ORDERED_QUEUE,
      noAck: false,
      prefetchCount: 1,
      deserializer: new CloudEventDeserializer(),
    },
  });
  onTestFinished(async () => {
    await service.close();
    await queue.close();
    await database.drop();
  });
  service.useGlobalFilters(new AlwaysOkFilter());
  prepare?.(service);
  await service.listen();
  for (const message of [orderPlaced(), orderPlaced()]) {
    queue.channel.sendToQueue(queue.name, Buffer.from(structured(message)), {
      contentType: 'application/cloudevents+json',
    });
  }
  return {
    parked: () => service.get(ParkedMessageService).list(),
    effects: () => database.query('select 1 from shipments'),
  };
}

describe.skipIf(rabbitmq.mayLack)('RabbitMQ handlers under a filter that discards errors', () => {
  it.each([
    ['a JWT guard', GLOBAL_JWT, 4],
    ['the throttler', [{ provide: APP_GUARD, useClass: ThrottlerGuard }], 2],
  ])('messages that %s rejects are parked with the cause', async (_, providers, count) => {
    const { parked } = await consume(providers);
    await expect.poll(parked, PATIENCE).toHaveLength(count);
    expect(JSON.stringify(await parked())).toContain('guard or interceptor');
  });

  it('messages whose handler an interceptor skips are parked', async () => {
    const { parked } = await consume([], (service) => service.useGlobalInterceptors(skipHandlers));
    await expect.poll(parked, PATIENCE).toHaveLength(4);
  });

  it('the inbox finds the server if Nest does not list its servers, as in version 10', async () => {
    const { getRpcTargetRegistry } = ModulesContainer.prototype;
    Object.assign(ModulesContainer.prototype, { getRpcTargetRegistry: undefined });
    onTestFinished(() => void Object.assign(ModulesContainer.prototype, { getRpcTargetRegistry }));
    const { parked } = await consume([], (service) => service.useGlobalInterceptors(skipHandlers));
    await expect.poll(parked, PATIENCE).toHaveLength(4);
  });

  it('a message that a guard rejects once is processed later, through strict pipes and interceptors', async () => {
    let calls = 0;
    const { effects, parked } = await consume([], (service) =>
      service
        .useGlobalGuards({ canActivate: () => ++calls > 1 })
        .useGlobalPipes(new ValidationPipe(STRICT_VALIDATION))
        .useGlobalInterceptors(wrapResponses),
    );
    await expect.poll(effects, PATIENCE).toHaveLength(4);
    expect(await parked()).toEqual([]);
  });
});

describe.skipIf(rabbitmq.mayLack)('RabbitMQ handlers in the transaction of an interceptor', () => {
  const inTransaction = (lastStatement: string): Provider => ({
    provide: APP_INTERCEPTOR,
    inject: [DataSource],
    useFactory(dataSource: DataSource) {
      const transactions = new TransactionContext(dataSource, 'default', undefined);
      const intercept = (_context: unknown, next: CallHandler) =>
        defer(() =>
          transactions.run(
            async (manager) => {
              await lastValueFrom(next.handle(), { defaultValue: undefined });
              await manager.query(lastStatement);
            },
            { call: { kind: 'callback', name: 'an interceptor' } },
          ),
        );
      return { intercept };
    },
  });

  it("messages are processed if the interceptor's transaction commits", async () => {
    const { effects, parked } = await consume([inTransaction('select 1')]);
    await expect.poll(effects, PATIENCE).toHaveLength(4);
    expect(await parked()).toEqual([]);
  });

  it("messages are retried and then parked if the interceptor's transaction rolls back", async () => {
    const { effects, parked } = await consume([inTransaction('select 1 / 0')]);
    await expect.poll(parked, PATIENCE).toHaveLength(4);
    expect(await effects()).toEqual([]);
  });
});
