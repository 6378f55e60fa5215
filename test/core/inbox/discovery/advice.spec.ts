import {
  Body,
  type CallHandler,
  Controller,
  Injectable,
  Post,
  Res,
  Scope,
  UseGuards,
  UseInterceptors,
} from '@nestjs/common';
import { EventsHandler } from '@nestjs/cqrs';
import { EventPattern } from '@nestjs/microservices';
import {
  EmitsEvent,
  Inbox,
  InboxConsumer,
  InboxEnvelope,
  InboxEvent,
  InboxGuard,
  InboxTransaction,
  OnOutboxEvent,
} from 'nestjs-transactional-outbox';
import { DurableHandler } from 'nestjs-transactional-outbox/cqrs';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { OrderPaid, OrderPlaced, orderPlaced, PLATFORMS } from '../inbox-app.js';
import { calls, handler, type Program, source, Timed, usePrograms } from './handler-app.js';

const start = usePrograms();
const onPlaced = OnOutboxEvent('mail', OrderPlaced);
const onPaid = OnOutboxEvent('mail', OrderPaid);
const post = Post('events');
const inbox = Inbox('billing', { source, events: ['order.placed'] });
const background = Inbox('billing', { source, events: ['order.placed'], background: true });
const withEvent = { parameters: [undefined] };
const withEnvelope = { parameters: [InboxEnvelope()] };
const interceptor = UseInterceptors({ intercept: (_: unknown, next: CallHandler) => next.handle() });

type Shape = Parameters<typeof handler>[2];
const mail = (decorators: MethodDecorator[], shape?: Shape) => ({ providers: [handler('Mail', decorators, shape)] });
const billing = (decorators: MethodDecorator[], shape?: Shape) => ({
  controllers: [handler('Billing', decorators, shape)],
});

class Orders {
  @EmitsEvent(OrderPlaced)
  async place() {
    return new OrderPlaced();
  }
}

