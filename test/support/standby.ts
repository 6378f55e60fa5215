import assert from 'node:assert/strict';
import { startEmbeddedPostgres } from 'embedded-postgres-server';
import { connectTestDatabase, createTestDatabase, type TestDatabase } from './database.js';
import { eventually } from './eventually.js';

type Settings = Readonly<Record<string, string>>;

const PATIENT = { timeoutMs: 30_000 };

/** A primary and its streaming hot standby. Both belong to the test that starts them. */
export interface ReplicatedServer {
  /** Superuser connections to the database `postgres`. */
  readonly primaryUrl: string;
  readonly standbyUrl: string;
  /** Creates an empty database on the primary, and resolves when the standby has it. Replay must not be paused. */
  createDatabase(): Promise<{ readonly primary: TestDatabase; readonly standby: TestDatabase }>;
  /** Resolves when the standby has replayed everything that the primary has committed. */
  catchUp(): Promise<void>;
  /** Resolves when replay has stopped. The standby still receives the WAL, and replays it before a promotion. */
  pauseReplay(): Promise<void>;
  resumeReplay(): Promise<void>;
  /** Resolves when the standby accepts writes. The old primary keeps running. */
  promote(): Promise<void>;
  stopPrimary(): Promise<void>;
  /** Stops both servers and removes their files. */
  stop(): Promise<void>;
}

/** Needs `pg_basebackup` beside the server. @param settings apply to both servers; `wal_level` defaults to `logical`. */
export async function startReplicatedServer(settings: Settings = {}): Promise<ReplicatedServer> {
  const primary = await startEmbeddedPostgres({ settings });
  const standby = await startEmbeddedPostgres({ standbyOf: primary.url, settings }).catch(async (error: unknown) => {
    await primary.stop();
    throw error;
  });
  const onPrimary = connectTestDatabase(primary.url, 'postgres');
  const onStandby = connectTestDatabase(standby.url, 'postgres');

  const untilStandby = (condition: string, values: readonly unknown[] = []): Promise<void> =>
    eventually(async () => {
      const [row] = await onStandby.query(`select ${condition} as holds`, values);
      assert.equal(row?.holds, true, `not true on the standby: ${condition}`);
    }, PATIENT);

  async function catchUp(): Promise<void> {
    // The commit of this message also flushes the transactions that committed asynchronously.
    const [written] = await onPrimary.query("select pg_logical_emit_message(true, 'test', '')::text as lsn");
    await untilStandby('pg_last_wal_replay_lsn() > $1::pg_lsn', [written?.lsn]);
  }

  return {
    primaryUrl: primary.url,
    standbyUrl: standby.url,
    async createDatabase() {
      const database = await createTestDatabase(primary.url);
      await catchUp();
      return { primary: database, standby: connectTestDatabase(standby.url, new URL(database.url).pathname.slice(1)) };
    },
    catchUp,
    async pauseReplay() {
      await onStandby.query('select pg_wal_replay_pause()');
      await untilStandby("pg_get_wal_replay_pause_state() = 'paused'");
    },
    async resumeReplay() {
      await onStandby.query('select pg_wal_replay_resume()');
    },
    async promote() {
      await onStandby.query('select pg_promote()');
      await untilStandby('not pg_is_in_recovery()');
    },
    stopPrimary: () => primary.stop(),
    async stop() {
      await standby.stop();
      await primary.stop();
    },
  };
}
