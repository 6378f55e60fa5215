import { Controller, Dependencies, Injectable, Post, Scope } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { Test, type TestingModuleBuilder } from '@nestjs/testing';
import { enableInboxRoutes, Inbox, InboxConsumer, InboxEvent, OnOutboxEvent } from 'nestjs-transactional-outbox';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { captureLog } from '../../../support/capture-log.js';
import { inboxImports, OrderPaid, OrderPlaced } from '../inbox-app.js';
import { calls, handler, type Program, Timed, usePrograms } from './handler-app.js';

const start = usePrograms();
const onPlaced = OnOutboxEvent('mail', OrderPlaced);
const route = [Post('events'), Inbox('billing')];
const Base = handler('Base', [onPlaced]);
const Override = handler('Override', [], { base: Base });

const TimedWithMetadata: MethodDecorator = (target, member, descriptor: PropertyDescriptor) => {
  const original = descriptor.value;
  Timed()(target, member, descriptor);
  for (const key of Reflect.getMetadataKeys(original))
    Reflect.defineMetadata(key, Reflect.getMetadata(key, original), descriptor.value);
};

const Reused = handler('Reused', route);

class Disabled extends Base {
  @OnOutboxEvent('mail', OrderPlaced)
  take() {
    // This edition sends no mail.
  }
}

function delegatingTo(base: typeof Base) {
  @Controller()
  class Delegating extends base {
    @Post('events')
    @Inbox('billing')
    receive() {
      this.take();
    }
  }
  return Delegating;
}

it.each<[string, Program, string[]]>([
  ['an empty override that repeats the decorator', { providers: [Disabled] }, []],
  [
    'an @InboxConsumer that renames an @Inbox',
    {
      controllers: [handler('Billing', [InboxConsumer('audit'), ...route], { parameters: [InboxEvent(OrderPlaced)] })],
    },
    ['Billing'],
  ],
  [
    'an @InboxConsumer that limits an @Inbox',
    { controllers: [handler('Billing', [InboxConsumer('billing', { events: [OrderPlaced] }), ...route])] },
    ['Billing'],
  ],
  [
    'a wrapped route whose class has the same @Inbox',
    {
      controllers: [
        handler('Billing', [Post('events'), Timed(), Inbox('billing')], { onClass: [Controller(), Inbox('billing')] }),
      ],
    },
    ['Billing'],
  ],
  [
    'a route that calls a method with the same @Inbox',
    { controllers: [delegatingTo(handler('Base', [Inbox('billing')]))] },
    ['Base'],
  ],
  [
    'a route that has moved to another method',
    { controllers: [delegatingTo(handler('Old', [], { base: handler('Base', route) }))] },
    ['Old'],
  ],
  [
    'a controller that is injected as a provider',
    {
      providers: [Reused],
      controllers: [handler('Admin', [Post('admin')], { onClass: [Controller(), Dependencies(Reused)] })],
    },
    [],
  ],
  [
    'a wrapper that copies the metadata',
    {
      providers: [handler('Mail', [TimedWithMetadata, onPlaced])],
      controllers: [handler('Billing', [TimedWithMetadata, ...route])],
    },
    ['Billing', 'Mail'],
  ],
  ['an inherited listener', { providers: [class Mail extends Base {}] }, ['Base']],
  [
    'an override with other events',
    { providers: [handler('Mail', [onPlaced], { base: handler('Paid', [OnOutboxEvent('mail', OrderPaid)]) })] },
    ['Mail'],
  ],
  ['an override beside its base class', { providers: [Base, Override] }, ['Base']],
  ['an override in place of its base class', { providers: [{ provide: Base, useClass: Override }] }, ['Override']],
  ['an override behind an alias', { providers: [Override, { provide: Base, useExisting: Override }] }, ['Override']],
  ['an override from a factory', { providers: [{ provide: Base, useFactory: () => new Override() }] }, ['Override']],
  [
    'an override in a class with @Inbox',
    {
      controllers: [
        handler('Billing', [Post('events')], { base: handler('Base', route), onClass: [Controller(), Inbox('audit')] }),
      ],
    },
    ['Billing'],
  ],
  [
    'a route that is also a listener',
    { controllers: [handler('Both', [...route, onPlaced], { parameters: [InboxEvent(OrderPlaced)] })] },
    ['Both', 'Both'],
  ],
  ['a listener in another process', { outbox: { listeners: { classes: [Base] } } }, []],
  [
    'the provider of a background route',
    { providers: [handler('Billing', [Post('events'), Inbox('billing', { background: true })])] },
    [],
  ],
])('an application with %s gets no error at startup', async (_, program, expected) => {
  const app = await start(program);
  await app.send();
  await app.emit();
  await app.drain();
  expect({ errors: app.errors, calls }).toEqual({ errors: [], calls: expected });
});

