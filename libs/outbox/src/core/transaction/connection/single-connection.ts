import { setTimeout as sleep } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import { DatabaseUnreachableError } from '../../support/errors.js';
import { resolvesWithin } from '../../support/timing.js';
import { databaseTimeoutMs } from './database-timeout.js';

const POLL_INTERVAL_MS = 5;

/** Databases for which TypeORM shares one connection and one query runner among all callers. */
const SINGLE_CONNECTION_TYPES: ReadonlySet<string> = new Set(['better-sqlite3', 'sqlite', 'sqljs']);

/** By driver: a promise for the end of the last queued transaction, and the number that have begun. */
const queues = new WeakMap<object, { last: Promise<unknown>; begun: number }>();

/**
 * Runs work that needs a transaction of its own. On a single shared connection, a second transaction would become a
 * savepoint of the first, so they run one at a time. With a pool, it runs immediately.
 */
export function runExclusively<T>(dataSource: DataSource, work: () => Promise<T>): Promise<T> {
  if (!hasSingleConnection(dataSource)) return work();
  const queue = queues.get(dataSource.driver) ?? { last: Promise.resolve(), begun: 0 };
  queues.set(dataSource.driver, queue);
  const previous = queue.last;
  const timeoutMs = databaseTimeoutMs(dataSource);
  const runWhenFree = async (): Promise<T> => {
    for (let seen = queue.begun; !(await resolvesWithin(timeoutMs, previous)); seen = queue.begun) {
      if (seen === queue.begun) throw connectionInUse(timeoutMs);
    }
    // The application's own transactions bypass this queue, so poll until they end.
    const runner = dataSource.createQueryRunner();
    for (let waitedMs = 0; runner.isTransactionActive; waitedMs += POLL_INTERVAL_MS) {
      if (waitedMs >= timeoutMs) throw connectionInUse(timeoutMs);
      await sleep(POLL_INTERVAL_MS);
    }
    queue.begun += 1;
    return work();
  };
  const result = runWhenFree();
  queue.last = Promise.allSettled([previous, result]).then(() => undefined);
  return result;
}

export function hasSingleConnection(dataSource: DataSource): boolean {
  return SINGLE_CONNECTION_TYPES.has(dataSource.options.type);
}

function connectionInUse(timeoutMs: number): DatabaseUnreachableError {
  return new DatabaseUnreachableError(
    `another transaction has held the only SQLite connection for ${timeoutMs} ms. End it, or pass its manager.`,
  );
}
