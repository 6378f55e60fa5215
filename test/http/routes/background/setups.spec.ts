import type { INestApplication, ModuleMetadata, Type } from '@nestjs/common';
import { Body, Controller, Headers, Param, Post, Req, Scope, UseInterceptors } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import {
  ConfigurationError,
  enableInboxRoutes,
  Inbox,
  type InboxConsumerOptions,
  InboxModule,
  InboxTransaction,
  OutboxDispatcher,
  OutboxModule,
  type OutboxRootOptions,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { captureLog } from '../../../support/capture-log.js';
import { createMigratedDatabase, NO_RETRY, type TestDatabase } from '../../../support/database.js';
import { eventually } from '../../../support/eventually.js';
import { GITHUB, githubRequest, outboxOptions, route } from './background-app.js';

let database: TestDatabase;
const apps: { close(): Promise<void> }[] = [];

beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterEach(async () => {
  // close() repeats the error of a failed startup.
  await Promise.allSettled(apps.splice(0).map((app) => app.close()));
  await database.query('truncate outbox_event, outbox_delivery, processed_events cascade');
});
afterAll(() => database.drop());

const postgres = () => TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...NO_RETRY });
const inbox = () => InboxModule.forRoot({ migrate: 'auto' });
const modules = (outbox: OutboxRootOptions = {}) => [postgres(), inbox(), OutboxModule.forRoot(outboxOptions(outbox))];

function compile(metadata: ModuleMetadata) {
  return Test.createTestingModule(metadata).compile();
}

async function listen(metadata: ModuleMetadata, prepare = enableInboxRoutes): Promise<INestApplication> {
  const app = (await compile(metadata)).createNestApplication({ rawBody: true });
  apps.push(app);
  prepare(app);
  await app.listen(0, '127.0.0.1');
  return app;
}

async function send(app: INestApplication): Promise<number> {
  return (await fetch(`${await app.getUrl()}/github`, await githubRequest())).status;
}

describe('a background route', () => {
  it('works in an API process that only stores, with a worker process that has no HTTP server', async () => {
    let calls = 0;
    const controller = route('github', GITHUB, () => calls++);
    const listeners = { transport: new InProcessTransport(), classes: [controller] };
    const api = await listen({
      imports: modules({ listeners, dispatcher: { enabled: false } }),
      controllers: [controller],
    });
    expect([await send(api), calls]).toEqual([201, 0]);

    const worker = await compile({
      imports: modules({ listeners: { ...listeners, transport: new InProcessTransport() }, dispatcher: {} }),
      controllers: [controller],
    });
    apps.push(await worker.init());
    await eventually(() => expect(calls).toBe(1));
    await send(api);
    await eventually(() => expect(calls).toBe(2));
  });

  it('keeps its events queued if a worker has the controller in listeners.classes but does not instantiate it', async () => {
    const controller = route('github', GITHUB);
    await send(await listen({ imports: modules(), controllers: [controller] }));
    const listeners = { transport: new InProcessTransport(), classes: [controller] };
    const worker = await compile({ imports: modules({ listeners }) });
    apps.push(await worker.init());
    await worker.get(OutboxDispatcher).drain();
    expect(await database.query('select attempts from outbox_delivery')).toEqual([{ attempts: 0 }]);
  });

  it('works without the "listeners" option if a destination is named after its consumer', async () => {
    let calls = 0;
    const imports = modules({
      listeners: undefined,
      destinations: { github: { transport: new InProcessTransport() } },
    });
    const app = await listen({ imports, controllers: [route('github', GITHUB, () => calls++)] });
    await send(app);
    await app.get(OutboxDispatcher).drain();
    expect(calls).toBe(1);
  });

  it('works on a named DataSource, whose outbox stores its events', async () => {
    const second = await createMigratedDatabase();
    onTestFinished(() => second.drop());
    const dataSource = getDataSourceToken('hooks');
    const app = await listen({
      imports: [
        ...modules(),
        TypeOrmModule.forRoot({ name: 'hooks', type: 'postgres', url: second.url }),
        InboxModule.forRoot({ dataSource }),
        OutboxModule.forRoot({ ...outboxOptions({ dispatcher: {} }), dataSource }),
      ],
      controllers: [route('github', { ...GITHUB, dataSource })],
    });
    expect(await send(app)).toBe(201);
    expect(await database.query('select from outbox_event')).toEqual([]);
    await eventually(async () => expect(await second.query('select from processed_events')).toHaveLength(1));
  });

  it('works with an inbox in SQLite and an outbox in PostgreSQL', async () => {
    let calls = 0;
    const dataSource = getDataSourceToken('local');
    const app = await listen({
      imports: [
        postgres(),
        TypeOrmModule.forRoot({ name: 'local', type: 'better-sqlite3', driver: Database, database: ':memory:' }),
        InboxModule.forRoot({ dataSource, migrate: 'auto' }),
        OutboxModule.forRoot(outboxOptions()),
      ],
      controllers: [route('github', { ...GITHUB, dataSource }, () => calls++)],
    });
    await send(app);
    await app.get(OutboxDispatcher).drain();
    expect(calls).toBe(1);
  });
});

