import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  DatabaseUnreachableError,
  EventLogService,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { WebhookEndpoints, WebhooksModule } from 'nestjs-transactional-outbox/webhooks';
import { DataSource, type EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { OUTLAST_THE_WAIT, poolOf, wrapConnect } from '../core/transaction/reserve/pool-app.js';
import { createMigratedDatabase } from '../support/database.js';
import { gate } from '../support/gate.js';
import { events, KEY } from './webhook-app.js';

async function start(outboxOptions: OutboxRootOptions = {}, poolSize = 1, hasLimit = true) {
  const database = await createMigratedDatabase();
  const local = { allowHttp: true, http: { ssrfGuard: { allow: ['127.0.0.1'] } } };
  const app = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, poolSize }),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false }, ...outboxOptions }),
      WebhooksModule.forRoot({
        keys: [KEY],
        events,
        migrate: 'auto',
        maxEndpointsPerTenant: hasLimit ? 5 : undefined,
        ...local,
      }),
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

describe.each([
  [1, true],
  [10, false],
])('with a pool of %i (limit of endpoints: %s), the webhook methods succeed', (poolSize, hasLimit) => {
  type Open = (dataSource: DataSource, work: () => Promise<void>) => Promise<void>;
  const onRunner: Open = async (dataSource, work) => {
    const runner = dataSource.createQueryRunner();
    await runner.startTransaction();
    await work().finally(() => runner.rollbackTransaction().then(() => runner.release()));
  };

  it.each<[string, Open]>([
    ['dataSource.transaction()', (dataSource, work) => dataSource.transaction(work)],
    ["a query runner's transaction", onRunner],
  ])('in thirty requests that each hold %s', async (_, open) => {
    const { app, database, dataSource, receiver } = await start({}, poolSize, hasLimit);
    const full = gate();
    let started = 0;
    const request = async (tenant: string) => {
      if (++started === poolSize) full.open();
      await full.opened;
      const own = app.get(WebhookEndpoints).of(tenant);
      const { id } = await own.create({ url: receiver.url });
      await own.update(id, { description: 'changed' });
      await own.rotateSecret(id);
      await own.disable(id);
      await own.enable(id);
      const message = await own.sendTest(id);
      expect((await own.deliveries(id)).deliveries).toMatchObject([message]);
      expect(await own.delivery(id, message.id)).toMatchObject(message);
      expect([await own.retry(id, message.id), await own.resend(id, message.id)]).toEqual([false, false]);
      expect(await own.list()).toEqual([await own.get(id)]);
      await own.delete(id);
    };
    await Promise.all(Array.from({ length: 30 }, (_, index) => open(dataSource, () => request(`tenant-${index}`))));
    await open(dataSource, async () => expect(await app.get(WebhookEndpoints).reseal()).toEqual({ unreadable: [] }));
    expect(await database.query('select tenant from outbox_webhook_endpoint')).toEqual([{ tenant: 'acme' }]);
  });
});

it.each([true, false])('create() has a deadline if it cannot borrow (limit of endpoints: %s)', async (hasLimit) => {
  const { dataSource, receiver, acme } = await start({ databaseTimeoutMs: 2000 }, 1, hasLimit);
  wrapConnect(dataSource);
  const created = dataSource.transaction(() => acme.create({ url: receiver.url }));
  await expect(created).rejects.toThrow(DatabaseUnreachableError);
  expect(await acme.list()).toHaveLength(1);
});

it('a short burst of webhook methods stays within the pool', async () => {
  const { dataSource, acme } = await start({}, 3);
  const clients = new Set();
  poolOf(dataSource).on('acquire', (client) => clients.add(client));
  // However slow the machine is, no request waits for a second.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  await Promise.all(Array.from({ length: 30 }, () => acme.list())).finally(() => vi.useRealTimers());
  expect(clients.size).toBe(3);
});

describe('while a slow statement holds the only connection, nothing is borrowed', () => {
  async function countCheckOutsBeside(dataSource: DataSource, work: () => Promise<unknown>): Promise<number> {
    const clients = new Set();
    poolOf(dataSource).on('acquire', (client) => clients.add(client));
    await Promise.all([dataSource.query(OUTLAST_THE_WAIT), work()]);
    return clients.size;
  }

  it('for the delivery of a webhook', async () => {
    const { app, dataSource } = await start();
    const read = vi.spyOn(app.get(EventLogService).awaitedStatements, 'query').mockResolvedValue({ rows: [] });
    expect(await countCheckOutsBeside(dataSource, () => drain(app))).toBe(1);
    await expect.poll(() => read).toHaveBeenCalled();
  });

  it("for a webhook method if the application has replaced its pool's connect()", async () => {
    const { dataSource, acme, id } = await start();
    wrapConnect(dataSource);
    expect(await countCheckOutsBeside(dataSource, () => Promise.all([acme.list(), acme.disable(id)]))).toBe(1);
  });
});
