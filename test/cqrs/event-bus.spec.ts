import { setImmediate } from 'node:timers/promises';
import { Global, Injectable, Module, type ModuleMetadata, type Provider } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import {
  AggregateRoot,
  CommandBus,
  CommandHandler,
  CqrsModule,
  EventBus,
  EventsHandler,
  ofType,
  Saga,
} from '@nestjs/cqrs';
import { Test } from '@nestjs/testing';
import { AggregateId, OnOutboxEvent, OutboxEvent, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { DurableHandler, OutboxEventPublisher } from 'nestjs-transactional-outbox/cqrs';
import { drain, OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { firstValueFrom, map, mergeMap, type Observable } from 'rxjs';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { eventually } from '../support/eventually.js';
import { ModuleHarness } from '../support/module-harness.js';

@OutboxEvent('account.opened', { aggregate: 'account' })
class Opened {
  @AggregateId()
  readonly id = 'a';
}

/** Another service emits it. */
@OutboxEvent('payment.received', { aggregate: 'payment' })
class Paid {
  @AggregateId()
  readonly id = 'p';
}

class Viewed {}
class Welcome {}
class Account extends AggregateRoot {}

const calls: string[] = [];

@DurableHandler('wallets')
@EventsHandler(Opened, Viewed)
class Wallets {
  handle(event: object): void {
    calls.push(`handler of ${event.constructor.name}`);
  }
}

@Injectable()
class Onboarding {
  @Saga()
  readonly welcome = (events: Observable<object>) =>
    events.pipe(
      ofType(Opened),
      map(() => new Welcome()),
    );
}

@CommandHandler(Welcome)
class Welcoming {
  constructor(private readonly outbox: OutboxService) {}

  async execute(): Promise<void> {
    await this.outbox.transaction(async () => calls.push('saga'));
  }
}

const harness = new ModuleHarness();
beforeEach(() => void calls.splice(0));
afterEach(() => harness.end());

async function production(): Promise<ModuleMetadata['imports']> {
  const outbox = OutboxModule.forRoot({ listeners: true, migrate: 'auto', dispatcher: { schedule: false } });
  return [await harness.typeOrm(await harness.database()), outbox];
}

async function startWith(imports: ModuleMetadata['imports'] = [], ...others: Provider[]) {
  const providers = [Wallets, Onboarding, Welcoming, OutboxEventPublisher, ...others];
  const app = await harness.start({ imports: [CqrsModule, ...imports], providers });
  return { app, outbox: app.get(OutboxService), bus: app.get(EventBus) };
}

describe.each([
  ['OutboxModule', production],
  ['OutboxTestingModule', async () => [OutboxTestingModule]],
])('with %s', (_, imports) => {
  const start = async (...providers: Provider[]) => startWith(await imports(), ...providers);

  it('a saga gets an event once, after the commit', async () => {
    const { app, outbox } = await start();
    const account = new Account();
    account.apply(new Opened());
    await outbox.transaction(async () => {
      await app.get(OutboxEventPublisher).commit(account);
      calls.push('stored');
    });
    await eventually(() => expect(calls).toEqual(['stored', 'saga']));
  });

  it('a saga gets no event that is rolled back, suppressed as a duplicate, or not due', async () => {
    const { outbox } = await start();
    await outbox.transaction(async () => {
      const failing = outbox.transaction(() => outbox.emit(new Opened()).then(() => Promise.reject(new Error('no'))));
      await expect(failing).rejects.toThrow('no');
      await outbox.emit(new Opened(), { delayMs: 60_000 });
      await outbox.emit(new Opened(), { dedupeKey: 'once' });
      await outbox.emit(new Opened(), { dedupeKey: 'once' });
    });
    await eventually(() => expect(calls).toEqual(['saga']));
  });

  it('the EventBus refuses a scheduled event, which no saga would get', async () => {
    const { bus, outbox } = await start();
    const event = new Opened();
    await outbox.transaction(() => outbox.emit(event, { delayMs: 60_000 }));
    expect(() => bus.publish(event)).toThrow('A saga gets no scheduled event');
  });

  it('the EventBus refuses an outbox event that was not emitted', async () => {
    const { bus } = await start();
    expect(() => bus.publish(new Opened())).toThrow('cannot be published on the EventBus');
    expect(calls).toEqual([]);
  });

  it('the EventBus refuses a second instance of an emitted event, and advises removing the call', async () => {
    const { outbox, bus } = await start();
    await outbox.transaction(() => outbox.emit(new Opened()));
    expect(() => bus.publish(new Opened())).toThrow('If you already emit it, remove this call');
  });

  it('the EventBus refuses an instance whose emit has failed', async () => {
    const { outbox, bus } = await start();
    const event = new Opened();
    await expect(outbox.transaction(() => outbox.emit(event, { headers: { a: 1 as never } }))).rejects.toThrow(
      'header',
    );
    expect(() => bus.publish(event)).toThrow('cannot be published on the EventBus');
  });

  it('the EventBus refuses an event that only an @OnOutboxEvent listener takes', async () => {
    @Injectable()
    class Ledger {
      @OnOutboxEvent('ledger', Paid)
      onPaid(): void {
        expect.unreachable();
      }
    }
    const { bus } = await start(Ledger);
    expect(() => bus.publish(new Paid())).toThrow('cannot be published on the EventBus');
  });

  it('a custom publisher does not miss an outbox event in silence', async () => {
    const { outbox, bus } = await start();
    const publish = vi.fn();
    bus.publisher = { publish };
    const [event, viewed] = [new Opened(), new Viewed()];
    await outbox.transaction(() => outbox.emit(event));
    expect(() => bus.publish(event)).toThrow('add a route');
    expect(() => bus.publishAll([viewed, new Opened()])).toThrow('cannot be published on the EventBus');
    bus.publish(viewed);
    expect(publish.mock.calls.map(([sent]) => sent)).toStrictEqual([viewed]);
  });

  it('a subscriber of subject$ gets an emitted event', async () => {
    const { outbox, bus } = await start();
    bus.subject$.pipe(ofType(Opened)).subscribe(() => calls.push('subscriber'));
    await outbox.transaction(() => outbox.emit(new Opened()));
    await eventually(() => expect(calls.toSorted()).toEqual(['saga', 'subscriber']));
  });

  it('a subscriber cannot emit the event that it has received', async () => {
    const { outbox, bus } = await start();
    const again = firstValueFrom(
      bus.pipe(
        ofType(Opened),
        mergeMap((event) => outbox.transaction(() => outbox.emit(event))),
      ),
    );
    const refused = expect(again).rejects.toThrow('Opened is already stored');
    await outbox.transaction(() => outbox.emit(new Opened()));
    await refused;
  });

  it('one instance can be emitted again after a rollback, and after a commit', async () => {
    const { outbox } = await start();
    const event = new Opened();
    const failing = outbox.transaction(() => outbox.emit(event).then(() => Promise.reject(new Error('no'))));
    await expect(failing).rejects.toThrow('no');
    await outbox.transaction(() => outbox.emit(event));
    await eventually(() => expect(calls).toEqual(['saga']));
    await outbox.transaction(() => outbox.emit(event));
    await eventually(() => expect(calls).toEqual(['saga', 'saga']));
  });

  it('a saga gets an event that is emitted in onModuleInit', async () => {
    @Injectable()
    class Seed {
      constructor(private readonly outbox: OutboxService) {}

      async onModuleInit(): Promise<void> {
        await this.outbox.transaction(() => this.outbox.emit(new Opened()));
        await setImmediate(); // lets the callbacks of the commit run
      }
    }
    await start(Seed);
    await eventually(() => expect(calls).toEqual(['saga']));
  });

  it('the EventBus still delivers other events, also those of another service', async () => {
    @EventsHandler(Paid)
    class Payments {
      handle(): void {
        calls.push('handler of Paid');
      }
    }
    (await start(Payments)).bus.publishAll([new Viewed(), new Paid()]);
    expect(calls).toEqual(['handler of Viewed', 'handler of Paid']);
  });

  it('the startup fails if a handler of an outbox event is not durable', async () => {
    @EventsHandler(Opened)
    class Forgotten {
      handle(): void {
        expect.unreachable();
      }
    }
    await expect(start(Forgotten)).rejects.toThrow('Forgotten would miss Opened');
  });

  it('the startup accepts a fake subclass of a durable handler', async () => {
    await expect(start({ provide: Wallets, useClass: class Fake extends Wallets {} })).resolves.toBeDefined();
  });
});

it('an event that is emitted and also published reaches its handler and its saga once', async () => {
  const { app, outbox, bus } = await startWith(await production());
  const event = new Opened();
  await outbox.transaction(async () => {
    await outbox.emit(event);
    bus.publish(event);
  });
  bus.publish(event);
  await drain(app);
  await eventually(() => expect(calls.toSorted()).toEqual(['handler of Opened', 'saga']));
});

it.each(['outbox.transaction()', 'dataSource.transaction()'])(
  'a subscriber of the bus can use the database after %s',
  async (opener) => {
    const { app, outbox, bus } = await startWith(await production());
    const counts: number[] = [];
    bus.subscribe(async () => {
      counts.push((await outbox.transaction((manager) => manager.query('select from outbox_event'))).length);
    });
    const source = opener === 'outbox.transaction()' ? outbox : app.get(DataSource);
    await source.transaction((manager) => outbox.emit(manager, new Opened()));
    await eventually(() => expect(counts).toEqual([1]));
  },
);

it('a listener that forwards its event to the EventBus is told to execute the command', async () => {
  @Injectable()
  class Forwarding {
    constructor(
      private readonly bus: EventBus,
      private readonly commands: CommandBus,
    ) {}

    @OnOutboxEvent('forwarding', Opened)
    async forward(event: Opened): Promise<void> {
      expect(() => this.bus.publish(event)).toThrow('execute its command in a listener');
      await this.commands.execute(new Welcome());
    }
  }
  const { app, outbox } = await startWith(await production(), Forwarding);
  await outbox.transaction(() => outbox.emit(new Opened(), { delayMs: 0 }));
  await drain(app);
  expect(calls.toSorted()).toEqual(['handler of Opened', 'saga']);
});

it('a spy that a test puts on publish() before init() stays in place', async () => {
  const module = await Test.createTestingModule({ imports: [CqrsModule, OutboxTestingModule] }).compile();
  const bus = module.get(EventBus);
  vi.spyOn(bus, 'publish');
  await module.init();
  bus.publish(new Viewed());
  expect(bus.publish).toHaveBeenCalledOnce();
  await module.close();
});

it('a saga gets the event of a module that Nest initializes before the outbox', async () => {
  @Global()
  @Module({})
  class SeedModule {
    // Nest 12 would initialize the module of an injected outbox first. Earlier versions do not.
    constructor(private readonly modules: ModuleRef) {}

    async onModuleInit(): Promise<void> {
      await this.modules.get(OutboxService, { strict: false }).emit(new Opened());
    }
  }
  await startWith([SeedModule, OutboxTestingModule]);
  await eventually(() => expect(calls).toEqual(['saga']));
});
