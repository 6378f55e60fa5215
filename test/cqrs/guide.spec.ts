import { type Provider, type Type } from '@nestjs/common';
import { CommandBus, CqrsModule, EventsHandler } from '@nestjs/cqrs';
import { Type as Nested } from 'class-transformer';
import { AggregateId, OutboxDispatcher, OutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { DurableHandler } from 'nestjs-transactional-outbox/cqrs';
import { drain, makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, expect, it, vi } from 'vitest';
import { loadPageFiles } from '../docs/load-example.js';
import { captureLog } from '../support/capture-log.js';
import { ModuleHarness } from '../support/module-harness.js';

const guide = await loadPageFiles<Record<'AccountsModule' | 'OpenAccount' | 'AccountClosed', Type>>('guides/cqrs.md');

class Money {
  constructor(readonly cents: number) {}

  get euros(): string {
    return (this.cents / 100).toFixed(2);
  }
}

@OutboxEvent('account.money-deposited', { aggregate: 'account' })
class MoneyDeposited {
  @AggregateId() readonly accountId: string;
  @Nested(() => Money) readonly amount: Money;

  constructor(accountId: string, amount: Money) {
    this.accountId = accountId;
    this.amount = amount;
  }
}

const harness = new ModuleHarness();
afterEach(() => harness.end());

async function start(...providers: Provider[]) {
  const database = await harness.database();
  await database.query('create table accounts (id text); create table wallets (account_id text, is_frozen boolean)');
  const send = vi.fn();
  @DurableHandler('receipts', { transaction: false, timeoutMs: 60_000, ordered: false })
  @EventsHandler(MoneyDeposited)
  class SendReceipt {
    async handle({ accountId, amount }: MoneyDeposited): Promise<void> {
      await send(accountId, `We have received ${amount.euros} euros.`);
    }
  }
  const app = await harness.start({
    imports: [
      await harness.typeOrm(database),
      OutboxModule.forRoot({ listeners: true, migrate: 'auto', dispatcher: { schedule: false } }),
      CqrsModule,
      guide.AccountsModule,
    ],
    providers: [SendReceipt, ...providers],
  });
  const openAndDeposit = async (id = 'a') => {
    await app.get(CommandBus).execute(new guide.OpenAccount(id));
    const outbox = app.get(OutboxService);
    await outbox.transaction(() => outbox.emit(new MoneyDeposited(id, new Money(1250))));
  };
  return { app, database, send, openAndDeposit };
}

it('the read model has every update after a pause, even if the inserts fail at first', async () => {
  const { app, database, openAndDeposit } = await start();
  const outbox = app.get(OutboxService);
  for (let id = 0; id < 10; id += 1) {
    await openAndDeposit(String(id));
    await outbox.transaction(() => outbox.emit(new guide.AccountClosed(String(id))));
  }
  await database.query('alter table wallets add constraint closed check (false)');
  await app.get(OutboxDispatcher).drain();
  await database.query('alter table wallets drop constraint closed');
  await makeRetriesDue(app);
  await drain(app);
  expect(await database.query('select is_frozen from wallets')).toEqual(Array(10).fill({ is_frozen: true }));
});

it('the mail handler reads the value object, and has no transaction', async () => {
  const { app, send, openAndDeposit } = await start();
  const log = captureLog('warn', 'error');
  send.mockImplementation(() => app.get(DataSource).manager.queryRunner !== undefined);
  await openAndDeposit();
  await drain(app);
  expect(send.mock.calls).toEqual([['a', 'We have received 12.50 euros.']]);
  expect(send).toHaveReturnedWith(false);
  expect(log).toEqual([]);
});

it('a durable handler takes the settings of a destination', async () => {
  @DurableHandler('once', { maxAttempts: 1 })
  @EventsHandler(MoneyDeposited)
  class Failing {
    handle() {
      throw new Error('failed');
    }
  }
  const { app, openAndDeposit } = await start(Failing);
  await openAndDeposit();
  expect(await app.get(OutboxDispatcher).drain()).toMatchObject({ dead: 1 });
});

it.each([
  [{ batch: {} }, '@DurableHandler on Handler has "batch"'],
  [{ transaction: 'no' }, `@DurableHandler('wrong'): "transaction" must be`],
])('a durable handler rejects %j', (options, message) => {
  @EventsHandler(MoneyDeposited)
  class Handler {
    readonly handle = vi.fn();
  }
  expect(() => DurableHandler('wrong', options as object)(Handler)).toThrow(message);
});
