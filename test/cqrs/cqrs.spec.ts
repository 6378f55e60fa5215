import { type Type } from '@nestjs/common';
import { AggregateRoot, CommandBus, EventsHandler } from '@nestjs/cqrs';
import type { TestingModule } from '@nestjs/testing';
import {
  InboxModule,
  NoActiveTransactionError,
  OutboxDispatcher,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { DurableHandler, OutboxEventPublisher } from 'nestjs-transactional-outbox/cqrs';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { loadExample } from '../docs/load-example.js';
import type { TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { ModuleHarness } from '../support/module-harness.js';
import { OrderStep, SkippableStep, skippable, step } from '../support/outbox-app.js';

const { AccountsModule, AccountOpened, OpenAccount } = await loadExample<
  Record<'AccountsModule' | 'AccountOpened' | 'OpenAccount', Type>
>('guides/cqrs.md', 'Example');
const handle = vi.fn<(event: object) => Promise<void>>();

class Projection {
  handle(event: object): Promise<void> {
    return handle(event);
  }
}

@DurableHandler('audit')
@EventsHandler(AccountOpened, OrderStep)
class Audit extends Projection {}

@EventsHandler(SkippableStep)
class Forgotten extends Projection {}

class Order extends AggregateRoot {}

function orderWith(...events: object[]): Order {
  const order = new Order();
  for (const event of events) order.apply(event);
  return order;
}

const harness = new ModuleHarness();
let database: TestDatabase;
let app: TestingModule;
const commit: OutboxEventPublisher['commit'] = (...args) => app.get(OutboxEventPublisher).commit(...args);
const transaction: OutboxService['transaction'] = (work) => app.get(OutboxService).transaction(work);
const drain = (): Promise<unknown> => app.get(OutboxDispatcher).drain();

beforeAll(async () => {
  database = await harness.database();
  await database.query('create table accounts (id text); create table wallets (account_id text)');
  app = await harness.start({
    imports: [
      await harness.typeOrm(database),
      InboxModule.forRoot({ migrate: 'auto' }),
      OutboxModule.forRoot({
        destinations: {},
        routes: [],
        listeners: { transport: new InProcessTransport() },
        dispatcher: { schedule: false },
      }),
      AccountsModule,
    ],
    providers: [Audit, Forgotten],
  });
});
beforeEach(() => void handle.mockReset());
afterAll(() => harness.end());

it('the documented command reaches every handler, and only the failing one is rolled back and retried', async () => {
  handle.mockImplementationOnce(async () => {
    await app.get(DataSource).query(`insert into wallets values ('rolled back')`);
    throw new Error('not yet');
  });
  await app.get(CommandBus).execute(new OpenAccount('a'));
  expect(handle).not.toHaveBeenCalled();
  await eventually(async () => {
    await drain();
    expect(handle.mock.calls.flat()).toStrictEqual([new AccountOpened('a'), new AccountOpened('a')]);
  });
  expect(await database.query('select * from wallets')).toEqual([{ account_id: 'a' }]);
});

it('a rollback delivers nothing', async () => {
  const work = app.get(DataSource).transaction(async (manager) => {
    await commit(orderWith(step('b', 1)), { manager });
    throw new Error('rolled back');
  });
  await expect(work).rejects.toThrow('rolled back');
  await drain();
  expect(handle).not.toHaveBeenCalled();
});

it('overlapping commits store each event once', async () => {
  const order = orderWith(step('c', 1), step('c', 2));
  await transaction(async () => {
    const both = Promise.all([commit(order), commit(order)]);
    order.apply(step('c', 3));
    await both;
    await commit(order);
  });
  await drain();
  expect(handle.mock.calls.flat()).toEqual([1, 2, 3].map((number) => step('c', number)));
});

it('the aggregate keeps its events if there is no transaction', async () => {
  const order = orderWith(step('d', 1));
  await expect(commit(order)).rejects.toThrow(NoActiveTransactionError);
  expect(order.getUncommittedEvents()).toEqual([step('d', 1)]);
});

it.each([
  ['Object has no @OutboxEvent', orderWith({})],
  ['Forgotten would miss SkippableStep', orderWith(skippable('e', 1))],
  ['autoCommit', Object.assign(orderWith(step('e', 1)), { autoCommit: true })],
])('rejects a commit that would lose events: %s', async (message, order) => {
  await transaction(() => expect(commit(order)).rejects.toThrow(message));
  expect(order.getUncommittedEvents()).toHaveLength(1);
});

it('rejects a misplaced decorator', () => {
  expect(() => DurableHandler('early')(Projection)).toThrow('above an @EventsHandler');
});
