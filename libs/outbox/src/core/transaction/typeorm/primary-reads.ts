import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource, QueryRunner } from 'typeorm';
import { wrapMethod } from '../../support/wrap-method.js';
import { withReserve } from '../connection/borrowers.js';
import { type PgPool, poolOf } from '../connection/pg-client.js';
import { hasOwnConnect, openBeside, withPool } from '../connection/pool-beside.js';
import { processWide } from '../process-state.js';
import { type Hook, hook } from './hook.js';

interface HandlerCall {
  isRunning: boolean;
  /** The next query runner is for a read that TypeORM would have sent to a standby. */
  isRedirecting: boolean;
}

/**
 * Separate from the ambient context, which `outsideTransaction()` replaces and a handler without a transaction lacks.
 * An AsyncLocalStorage can slow every promise of the process, so it exists only once a DataSource has `replication`.
 */
const handlers = processWide<{ storage?: AsyncLocalStorage<HandlerCall> }>('handlers', () => ({}));

/** By the application's pool. */
const readPools = new WeakMap<PgPool, PgPool>();

/** Runs a handler. With TypeORM's `replication`, it reads from the primary, because a standby may lack its event's rows. */
export function readingFromPrimary<T>(handler: () => Promise<T>): Promise<T> {
  return handlers.storage === undefined ? handler() : runIn(handlers.storage, handler);
}

async function runIn<T>(storage: AsyncLocalStorage<HandlerCall>, handler: () => Promise<T>): Promise<T> {
  const call = { isRunning: true, isRedirecting: false };
  try {
    return await storage.run(call, handler);
  } finally {
    // Timers and connections that the handler created keep its async context.
    call.isRunning = false;
  }
}

/** TypeORM asks this method for every read that has no query runner, and then creates one at once. */
export function primaryReadsHooks(dataSource: DataSource): Hook[] {
  if (!dataSource.driver.isReplicated) return [];
  handlers.storage ??= new AsyncLocalStorage();
  return [
    hook(dataSource, 'defaultReplicationModeForReads', (defaultMode, self, args) => {
      const mode = defaultMode.apply(self, args);
      const call = handlers.storage?.getStore();
      if (!call?.isRunning) return mode;
      call.isRedirecting = mode === 'slave' && Object(self.driver).slaves?.length > 0;
      return 'master';
    }),
  ];
}

/**
 * Gives a redirected read a connection of a second pool to the primary, which stands in for the standby's. In the
 * application's pool, a read inside `dataSource.transaction()` and a write for each row of a stream would wait for a
 * connection while they hold one. The reserve cannot end that wait, because a few streams would fill it too.
 */
export function routeNewRunner(dataSource: DataSource, driver: object, runner: QueryRunner): void {
  const call = handlers.storage?.getStore();
  if (!call?.isRedirecting) return;
  call.isRedirecting = false;
  wrapMethod(runner, 'connect', (connect, self, args) => {
    const request = async (): Promise<unknown> => connect.apply(self, args);
    const pool = poolOf(dataSource);
    // A copy of the driver may have a pool of its own.
    if (pool === undefined || pool.ending || Reflect.get(driver, 'master') !== pool) return request();
    // Such a pool lends nothing, but the wait gets a deadline.
    if (hasOwnConnect(pool)) return withReserve(request);
    const readPool = readPools.get(pool) ?? openBeside(dataSource, pool, { min: 0 });
    readPools.set(pool, readPool);
    // An application's wrapper that awaits before it asks the driver reaches the application's pool after all.
    return withReserve(() => withPool(driver, readPool, request));
  });
}
