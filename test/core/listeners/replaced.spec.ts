import {
  type CallHandler,
  type ExecutionContext,
  Injectable,
  type Provider,
  Scope,
  UseGuards,
  UseInterceptors,
} from '@nestjs/common';
import { APP_GUARD, APP_PIPE, REQUEST } from '@nestjs/core';
import { Test, type TestingModuleBuilder } from '@nestjs/testing';
import {
  InboxEnvelope,
  InboxModule,
  OnOutboxEvent,
  OutboxModule,
  type OutboxRootOptions,
  type ReceivedEvent,
  receivedEventOf,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain, emittedEvents, OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { OrderNoted } from '../../support/outbox-app.js';
import { ItemSold, Mail, sell } from './listener-app.js';

const harness = new ModuleHarness();
const closers: (() => Promise<void>)[] = [];
afterEach(async () => {
  await Promise.allSettled(closers.splice(0).map((close) => close()));
  await harness.end();
});

type Override = (builder: TestingModuleBuilder) => TestingModuleBuilder;

async function start(
  override: Override,
  options: OutboxRootOptions = {},
  providers: Provider[] = [Mail],
  imports = [],
) {
  const warnings = captureLog('warn', 'error');
  const outbox = OutboxModule.forRoot({
    listeners: true,
    migrate: 'auto',
    dispatcher: { schedule: false },
    ...options,
  });
  const typeOrm = await harness.typeOrm(await harness.database());
  const builder = Test.createTestingModule({ imports: [typeOrm, outbox, ...imports], providers });
  const app = await override(builder).compile();
  closers.push(() => app.close());
  await app.init();
  await sell(app);
  const { left } = await drain(app);
  const [event] = await emittedEvents(app.get(DataSource));
  return { app, left, destinations: event?.destinations, warnings: warnings.filter((line) => /Mail/.test(line)) };
}

function replacements(onSold: (event: ItemSold) => void, token: unknown = Mail): Record<string, Override> {
  class Unrelated {
    onSold = onSold;
  }
  @Injectable()
  class Overriding extends Mail {
    override async onSold(event: ItemSold): Promise<void> {
      onSold(event);
    }
  }
  return {
    'a value': (builder) => builder.overrideProvider(token).useValue({ onSold }),
    'a factory': (builder) => builder.overrideProvider(token).useFactory({ factory: async () => ({ onSold }) }),
    'another class': (builder) => builder.overrideProvider(token).useClass(Unrelated),
    'a subclass': (builder) => builder.overrideProvider(token).useClass(Overriding),
    'an instance of a subclass': (builder) => builder.overrideProvider(token).useValue(new Overriding()),
  };
}

describe.each(Object.keys(replacements(() => undefined)))('a listener that is replaced by %s', (kind) => {
  const mock = () => {
    const onSold = vi.fn();
    return { onSold, override: replacements(onSold)[kind] as Override };
  };

  it('passes its events to the replacement', async () => {
    const { onSold, override } = mock();
    expect(await start(override)).toMatchObject({ left: [], destinations: ['mail'], warnings: [] });
    expect(onSold.mock.calls).toEqual([[Object.assign(new ItemSold(), { sku: 'lamp' })]]);
  });

  it('leaves its events to another process if it is in listeners.classes', async () => {
    const { onSold, override } = mock();
    expect(await start(override, { listeners: { classes: [Mail] } })).toMatchObject({ destinations: ['mail'] });
    expect(onSold).not.toHaveBeenCalled();
  });

  it('is called by TestListeners', async () => {
    const { onSold, override } = mock();
    const app = await override(
      Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Mail] }),
    ).compile();
    await app.get(TestListeners).deliver(Object.assign(new ItemSold(), { sku: 'lamp' }));
    expect(onSold).toHaveBeenCalledOnce();
  });
});

