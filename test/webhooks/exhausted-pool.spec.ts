import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { OutboxModule, type OutboxModuleOptions, OutboxService } from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule } from 'nestjs-transactional-outbox/webhooks';
import { DataSource, type EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { createMigratedDatabase } from '../support/database.js';
import { gate } from '../support/gate.js';
import { events, KEY } from './webhook-app.js';

async function start(outboxOptions: Partial<OutboxModuleOptions> = {}) {
  const database = await createMigratedDatabase();
  const local = { allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } };
  const app = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, poolSize: 1 }),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false }, ...outboxOptions }),
      WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto', maxEndpointsPerTenant: 5, ...local }),
    ],
  }).compile();
  await app.init();
  onTestFinished(() => app.close().then(() => database.drop()));
  const receiver = await startReceiver(() => ({ status: 204 }));
  const acme = app.get(WebhookEndpoints).of('acme');
  const { id } = await acme.create({ url: receiver.url });
  const message = await acme.sendTest(id);
  const [dataSource, outbox] = [app.get(DataSource), app.get(OutboxService)];
  return { app, database, dataSource, outbox, receiver, acme, id, messageId: message.id };
}

describe('a transaction that holds the only connection', () => {
  it('reads an attempt that ends meanwhile', async () => {
    const { app, outbox, receiver, acme, id, messageId } = await start();
    const [arrived, respond] = [gate(), gate()];
    receiver.answerWith(async () => {
      arrived.open();
      await respond.opened;
      return { status: 204 };
    });
    const sending = drain(app);
    await arrived.opened;
    await outbox.transaction(async () => {
      respond.open();
      await expect
        .poll(() => acme.delivery(id, messageId), { timeout: 10_000 })
        .toMatchObject({ attempts: [{ status: 204 }] });
    });
    await sending;
  });

  it('reads and resends if TypeORM has opened it, as for nestjs-cls', async () => {
    const { app, dataSource, acme, id, messageId } = await start();
    await drain(app);
    await dataSource.transaction(async () => {
      expect(await acme.list()).toMatchObject([{ id }]);
      expect((await acme.deliveries(id)).deliveries).toMatchObject([{ state: 'delivered' }]);
      expect(await acme.resend(id, messageId)).toBe(true);
    });
  });

  it('gets the endpoint that it has created if currentManager returns it', async () => {
    let current: EntityManager | undefined;
    const { dataSource, receiver, acme } = await start({ currentManager: () => current });
    const created = dataSource.transaction((manager) => {
      current = manager;
      return acme.create({ url: receiver.url, description: 'second' });
    });
    expect(await created).toMatchObject({ description: 'second' });
  });

  it('reads through a createQueryRunner() that the application has bound and wrapped', async () => {
    const { dataSource, outbox, acme, id } = await start();
    const create = dataSource.createQueryRunner.bind(dataSource);
    dataSource.createQueryRunner = (mode) => create(mode);
    expect((await outbox.transaction(() => acme.deliveries(id))).deliveries).toHaveLength(1);
  });

  it('reads after the reserve has lost its connections, and after the DataSource is initialized again', async () => {
    const { database, dataSource, outbox, acme, id } = await start();
    const others = 'from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()';
    const read = () => outbox.transaction(() => Promise.all(Array.from({ length: 20 }, () => acme.deliveries(id))));
    await read();
    await database.query(`select pg_terminate_backend(pid) ${others}`);
    expect(await read()).toHaveLength(20);
    await dataSource.destroy().then(() => dataSource.initialize());
    expect(await read()).toHaveLength(20);
    await dataSource.destroy();
    await expect.poll(() => database.query(`select ${others}`)).toEqual([]);
  });
});