const TimeAllMethods: ClassDecorator = ({ prototype }) => {
  for (const [name, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    if (name !== 'constructor')
      Object.defineProperty(prototype, name, Reflect.decorate([Timed()], prototype, name, descriptor));
  }
};

const Bound: MethodDecorator = (_target, _member, { value }: PropertyDescriptor) => ({
  configurable: true,
  get() {
    return value.bind(this);
  },
});

const durable = DurableHandler('mail') as ClassDecorator;
function durableMail(...decorators: ClassDecorator[]): Program {
  @EventsHandler(OrderPlaced)
  class Mail {
    handle() {
      calls.push('Mail');
    }
  }
  Reflect.decorate(decorators, Mail);
  return { providers: [Mail] };
}

/** A mistake, its message, the program with or without the advised fix, and the calls for one event of each type. */
type Mistake = [title: string, message: RegExp, program: (isFixed: boolean) => Program, calls: string[]];

const WRAPPED = /Mail\.take will not get "order.placed" as "mail".* Move that decorator below @OnOutboxEvent/;
const STACKED = /Mail\.take will not get "order.paid".*@OnOutboxEvent\('mail', OrderPlaced, OrderPaid\)/;
const OVERRIDDEN = /Mail\.take will not get "order.placed".* overrides a method of Base.* Repeat all decorators/;
const OPEN = /Billing\.take would get "order.placed" without verification.* Move that decorator below @Inbox/;
const wrapped = (isFixed: boolean) => (isFixed ? [onPlaced, Timed()] : [Timed(), onPlaced]);
const stacked = (isFixed: boolean) => (isFixed ? [OnOutboxEvent('mail', OrderPlaced, OrderPaid)] : [onPlaced, onPaid]);
const open = (isFixed: boolean) => (isFixed ? [post, inbox, Timed()] : [post, Timed(), inbox]);
const transient = (isFixed: boolean) => ({ scope: isFixed ? Scope.DEFAULT : Scope.TRANSIENT });

const REFUSED: Mistake[] = [
  [
    'a wrapper between @Inbox and @Post',
    /Put @Post\(\) or @EventPattern\(\) above/,
    (isFixed) => billing(isFixed ? [post, inbox, Timed()] : [inbox, Timed(), post]),
    ['Billing'],
  ],
  [
    'a route in "providers"',
    /List Billing in "controllers"/,
    (isFixed) => ({ [isFixed ? 'controllers' : 'providers']: [handler('Billing', [post, inbox])] }),
    ['Billing'],
  ],
  [
    'a route that its constructor binds',
    /Do not bind the method/,
    (isFixed) => {
      class Binding {
        constructor() {
          if (!isFixed) Object.assign(this, { take: Object(this).take.bind(this) });
        }
      }
      return billing([post, inbox], { base: Binding });
    },
    ['Billing'],
  ],
  ['a wrapped listener', WRAPPED, (isFixed) => mail(wrapped(isFixed)), ['Mail']],
  [
    'a wrapped listener in a base class',
    WRAPPED,
    (isFixed) => ({ providers: [class Mail extends handler('Base', wrapped(isFixed)) {}] }),
    ['Base'],
  ],
  [
    'a wrapped listener with @Inbox on top',
    WRAPPED,
    (isFixed) => mail([Inbox('mail'), ...wrapped(isFixed)], withEvent),
    ['Mail'],
  ],
  [
    'a wrapped listener from a factory',
    WRAPPED,
    (isFixed) => {
      const Mail = handler('Mail', wrapped(isFixed));
      return { providers: [{ provide: Mail, useFactory: () => new Mail() }] };
    },
    ['Mail'],
  ],
  ['two @OnOutboxEvent', STACKED, (isFixed) => mail(stacked(isFixed)), ['Mail', 'Mail']],
  ['two @OnOutboxEvent with an envelope', STACKED, (isFixed) => mail(stacked(isFixed), withEnvelope), ['Mail', 'Mail']],
  [
    'two @Inbox',
    /will not get "order.paid".*events: \['order.placed', 'order.paid'\]/,
    (isFixed) =>
      billing(
        isFixed
          ? [post, Inbox('billing', { source, events: ['order.placed', 'order.paid'] })]
          : [post, inbox, Inbox('billing', { source, events: ['order.paid'] })],
      ),
    ['Billing', 'Billing'],
  ],
  [
    'two @Inbox with different sources',
    /its own method and consumer name, and each route its own path/,
    (isFixed) => {
      const audit = Inbox('audit', { source: { ...source }, events: ['order.paid'] });
      return isFixed
        ? { controllers: [handler('Audit', [Post('other'), audit]), handler('Billing', [post, inbox])] }
        : billing([post, inbox, audit]);
    },
    ['Audit', 'Billing'],
  ],
  [
    '@Inbox that hides the events of @OnOutboxEvent',
    /will not get "order.placed".*events: \[OrderPlaced\]/,
    (isFixed) => billing([post, Inbox('mail', isFixed ? { events: [OrderPlaced] } : {}), onPlaced]),
    ['Billing', 'Billing'],
  ],
  [
    'an overridden listener',
    OVERRIDDEN,
    (isFixed) => mail(isFixed ? [onPlaced] : [], { base: handler('Base', [onPlaced]) }),
    ['Mail'],
  ],
  [
    'an overridden listener with only @Inbox',
    /For a listener, replace @Inbox with @OnOutboxEvent/,
    (isFixed) =>
      mail([isFixed ? onPlaced : Inbox('mail')], { ...withEvent, base: handler('Base', [onPlaced], withEvent) }),
    ['Mail'],
  ],
  [
    'an override that repeats only @Post',
    /without verification.* Repeat all decorators/,
    (isFixed) => billing(isFixed ? [post, inbox] : [post], { base: handler('Base', [post, inbox]) }),
    ['Billing'],
  ],
  [
    'a wrapper above @Post and @Inbox',
    /will not get.* below @Inbox and the decorator of the route/,
    (isFixed) => billing(isFixed ? [post, inbox, Timed()] : [Timed(), post, inbox]),
    ['Billing'],
  ],
  [
    'a listener that a decorator turns into a getter',
    /Move @OnOutboxEvent to an ordinary method/,
    (isFixed) => mail(isFixed ? [onPlaced] : [Bound, onPlaced]),
    ['Mail'],
  ],
  [
    'a static listener',
    /Mail\.take will not get "order.placed".* it is static/,
    (isFixed) => {
      class Mail {
        readonly sender = 'shop';

        @OnOutboxEvent('mail', OrderPlaced)
        static take() {
          calls.push('Mail');
        }
      }
      return isFixed ? mail([onPlaced]) : { providers: [Mail] };
    },
    ['Mail'],
  ],
  [
    'a listener that is an async generator',
    /Mail\.take will not get "order.placed".* is a generator.* Use an ordinary async method/,
    (isFixed) => {
      class Mail {
        @OnOutboxEvent('mail', OrderPlaced)
        async *take() {
          yield calls.push('Mail');
        }
      }
      return isFixed ? mail([onPlaced]) : { providers: [Mail] };
    },
    ['Mail'],
  ],
  [
    'a durable handler that is a generator',
    /Mail\.handle will not get "order.placed".* is a generator/,
    (isFixed) => {
      @DurableHandler('mail')
      @EventsHandler(OrderPlaced)
      class Mail {
        async *handle() {
          yield calls.push('Mail');
        }
      }
      return isFixed ? durableMail(durable) : { providers: [Mail] };
    },
    ['Mail'],
  ],
  [
    'a route that is a generator',
    /Billing\.take will not get its events.* is a generator/,
    (isFixed) => {
      @Controller()
      @Inbox('billing')
      class Billing {
        @Post('events')
        *take() {
          yield* this.helper();
        }

        *helper() {
          yield calls.push('Billing');
        }
      }
      return isFixed ? billing([post, inbox]) : { controllers: [Billing] };
    },
    ['Billing'],
  ],
  [
    'a transient listener',
    /Mail\.take would get "order.placed".* Remove Scope.TRANSIENT/,
    (isFixed) => mail([onPlaced], { onClass: [Injectable(transient(isFixed))] }),
    ['Mail'],
  ],
  [
    'a transient durable handler',
    /Remove Scope.TRANSIENT/,
    (isFixed) => durableMail(Injectable(transient(isFixed)), durable),
    ['Mail'],
  ],
  [
    'a transient controller',
    /Remove Scope.TRANSIENT/,
    (isFixed) => billing([post, inbox], { onClass: [Controller(transient(isFixed))] }),
    ['Billing'],
  ],
  [
    'an overridden listener beside a route with its name',
    OVERRIDDEN,
    (isFixed) => ({
      ...mail(isFixed ? [onPlaced] : [], { base: handler('Base', [onPlaced]) }),
      ...billing([post, Inbox(isFixed ? 'billing' : 'mail', { events: [OrderPlaced] })]),
    }),
    ['Billing', 'Mail'],
  ],
  [
    'an override whose class lacks its source',
    /Repeat all decorators/,
    (isFixed) =>
      billing(isFixed ? [post, inbox] : [post], {
        base: handler('Base', [post, inbox]),
        onClass: [Controller(), Inbox('audit')],
      }),
    ['Billing'],
  ],
  [
    'a background route above a listener',
    /Give each decorator its own method/,
    (isFixed) =>
      isFixed ? { ...mail([onPlaced]), ...billing([post, background]) } : billing([post, background, onPlaced]),
    ['Billing', 'Mail'],
  ],
  [
    '@Inbox above one for all types',
    /Without "events", it accepts every type/,
    (isFixed) => billing([post, ...(isFixed ? [] : [inbox]), Inbox('billing', { source })]),
    ['Billing', 'Billing'],
  ],
  [
    'two names for one listener',
    /as "audit".* Remove one decorator/,
    (isFixed) => mail(isFixed ? [onPlaced] : [onPlaced, OnOutboxEvent('audit', OrderPlaced)]),
    ['Mail'],
  ],
  [
    'a wrapped listener from useValue',
    /provide it with useClass/,
    (isFixed) => {
      const Mail = handler('Mail', wrapped(isFixed));
      return { providers: [isFixed ? { provide: 'mail', useClass: Mail } : { provide: 'mail', useValue: new Mail() }] };
    },
    ['Mail'],
  ],
  ['a wrapped route', OPEN, (isFixed) => billing(open(isFixed), { parameters: [Body()] }), ['Billing']],
  ['a wrapped route with an envelope', OPEN, (isFixed) => billing(open(isFixed), withEnvelope), ['Billing']],
  ['a wrapped listener with a parameter', WRAPPED, (isFixed) => mail(wrapped(isFixed), withEvent), ['Mail']],
  [
    'a wrapped listener in "listeners.classes"',
    WRAPPED,
    (isFixed) => {
      const { providers } = mail(wrapped(isFixed));
      return { providers, outbox: { listeners: { classes: providers } } };
    },
    ['Mail'],
  ],
  [
    'a wrapped listener that is the only receiver of @EmitsEvent',
    WRAPPED,
    (isFixed) => ({
      providers: [Orders, handler('Mail', wrapped(isFixed))],
      outbox: { routes: [{ events: [OrderPaid], to: [] }] },
    }),
    ['Mail'],
  ],
  [
    'a wrapped durable handler',
    /Move that decorator below @DurableHandler/,
    (isFixed) => (isFixed ? durableMail(durable, TimeAllMethods) : durableMail(TimeAllMethods, durable)),
    ['Mail'],
  ],
  ['two @OnOutboxEvent with a parameter', STACKED, (isFixed) => mail(stacked(isFixed), withEvent), ['Mail', 'Mail']],
  [
    'an overridden listener with a parameter',
    OVERRIDDEN,
    (isFixed) => mail(isFixed ? [onPlaced] : [], { ...withEvent, base: handler('Base', [onPlaced], withEvent) }),
    ['Mail'],
  ],
  [
    'an overridden listener beside its base class',
    /If Base is provided too, give the override its own consumer name/,
    (isFixed) => {
      const base = handler('Base', [onPlaced], withEvent);
      return {
        providers: [
          base,
          handler('Mail', isFixed ? [OnOutboxEvent('letters', OrderPlaced)] : [], { ...withEvent, base }),
        ],
      };
    },
    ['Base', 'Mail'],
  ],
  [
    'a method with only an inbox parameter',
    /For a listener, add @OnOutboxEvent/,
    (isFixed) => mail(isFixed ? [onPlaced] : [], withEnvelope),
    ['Mail'],
  ],
  [
    'a route without a guard',
    /Put @UseGuards\(InboxGuard\) above/,
    (isFixed) => billing([...(isFixed ? [UseGuards(InboxGuard)] : []), post, InboxConsumer('billing')]),
    ['Billing', 'Billing'],
  ],
  [
    'a route without a consumer name',
    /Add @InboxConsumer/,
    (isFixed) => billing([post, UseGuards(InboxGuard), ...(isFixed ? [InboxConsumer('billing')] : [])]),
    ['Billing', 'Billing'],
  ],
  [
    'a class without a guard',
    /Use @Inbox\('name'\) on the class/,
    (isFixed) => billing([post], { onClass: [Controller(), isFixed ? inbox : InboxConsumer('billing')] }),
    ['Billing'],
  ],
  [
    'two routes with one name',
    /its own name and its own path/,
    (isFixed) => ({
      controllers: [
        handler('Billing', [post, inbox]),
        handler('Audit', [Post('other'), Inbox(isFixed ? 'audit' : 'billing')]),
      ],
    }),
    ['Audit', 'Audit', 'Billing'],
  ],
  [
    'two background routes with different settings',
    /its own name and its own path/,
    (isFixed) => ({
      controllers: [
        handler('Billing', [post, background]),
        handler('Audit', [
          Post('other'),
          Inbox(isFixed ? 'audit' : 'billing', {
            events: [OrderPaid],
            background: { transaction: false, ordered: true },
          }),
        ]),
      ],
    }),
    ['Audit', 'Billing'],
  ],
  [
    'two listeners with one name',
    /Give each its own name/,
    (isFixed) => ({
      providers: [
        handler('Mail', [onPlaced]),
        handler('Audit', [isFixed ? OnOutboxEvent('audit', OrderPlaced) : onPlaced]),
      ],
    }),
    ['Audit', 'Mail'],
  ],
  [
    'a type without a class',
    /Add the class there/,
    (isFixed) =>
      mail(stacked(true), { parameters: [isFixed ? InboxEvent(OrderPlaced, OrderPaid) : InboxEvent(OrderPlaced)] }),
    ['Mail', 'Mail'],
  ],
  [
    'a DataSource without an inbox',
    /"dataSource" in the options of the handler's decorator/,
    (isFixed) => mail([OnOutboxEvent('mail', OrderPlaced, { dataSource: isFixed ? DataSource : 'other' })]),
    ['Mail'],
  ],
  [
    '@Res() without passthrough',
    /passthrough: true/,
    (isFixed) => billing([post, inbox], { parameters: [Res({ passthrough: isFixed })] }),
    ['Billing'],
  ],
  [
    'a manager without a transaction',
    /Remove one of them/,
    (isFixed) =>
      mail([OnOutboxEvent('mail', OrderPlaced, { transaction: isFixed, ordered: true })], {
        parameters: [InboxTransaction()],
      }),
    ['Mail'],
  ],
  [
    'a batch listener that is a route',
    /second method with its own consumer name/,
    (isFixed) => {
      const batch = OnOutboxEvent('mail', OrderPlaced, { batch: {} });
      return isFixed ? { ...mail([batch]), ...billing([post, inbox]) } : billing([post, batch]);
    },
    ['Billing', 'Mail'],
  ],
  [
    'a background route with @Body()',
    /Use @InboxEvent, @InboxEnvelope/,
    (isFixed) => billing([post, background], isFixed ? withEnvelope : { parameters: [Body()] }),
    ['Billing'],
  ],
  [
    'a background route with an interceptor',
    /Put it on the class/,
    (isFixed) =>
      isFixed
        ? billing([post, background], { onClass: [Controller(), interceptor] })
        : billing([post, background, interceptor]),
    ['Billing'],
  ],
  [
    'a request-scoped background route',
    /Move the method to a singleton controller/,
    (isFixed) =>
      billing([post, background], { onClass: [Controller({ scope: isFixed ? Scope.DEFAULT : Scope.REQUEST })] }),
    ['Billing'],
  ],
  [
    'a listener from useValue',
    /or use useClass/,
    (isFixed) => {
      const Mail = handler('Mail', [onPlaced]);
      return { providers: [isFixed ? { provide: 'mail', useClass: Mail } : { provide: 'mail', useValue: new Mail() }] };
    },
    ['Mail'],
  ],
  [
    'a listener that "listeners.classes" omits',
    /Add the class/,
    (isFixed) => {
      const { providers } = mail([onPlaced]);
      return { providers, outbox: { listeners: { classes: isFixed ? providers : [] } } };
    },
    ['Mail'],
  ],
  [
    'a route without InboxModule',
    /Import InboxModule/,
    (isFixed) => ({ ...billing([post, inbox]), withoutInbox: !isFixed }),
    ['Billing'],
  ],
];

/** Emits one event of each type, and sends one of each to both paths. */
async function expectCalls(program: Program, expected: readonly string[]): Promise<void> {
  const app = await start(program);
  expect(app.errors).toEqual([]);
  for (const eventClass of [OrderPlaced, OrderPaid]) await app.emit(eventClass);
  for (const path of ['/events', '/other'])
    for (const type of ['order.placed', 'order.paid']) await app.send(path, type);
  await app.drain();
  expect(calls.sort()).toEqual(expected);
}

describe('a handler that cannot get its events', () => {
  it.each(REFUSED)('is refused, and runs after the advised fix: %s', async (_, message, program, expected) => {
    await expect(start(program(false))).rejects.toThrow(message);
    await expectCalls(program(true), expected);
  });

  it.each(PLATFORMS)('rejects an unsigned request on %s once its wrapper is moved', async (platform) => {
    await expect(start({ platform, ...billing(open(false)) })).rejects.toThrow(OPEN);
    const app = await start({ platform, ...billing(open(true)) });
    expect(await app.deliver(orderPlaced(), { secret: null })).toMatchObject({ status: 401 });
  });

  it('is refused if it is a broker handler that has lost its guard', async () => {
    await expect(start(billing([EventPattern('order.placed') as MethodDecorator, Timed(), inbox]))).rejects.toThrow(
      OPEN,
    );
  });

  it('is refused if it is a broker handler that its constructor binds', async () => {
    class Binding extends handler('Base', [EventPattern('order.placed') as MethodDecorator, inbox]) {
      take = Object(this).take.bind(this);
    }
    await expect(start({ controllers: [Binding], prepare: (app) => app.connectMicroservice({}) })).rejects.toThrow(
      'Do not bind the method',
    );
  });

  it('is refused if its constructor has a helper bind it', async () => {
    const bindAll = (target: { take(): void }) => {
      const { take } = target;
      target.take = () => take.call(target);
    };
    class Binding extends handler('Base', [post, inbox]) {
      constructor() {
        super();
        bindAll(this as never);
      }
    }
    await expect(start({ controllers: [Binding] })).rejects.toThrow('Do not bind the method');
  });

  it('is refused if its constructor wraps it under a computed name', async () => {
    const names = ['take'] as const;
    const timed = (method: () => void) => () => method();
    class Wrapping extends handler('Base', [post, inbox]) {
      constructor() {
        super();
        const original = this[names[0]];
        const wrapped = timed(original.bind(this));
        this[names[0]] = wrapped;
      }
    }
    await expect(start({ controllers: [Wrapping] })).rejects.toThrow('Do not bind the method');
  });

  it('is refused if its constructor wraps it without binding it', async () => {
    const timed = (method: () => void) => () => method();
    class Wrapping extends handler('Base', [post, inbox]) {
      constructor() {
        super();
        for (const name of ['take'] as const) this[name] = timed(this[name]);
      }
    }
    await expect(start({ controllers: [Wrapping] })).rejects.toThrow('Do not bind the method');
  });

  it('is refused if it is an override that only the listener of another type calls', async () => {
    class Mail extends handler('Override', [], { base: handler('Base', [onPlaced]) }) {
      @OnOutboxEvent('mail', OrderPaid)
      onPaid() {
        this.take();
      }
    }
    await expect(start({ providers: [Mail] })).rejects.toThrow('will not get "order.placed"');
  });

  it('is refused if it is an overridden listener that only a route calls', async () => {
    class Mail extends handler('Override', [], { base: handler('Base', [onPlaced]) }) {
      @Post('events')
      @Inbox('mail')
      receive() {
        this.take();
      }
    }
    await expect(start({ controllers: [Mail] })).rejects.toThrow('will not get "order.placed"');
  });

  it('is refused by an API process that only lists it', async () => {
    await expect(start({ outbox: { listeners: { classes: mail(stacked(false)).providers } } })).rejects.toThrow(
      STACKED,
    );
  });

  it('is refused without InboxModule, even if the startup checks are off', async () => {
    await expect(
      start({
        ...mail(wrapped(false)),
        withoutInbox: true,
        outbox: { startUpChecks: 'off' },
      }),
    ).rejects.toThrow(WRAPPED);
  });

  it('runs in a worker once the API process lists it, as UnroutedEventError advises', async () => {
    const { providers } = mail([onPlaced]);
    const startApi = (classes: typeof providers) =>
      start({ outbox: { routes: [], listeners: { classes }, dispatcher: { enabled: false } } });
    await expect((await startApi([])).emit()).rejects.toThrow(
      /delivered\. If its listener runs in another process, add that class to "listeners.classes".*"to: \[\]" only stores/,
    );
    await (await startApi(providers)).emit();
    await (await start({ providers })).drain();
    expect(calls).toEqual(['Mail']);
  });
});
