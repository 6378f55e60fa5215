import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { PostgresReaderStore } from '../../libs/outbox/src/wal/reader/postgres-reader-store.js';
import { eventually } from '../support/eventually.js';
import { type OutboxApp } from '../support/outbox-app.js';
import { type QueuedStep, queuedSteps, startWalApp, storeWalOnly, writeSteps } from '../support/wal-app.js';
import { type RestartablePostgres, startRestartablePostgres } from '../system/chaos/outage-postgres.js';

const PATIENT = { timeoutMs: 60_000 };
const TOO_LATE = 'the commit reached the disk before the crash';

describe('when PostgreSQL crashes while its WAL is read', { timeout: 120_000 }, () => {
  let postgres: RestartablePostgres;
  let app: OutboxApp | undefined;
  beforeEach(async () => {
    postgres = await startRestartablePostgres();
  });
  afterEach(async () => {
    vi.restoreAllMocks();
    await app?.module.close();
    await postgres.crash(); // a shutdown in order would wait for a WAL writer that is stopped still
    await postgres.close();
  });

  /** From now on nothing gets to the disk but by commits that wait for it. */
  async function stopWalWriter(): Promise<void> {
    const [writer] = await postgres.database.query<{ pid: number }>(
      `select pid from pg_stat_activity where backend_type = 'walwriter'`,
    );
    if (writer === undefined) throw new Error('the server has no WAL writer');
    process.kill(writer.pid, 'SIGSTOP');
  }

  it.each(['wal', 'wal-only'] as const)(
    'an event whose queued delivery was lost is read and queued again (%s)',
    // Another backend can write the WAL before the signal takes effect. Only that failure of the set-up is retried.
    { retry: { count: 4, condition: new RegExp(TOO_LATE) } },
    async (relay) => {
      app = await startWalApp({ database: postgres.database });
      const reading = app;
      if (relay === 'wal-only') await storeWalOnly(app);
      await postgres.database.query('checkpoint');
      const queued: number[] = [];
      let survivors: Promise<QueuedStep[]> | undefined;
      const crashAndRecover = async () => {
        await postgres.crash();
        await postgres.start();
        return queuedSteps(reading);
      };
      const original = PostgresReaderStore.prototype.queue;
      vi.spyOn(PostgresReaderStore.prototype, 'queue').mockImplementation(async function (
        this: PostgresReaderStore,
        ...args
      ) {
        await survivors; // whatever is committed until then would bring the queued event to the disk
        const answer = await original.apply(this, args);
        const count = args[1].events.length + args[1].messages.length;
        if (answer.kind !== 'queued' || count === 0) return answer;
        queued.push(count);
        survivors ??= crashAndRecover();
        return answer;
      });
      await stopWalWriter();

      await writeSteps(reading, 'a', 1);
      await eventually(() => expect(survivors).toBeDefined(), PATIENT);
      expect(await survivors, TOO_LATE).toEqual([]);

      await writeSteps(reading, 'a', 2);
      await eventually(
        async () =>
          expect((await queuedSteps(reading)).map(({ step, sequence }) => [step, sequence])).toEqual([
            [1, 1],
            [2, 2],
          ]),
        PATIENT,
      );
      await eventually(() => expect(queued.reduce((sum, count) => sum + count)).toBe(3));
    },
  );
});
