import { randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { ConfigurationError, type OutboxRootOptions, type Relay, RelayService } from 'nestjs-transactional-outbox';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { ROOT } from '../docs/pages.js';
import { untilDelivered } from '../operations/recovery/tools.js';
import { captureLog } from '../support/capture-log.js';
import { endAllChildren, startChild } from '../support/child-process.js';
import type { TestDatabase } from '../support/database.js';
import { emitSteps, noted, type OutboxApp } from '../support/outbox-app.js';
import { relayRow } from '../support/wal-app.js';
import { cli, slotsOf, useServerWithPast } from './server-with-past.js';

const CHANGE = { by: 'test', reason: 'leaving wal-only' };
const { start, stop, startReader, createEmpty } = useServerWithPast();
// The option's type does not allow it, but a value from the environment can be anything.
const WAL_ONLY = 'wal-only' as Relay;

let database: TestDatabase;
beforeEach(async () => {
  database = await createEmpty();
  await stop(await start(database));
});

async function leaveFor(relay: Relay): Promise<void> {
  const { code, out } = await cli(database, 'relay', 'switch', relay, '--reason', CHANGE.reason, '--yes', '--json');
  expect([code, JSON.parse(out)]).toMatchObject([0, { from: 'wal-only', to: relay, queued: 0 }]);
}

/** Steps 1 to `count` arrive once each, in order, and with those sequence numbers. The `unordered` ids arrive once. */
async function expectInOrder(app: OutboxApp, count: number, unordered: readonly string[] = []): Promise<void> {
  await untilDelivered(app, count + unordered.length);
  const envelopes = app.memory.accepted.map(({ envelope }) => envelope);
  expect(envelopes.flatMap(({ id, type }) => (type === 'order.noted' ? [id] : [])).sort()).toEqual(
    unordered.toSorted(),
  );
  expect(envelopes.filter(({ type }) => type === 'order.step')).toMatchObject(
    Array.from({ length: count }, (_, index) => ({ payload: { step: index + 1 }, sequence: BigInt(index + 1) })),
  );
}

describe('a database that 0.10.0 has switched to wal-only', { timeout: 120_000 }, () => {
  let library: string;
  beforeAll(async () => {
    // It is unpacked in the repository, to find Nest and TypeORM.
    await mkdir(join(ROOT, '.tmp'), { recursive: true });
    const folder = await mkdtemp(join(ROOT, '.tmp/released-'));
    library = join(folder, 'library.mjs');
    await writeFile(library, gunzipSync(await readFile(join(ROOT, 'test/release/0.10.0/library.mjs.gz'))));
    return () => rm(folder, { recursive: true });
  });
  afterEach(endAllChildren);

  interface Released {
    emit(step: number): Promise<void>;
    stop(): Promise<void>;
  }

  async function startReleased(role: 'reader' | 'emitter'): Promise<Released> {
    const program = new URL('wal-only-process.mjs', import.meta.url);
    const child = startChild(program, { args: [library, database.url, role] });
    const url = await child.waitForLine(/^http:/);
    await expect.poll(() => relayRow({ database })).toMatchObject({ mode: 3 });
    return {
      emit: async (step) => expect((await fetch(`${url}/a/${step}`)).status).toBe(200),
      stop: () => child.kill('SIGTERM'),
    };
  }

  it.each(['wal', 'poll'] as const)('delivers its unread messages, also across a switch to %s', async (relay) => {
    await (await startReleased('reader')).stop();
    const released = await startReleased('emitter');
    for (const step of [1, 2, 3]) await released.emit(step);
    await released.stop();
    expect(await database.query('select from outbox_event')).toEqual([]);

    const emitter = await start(database, { outbox: { dispatcher: { enabled: false } } });
    await expect(emitSteps(emitter, 'a', 4)).rejects.toThrow(ConfigurationError);
    const withoutReader = emitter.module.get(RelayService).switchTo(relay, CHANGE);
    await expect(withoutReader).rejects.toThrow('unread events are stored only there');

    const app = await startReader(database);
    await expectInOrder(app, 3);
    await leaveFor(relay);
    await emitSteps(emitter, 'a', 4);
    await expectInOrder(app, 4);
  });

  it.each(['wal', 'poll'] as const)(
    'loses and reorders nothing while both versions emit, up to a switch to %s',
    async (relay) => {
      const [reader, emitter] = await Promise.all([startReleased('reader'), startReleased('emitter')]);
      const app = await start(database, { outbox: { relay: 'wal' } });
      let emitted = 0;
      const rows: string[] = [];
      async function emitInTurn(during: Promise<unknown>): Promise<void> {
        let isDone = false;
        const done = during.finally(() => {
          isDone = true;
        });
        for (let round = 0; round < 10 || !isDone; round += 1) {
          await emitter.emit(++emitted);
          rows.push(...(await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())))));
        }
        await done;
      }

      await emitInTurn(Promise.resolve());
      const { owner } = await relayRow(app);
      const takenOver = async (): Promise<void> => {
        await reader.stop();
        await expect
          .poll(() => relayRow(app))
          .toMatchObject({ is_active: true, owner: expect.not.stringContaining(String(owner)) });
      };
      await emitInTurn(takenOver());
      await emitInTurn(leaveFor(relay));
      await emitSteps(app, 'a', ++emitted);
      await emitInTurn(Promise.resolve());
      await expectInOrder(app, emitted, rows);
    },
  );

  it.each(['wal', 'poll'] as const)('stays in %s if it is switched before the deployment', async (relay) => {
    const released = await startReleased('reader');
    await released.emit(1);
    await leaveFor(relay);
    await released.emit(2);
    const app = await start(database, { outbox: { relay } });
    await emitSteps(app, 'a', 3);
    await released.emit(4);
    await released.stop();
    await expectInOrder(app, 4);
    expect(await app.module.get(RelayService).status()).toMatchObject({ relay });
  });
});

