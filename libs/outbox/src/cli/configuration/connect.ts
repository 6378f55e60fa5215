import { DataSource, type DataSourceOptions } from 'typeorm';
import { describeError } from '../../core/support/log-text.js';
import { Failure } from '../cli-error.js';

const CONNECT_TIMEOUT_MS = 10_000;
const POOL_SIZE = 2;

/** Options of TypeORM and node-postgres that select a server or a database. */
const ADDRESS = new Set(['replication', 'connectionString', 'stream', 'host', 'port', 'database']);

/**
 * Connects to the application's database without synchronizing or migrating it.
 *
 * @throws Failure if the database is unreachable.
 */
export async function connect(options: DataSourceOptions): Promise<DataSource> {
  const isPostgres = options.type === 'postgres';
  const dataSource = new DataSource({
    ...options,
    entities: [],
    migrations: [],
    subscribers: [],
    synchronize: false,
    migrationsRun: false,
    dropSchema: false,
    logging: false,
    cache: false,
    ...(isPostgres && {
      poolSize: POOL_SIZE,
      extra: { ...(options.extra as object | undefined), max: POOL_SIZE, application_name: 'outbox-cli' },
      connectTimeoutMS: options.connectTimeoutMS ?? CONNECT_TIMEOUT_MS,
      installExtensions: false,
    }),
  } as DataSourceOptions); // the overrides are valid for every database type
  try {
    return await dataSource.initialize();
  } catch (error) {
    throw new Failure(
      `${describeAddress(options)} is unreachable: ${describeError(error)}. Check the address, the database name and that the server is running.`,
      error,
    );
  }
}

/** Omits the user and the password. */
function describeAddress(options: DataSourceOptions): string {
  if (options.type !== 'postgres') return `the database (${options.type})`;
  const { url, host = 'localhost', port = 5432, database } = options;
  if (url === undefined) return `PostgreSQL at ${host}:${port}, database ${JSON.stringify(database ?? '')},`;
  try {
    const { host: place, pathname } = new URL(url);
    return `PostgreSQL at ${place}, database ${JSON.stringify(decodeURIComponent(pathname.slice(1)))},`;
  } catch {
    return 'PostgreSQL'; // the error from pg already reports the invalid URL
  }
}

/** The configured options with `url` as their only address. Other settings, such as TLS, remain. */
export function withUrl(configured: DataSourceOptions | undefined, url: string): DataSourceOptions {
  if (configured?.type !== 'postgres') return { type: 'postgres', url };
  const settings = withoutAddress({ ...configured, ...configured.replication?.master });
  return { ...settings, extra: withoutAddress(configured.extra ?? {}), type: 'postgres', url };
}

function withoutAddress(options: object): object {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !ADDRESS.has(name)));
}
