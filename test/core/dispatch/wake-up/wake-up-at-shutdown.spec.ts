import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import pg from 'pg';
import { expect, it, onTestFinished, vi } from 'vitest';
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

it.each(['before', 'after'])(
  'a script that imports OutboxModule %s TypeOrmModule, emits and closes wakes the worker',
  async (order) => {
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
    const script = await NestFactory.createApplicationContext({
      module: class Script {},
      imports: order === 'before' ? imports : imports.toReversed(),
    });
    const outbox = script.get(OutboxService);
    await outbox.transaction(() => outbox.emit(step('1', 1)));
    await script.close();
    await eventually(() => expect(woken).toEqual(['memory']));
  },
);
