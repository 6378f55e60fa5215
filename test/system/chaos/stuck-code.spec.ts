import { randomUUID } from 'node:crypto';
import { Controller, Injectable, Post, type Type } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  afterCommit,
  createEvent,
  EmitsEvent,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { startChild } from '../../support/child-process.js';
import { createMigratedDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';

const FROZEN_PROGRAM = new URL('../../processes/bundled/crash-frozen-listener.js', import.meta.url);
const THREE_TIMEOUTS = JSON.stringify(Array(3).fill({ at: new Date(), error: 'no response within 60000 ms' }));
const IMPORTERS = Array.from({ length: 9 }, (_, index) => `import-${index}`);

function eventOfType(type: string) {
  @OutboxEvent(type, { aggregate: type.split('.')[0] as string })
  class Event {
    @AggregateId()
    id: string;
  }
  return Event;
}

const OrderPlaced = eventOfType('order.placed');
const FileUploaded = eventOfType('file.uploaded');
const PriceChanged = eventOfType('price.changed');
const AccountCredited = eventOfType('account.credited');

/** A listener with a transaction, which stores its effect and then runs `work`. */
function listener(
  name: string,
  event: typeof OrderPlaced,
  work: (dataSource: DataSource) => unknown = () => undefined,
  options: OnOutboxEventOptions = {},
): Type {
  @Injectable()
  class Listener {
    constructor(private readonly dataSource: DataSource) {}

    @OnOutboxEvent(name, event, options)
    async apply({ id }: { id: string }): Promise<void> {
      await this.dataSource.query('insert into effects values ($1, $2)', [name, id]);
      await work(this.dataSource);
    }
  }
  return Listener;
}

@Injectable()
class Orders {
  constructor(private readonly dataSource: DataSource) {}

  @EmitsEvent(OrderPlaced, (id: string) => ({ id }))
  async place(work?: () => Promise<unknown>): Promise<string> {
    const id = randomUUID();
    await this.dataSource.query('insert into orders values ($1)', [id]);
    await work?.();
    return id;
  }
}

@Controller('orders')
class OrdersController {
  constructor(private readonly orders: Orders) {}

  @Post()
  place(): Promise<string> {
    return this.orders.place();
  }
}

it('stuck code stops neither the requests nor a healthy listener, and each effect happens once', {
  timeout: 240_000,
}, async () => {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query(`create table orders (id text); create table audit (); create table account as select 0 as balance;
    create table effects (listener text, id text)`);
  const count = async (rows: string) => (await database.query(`select from ${rows}`)).length;

  const [importsEnd, callbackStart, callbackEnd] = [gate(), gate(), gate()];
  let hangingImports = 0;
  const hangInImport = () => {
    hangingImports += 1;
    return importsEnd.opened;
  };
  const hangAfterCommit = () =>
    afterCommit(() => {
      callbackStart.open();
      return callbackEnd.opened;
    });
  const credit = (dataSource: DataSource) => dataSource.query('update account set balance = balance + 1');
  const logs = captureLog('log', 'warn', 'error');
  const module = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
      OutboxModule.forRoot({ listeners: true }),
    ],
    controllers: [OrdersController],
    providers: [
      Orders,
      listener('healthy', OrderPlaced),
      ...IMPORTERS.map((name) => listener(name, FileUploaded, hangInImport)),
      listener('prices', PriceChanged, hangAfterCommit, { timeoutMs: 4000 }),
      listener('ledger', AccountCredited, credit, { timeoutMs: 4000, leaseMs: 2000 }),
    ],
  }).compile();
  const app = module.createNestApplication();
  await app.listen(0, '127.0.0.1');
  const [outbox, dataSource, url] = [app.get(OutboxService), app.get(DataSource), await app.getUrl()];

  const statuses: number[] = [];
  let isServing = true;
  const traffic = (async () => {
    while (isServing) {
      const response = await fetch(`${url}/orders`, { method: 'POST' });
      await response.text();
      statuses.push(response.status);
      await database.query('select pg_sleep(0.02)');
    }
  })();
  onTestFinished(async () => {
    isServing = false;
    for (const { open } of [importsEnd, callbackEnd]) open();
    await Promise.allSettled([traffic, app.close()]);
  });
  async function expectService(): Promise<void> {
    const [answered, placed] = [statuses.length, await count('orders')];
    await eventually(async () => {
      expect(statuses.length).toBeGreaterThan(answered + 5);
      expect(await count("effects where listener = 'healthy'")).toBeGreaterThan(placed + 5);
    });
  }
  await expectService();

  // As many listeners as there are slots hang for the fourth time, so that each call may last 15 minutes.
  await outbox.transaction(async (manager) => {
    await outbox.emit(createEvent(FileUploaded, { id: 'file' }));
    const timedOut = "update outbox_delivery set attempts = 3, history = $1 where destination like 'import-%'";
    await manager.query(timedOut, [THREE_TIMEOUTS]);
  });
  await eventually(async () =>
    expect(hangingImports + (await count("outbox_delivery where last_error like 'deferred%'"))).toBe(IMPORTERS.length),
  );
  await expectService();
  importsEnd.open();

  // A burst of calls holds the pool, and each awaits a second connection.
  const poolFull = gate();
  let started = 0;
  const audit = async () => {
    if (++started === 10) poolFull.open();
    await poolFull.opened;
    await outsideTransaction(() => dataSource.query('insert into audit default values'));
  };
  const burst = Promise.all(Array.from({ length: 30 }, () => app.get(Orders).place(audit)));
  await poolFull.opened;
  await expectService();
  await burst;

  // A callback hangs after its listener has committed.
  await outbox.transaction(() => outbox.emit(createEvent(PriceChanged, { id: 'price' })));
  await callbackStart.opened;
  await expectService();
  await eventually(async () => expect(await count("outbox_delivery where destination = 'prices'")).toBe(0));
  expect(logs).toContainEqual(expect.stringMatching(/^listener committed, but a callback .*"prices"/));

  // A second process stops inside a listener, with a lock on the account.
  const second = startChild(FROZEN_PROGRAM, { env: { DATABASE: database.url } });
  await second.waitForLine(/^frozen$/);
  await expectService();
  await eventually(async () => expect(await count("outbox_delivery where destination = 'ledger'")).toBe(0));
  await database.query('select from account for update nowait');
  process.kill(second.pid, 'SIGCONT');
  await second.waitForLine(/lease lost/);
  await expectService();
  await second.kill('SIGKILL');

  isServing = false;
  await traffic;
  await eventually(async () => {
    await makeRetriesDue(app);
    expect(await count("outbox_event_status where state <> 'done'")).toBe(0);
  });
  expect(new Set(statuses)).toEqual(new Set([201]));
  expect([await count('orders'), await count('audit')]).toEqual([statuses.length + 30, 30]);
  expect(await database.query('select listener, id from effects order by 1, 2')).toEqual(
    await database.query(
      'select unnest(destinations) as listener, aggregateid::text as id from outbox_event order by 1, 2',
    ),
  );
  const credits = await count("outbox_event where type = 'account.credited'");
  expect(await database.query('select balance from account')).toEqual([{ balance: credits }]);
});
