import { randomUUID } from 'node:crypto';
import { ConfigurationError, type OutboxRootOptions, type Relay, RelayService } from 'nestjs-transactional-outbox';
import { beforeEach, describe, expect, it } from 'vitest';
import { untilDelivered } from '../operations/recovery/tools.js';
import { releasedFile } from '../release/released-files.js';
import { captureLog } from '../support/capture-log.js';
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
  /** Steps 1 to 3, as that release wrote them to the WAL. Only the transaction id is that of this server. */
  async function writeReleasedMessages(): Promise<void> {
    for (const message of releasedFile('0.10.0', 'wal-only-messages.jsonl').trim().split('\n')) {
      await database.query(
        `select pg_logical_emit_message(true, '"public"."outbox_event" event',
          regexp_replace($1, '(?<="xid":")[0-9]+', pg_current_xact_id()::text))`,
        [message],
      );
    }
  }

  it.each(['wal', 'poll'] as const)('delivers its unread messages, also across a switch to %s', async (relay) => {
    await stop(await startReader(database, 'wal-only'));
    await writeReleasedMessages();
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

  it.each(['wal', 'poll'] as const)('loses no event that is emitted during a switch to %s', async (relay) => {
    await stop(await startReader(database, 'wal-only'));
    await writeReleasedMessages();
    const app = await startReader(database);
    let isSwitching = true;
    const switched = leaveFor(relay).finally(() => {
      isSwitching = false;
    });
    const unordered: string[] = [];
    while (isSwitching) unordered.push(...(await app.outbox.transaction(() => app.outbox.emit(noted(randomUUID())))));
    await switched;
    await emitSteps(app, 'a', 4);
    await expectInOrder(app, 4, unordered);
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
