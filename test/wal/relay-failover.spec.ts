import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { afterEach, beforeEach, describe, expect, it, type TestContext } from 'vitest';
import { connectTestDatabase, createTestDatabase, serverVersion, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp } from '../support/outbox-app.js';
import { skipLoudly } from '../support/skip-loudly.js';
import { relayRow, startWalApp, storeWalOnly, writeSteps } from '../support/wal-app.js';

const PATIENT = { timeoutMs: 45_000 };

describe('after a failover with unread events in the WAL', { timeout: 180_000 }, () => {
  let primary: EmbeddedPostgres;
  let standby: EmbeddedPostgres | undefined;
  let database: TestDatabase;
  beforeEach(async () => {
    primary = await startEmbeddedPostgres();
    database = await createTestDatabase(primary.url);
  });
  afterEach(async () => {
    await standby?.stop();
    await primary.stop();
  });

  async function follow(context: TestContext, settings: Readonly<Record<string, string>>): Promise<TestDatabase> {
    standby = await startEmbeddedPostgres({ standbyOf: primary.url, settings }).catch((error) => {
      // The copy from npm is a server without its tools.
      if (!process.env.CI && /pg_basebackup ENOENT/.test(String(error)))
        skipLoudly(context, 'pg_basebackup IS NOT INSTALLED');
      throw error;
    });
    return connectTestDatabase(standby.url, new URL(database.url).pathname.slice(1));
  }

  const deliveredBy = (app: OutboxApp): number[] =>
    app.memory.accepted.map(({ envelope }) => (envelope.payload as { step: number }).step);
  const delivers = (app: OutboxApp, ...steps: number[]): Promise<void> =>
    eventually(async () => {
      await app.dispatcher.drain();
      expect(deliveredBy(app).slice(-steps.length)).toEqual(steps);
    }, PATIENT);

  /** The primary dies as by a power cut; the standby has everything that it had committed. */
  async function failOver(survivor: TestDatabase): Promise<void> {
    const [written] = await database.query<{ lsn: string; pid: number }>(
      `select pg_current_wal_flush_lsn()::text as lsn, split_part(pg_read_file('postmaster.pid'), E'\\n', 1)::int as pid`,
    );
    if (written === undefined) throw new Error('the primary does not answer');
    await eventually(async () =>
      expect(await survivor.query('select pg_last_wal_replay_lsn() >= $1 as is_there', [written.lsn])).toEqual([
        { is_there: true },
      ]),
    );
    process.kill(written.pid, 'SIGQUIT');
    await survivor.query('select pg_promote()');
  }

  it('the events are queued from the event log in order if the standby has no copy of the slot', async (context) => {
    const survivor = await follow(context, {});
    const before = await startWalApp({ database });
    await emitSteps(before, 'a', 1, 2);
    await delivers(before, 1, 2);
    await before.module.close();
    const emitter = await startOutboxApp({ database });
    await emitSteps(emitter, 'a', 3, 4);
    await emitter.module.close();

    await failOver(survivor);

    const after = await startWalApp({ database: survivor });
    await emitSteps(after, 'a', 5);
    await delivers(after, 3, 4, 5);
    // Those before may come a second time, in their order, too.
    expect(deliveredBy(after)).toEqual([1, 2, 3, 4, 5].slice(-deliveredBy(after).length));
    await after.module.close();
  });

  it.for(['wal', 'wal-only'] as const)(
    "each event is read once from the standby's copy of the slot (%s)",
    async (relay, context) => {
      if ((await serverVersion(database)) < 17)
        skipLoudly(context, 'THIS POSTGRESQL IS OLDER THAN 17 and copies no slots');
      const survivor = await follow(context, { hot_standby_feedback: 'on', sync_replication_slots: 'on' });
      const before = await startWalApp({ database });
      if (relay === 'wal-only') await storeWalOnly(before);
      await writeSteps(before, 'a', 1, 2);
      await delivers(before, 1, 2);
      const { slot } = await relayRow(before);
      await eventually(async () => {
        await database.query('select pg_log_standby_snapshot()'); // without one a new slot is not ready to be copied
        expect(
          await survivor.query('select from pg_replication_slots where slot_name = $1 and synced and not temporary', [
            slot,
          ]),
        ).toHaveLength(1);
      }, PATIENT);
      await before.module.close();
      const emitter = await startOutboxApp({ database });
      await writeSteps(emitter, 'a', 3, 4);
      await emitter.module.close();

      await failOver(survivor);

      const after = await startWalApp({ database: survivor });
      await writeSteps(after, 'a', 5);
      await delivers(after, 3, 4, 5);
      expect(deliveredBy(after)).toEqual([3, 4, 5]);
      expect(
        await survivor.query(`select from outbox_delivery_operation where action = 'relay-slot-replaced'`),
      ).toEqual([]);
      await after.module.close();
    },
  );
});
