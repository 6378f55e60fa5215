import { TerminusModule } from '@nestjs/terminus';
import { InboxHealthService } from 'nestjs-transactional-outbox';
import { InboxHealthIndicator } from 'nestjs-transactional-outbox/health';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type BackgroundApp, GITHUB, route, startBackgroundApp } from '../../http/routes/background/background-app.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';
import { startTcpProxy, type TcpProxy } from '../../support/tcp-proxy.js';
import { type Answer, orderPlaced } from './inbox-app.js';

interface Scene {
  readonly app: BackgroundApp;
  readonly proxy: TcpProxy;
  /** Connects directly, not through the proxy. */
  readonly database: TestDatabase;
}

interface Outage {
  readonly name: string;
  /** Resolves with a function that ends the outage. */
  begin(scene: Scene): Promise<() => unknown>;
}

const ANY = /^/;

const CUT_OFF: Outage = {
  name: 'is cut off',
  async begin({ proxy }) {
    proxy.refuse(ANY);
    return () => proxy.refuse(undefined);
  },
};

const SILENT: Outage = {
  name: 'is silent',
  async begin({ proxy }) {
    proxy.swallow(ANY, 'dead');
    // The server's first message on a new connection is an authentication request.
    proxy.swallowFrames('R');
    return () => {
      proxy.swallowFrames(undefined);
      proxy.refuse(ANY);
      proxy.refuse(undefined);
    };
  },
};

const READ_ONLY: Outage = {
  name: 'is read-only',
  async begin({ proxy, database }) {
    const name = new URL(database.url).pathname.slice(1);
    const setReadOnly = async (value: 'on' | 'off'): Promise<void> => {
      await database.query(`alter database ${name} set default_transaction_read_only = ${value}`);
      // The setting applies to new sessions.
      proxy.refuse(ANY);
      proxy.refuse(undefined);
      await expect.poll(() => proxy.open(ANY)).toBe(0);
    };
    await setReadOnly('on');
    return () => setReadOnly('off');
  },
};

const ROUTES = [
  { kind: 'a route', consumer: 'events', deliver: (app: BackgroundApp) => app.deliver(orderPlaced()) },
  { kind: 'a background route', consumer: 'github', deliver: (app: BackgroundApp) => app.github() },
];

async function start(handle?: () => unknown): Promise<Scene> {
  const database = await createMigratedDatabase();
  const proxy = await startTcpProxy(database.url);
  const app = await startBackgroundApp({
    database: { ...database, url: proxy.through(database.url) },
    controllers: [route('events', {}, handle), route('github', GITHUB)],
    inbox: { databaseTimeoutMs: 1000 },
    imports: [TerminusModule],
    providers: [InboxHealthIndicator],
  });
  onTestFinished(async () => {
    proxy.refuse(undefined);
    await app.close();
    await proxy.close();
    await database.drop();
  });
  return { app, proxy, database };
}

function healthOf({ app }: BackgroundApp): object {
  return { service: app.get(InboxHealthService).check(), indicator: app.get(InboxHealthIndicator).isHealthy('a').a };
}

function retryHeadersOf({ status, headers }: Answer): unknown[] {
  return [status, headers.get('retry-after'), headers.get('inbox-retry-after-ms')];
}

const UP = { service: { status: 'up', reasons: [], ignored: 0 }, indicator: { status: 'up', ignored: 0 } };

describe.each([CUT_OFF, SILENT, READ_ONLY])('while the database $name', ({ begin }) => {
  it.each(ROUTES)(
    '$kind makes its sender pause, and health is degraded until the database recovers',
    async ({ consumer, deliver }) => {
      const scene = await start();
      const { app } = scene;
      const reasons = [expect.stringContaining(`consumer "${consumer}" cannot use its database`)];
      const degraded = { status: 'degraded', reasons, conditions: ['database'], ignored: 0 };
      const indicator = { status: 'degraded', reasons: ['database'], ignored: 0 };
      const end = await begin(scene);

      // The first request may find a pooled connection, and the second one opens its own.
      for (let request = 0; request < 2; request += 1) {
        expect(retryHeadersOf(await deliver(app))).toEqual([503, '5', null]);
        expect(healthOf(app)).toEqual({ service: degraded, indicator });
      }

      await end();
      await expect.poll(async () => (await deliver(app)).status).toBe(201);
      expect(healthOf(app)).toEqual(UP);
    },
  );
});

it('health is up again when the database is back, even if the handler then fails', async () => {
  const scene = await start(() => Promise.reject(new Error('a bug')));
  const { app } = scene;
  const end = await CUT_OFF.begin(scene);
  await app.deliver(orderPlaced());
  expect(healthOf(app)).toMatchObject({ service: { status: 'degraded' } });

  await end();
  await expect.poll(async () => (await app.deliver(orderPlaced())).status).toBe(500);

  expect(healthOf(app)).toEqual(UP);
});
