import { randomUUID } from 'node:crypto';
import pg from 'pg';
import { inject } from 'vitest';

export interface TestDatabase {
  readonly url: string;
  /** Runs one statement on a pool of its own and returns the rows. */
  query<Row extends pg.QueryResultRow = Record<string, unknown>>(
    sql: string,
    params?: readonly unknown[],
  ): Promise<Row[]>;
  /** Ends every session of this database, then removes it. May be called more than once. */
  drop(): Promise<void>;
}

/**
 * For `TypeOrmModule`, which goes on connecting after a startup has failed. With `retryAttempts: 0`, it would log the
 * dropped database into the next test.
 */
export const NO_RETRY = { toRetry: () => false };

/**
 * A fresh, empty database with a name of its own, so that test files never meet.
 *
 * @param adminUrl superuser connection to another server than that of the run.
 */
export function createTestDatabase(adminUrl = inject('adminDatabaseUrl')): Promise<TestDatabase> {
  return createFrom('template1', adminUrl);
}

/**
 * A fresh database with the tables of outbox and inbox as they are after a migration, for specs that do not test the
 * migration: a copy is made in less time than the tables. Its tables have the OIDs that they have in every other copy, so
 * who looks for a lock in `pg_locks` asks for that of its own database.
 */
export function createMigratedDatabase(): Promise<TestDatabase> {
  return createFrom(inject('migratedTemplate'), inject('adminDatabaseUrl'));
}

/** A fresh database with the content of another one on the server of this run. Ends the sessions of the original. */
export async function copyDatabase(original: TestDatabase): Promise<TestDatabase> {
  const [name, adminUrl] = [new URL(original.url).pathname.slice(1), inject('adminDatabaseUrl')];
  await adminOf(adminUrl).query('select pg_terminate_backend(pid) from pg_stat_activity where datname = $1', [name]);
  return createFrom(name, adminUrl);
}

async function createFrom(template: string, adminUrl: string): Promise<TestDatabase> {
  const name = `test_${randomUUID().replaceAll('-', '')}`;
  const admin = adminOf(adminUrl);
  await admin.query(`create database ${name} template ${template} ${await howToCopy(admin)}`);

  return connectTestDatabase(adminUrl, name);
}

/** A database that is there already, as on a standby. @param adminUrl superuser connection to its server. */
export function connectTestDatabase(adminUrl: string, name: string): TestDatabase {
  const url = new URL(adminUrl);
  url.pathname = `/${name}`;
  const pool = poolOf(url.href, 4);
  let dropped: Promise<unknown> | undefined;

  return {
    url: url.href,
    async query<Row extends pg.QueryResultRow>(sql: string, params: readonly unknown[] = []): Promise<Row[]> {
      const result = await pool.query<Row>(sql, [...params]);
      return result.rows;
    },
    async drop() {
      dropped ??= pool.end().then(() => adminOf(adminUrl).query(`drop database if exists ${name} with (force)`));
      await dropped;
    },
  };
}

/** The major version of the server, as 18. */
export async function serverVersion({ query }: Pick<TestDatabase, 'query'>): Promise<number> {
  const [row] = await query<{ major: number }>("select current_setting('server_version_num')::int / 10000 as major");
  return row?.major ?? Number.NaN;
}

/** Copying files takes a quarter of the time of copying through the WAL, and takes the caches of a catalog along. */
async function howToCopy(admin: pg.Pool): Promise<string> {
  const { rows } = await admin.query<{ is_told: boolean }>(
    "select current_setting('server_version_num')::int >= 150000 as is_told",
  );
  return rows[0]?.is_told ? 'strategy file_copy' : '';
}

const admins = new Map<string, pg.Pool>();

/** For all files of a process: connecting costs more than what is asked then. */
function adminOf(url: string): pg.Pool {
  const admin = admins.get(url) ?? poolOf(url, 2);
  admins.set(url, admin);
  return admin;
}

function poolOf(connectionString: string, max: number): pg.Pool {
  return createPool({ connectionString, max, allowExitOnIdle: true });
}

/**
 * A pool whose idle sessions may be ended, as `drop()` and the chaos tests do. That can also happen after `pool.end()`,
 * which resolves before the connections have closed.
 */
export function createPool(options: pg.PoolConfig): pg.Pool {
  return new pg.Pool(options).on('error', () => undefined);
}

/** The names of the databases with this prefix on the server of this test run. */
export async function listDatabases(prefix: string): Promise<string[]> {
  const database = await createTestDatabase();
  const rows = await database.query<{ datname: string }>(
    'select datname from pg_database where starts_with(datname, $1)',
    [prefix],
  );
  await database.drop();
  return rows.map(({ datname }) => datname);
}