it('a listener that instrumentation wraps before init() runs, and is not reported', async () => {
  const Mail = handler('Mail', [onPlaced]);
  const app = await start({
    providers: [Mail],
    prepare: () => Object.assign(Mail.prototype, { take: () => calls.push('traced') }),
  });
  await app.emit();
  await app.drain();
  expect({ errors: app.errors, calls }).toEqual({ errors: [], calls: ['traced'] });
});

it('a route that instrumentation wraps in onModuleInit() keeps its guard, and is not reported', async () => {
  class Billing extends handler('Billing', route) {
    currency = 'EUR';

    configure(setting: { key: 'currency'; value: string }) {
      this[setting.key] = String(setting.value ?? this[setting.key]);
      return String(this[setting.key]);
    }
  }
  const metrics = {
    provide: 'metrics',
    inject: [ModuleRef],
    useFactory: (modules: ModuleRef) => ({
      onModuleInit() {
        const billing = modules.get(Billing, { strict: false });
        const { take } = billing;
        billing.take = () => take.call(billing);
      },
    }),
  };
  const { database } = await start({});
  const module = await Test.createTestingModule({
    imports: [
      { module: class Metrics {}, global: true, providers: [metrics] },
      ...(inboxImports(database, { database }) ?? []),
    ],
    controllers: [Billing],
  }).compile();
  const app = module.createNestApplication();
  onTestFinished(() => app.close());
  const errors = captureLog('error');
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  expect(errors).toEqual([]);
  const unsigned = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
  expect(await fetch(`${await app.getUrl()}/events`, unsigned)).toMatchObject({ status: 401 });
});

it('a process that only emits may provide a listener that depends on the request', async () => {
  const providers = [handler('Mail', [onPlaced], { onClass: [Injectable({ scope: Scope.REQUEST })] })];
  await (
    await start({ providers, outbox: { listeners: { classes: providers }, dispatcher: { enabled: false } } })
  ).emit();
  await (await start({ providers: [Base] })).drain();
  expect(calls).toEqual(['Base']);
});

describe('a unit test', () => {
  async function linesOf({ providers, controllers }: Program, override = (builder: TestingModuleBuilder) => builder) {
    const lines = captureLog('warn', 'error');
    const builder = Test.createTestingModule({ imports: [OutboxTestingModule], providers, controllers });
    const module = await override(builder).compile();
    await (await module.init()).close();
    return lines;
  }

  it('gets no line for a spy on the prototype', async () => {
    const [Mail, Billing] = [handler('Mail', [onPlaced]), handler('Billing', route)];
    for (const { prototype } of [Mail, Billing]) vi.spyOn(prototype, 'take');
    expect(await linesOf({ providers: [Mail], controllers: [Billing] })).toEqual([]);
  });

  it('gets no line for overrideProvider()', async () => {
    expect(
      await linesOf({ providers: [Base] }, (builder) => builder.overrideProvider(Base).useClass(Override)),
    ).toEqual([]);
    expect(
      await linesOf({ providers: [Base] }, (builder) => builder.overrideProvider(Base).useValue({ take: vi.fn() })),
    ).toEqual([]);
    expect(
      await linesOf({ providers: [{ provide: 'mail', useClass: Base }] }, (builder) =>
        builder.overrideProvider('mail').useClass(Override),
      ),
    ).toEqual([]);
  });

  it('gets no line for a fake subclass under another token', async () => {
    expect(await linesOf({ providers: [{ provide: 'mail', useClass: Override }] })).toEqual([]);
  });

  it('is refused for an override that hides a listener, as in production', async () => {
    await expect(linesOf({ providers: [Override] })).rejects.toThrow('overrides a method of Base');
  });

  it('gets no line for a controller in "providers"', async () => {
    expect(await linesOf({ providers: [handler('Billing', route)] })).toEqual([]);
  });
});
