import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource, QueryRunner } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { withReserve } from '../connection/borrowers.js';
import { type PgPool, poolOf } from '../connection/pg-client.js';
import { ReadPool } from '../connection/read-pool.js';
import { processWide } from '../process-state.js';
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
  divertReads(dataSource);
  return [
    hook(dataSource.driver, 'connect', async (connect, self, args) => {
      const result = await connect.apply(self, args);
      divertReads(dataSource);
      return result;
    }),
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
    const read: HandlerCall = { isRunning: false, isRedirecting: false, asks: pool };
    const request = (): Promise<unknown> =>
      whenSettled(
        storage.run(read, async () => connect.apply(self, args)),
        () => {
          read.asks = undefined; // A new connection keeps this async context.
        },
      );
    // A read that stays in the application's pool needs a deadline there.
    return pool !== undefined && ReadPool.of(pool) === undefined ? withReserve(request) : request();
  });
}

/** The read pool beside this pool of the application, if the running request for a connection is diverted to it. */
export function readPoolOfRequest(pool: PgPool | undefined): ReadPool | undefined {
  return pool !== undefined && isMarkedFor(pool) ? ReadPool.of(pool) : undefined;
}

function isMarkedFor(pool: PgPool): boolean {
  return handlers.storage?.getStore()?.asks === pool;
}

function divertReads(dataSource: DataSource): void {
  const pool = poolOf(dataSource);
  if (pool !== undefined) ReadPool.attach(dataSource, pool, () => isMarkedFor(pool));
}