describe('a listener that is provided with useClass under another token', () => {
  abstract class Mailer {}
  const inDynamicModule = (provider: Provider) => [{ module: class Mailing {}, providers: [provider] }] as never[];

  describe.each<[string, unknown]>([
    ['a class', Mailer],
    ['a string', 'mailer'],
  ])('which is %s', (_, provide) => {
    const provider = { provide, useClass: Mail } as Provider;

    it.each(Object.keys(replacements(() => undefined)))('passes its events to %s that replaces it', async (kind) => {
      const onSold = vi.fn();
      const override = replacements(onSold, provide)[kind] as Override;
      expect(await start(override, {}, [provider])).toMatchObject({ left: [], destinations: ['mail'], warnings: [] });
      expect(onSold.mock.calls).toEqual([[{ sku: 'lamp' }]]);
    });
  });

  const provider = { provide: Mailer, useClass: Mail };
  const withValue =
    (value: object): Override =>
    (builder) =>
      builder.overrideProvider(Mailer).useValue(value);

  it('is found in a dynamic module', async () => {
    const onSold = vi.fn();
    await start(withValue({ onSold }), {}, [], inDynamicModule(provider));
    expect(onSold).toHaveBeenCalledOnce();
  });

  it('gets no events, with a warning, if the replacement lacks the method', async () => {
    expect(await start(withValue({}), {}, [provider])).toMatchObject({
      destinations: [],
      warnings: [expect.stringMatching(/Mail\.onSold.*no events/)],
    });
  });

  it.each(['a value', 'a subclass', 'an instance of a subclass'])(
    'leaves its events to another process if it is in listeners.classes and %s replaces it',
    async (kind) => {
      const onSold = vi.fn();
      const override = replacements(onSold, Mailer)[kind] as Override;
      const started = await start(override, { listeners: { classes: [Mail] } }, [provider]);
      expect(started).toMatchObject({ destinations: ['mail'] });
      expect(onSold).not.toHaveBeenCalled();
    },
  );

  it('is called once if it inherits the listener from its token', async () => {
    @Injectable()
    class SmtpMail extends Mail {}
    const onSold = vi.fn();
    await start((builder) => builder.overrideProvider(Mail).useValue({ onSold }), {}, [
      { provide: Mail, useClass: SmtpMail },
    ]);
    expect(onSold).toHaveBeenCalledOnce();
  });

  it("takes the place of its token's listener, as it does without the override", async () => {
    @Injectable()
    class Letters {
      @OnOutboxEvent('letters', ItemSold)
      onSold(): void {
        expect.unreachable();
      }
    }
    const onSold = vi.fn();
    const override: Override = (builder) => builder.overrideProvider(Mail).useValue({ onSold });
    const { destinations } = await start(override, {}, [{ provide: Mail, useClass: Letters }]);
    expect(destinations).toEqual(['letters']);
    expect(onSold).toHaveBeenCalledOnce();
  });

  it('keeps its events if the class is also provided itself', async () => {
    const onSold = vi.fn();
    const { app } = await start(withValue({ onSold }), {}, [provider, Mail]);
    expect(app.get(Mail).seen).toEqual(['lamp']);
    expect(onSold).not.toHaveBeenCalled();
  });

  it('passes its events to the replacement of the class itself, if both tokens are overridden', async () => {
    const onSold = vi.fn();
    const override: Override = (builder) => withValue({})(builder).overrideProvider(Mail).useValue({ onSold });
    await start(override, {}, [Mail, provider]);
    expect(onSold).toHaveBeenCalledOnce();
  });

  it("keeps the token's own listener if the class is also overridden under its own token", async () => {
    @Injectable()
    class Letters {
      @OnOutboxEvent('letters', ItemSold)
      onSold(): void {
        expect.unreachable();
      }
    }
    const [mail, letters] = [vi.fn(), vi.fn()];
    const override: Override = (builder) =>
      builder.overrideProvider(Mail).useValue({ onSold: mail }).overrideProvider(Letters).useValue({ onSold: letters });
    await start(override, {}, [Letters, { provide: Mail, useClass: Letters }]);
    expect([mail.mock.calls.length, letters.mock.calls.length]).toEqual([1, 1]);
  });

  it('is no listener if a later entry of the module provides the token', async () => {
    const onSold = vi.fn();
    const providers = [provider, { provide: Mailer, useValue: { onSold } }];
    const started = start((builder) => builder, {}, providers);
    await expect(started).rejects.toThrow('no route names');
  });

  it('cannot share its name with a destination that has another transport, as without the override', async () => {
    const options = { destinations: { mail: { transport: new MemoryTransport() } } };
    await expect(start(withValue({ onSold: vi.fn() }), options, [provider])).rejects.toThrow('Rename one of them');
  });

  it('cannot share its name and its event with another replaced listener, as without the override', async () => {
    @Injectable()
    class Sms {
      @OnOutboxEvent('mail', ItemSold)
      onSold(): void {
        expect.unreachable();
      }
    }
    const mock = { onSold: vi.fn() };
    const override: Override = (builder) => withValue(mock)(builder).overrideProvider('sms').useValue(mock);
    const started = start(override, {}, [provider, { provide: 'sms', useClass: Sms }]);
    await expect(started).rejects.toThrow(/Mail\.onSold.*Sms\.onSold|Sms\.onSold.*Mail\.onSold/);
  });

  it('fails the startup if a request-scoped factory replaces it', async () => {
    const override: Override = (builder) =>
      builder.overrideProvider(Mailer).useFactory({ factory: () => ({ onSold: vi.fn() }), inject: [REQUEST] });
    await expect(start(override, {}, [provider])).rejects.toThrow('Mail.onSold would fail for every event');
  });

  it('is called by TestListeners', async () => {
    const onSold = vi.fn();
    const builder = Test.createTestingModule({ imports: [OutboxTestingModule], providers: [provider] });
    const app = await withValue({ onSold })(builder).compile();
    await app.get(TestListeners).deliver(Object.assign(new ItemSold(), { sku: 'lamp' }));
    expect(onSold).toHaveBeenCalledOnce();
  });
});

