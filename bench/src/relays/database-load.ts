import type { Relay } from 'nestjs-transactional-outbox';
import type { BenchDatabase, BenchServer } from '../measure/bench-server.js';
import { until } from '../measure/until.js';
import { readWalPosition } from '../measure/wal-position.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { startRelaying } from './relaying.js';

/** What the database has done for an event, from its transaction to its delivery. */
export const LOAD_UNITS = {
  transactions: 'tx/event',
  WAL: 'bytes/event',
  'dead row versions': 'rows/event',
  'buffer accesses': 'pages/event',
};

export type Load = Readonly<Record<keyof typeof LOAD_UNITS, number>>;

/** Does `work` with many events and with few: the difference is free of what it costs to start. */
export async function measureLoad(
  server: BenchServer,
  relay: Relay,
  events: number,
  work: (database: BenchDatabase, relay: Relay, events: number) => Promise<unknown>,
): Promise<Load> {
  const few = events / 10;
  const loadOf = (count: number): Promise<Load> =>
    server.withDatabase(async (database) => {
      await makeTablesWithoutVacuum(database);
      const before = await readWalPosition(database);
      await work(database, relay, count);
      return readLoad(database, before);
    });
  const small = await loadOf(few);
  const large = await loadOf(events);
  const perEvent = (name: keyof Load): number => (large[name] - small[name]) / (events - few);
  return {
    transactions: perEvent('transactions'),
    WAL: perEvent('WAL'),
    'dead row versions': perEvent('dead row versions'),
    'buffer accesses': perEvent('buffer accesses'),
  };
}

/** Autovacuum comes when it likes, and its work counts as that of the database. */
async function makeTablesWithoutVacuum(database: BenchDatabase): Promise<void> {
  await (await startRelaying(database, 'poll', new CountingTransport())).close();
  for (const table of ['bench_order', 'outbox_event', 'outbox_delivery']) {
    await database.query(`alter table ${table} set (autovacuum_enabled = off)`);
  }
}

async function readLoad(database: BenchDatabase, walBefore: number): Promise<Load> {
  await until(async () => (await countSessions(database)) === 0, { failure: 'not all sessions ended' });
  const WAL = (await readWalPosition(database)) - walBefore;
  const [row] = await database.query<{ transactions: number; pages: number; dead: number }>(
    `select xact_commit::float8 as transactions, (blks_hit + blks_read)::float8 as pages,
       (select sum(n_tup_upd + n_tup_del)::float8 from pg_stat_user_tables where relname like 'outbox\\_%') as dead
     from pg_stat_database where datname = current_database()`,
  );
  if (row === undefined) throw new Error('the database has no statistics');
  return { transactions: row.transactions, WAL, 'dead row versions': row.dead, 'buffer accesses': row.pages };
}

/** They tell what they have done when they end, at the latest. */
async function countSessions(database: BenchDatabase): Promise<number> {
  const [row] = await database.query<{ count: number }>(
    `select count(*)::int as count from pg_stat_activity
     where datname = current_database() and backend_type in ('client backend', 'walsender') and pid <> pg_backend_pid()`,
  );
  return row?.count ?? Number.NaN;
}
