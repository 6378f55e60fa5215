import type { DataSource } from 'typeorm';
import { onDestroy } from '../../support/on-destroy.js';
import { copyPoolOptions } from '../../support/pool-options.js';
import { hasHooks } from '../process-state.js';
import type { PgClient, PgPool } from './pg-client.js';
import type { ClientClass } from './reserve-login.js';

/** Applications prepare and count their connections in listeners of these events. */
const FORWARDED_EVENTS = ['connect', 'acquire', 'release', 'remove', 'error'];

export interface OwnPool extends PgPool {
  Client?: ClientClass;
  end(): Promise<void>;
}

const ownClients = new WeakSet<PgClient>();
const substitutes = new WeakSet<PgPool>();

/** Opens a pool with the class, the options and the listeners of the application's. It ends with the DataSource. */
export function openBeside(dataSource: DataSource, pool: PgPool, options: object): OwnPool {
  const Pool = pool.constructor as new (options: object) => OwnPool; // the class that TypeORM has loaded
  const own = new Pool({ ...copyPoolOptions(pool.options), ...options });
  own.on('connect', (client: PgClient) => ownClients.add(client));
  for (const event of FORWARDED_EVENTS) own.on(event, (...args: unknown[]) => pool.emit(event, ...args));
  const forget = onDestroy(dataSource, () => {
    forget();
    return own.end();
  });
  return own;
}

/** True if an event of the application's pool is about a connection of a pool beside it. */
export function isForwarded(client: PgClient): boolean {
  return ownClients.has(client);
}

/** The application has replaced `connect`. Such a wrapper can set a role or a tenant, which another pool would lack. */
export function hasOwnConnect(pool: PgPool): boolean {
  const connect: object = Reflect.get(pool, 'connect');
  return connect !== pool.constructor.prototype.connect && !hasHooks(connect);
}

/**
 * Runs `request`, which asks the driver for a connection, while the driver has `substitute` as its pool. A derived driver
 * would not do, because the application's methods can find their tenant through `this`.
 */
export function withPool<T>(driver: object, substitute: PgPool, request: () => T): T {
  const { value: pool, writable } = Object.getOwnPropertyDescriptor(driver, 'master') ?? {};
  // An accessor or an inherited pool could not be put back as it was.
  if (writable !== true) return request();
  substitutes.add(substitute);
  Reflect.set(driver, 'master', substitute);
  try {
    return request();
  } finally {
    if (Reflect.get(driver, 'master') === substitute) Reflect.set(driver, 'master', pool);
  }
}

/** True for a pool that `withPool()` has given to a driver. */
export function isSubstitute(pool: PgPool): boolean {
  return substitutes.has(pool);
}