describe('a misconfigured background route', () => {
  async function expectFailure(metadata: ModuleMetadata, message: RegExp): Promise<void> {
    const starting = listen({ controllers: [route('github', GITHUB)], imports: modules(), ...metadata });
    await expect(starting).rejects.toThrow(ConfigurationError);
    await expect(starting).rejects.toThrow(message);
  }

  /** A background route with further decorators on its class, method or parameter. */
  function decorated(decorators: {
    type?: ClassDecorator;
    method?: MethodDecorator;
    parameter?: ParameterDecorator;
  }): Type[] {
    const { type = Controller(), method = Post('github'), parameter = InboxTransaction() } = decorators;
    @type
    class Hooks {
      @method
      @Inbox('github', GITHUB)
      receive(@parameter _value: unknown): void {
        // Never called.
      }
    }
    return [Hooks];
  }

  it('fails at startup without OutboxModule', () =>
    expectFailure({ imports: [postgres(), inbox()] }, /Hooks\.receive .* OutboxModule is not imported/));

  it('fails at startup with only SQLite', () => {
    const sqlite = TypeOrmModule.forRoot({ type: 'better-sqlite3', driver: Database, database: ':memory:' });
    return expectFailure({ imports: [sqlite, inbox()] }, /Hooks\.receive .* PostgreSQL/);
  });

  it('fails at startup without the listeners option', () =>
    expectFailure({ imports: modules({ listeners: undefined }) }, /no outbox has an in-process destination "github"/));

  it('fails at startup if the dispatcher is disabled and listeners.classes is not set', () =>
    expectFailure({ imports: modules({ dispatcher: { enabled: false } }) }, /Set "listeners\.classes"/));

  it('fails at startup with a list of classes that omits the controller', () => {
    const listeners = { transport: new InProcessTransport(), classes: [] };
    return expectFailure({ imports: modules({ listeners }) }, /Hooks\.receive .* omits its class/);
  });

  it('fails at startup in a request-scoped controller', () =>
    expectFailure(
      { controllers: decorated({ type: Controller({ scope: Scope.REQUEST }) }) },
      /Hooks\.receive .* must not be request-scoped/,
    ));

  it.each([
    ['@Body', Body()],
    ['@Req', Req()],
    ['@Headers', Headers('x-github-event')],
    ['@Param', Param('tenant')],
  ])('fails at startup with a parameter that has %s', (_name, parameter) =>
    expectFailure({ controllers: decorated({ parameter }) }, /Hooks\.receive .* no request for its parameter 1/),
  );

  it('fails at startup on a broker handler', () =>
    expectFailure(
      { controllers: decorated({ method: EventPattern('issues') as MethodDecorator }) },
      /Hooks\.receive .* for HTTP routes/,
    ));

  it('fails at startup with an interceptor on the method', () => {
    const method: MethodDecorator = (...target) => {
      Post('github')(...target);
      UseInterceptors({ intercept: (_context, next) => next.handle() })(...target);
    };
    return expectFailure({ controllers: decorated({ method }) }, /Hooks\.receive .* interceptor on the method/);
  });

  it('fails at startup with an invalid setting of its destination', () =>
    expectFailure(
      { controllers: [route('github', { ...GITHUB, background: { maxAttempts: 0 } })] },
      /Hooks\.receive.*maxAttempts/,
    ));

  it.each<[object, RegExp]>([
    [{ keepResult: true }, /"keepResult" cannot be combined with "background"/],
    [{ background: 'yes' }, /"background" must be true, or an object/],
    [{ background: { batch: { size: 10 } } }, /"background.batch" is not an option/],
    [{ background: { onStale: 'skip' } }, /onStale" is not an option. It belongs beside "background"/],
    [{ background: { transaction: false }, onStale: 'skip' }, /"onStale" needs a transaction/],
    [{ maxBodyBytes: 32 * 1_048_576 + 1 }, /maxBodyBytes.*33554432/],
    [{ maxBodyBytes: '25mb' }, /maxBodyBytes/],
  ])('is rejected at class definition with the options %j', (options, message) => {
    expect(() => route('github', { ...GITHUB, ...(options as InboxConsumerOptions) })).toThrow(message);
  });

  it("causes a startup warning if it has a body limit but the inbox's body parser is not installed", async () => {
    const warnings = captureLog('warn');
    const metadata = () => ({ imports: modules(), controllers: [route('github', { ...GITHUB, maxBodyBytes: 5e6 })] });
    await listen(metadata());
    expect(warnings.join()).not.toContain('maxBodyBytes');
    await listen(metadata(), () => undefined);
    expect(warnings.join()).toMatch(/Hooks\.receive has "maxBodyBytes".*enableInboxRoutes/);
  });
});
