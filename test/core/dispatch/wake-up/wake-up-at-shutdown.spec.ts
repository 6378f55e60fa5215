import type { ServerResponse } from 'node:http';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ApplicationPool } from '../../../../libs/outbox/src/core/database/application-clients.js';
import { wakeUpChannel } from '../../../../libs/outbox/src/core/database/wake-up-channel.js';
import { createMigratedDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { OrderStep, startOutboxApp, step } from '../../../support/outbox-app.js';
import { tableNames } from '../../../support/outbox-queue.js';

it('at shutdown, a dispatcher notifies other dispatchers before the DataSource is closed', async () => {
  const app = await startOutboxApp();
  const query = vi.spyOn(ApplicationPool.prototype, 'query');
  onTestFinished(() => app.close().finally(() => query.mockRestore()));
  await app.dispatcher.onModuleDestroy();
  expect(new Set(query.mock.settledResults.map(({ type }) => type))).toEqual(new Set(['fulfilled']));
});

describe.each(['before', 'after'])('a process that only emits, and imports OutboxModule %s TypeOrmModule,', (order) => {
  async function listenAsWorker() {
    const database = await createMigratedDatabase();
    const worker = new pg.Client(database.url);
    onTestFinished(() => worker.end().finally(() => database.drop()));
    const woken: unknown[] = [];
    await worker.on('notification', ({ payload }) => woken.push(payload)).connect();
    await worker.query(`listen "${wakeUpChannel(tableNames)}"`);
    const imports = [
      OutboxModule.forRoot({
        destinations: { memory: { transport: new MemoryTransport() } },
        routes: [{ events: [OrderStep], to: ['memory'] }],
        dispatcher: { enabled: false },
      }),
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
    ];
    return { woken, root: { module: class Root {}, imports: order === 'before' ? imports : imports.toReversed() } };
  }
  const emit = (outbox: OutboxService) => outbox.transaction(() => outbox.emit(step('1', 1)));

  it('wakes the worker if it closes at once', async () => {
    const { woken, root } = await listenAsWorker();
    const script = await NestFactory.createApplicationContext(root);
    await emit(script.get(OutboxService));
    await script.close();
    await eventually(() => expect(woken).toEqual(['memory']));
  });

  it('wakes the worker for a request that ends during the shutdown', async () => {
    const { woken, root } = await listenAsWorker();
    const app = await NestFactory.create(root);
    let closed: Promise<void> | undefined;
    app.use(async (_: unknown, response: ServerResponse) => {
      closed = app.close();
      await eventually(() => expect(app.getHttpServer().listening).toBe(false));
      await emit(app.get(OutboxService));
      response.destroy();
    });
    await app.listen(0, '127.0.0.1');
    await expect(fetch(await app.getUrl())).rejects.toThrow();
    await closed;
    await eventually(() => expect(woken).toEqual(['memory']));
  });
});