describe('wal-only', () => {
  async function warningsAtStartup(outbox: Partial<OutboxRootOptions>): Promise<string[]> {
    const warnings = captureLog('warn');
    await start(database, { outbox });
    return warnings.filter((message) => message.includes('wal-only'));
  }

  it('is refused as an option, with the command to run first', async () => {
    await expect(start(database, { outbox: { relay: WAL_ONLY } })).rejects.toThrow(
      /cannot be "wal-only".*Before you deploy, run `outbox relay switch poll/,
    );
    await expect(start(database, { outbox: { relay: WAL_ONLY, schema: 'shop' } })).rejects.toThrow('--schema shop`');
  });

  it('is refused as the target of a switch', async () => {
    const app = await startReader(database);
    await expect(app.module.get(RelayService).switchTo(WAL_ONLY, CHANGE)).rejects.toThrow(ConfigurationError);
    expect(await relayRow(app)).toMatchObject({ mode: 2 });
  });

  it('is reported at startup until it is left, unless the checks are off', async () => {
    await startReader(database, 'wal-only');
    expect(await warningsAtStartup({ dispatcher: { enabled: false } })).toEqual([
      expect.stringMatching(/can lose committed events.*outbox relay switch poll/),
    ]);
    expect(await warningsAtStartup({ startUpChecks: 'off' })).toEqual([]);
    await leaveFor('wal');
    expect(await warningsAtStartup({})).toEqual([]);
  });

  it('is left by a switch to wal that first replaces a lost slot', async () => {
    await stop(await startReader(database, 'wal-only'));
    await database.query('select pg_drop_replication_slot(slot) from outbox_delivery_relay');
    const switching = (await start(database)).module.get(RelayService).switchTo('wal', CHANGE);
    await expect.poll(() => slotsOf(database)).toHaveLength(1);
    await start(database, { outbox: { relay: 'wal' } });
    expect(await switching).toMatchObject({ from: 'wal-only', to: 'wal', lost: expect.anything() });
  });
});