describe('a replaced listener', () => {
  it.each<[string, Override]>([
    ['value', (builder) => builder.overrideProvider(Mail).useValue({})],
    ['factory', (builder) => builder.overrideProvider(Mail).useFactory({ factory: () => ({}) })],
    ['class', (builder) => builder.overrideProvider(Mail).useClass(class Empty {})],
  ])('gets no events, with a warning, if its %s lacks the method', async (_, override) => {
    expect(await start(override)).toMatchObject({
      left: [],
      destinations: [],
      warnings: [expect.stringMatching(/Mail\.onSold.*no events.*Add the method/)],
    });
  });

  it('gets the events of the methods that it has', async () => {
    @Injectable()
    class TwoMails extends Mail {
      @OnOutboxEvent('mail', OrderNoted)
      onNoted(): void {
        throw new Error('The original was called.');
      }
    }
    const onSold = vi.fn();
    const { warnings } = await start((builder) => builder.overrideProvider(TwoMails).useValue({ onSold }), {}, [
      TwoMails,
    ]);
    expect(onSold).toHaveBeenCalledOnce();
    expect(warnings).toEqual([expect.stringContaining('TwoMails.onNoted')]);
  });

  it('gets only the arguments that the listener declares', async () => {
    @Injectable()
    class Plain {
      @OnOutboxEvent('mail', ItemSold)
      onSold(_event: ItemSold): void {
        throw new Error('The original was called.');
      }
    }
    const onSold = vi.fn();
    await start((builder) => builder.overrideProvider(Plain).useValue({ onSold }), {}, [Plain]);
    expect(onSold.mock.calls).toEqual([[{ sku: 'lamp' }]]);
  });

  it('starts with a subclass that inherits the method of a listed class', async () => {
    const override: Override = (builder) => builder.overrideProvider(Mail).useClass(class Inheriting extends Mail {});
    expect((await start(override, { listeners: { classes: [Mail] } })).destinations).toEqual(['mail']);
  });

  it('is called once if its token is an alias of a subclass', async () => {
    @Injectable()
    class Smtp extends Mail {}
    const { app } = await start((builder) => builder, {}, [Smtp, { provide: Mail, useExisting: Smtp }]);
    expect(app.get(Smtp).seen).toEqual(['lamp']);
  });

  it('gives way to a subclass that declares its own listener', async () => {
    @Injectable()
    class Renamed extends Mail {
      @OnOutboxEvent('letters', ItemSold)
      override async onSold({ sku }: ItemSold): Promise<void> {
        this.seen.push(sku);
      }
    }
    const { destinations } = await start((builder) => builder, {}, [{ provide: Mail, useClass: Renamed }]);
    expect(destinations).toEqual(['letters']);
  });

  it('gets its events where global pipes apply to listeners', async () => {
    const onSold = vi.fn();
    const pipe = { provide: APP_PIPE, useValue: { transform: (value: unknown) => value } };
    const inbox = [InboxModule.forRoot({ globalEnhancers: true })] as never[];
    const { left } = await start(
      (builder) => builder.overrideProvider(Mail).useValue({ onSold }),
      {},
      [Mail, pipe],
      inbox,
    );
    expect(left).toEqual([]);
    expect(onSold).toHaveBeenCalledOnce();
  });

  it.each(['replaced', 'spied on'])('can be %s where global guards apply to listeners', async (how) => {
    const onSold = vi.fn();
    const override: Override = (builder) => builder.overrideProvider(Mail).useFactory({ factory: () => ({ onSold }) });
    const guard = { provide: APP_GUARD, useValue: { canActivate: () => true } };
    const inbox = [InboxModule.forRoot({ globalEnhancers: true })] as never[];
    const { app } = await start(how === 'replaced' ? override : (builder) => builder, {}, [Mail, guard], inbox);
    const spy = vi.spyOn(app.get(Mail), 'onSold');
    spy.mockClear();
    await sell(app);
    expect((await drain(app)).left).toEqual([]);
    expect(spy).toHaveBeenCalledOnce();
  });
});

