import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource, QueryRunner } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { withReserve } from '../connection/borrowers.js';
import { type PgPool, poolOf } from '../connection/pg-client.js';
import { hasOwnConnect, openBeside } from '../connection/pool-beside.js';
import { markHookedOnce, processWide } from '../process-state.js';
import { type Hook, hook } from './hook.js';

interface HandlerCall {
  isRunning: boolean;
  /** The next query runner is for a read that TypeORM would have sent to a standby. */
  isRedirecting: boolean;
  /** Set while such a read asks this pool of the application for a connection. */
  asks?: PgPool | undefined;
}

/**
 * Separate from the ambient context, which `outsideTransaction()` replaces and a handler without a transaction lacks.
 * An AsyncLocalStorage can slow every promise of the process, so it exists only once a DataSource has `replication`.
 */
const handlers = processWide<{ storage?: AsyncLocalStorage<HandlerCall> }>('handlers', () => ({}));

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
  divertReads(dataSource, poolOf(dataSource));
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

/** Marks the request for a connection if the runner is for a redirected read. The mark lasts through wrappers that await. */
export function routeNewRunner(dataSource: DataSource, runner: QueryRunner): void {
  const { storage } = handlers;
  const call = storage?.getStore();
  if (storage === undefined || !call?.isRedirecting) return;
  call.isRedirecting = false;
  wrapMethod(runner, 'connect', (connect, self, args) => {
    const pool = poolOf(dataSource);
    divertReads(dataSource, pool);
    const read: HandlerCall = { isRunning: false, isRedirecting: false, asks: pool };
    const request = (): Promise<unknown> =>
      whenSettled(
        storage.run(read, async () => connect.apply(self, args)),
        () => {
          read.asks = undefined; // A new connection keeps this async context.
        },
      );
    // The application's `connect` may bypass the second pool, so the wait needs a deadline.
    return pool !== undefined && hasOwnConnect(pool) ? withReserve(request) : request();
  });
}

/** True if the running request for a connection is certain to go to the second pool. */
export function isDivertedRead(pool: PgPool): boolean {
  return handlers.storage?.getStore()?.asks === pool && !hasOwnConnect(pool);
}

/**
 * Gives each marked request a connection of a second pool to the primary, which stands in for the standby's. In the
 * application's pool, a read inside `dataSource.transaction()` and a write for each row of a stream would wait for a
 * connection while they hold one. The reserve cannot end that wait, because a few streams would fill it too.
 *
 * The wrapper goes only directly on the method of the class, so every wrapper of the application runs before it.
 */
function divertReads(dataSource: DataSource, pool: PgPool | undefined): void {
  if (pool === undefined || Object.hasOwn(pool, 'connect')) return;
  let second: PgPool | undefined;
  const wrapper = wrapMethod(pool, 'connect', (connect, self, args) => {
    if (handlers.storage?.getStore()?.asks !== pool || pool.ending) return connect.apply(self, args);
    second ??= openBeside(dataSource, pool, { min: 0 });
    return connect.apply(second, args);
  });
  markHookedOnce(wrapper);
}
