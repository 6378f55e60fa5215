import type { DataSource, QueryRunner } from 'typeorm';
import { onDestroy } from '../../support/on-destroy.js';
import { clientOf, type PgClient, type PgPool } from './pg-client.js';

// A call holds a connection, and the library's own statements in it need a second one, because they must not see the call's
// rows, role or settings. If all calls waited for that in the application's pool, none would ever free a connection.

const RESERVE_SIZE = 4;
/** Applications prepare and count their connections in listeners of these events. */
const FORWARDED_EVENTS = ['connect', 'acquire', 'release', 'remove', 'error'];

interface Reserve extends PgPool {
  end(): Promise<void>;
}

const reserves = new WeakMap<PgPool, Reserve>();
const reserveOfClient = new WeakMap<PgClient, PgPool>();

/** True if a request would have to wait until a connection is released. */
export function isExhausted(pool: PgPool): boolean {
  return pool.totalCount - pool.idleCount + pool.waitingCount >= Number(pool.options.max);
}

/** True if the pool's event is about a connection of its reserve. */
export function isForwarded(client: PgClient, pool: PgPool): boolean {
  return (reserveOfClient.get(client) ?? pool) !== pool;
}

/** A small pool with the options of the application's pool. It closes its connections when they are idle. */
export function reserveOf(dataSource: DataSource, pool: PgPool): PgPool {
  const known = reserves.get(pool);
  if (known !== undefined) return known;
  const Pool = pool.constructor as new (options: object) => Reserve; // the class that TypeORM has loaded
  // pg-pool makes password and ssl non-enumerable.
  const { password, ssl } = pool.options;
  const limits = { max: RESERVE_SIZE, min: 0, idleTimeoutMillis: 10_000, allowExitOnIdle: true };
  const reserve = new Pool({ ...pool.options, password, ssl, ...limits });
  reserve.on('connect', (client: PgClient) => reserveOfClient.set(client, reserve));
  for (const event of FORWARDED_EVENTS) reserve.on(event, (...args: unknown[]) => pool.emit(event, ...args));
  const forget = onDestroy(dataSource, () => {
    forget();
    return reserve.end();
  });
  reserves.set(pool, reserve);
  return reserve;
}

/** A runner that connects to `pool`. The DataSource creates it as usual, so patches that set a role still run. */
export function createRunnerOn(dataSource: DataSource, pool: PgPool): QueryRunner {
  const runner = dataSource.createQueryRunner();
  // Test libraries return one connected runner to every caller.
  if (clientOf(runner) !== undefined) return runner;
  const driver = Object.create(Reflect.get(runner, 'driver') ?? dataSource.driver, { master: { value: pool } });
  return Object.assign(runner, { driver });
}
