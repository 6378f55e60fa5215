import { Controller, type Type } from '@nestjs/common';
import { IsInt } from 'class-validator';
import { AggregateId, Inbox, InboxEvent, InboxTransaction, OutboxEvent } from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';
import { onTestFinished } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';

/** Step 0 opens the account, and each later step deposits 100 cents. */
@OutboxEvent('order.booked', { aggregate: 'account' })
export class Booked {
  @AggregateId()
  accountId: string;

  @IsInt()
  step: number;
}

export interface Accounts {
  readonly database: TestDatabase;
  /** The balance of each account, and its steps in the order of their effects. */
  list(): Promise<{ cents: number; steps: number[] }[]>;
  countEffects(): Promise<number>;
}

export async function openAccounts(): Promise<Accounts> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table account (id text primary key, cents integer)');
  await database.query('create table effect (id serial, account_id text, step integer)');
  return {
    database,
    list: () =>
      database.query<{ cents: number; steps: number[] }>(
        `select cents, array(select step from effect where account_id = account.id order by effect.id) as steps
         from account order by id`,
      ),
    countEffects: async () => (await database.query('select from effect')).length,
  };
}

/** A deposit that arrives before its account is opened updates no row. */
export function accountsController(
  subscription: MethodDecorator,
  options: Parameters<typeof Inbox>[1] = {},
  beforeEffect: (event: Booked) => unknown = () => undefined,
): Type {
  @Controller()
  class AccountHandlers {
    @subscription
    @Inbox('accounts', options)
    async onBooked(@InboxEvent(Booked) event: Booked, @InboxTransaction() manager: EntityManager): Promise<void> {
      await beforeEffect(event);
      const { accountId, step } = event;
      if (step === 0) await manager.query('insert into account values ($1, 0)', [accountId]);
      else await manager.query('update account set cents = cents + 100 where id = $1', [accountId]);
      await manager.query('insert into effect (account_id, step) values ($1, $2)', [accountId, step]);
    }
  }
  return AccountHandlers;
}
