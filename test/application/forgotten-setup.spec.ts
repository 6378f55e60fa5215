import { Controller, type INestApplication, Injectable, Module, type ModuleMetadata, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { NestExpressApplication } from '@nestjs/platform-express';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  EmitsEvent,
  Inbox,
  InboxModule,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { resolveOptions } from '../../libs/outbox/src/core/config/resolved-options.js';
import { ShutdownHooksCheck } from '../../libs/outbox/src/core/dispatch/diagnostics/shutdown-hooks-check.js';
import { ItemSold, Mail } from '../core/listeners/listener-app.js';
import { captureLog } from '../support/capture-log.js';
import { createMigratedDatabase, type TestDatabase } from '../support/database.js';

let warnings: string[];
const ignore = (): void => undefined;
let database: TestDatabase;

beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterAll(() => database.drop());
beforeEach(() => {
  warnings = captureLog('warn');
});

@Injectable()
class Shop {
  @EmitsEvent(ItemSold, () => ({ sku: 'lamp' }))
  async sell(): Promise<string> {
    return 'sold';
  }
}

@Controller('events')
class Webhooks {
  @Post()
  @Inbox('webhooks')
  async receive(): Promise<string> {
    return 'received';
  }
}

const inbox = () => InboxModule.forRoot({ migrate: 'auto', allowUnsigned: true });
const outbox = (options: OutboxRootOptions = {}) =>
  OutboxModule.forRoot({ destinations: {}, routes: [], dispatcher: { schedule: false }, ...options });

async function create({ imports = [], ...metadata }: ModuleMetadata): Promise<NestExpressApplication> {
  @Module({ ...metadata, imports: [TypeOrmModule.forRoot({ type: 'postgres', url: database.url }), ...imports] })
  class AppModule {}
  const app = await NestFactory.create<NestExpressApplication>(AppModule, { abortOnError: false });
  // close() repeats the error of a failed startup.
  onTestFinished(() => app.close().catch(ignore));
  return app;
}

async function start(metadata: ModuleMetadata): Promise<INestApplication> {
  return (await create(metadata)).init();
}

const sold = (): ItemSold => Object.assign(new ItemSold(), { sku: 'lamp' });

describe('a forgotten "listeners" option', () => {
  const ADVICE = /Mail\.onSold listens .*listeners: \{ transport: new InProcessTransport\(\) \}/;

  it("fails startup, with advice to set the option, if an @EmitsEvent method emits the listener's event", async () => {
    await expect(start({ imports: [inbox(), outbox()], providers: [Shop, Mail] })).rejects.toThrow(ADVICE);
  });

  it('fails startup although a route lets the emit succeed', async () => {
    const routed = outbox({ routes: [{ events: [ItemSold], to: [] }] });
    await expect(start({ imports: [inbox(), routed], providers: [Mail] })).rejects.toThrow(ADVICE);
  });

  it('is not reported when it is set', async () => {
    await start({
      imports: [inbox(), outbox({ listeners: { transport: new InProcessTransport() } })],
      providers: [Mail],
    });
    expect(warnings.join()).not.toContain('listens as');
  });
});

describe('a forgotten module', () => {
  it('startup warns that OutboxModule is not imported if the application has a listener', async () => {
    await start({ imports: [inbox()], providers: [Mail] });
    expect(warnings.join()).toContain('will receive no events, because OutboxModule is not imported');
  });

  it.each<[string, () => ModuleMetadata]>([
    [
      'a listener',
      () => ({ imports: [outbox({ listeners: { transport: new InProcessTransport() } })], providers: [Mail] }),
    ],
    ['a route', () => ({ imports: [outbox()], controllers: [Webhooks] })],
  ])('the startup error asks for InboxModule and inboxMigrations() if the application has %s', async (_, metadata) => {
    await expect(start(metadata())).rejects.toThrow(/Import InboxModule\.forRoot.*\.\.\.inboxMigrations\(\)/);
  });
});

it('the error of emit() outside a transaction mentions currentManager', async () => {
  const app = await start({ imports: [outbox({ routes: [{ events: [ItemSold], to: [] }] })] });
  await expect(app.get(OutboxService).emit(sold())).rejects.toThrow('set "currentManager" in OutboxModule');
});

it('an inbox route on Express responds 503 with the missing step if the raw body is not kept', async () => {
  const app = await start({ imports: [inbox()], controllers: [Webhooks] });
  await app.listen(0, '127.0.0.1');
  const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body: '{}' };
  const response = await fetch(`${await app.getUrl()}/events`, request);
  expect([response.status, await response.text()]).toEqual([
    503,
    expect.stringContaining('Call enableInboxRoutes(app)'),
  ]);
});

describe('missing shutdown hooks', () => {
  /** The warnings of a dispatcher's check, after the application has done `afterStart`. */
  async function check(
    options: OutboxRootOptions,
    afterStart: (app: INestApplication) => unknown = ignore,
    environment = 'production',
  ): Promise<string> {
    const app = await start({});
    vi.stubEnv('NODE_ENV', environment);
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    const ofTestRunner = (['SIGTERM', 'SIGINT'] as const).flatMap((signal) =>
      process.listeners(signal).map((listener) => ({ signal, listener })),
    );
    for (const { signal, listener } of ofTestRunner) process.off(signal, listener);
    try {
      new ShutdownHooksCheck(resolveOptions({ destinations: {}, routes: [], ...options })).onApplicationBootstrap();
      afterStart(app);
      vi.runOnlyPendingTimers();
      return warnings.join();
    } finally {
      vi.useRealTimers();
      vi.unstubAllEnvs();
      for (const { signal, listener } of ofTestRunner) process.on(signal, listener);
    }
  }

  it('are reported while a dispatcher runs', async () => {
    expect(await check({})).toContain('Call app.enableShutdownHooks() in main.ts');
  });

  it('are not reported if they are enabled after the start', async () => {
    expect(await check({}, (app) => app.enableShutdownHooks())).toBe('');
  });

  it('are not reported if the application handles SIGTERM', async () => {
    onTestFinished(() => void process.off('SIGTERM', ignore));
    expect(await check({}, () => process.on('SIGTERM', ignore))).toBe('');
  });

  it('are not reported in a test', async () => {
    expect(await check({}, ignore, 'test')).toBe('');
  });

  it.each<OutboxRootOptions>([
    { dispatcher: { enabled: false } },
    { dispatcher: { schedule: false } },
    { startUpChecks: 'off' },
  ])('are not reported with %j', async (options) => {
    expect(await check(options)).toBe('');
  });
});
