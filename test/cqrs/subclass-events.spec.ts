import type { Type } from '@nestjs/common';
import { AggregateRoot, CqrsModule, EventBus, EventsHandler } from '@nestjs/cqrs';
import type { TestingModule } from '@nestjs/testing';
import {
  AggregateId,
  InboxModule,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { DurableHandler, OutboxEventPublisher } from 'nestjs-transactional-outbox/cqrs';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { ModuleHarness } from '../support/module-harness.js';

let harness: ModuleHarness;
let calls: [handler: string, event: object][];
beforeEach(() => {
  harness = new ModuleHarness();
  calls = [];
});
afterEach(() => harness.end());

class Recorder {
  handle(event: object): void {
    calls.push([this.constructor.name, event]);
  }
}

class Account extends AggregateRoot {}

class Keyed {
  @AggregateId()
  readonly key: string;

  constructor({ key }: { key: string }) {
    this.key = key;
  }
}

async function start(...handlers: Type[]): Promise<TestingModule> {
  return harness.start({
    imports: [
      await harness.typeOrm(await harness.database()),
      CqrsModule,
      InboxModule.forRoot({ migrate: 'auto' }),
      OutboxModule.forRoot({
        destinations: {},
        routes: [],
        listeners: { transport: new InProcessTransport() },
        dispatcher: { schedule: false },
      }),
    ],
    providers: [OutboxEventPublisher, ...handlers],
  });
}

async function commit(app: TestingModule, event: object): Promise<void> {
  const account = new Account();
  account.apply(event);
  await app.get(OutboxService).transaction(() => app.get(OutboxEventPublisher).commit(account));
  await app.get(OutboxDispatcher).drain();
}

it('a committed event reaches the same handlers as on the EventBus', async () => {
  @OutboxEvent('account.changed', { aggregate: 'account' })
  class Changed extends Keyed {}
  @DurableHandler('changes')
  @EventsHandler(Changed)
  class Changes extends Recorder {}

  // Defined after the handler of their base class.
  @OutboxEvent('account.renamed', { aggregate: 'account' })
  class Renamed extends Changed {}
  @OutboxEvent('account.rebranded', { aggregate: 'account' })
  class Rebranded extends Renamed {}
  @OutboxEvent('account.closed', { aggregate: 'account' })
  class Closed extends Changed {}
  @DurableHandler('closures')
  @EventsHandler(Closed)
  class Closures extends Recorder {}

  const app = await start(Changes, Closures);
  const events = [Changed, Renamed, Rebranded, Closed].map((eventClass) => new eventClass({ key: 'a' }));
  const withoutOutbox = await harness.start({
    imports: [CqrsModule, InboxModule.forRoot({ migrate: 'auto' }), await harness.typeOrm(await harness.database())],
    providers: [Changes, Closures],
  });
  withoutOutbox.get(EventBus).publishAll(events);
  const onTheBus = calls.splice(0);
  for (const event of events) await commit(app, event);
  expect(calls).toStrictEqual(onTheBus);
  expect(calls.map(([handler]) => handler)).toEqual(['Changes', 'Changes', 'Changes', 'Closures']);
});

it('the base class needs no @OutboxEvent', async () => {
  class AccountEvent extends Keyed {}
  @DurableHandler('audit')
  @EventsHandler(AccountEvent)
  class Audit extends Recorder {}
  @OutboxEvent('account.opened', { aggregate: 'account' })
  class Opened extends AccountEvent {}

  await commit(await start(Audit), new Opened({ key: 'a' }));
  expect(calls).toStrictEqual([['Audit', new Opened({ key: 'a' })]]);
});

it('a commit rejects if a handler of a base class is not durable', async () => {
  class AccountEvent extends Keyed {}
  @OutboxEvent('account.opened', { aggregate: 'account' })
  class Opened extends AccountEvent {}
  @EventsHandler(AccountEvent)
  class Forgotten extends Recorder {}

  await expect(commit(await start(Forgotten), new Opened({ key: 'a' }))).rejects.toThrow('Forgotten would miss Opened');
});

it('startup fails if a durable handler has no outbox event', async () => {
  class Local {}
  @DurableHandler('idle')
  @EventsHandler(Local)
  class Idle extends Recorder {}

  await expect(start(Idle)).rejects.toThrow('@DurableHandler on Idle would receive no events');
});
