import { type OutboxRootOptions, RelayService } from 'nestjs-transactional-outbox';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { poolerSettings } from '../docs/pages.js';
import { captureLog } from '../support/capture-log.js';
import type { TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { dropSlots, type LogicalServer, startLogicalServer } from '../support/logical-server.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../support/pgbouncer.js';
import { startTcpProxy } from '../support/tcp-proxy.js';
import { hasQueued, isReading, relayRow } from '../support/wal-app.js';

const PACKAGE = 'pg-logical-replication';
const POOLER_SETTINGS = poolerSettings();

let server: LogicalServer;
let database: TestDatabase;
let errors: string[];
const apps: OutboxApp[] = [];

beforeAll(async () => {
  server = await startLogicalServer();
}, 60_000);
afterAll(() => server.stop());
beforeEach(async () => {
  database = await server.createDatabase();
  errors = captureLog('error');
});
afterEach(async () => {
  await stopApps();
  vi.doUnmock(PACKAGE);
  vi.restoreAllMocks();
  await eventually(() => dropSlots(database));
  await database.drop();
});

async function start(outbox: OutboxRootOptions, url = database.url): Promise<OutboxApp> {
  const app = await startOutboxApp({ database: { ...database, url }, outbox: { startUpChecks: 'refuse', ...outbox } });
  apps.push(app);
  return app;
}

async function stopApps(): Promise<void> {
  for (const app of apps.splice(0)) await app.close();
}

function hidePackage(): void {
  vi.doMock(PACKAGE, () => {
    throw new Error(`Cannot find package '${PACKAGE}'`);
  });
}

async function expectPolling(app: OutboxApp, cause: string): Promise<void> {
  await expect.poll(() => errors).not.toEqual([]);
  await emitSteps(app, 'a', 1, 2, 3);
  expect((await app.dispatcher.drain()).delivered).toBe(3);
  expect(await relayRow(app)).toMatchObject({ mode: 1, slot: null });
  expect(errors[0]).toContain('polling continues');
  expect(errors[0]).toContain(cause);
}

async function expectReading(emitter: OutboxApp): Promise<void> {
  await isReading(emitter);
  await emitSteps(emitter, 'b', 1);
  await hasQueued(emitter, 1);
}

describe('the first switch to wal', () => {
  const relay = 'wal';

  it('is left to a process that has the package, and events are polled until then', async () => {
    hidePackage();
    const app = await start({ relay });
    await expectPolling(app, `npm install ${PACKAGE}`);
    vi.doUnmock(PACKAGE);
    await start({ relay });
    await expect.poll(() => app.module.get(RelayService).status()).toMatchObject({ relay });
    await expectReading(app);
  });

  it('needs no package in a process that only emits, or in one that still has the default option', async () => {
    const previous = await start({});
    const worker = await start({ relay });
    await isReading(worker);
    hidePackage();
    await expectReading(await start({ dispatcher: { enabled: false } }));
    await emitSteps(previous, 'c', 1);
    await hasQueued(worker, 2);
    expect(errors).toEqual([]);
  });
});

it.skipIf(mayLackPgBouncer).each([
  ['rejects', ''],
  ['ignores', 'ignore_startup_parameters = replication'],
])('polls behind a PgBouncer that %s a request for replication, until "wal.connection" is set', async (_, setting) => {
  const bouncer = await startPgBouncer(database.url, `${POOLER_SETTINGS}\n${setting}`);
  onTestFinished(() => bouncer.close());
  const pooled = bouncer.through(database.url);
  await expectPolling(await start({ relay: 'wal' }, pooled), 'to a direct PostgreSQL URL');
  await expectReading(await start({ relay: 'wal', wal: { connection: database.url } }, pooled));
});

it('polls if "wal.connection" selects another database', async () => {
  const connection = new URL('/postgres', database.url).href;
  await expectPolling(await start({ relay: 'wal', wal: { connection } }), 'selects the database');
});

it.each(['refused', 'silent'])('polls while the replication connection is %s, and switches later', async (fault) => {
  const proxy = await startTcpProxy(database.url);
  onTestFinished(() => proxy.close());
  if (fault === 'refused') proxy.refuse(/replication/);
  else proxy.holdBack(/IDENTIFY_SYSTEM|START_REPLICATION/);
  const app = await start({ relay: 'wal', wal: { connection: proxy.through(database.url), leaseMs: 3000 } });
  await expectPolling(app, 'error=');
  proxy.refuse(undefined);
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + 30_000);
  await expectReading(app);
});

it('keeps a stored mode without the package, and advises a command that delivers the waiting events', async () => {
  await isReading(await start({ relay: 'wal' }));
  await stopApps();
  hidePackage();
  const app = await start({ relay: 'wal' });
  await emitSteps(app, 'a', 1, 2, 3);
  await expect.poll(() => errors).not.toEqual([]);
  expect(await app.module.get(RelayService).status()).toMatchObject({ relay: 'wal' });
  expect(errors[0]).not.toContain("relay: 'poll'");
  await stopApps();
  const polling = await start({ relay: 'poll' });
  expect((await outboxHere(['doctor', '--url', database.url])).out).toContain(
    'relay switch poll --reason no-reader --url',
  );
  const command = /`outbox (.*?)`/.exec(errors.join())?.[1]?.split(' ') ?? [];
  expect(await outboxHere([...command, '--url', database.url, '--yes'])).toMatchObject({ code: 0 });
  expect((await polling.dispatcher.drain()).delivered).toBe(3);
});

it.skipIf(mayLackPgBouncer)('lets the CLI switch through a pooler while a worker can read the WAL', async () => {
  const bouncer = await startPgBouncer(database.url, POOLER_SETTINGS);
  onTestFinished(() => bouncer.close());
  const worker = await start({ relay: 'wal' });
  await isReading(worker);
  for (const mode of ['poll', 'wal']) {
    const flags = ['--reason', 'test', '--yes', '--url', bouncer.through(database.url)];
    expect(await outboxHere(['relay', 'switch', mode, ...flags])).toMatchObject({ code: 0 });
  }
  await expectReading(worker);
});
