import { Injectable, type Provider } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { Test, type TestingModuleBuilder } from '@nestjs/testing';
import { InboxModule, OnOutboxEvent, OutboxModule, type OutboxRootOptions } from 'nestjs-transactional-outbox';
import { drain, emittedEvents, OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterEach, describe, expect, it, vi } from 'vitest';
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
  const warnings: string[] = [];
  const warn = (line: string) => void warnings.push(line);
  const outbox = OutboxModule.forRoot({
    listeners: true,
    migrate: 'auto',
    dispatcher: { schedule: false },
    ...options,
  });
  const typeOrm = await harness.typeOrm(await harness.database());
  const builder = Test.createTestingModule({ imports: [typeOrm, outbox, ...imports], providers });
  const app = await override(builder)
    .setLogger({ log: () => undefined, warn, error: warn })
    .compile();
  closers.push(() => app.close());
  await app.init();
  await sell(app);
  const { left } = await drain(app);
  const [event] = await emittedEvents(app.get(DataSource));
  return { app, left, destinations: event?.destinations, warnings: warnings.filter((line) => /Mail/.test(line)) };
}

function replacements(onSold: (event: ItemSold) => void): Record<string, Override> {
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
    'a value': (builder) => builder.overrideProvider(Mail).useValue({ onSold }),
    'a factory': (builder) => builder.overrideProvider(Mail).useFactory({ factory: async () => ({ onSold }) }),
    'another class': (builder) => builder.overrideProvider(Mail).useClass(Unrelated),
    'a subclass': (builder) => builder.overrideProvider(Mail).useClass(Overriding),
    'an instance of a subclass': (builder) => builder.overrideProvider(Mail).useValue(new Overriding()),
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
