import { DataSource, type DataSourceOptions } from 'typeorm';
import { describeError } from '../../core/support/errors/describe-error.js';
import { Failure } from '../cli-error.js';

const CONNECT_TIMEOUT_MS = 10_000;
const POOL_SIZE = 2;

/** Options of TypeORM and node-postgres that select a server or a database. */
const ADDRESS = new Set(['replication', 'connectionString', 'stream', 'host', 'port', 'database']);

/**
 * A connection of the command line's own, to where the application connects. What an application may do at its start,
 * synchronising and migrating, is switched off: `outbox status` changes nothing.
 *
 * @throws Failure when the database does not answer.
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
  } as DataSourceOptions); // the options of one kind of database, with what all kinds have set anew
  try {
    return await dataSource.initialize();
  } catch (error) {
    throw new Failure(
      `${describeAddress(options)} is unreachable: ${describeError(error)}. Check the address, the database name and that the server is running.`,
      error,
    );
  }
}

/** Where that is, without user and password. */
function describeAddress(options: DataSourceOptions): string {
  if (options.type !== 'postgres') return `the database (${options.type})`;
  const { url, host = 'localhost', port = 5432, database } = options;
  if (url === undefined) return `PostgreSQL at ${host}:${port}, database ${JSON.stringify(database ?? '')},`;
  try {
    const { host: place, pathname } = new URL(url);
    return `PostgreSQL at ${place}, database ${JSON.stringify(decodeURIComponent(pathname.slice(1)))},`;
  } catch {
    return 'PostgreSQL'; // no URL: pg has said so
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