describe('a custom provider of a listener', () => {
  const unchanged: Override = (builder) => builder;

  @Injectable()
  class Letters extends Mail {
    @OnOutboxEvent('letters', ItemSold)
    override async onSold({ sku }: ItemSold): Promise<void> {
      this.seen.push(sku);
    }
  }

  it.each<[string, Provider]>([
    ['an alias', { provide: Mail, useExisting: Letters }],
    ['a factory', { provide: Mail, useFactory: (letters) => letters, inject: [Letters] }],
  ])('does not call another listener twice as %s of it', async (_, provider) => {
    const { app, ...result } = await start(unchanged, {}, [Letters, provider]);
    expect(app.get(Letters).seen).toEqual(['lamp']);
    expect(result).toEqual({ destinations: ['letters'], left: [], warnings: [] });
  });

  it.each<[string, object]>([
    ['depends on the request', { inject: [REQUEST] }],
    ['is transient', { scope: Scope.TRANSIENT }],
  ])('fails the startup if its factory %s', async (_, options) => {
    const started = start(unchanged, {}, [{ provide: Mail, useFactory: () => new Mail(), ...options }]);
    await expect(started).rejects.toThrow('Mail.onSold would fail for every event');
  });

  it('passes a parameter that has a default', async () => {
    const types: unknown[] = [];
    class Defaulted {
      @OnOutboxEvent('mail', ItemSold)
      onSold(_event: ItemSold, @InboxEnvelope() envelope: Partial<ReceivedEvent> = {}): void {
        types.push(envelope.type);
      }
    }
    await start(unchanged, {}, [{ provide: Defaulted, useValue: new Defaulted() }]);
    expect(types).toEqual(['item.sold']);
  });

  function guardedMail(guardOf: (steps: string[]) => Parameters<typeof UseGuards>[0]) {
    const steps: string[] = [];
    const interceptor = {
      intercept(context: ExecutionContext, next: CallHandler) {
        steps.push(`interceptor of ${receivedEventOf(context)?.type}`);
        return next.handle();
      },
    };
    @Injectable()
    class GuardedMail {
      @UseGuards(guardOf(steps))
      @UseInterceptors(interceptor)
      @OnOutboxEvent('mail', ItemSold)
      onSold(_event: ItemSold): void {
        steps.push('listener');
      }
    }
    return { GuardedMail, steps };
  }
  const guardClass = (steps: string[]) =>
    class TenantGuard {
      canActivate = () => steps.push('guard') > 0;
    };
  const ALL_STEPS = ['guard', 'interceptor of item.sold', 'listener'];

  it('runs the guards and interceptors of an instance of the class', async () => {
    const { GuardedMail, steps } = guardedMail((seen) => new (guardClass(seen))());
    const global = { provide: APP_GUARD, useValue: { canActivate: () => steps.push('global') > 0 } };
    const providers = [{ provide: GuardedMail, useFactory: () => new GuardedMail() }, global];
    const { app } = await start(unchanged, {}, providers, [InboxModule.forRoot({ globalEnhancers: true })] as never[]);
    expect(steps).toEqual(['global', ...ALL_STEPS]);
    expect(await app.get(DataSource).query('select from processed_events')).toHaveLength(1);
  });

  it('runs the guards of a class that a test replaces with a subclass', async () => {
    const { GuardedMail, steps } = guardedMail(guardClass);
    const override: Override = (builder) =>
      builder.overrideProvider(GuardedMail).useValue(new (class extends GuardedMail {})());
    await start(override, {}, [GuardedMail]);
    expect(steps).toEqual(ALL_STEPS);
  });

  it('fails the startup if Nest has not created a guard', async () => {
    const { GuardedMail } = guardedMail(guardClass);
    const started = start(unchanged, {}, [{ provide: GuardedMail, useFactory: () => new GuardedMail() }]);
    await expect(started).rejects.toThrow(/GuardedMail\.onSold would fail for every event.*TenantGuard.*"providers"/);
  });

  it('calls a mock without the guards', async () => {
    const { GuardedMail, steps } = guardedMail(guardClass);
    const onSold = vi.fn();
    await start(unchanged, {}, [{ provide: GuardedMail, useValue: { onSold } }]);
    expect(onSold).toHaveBeenCalledOnce();
    expect(steps).toEqual([]);
  });
});
