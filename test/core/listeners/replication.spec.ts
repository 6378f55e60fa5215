import { randomUUID } from 'node:crypto';
import { Controller, type INestApplication, Injectable, Post, UseGuards } from '@nestjs/common';
import { ClientProxyFactory, EventPattern, Transport } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { findFreePort } from 'embedded-postgres-server';
import {
  afterCommit,
  enableInboxRoutes,
  Inbox,
  InboxModule,
  InboxService,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxModule,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { DataSource, type Repository } from 'typeorm';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { processWide } from '../../../libs/outbox/src/core/transaction/process-state.js';
import { readingFromPrimary } from '../../../libs/outbox/src/core/transaction/typeorm/primary-reads.js';
import { publish } from '../../brokers/settlement/consumer.js';
import { gate } from '../../support/gate.js';
import { Order, OrderNoted, OrdersService, startOutboxApp } from '../../support/outbox-app.js';
import { type ReplicatedServer, startReplicatedServer } from '../../support/standby.js';
import { cloudEventHeaders, orderPlaced, SECRET, signature, structured } from '../inbox/inbox-app.js';
import { listening } from './batch-app.js';

/** What each handler does, by its name. */
let work: (name: string) => Promise<unknown>;

@Injectable()
class Listeners {
  @OnOutboxEvent('with-transaction', OrderNoted)
  async withTransaction(): Promise<void> {
    await work('with-transaction');
  }

  @OnOutboxEvent('without-transaction', OrderNoted, { transaction: false })
  async withoutTransaction(): Promise<void> {
    await work('without-transaction');
  }

  @OnOutboxEvent('batch', OrderNoted, { batch: {} })
  async batch(): Promise<void> {
    await work('batch');
  }

  @OnOutboxEvent('guarded', OrderNoted)
  @UseGuards({ canActivate: () => work('guard').then(() => true) })
  guarded(): string {
    return 'done';
  }
}

@Controller()
class Receiver {
  @Inbox('route')
  @Post('events')
  async route(): Promise<void> {
    await work('route');
  }

  @Inbox('background-route', { background: { transaction: false, ordered: false } })
  @Post('background')
  async background(): Promise<void> {
    await work('background-route');
  }

  @Inbox('broker')
  @EventPattern('order.placed')
  async broker(): Promise<void> {
    await work('broker');
  }
}

describe("with TypeORM's replication and a standby that lags", () => {
  let server: ReplicatedServer;
  let app: INestApplication;
  let dataSource: DataSource;
  let port: number;
  let id: string;

  beforeAll(async () => {
    server = await startReplicatedServer();
    port = await findFreePort();
    const replication = { master: { url: server.primaryUrl }, slaves: [{ url: server.standbyUrl }] };
    const module = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRoot({ type: 'postgres', replication, entities: [Order], synchronize: true }),
        TypeOrmModule.forFeature([Order]),
        OutboxModule.forRoot({ ...listening(), migrate: 'auto' }),
        InboxModule.forRoot({ secret: SECRET, migrate: 'auto' }),
      ],
      controllers: [Receiver],
      providers: [OrdersService, Listeners],
    }).compile();
    app = module.createNestApplication({ logger: false });
    enableInboxRoutes(app);
    app.connectMicroservice({ transport: Transport.TCP, options: { host: '127.0.0.1', port } });
    await app.listen(0, '127.0.0.1');
    await app.startAllMicroservices();
    dataSource = app.get(DataSource);
    await server.catchUp();
    await server.pauseReplay();
  });
  afterAll(async () => {
    await app?.close();
    await server.stop();
  });
  beforeEach(async () => {
    ({ id } = await place());
  });

  const place = (): Promise<Order> => app.get(OrdersService).place({ id: randomUUID(), amountCents: 1 });
  const placeMany = (length: number): Promise<unknown> => Promise.all(Array.from({ length }, place));
  const drain = (): Promise<unknown> => app.get(OutboxDispatcher).drain();
  const findsOrder = (): Promise<boolean> => dataSource.getRepository(Order).existsBy({ id });

  async function post(path: string): Promise<void> {
    const message = orderPlaced();
    const body = structured(message);
    const headers = { ...cloudEventHeaders(message), ...signature(message.id, body) };
    expect((await fetch(`${await app.getUrl()}/${path}`, { method: 'POST', headers, body })).ok).toBe(true);
  }

  it('every kind of handler finds a new row, also outside its transaction and after its commit', async () => {
    const found: Record<string, boolean[]> = {};
    work = async (name) => {
      const inside = [await findsOrder(), await outsideTransaction(findsOrder)];
      await afterCommit(async () => {
        found[name] = [...inside, await findsOrder()];
      });
    };
    const client = ClientProxyFactory.create({ transport: Transport.TCP, options: { host: '127.0.0.1', port } });
    onTestFinished(() => client.close());

    await post('events');
    await post('background');
    await publish({ transport: new ClientProxyTransport({ client, method: 'emit' }) });
    const event = { id: randomUUID(), type: 'order.placed', payload: {} };
    await app.get(InboxService).process({ consumer: 'own', event }, () => work('process()'));
    await drain();

    const listeners = ['with-transaction', 'without-transaction', 'batch', 'guard'];
    const names = [...listeners, 'route', 'background-route', 'broker', 'process()'];
    await expect.poll(() => Object.keys(found)).toHaveLength(names.length);
    expect(found).toEqual(Object.fromEntries(names.map((name) => [name, [true, true, true]])));
  });

  it('other code reads from the standby while a handler runs, and so does work that outlives its handler', async () => {
    const [started, mayEnd, drained] = [gate(), gate(), gate()];
    let late: Promise<boolean> | undefined;
    work = async (name) => {
      if (name !== 'without-transaction') return;
      late = drained.opened.then(findsOrder);
      started.open();
      await mayEnd.opened;
    };
    const draining = drain();
    await started.opened;
    const beside = await findsOrder();
    mayEnd.open();
    await draining;
    drained.open();
    expect({ beside, late: await late }).toEqual({ beside: false, late: false });
  });

  it("a handler reads from the standby with createQueryRunner('slave')", async () => {
    const found: Record<string, Order[]> = {};
    async function readAll(): Promise<Order[]> {
      const runner = dataSource.createQueryRunner('slave');
      try {
        return await runner.manager.find(Order);
      } finally {
        await runner.release();
      }
    }
    work = async (name) => {
      found[name] = await readAll();
    };
    await drain();
    expect(found).toEqual({ 'with-transaction': [], 'without-transaction': [], batch: [], guard: [] });
  });

  const orders = (): Repository<Order> => dataSource.getRepository(Order);
  /** Has more rows than a stream buffers, so that it still holds its connection at the first. */
  async function streamOrder(forFirstRow: () => Promise<unknown>): Promise<void> {
    const rows = await orders().createQueryBuilder().select('generate_series(1, 300)', 'n').where({ id }).stream();
    let count = 0;
    for await (const _row of rows) if (++count === 1) await forFirstRow();
    expect(count).toBe(300);
  }
  const requireOrder = (): Promise<Order> => orders().findOneByOrFail({ id });
  async function withRunner(inside: () => Promise<unknown>): Promise<void> {
    const runner = dataSource.createQueryRunner();
    await runner.connect();
    await inside().finally(() => runner.release());
  }

  it.each<[string, () => Promise<unknown>]>([
    ['reads inside dataSource.transaction()', () => dataSource.transaction(requireOrder)],
    ['reads while it holds a query runner', () => withRunner(requireOrder)],
    ['reads inside a stream, while it holds a query runner', () => withRunner(readWithinFewStreams)],
    ['writes inside a stream', () => streamOrder(() => orders().update({ id }, { amountCents: 2 }))],
  ])('400 events pass a listener that %s', async (_form, form) => {
    await placeMany(400);
    let count = 0;
    work = async (name) => {
      if (name !== 'without-transaction') return;
      await form();
      count += 1;
    };
    await drain();
    expect(count).toBeGreaterThan(400);
  });

  /** Streams that fill a pool leave no connection for their reads, also on a standby. */
  const streams = Array.from({ length: 5 }, () => Promise.resolve());
  function readWithinFewStreams(): Promise<void> {
    const next = Promise.resolve(streams.shift()).then(() => streamOrder(requireOrder));
    streams.push(next);
    return next;
  }

  it.each(['route', 'background-route', 'broker'])('100 calls of a %s read beside a connection', async (kind) => {
    const client = ClientProxyFactory.create({ transport: Transport.TCP, options: { host: '127.0.0.1', port } });
    onTestFinished(() => client.close());
    const transport = new ClientProxyTransport({ client, method: 'emit' });
    let count = 0;
    work = async (name) => {
      if (name !== kind) return;
      await (kind === 'background-route' ? withRunner(requireOrder) : outsideTransaction(readWithinFewStreams));
      count += 1;
    };
    const send = (): Promise<unknown> =>
      kind === 'broker' ? publish({ transport }) : post(kind === 'route' ? 'events' : 'background');
    await Promise.all(Array.from({ length: 100 }, send));
    await drain();
    await expect.poll(() => count).toBe(100);
  });

  it("slow readers take none of the requests' connections, and at most as many as the pool has", async () => {
    await placeMany(20);
    const locker = dataSource.createQueryRunner();
    onTestFinished(() => locker.release());
    await locker.query('select pg_advisory_lock(1)');
    let started = 0;
    work = async (name) => {
      if (name !== 'without-transaction') return;
      started += 1;
      await dataSource.createQueryBuilder().select('pg_advisory_xact_lock_shared(1)').fromDummy().getRawOne();
    };
    const draining = drain();
    await expect.poll(() => started).toBeGreaterThan(20);
    await expect.poll(() => dataSource.query('select from pg_locks where not granted')).toHaveLength(10);
    await place();
    await locker.query('select pg_advisory_unlock(1)');
    await draining;
  });
});

it('an application without replication calls its handlers without another async context', async () => {
  // Other applications of this process may have had replication.
  const handlers = processWide<{ storage?: unknown }>('handlers', () => ({}));
  const { storage } = handlers;
  handlers.storage = undefined;
  onTestFinished(() => void Object.assign(handlers, { storage }));
  const app = await startOutboxApp();
  onTestFinished(() => app.close());

  const result = Promise.resolve();
  expect(readingFromPrimary(() => result)).toBe(result);
});
