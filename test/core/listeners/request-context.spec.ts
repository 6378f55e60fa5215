import { AsyncLocalStorage } from 'node:async_hooks';
import { type DynamicModule, Inject, Injectable, type Provider } from '@nestjs/common';
import { ContextIdFactory, ModuleRef, REQUEST } from '@nestjs/core';
import { Test } from '@nestjs/testing';
import {
  type AroundHandler,
  InboxEnvelope,
  InboxModule,
  OnOutboxEvent,
  OutboxModule,
  type OutboxRootOptions,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain } from 'nestjs-transactional-outbox/testing';
import { afterEach, describe, expect, it } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { ItemSold, sell } from './listener-app.js';

const harness = new ModuleHarness();
const closers: (() => Promise<void>)[] = [];
afterEach(async () => {
  await Promise.allSettled(closers.splice(0).map((close) => close()));
  await harness.end();
});

async function start(providers: Provider[], options: OutboxRootOptions = {}, ...imports: DynamicModule[]) {
  const warnings = captureLog('warn', 'error');
  const headers = () => ({ tenant: 'acme' });
  const outbox = OutboxModule.forRoot({
    listeners: true,
    migrate: 'auto',
    dispatcher: { schedule: false },
    headers,
    ...options,
  });
  const typeOrm = await harness.typeOrm(await harness.database());
  const app = await Test.createTestingModule({ imports: [typeOrm, ...imports, outbox], providers }).compile();
  closers.push(() => app.close());
  await app.init();
  const deliver = async () => {
    await sell(app);
    return (await drain(app)).left;
  };
  return { app, deliver, warnings: warnings.filter((line) => /onSold/.test(line)) };
}

describe('a listener that depends on the request', () => {
  const sent: string[] = [];

  @Injectable()
  class Tenant {
    constructor(@Inject(REQUEST) readonly request: { headers: Record<string, string> }) {}
  }

  @Injectable()
  class Mailer {
    @Inject(Tenant) tenant: Tenant;

    async send({ sku }: ItemSold): Promise<void> {
      sent.push(`${sku} for ${this.tenant.request.headers['x-tenant']}`);
    }
  }

  it('fails the startup with its dependencies', async () => {
    @Injectable()
    class Receipts {
      constructor(private readonly mailer: Mailer) {}

      @OnOutboxEvent('mail', ItemSold)
      onSold(event: ItemSold): Promise<void> {
        return this.mailer.send(event);
      }
    }
    await expect(start([Tenant, Mailer, Receipts])).rejects.toThrow(
      /Receipts\.onSold .*\(Mailer -> Tenant -> REQUEST\)\. Inject ModuleRef instead of Mailer/,
    );
  });

  it('works if it resolves the dependency for each event', async () => {
    @Injectable()
    class Receipts {
      constructor(private readonly modules: ModuleRef) {}

      @OnOutboxEvent('mail', ItemSold, { timeoutMs: 30_000 })
      async onSold(event: ItemSold, @InboxEnvelope() { headers }: ReceivedEvent): Promise<void> {
        if (!headers.tenant) throw new Error('The event has no tenant.');
        const id = ContextIdFactory.create();
        this.modules.registerRequestByContextId({ headers: { 'x-tenant': headers.tenant } }, id);
        const mailer = await this.modules.resolve(Mailer, id, { strict: false });
        await mailer.send(event);
      }
    }
    const { warnings, deliver } = await start([Tenant, Mailer, Receipts]);
    expect([warnings, await deliver(), sent]).toEqual([[], [], ['lamp for acme']]);
  });
});

describe('aroundHandler of OutboxModule', () => {
  const storage = new AsyncLocalStorage<string[]>();
  const entering =
    (name: string): AroundHandler =>
    ({ headers }, next) =>
      storage.run([...(storage.getStore() ?? []), `${name} ${headers.tenant}`], next);
  const aroundHandler = entering('outbox');

  @Injectable()
  class Reader {
    readonly seen: unknown[] = [];

    @OnOutboxEvent('stock', ItemSold)
    inTransaction(): void {
      this.seen.push(storage.getStore());
    }

    @OnOutboxEvent('mail', ItemSold, { transaction: false })
    withoutTransaction(): void {
      this.seen.push(storage.getStore());
    }
  }

  it.each<[string, OutboxRootOptions, object | undefined, string[]]>([
    ['without InboxModule', {}, undefined, ['outbox acme']],
    ['with InboxModule', {}, {}, ['outbox acme']],
    ['with an explicit transport', { listeners: { transport: new InProcessTransport() } }, {}, ['outbox acme']],
    ['once if InboxModule repeats it', {}, { aroundHandler }, ['outbox acme']],
    ['around that of InboxModule', {}, { aroundHandler: entering('inbox') }, ['outbox acme', 'inbox acme']],
  ])('wraps listeners %s', async (_, options, inbox, context) => {
    const imports = inbox ? [InboxModule.forRoot({ migrate: 'auto', ...inbox })] : [];
    const { app, deliver } = await start([Reader], { aroundHandler, ...options }, ...imports);
    await deliver();
    expect(app.get(Reader).seen).toEqual([context, context]);
  });

  it('must be a function', async () => {
    await expect(start([Reader], { aroundHandler: 'cls' as never })).rejects.toThrow(/aroundHandler.*function/);
  });
});

it.each([[['item.sold']], [[ItemSold, 'order.*']]])(
  'a listener that names an event with a string is refused (%#)',
  (events) => {
    expect(() => OnOutboxEvent('audit', ...(events as [typeof ItemSold]))).toThrow(
      `names "${events.at(-1)}" with a string`,
    );
  },
);
