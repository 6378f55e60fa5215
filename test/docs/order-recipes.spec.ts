import { Injectable } from '@nestjs/common';
import {
  AggregateId,
  createEvent,
  EmitsEvent,
  type EventClass,
  InboxEnvelope,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain, expectEmitted } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { expect, it } from 'vitest';
import { useApplications } from '../core/listeners/listener-app.js';

// What the guides say about nested calls and about testing the routes.

@OutboxEvent('account.opened', { aggregate: 'account' })
class AccountOpened {
  @AggregateId() accountId: string;
}

@OutboxEvent('account.deposited', { aggregate: 'account' })
class MoneyDeposited {
  @AggregateId() accountId: string;
}

@Injectable()
class Accounts {
  readonly arrived: string[] = [];

  constructor(private readonly outbox: OutboxService) {}

  open(accountId: string): Promise<void> {
    return this.outbox.transaction(async () => {
      await this.outbox.emit(createEvent(AccountOpened, { accountId }));
      await this.deposit(accountId);
    });
  }

  @EmitsEvent(AccountOpened, (accountId: string) => ({ accountId }))
  openWithDecorator(accountId: string): Promise<string> {
    return this.deposit(accountId);
  }

  @EmitsEvent(MoneyDeposited, (accountId: string) => ({ accountId }))
  deposit(accountId: string): Promise<string> {
    return Promise.resolve(accountId);
  }

  @OnOutboxEvent('balances', AccountOpened, MoneyDeposited)
  note(@InboxEnvelope() { type }: ReceivedEvent): void {
    this.arrived.push(type);
  }
}

const { start } = useApplications();

function startRouting(...events: EventClass[]) {
  const destinations = { reporting: { transport: new MemoryTransport() } };
  const routes = [{ events, to: ['reporting'] }];
  return start({ providers: [Accounts], outbox: { listeners: true, destinations, routes } });
}

it.each([
  ['openWithDecorator', ['account.deposited', 'account.opened']],
  ['open', ['account.opened', 'account.deposited']],
] as const)('%s() and its nested call deliver %j', async (method, expected) => {
  const app = await startRouting(AccountOpened);
  await app.get(Accounts)[method]('a');
  await drain(app);
  expect(app.get(Accounts).arrived).toEqual(expected);
});

async function checkRoute(...routed: EventClass[]): Promise<void> {
  const app = await startRouting(...routed);
  await app.get(Accounts).deposit('a');
  const [event] = await expectEmitted(app.get(DataSource), MoneyDeposited);
  expect(event?.destinations).toContain('reporting');
}

it("the guide's test of the routes passes for a routed type", async () => {
  await expect(checkRoute(AccountOpened, MoneyDeposited)).resolves.toBeUndefined();
});

it("the guide's test of the routes finds a type that only a listener takes", async () => {
  await expect(checkRoute(AccountOpened)).rejects.toThrow("to include 'reporting'");
});
