import { setTimeout as sleep } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import { DatabaseUnreachableError } from '../../support/errors/startup-errors.js';
import { databaseTimeoutMs, resolvesWithin } from '../connection/database-timeout.js';

const POLL_INTERVAL_MS = 5;

/** Databases for which TypeORM has one connection, and one query runner on it, for everybody. */
const SINGLE_CONNECTION_TYPES: ReadonlySet<string> = new Set(['better-sqlite3', 'sqlite', 'sqljs']);

/** By driver: the end of the last turn, and the number of turns that have begun. */
const queues = new WeakMap<object, { last: Promise<unknown>; begun: number }>();

/**
 * Runs work that needs a transaction of its own. On one connection for everybody, a transaction that begins while
 * another one is open would become a savepoint of a stranger; so there they go one after the other. Elsewhere it runs
 * at once.
 */
export function inExclusiveTurn<T>(dataSource: DataSource, work: () => Promise<T>): Promise<T> {
  if (!hasSingleConnection(dataSource)) return work();
  const queue = queues.get(dataSource.driver) ?? { last: Promise.resolve(), begun: 0 };
  queues.set(dataSource.driver, queue);
  const previous = queue.last;
  const timeoutMs = databaseTimeoutMs(dataSource);
  const takeTurn = async (): Promise<T> => {
    for (let seen = queue.begun; !(await resolvesWithin(timeoutMs, previous)); seen = queue.begun) {
      if (seen === queue.begun) throw connectionInUse(timeoutMs);
    }
    // The application's own transactions take no turn.
    const runner = dataSource.createQueryRunner();
    for (let waitedMs = 0; runner.isTransactionActive; waitedMs += POLL_INTERVAL_MS) {
      if (waitedMs >= timeoutMs) throw connectionInUse(timeoutMs);
      await sleep(POLL_INTERVAL_MS);
    }
    queue.begun += 1;
    return work();
  };
  const turn = takeTurn();
  queue.last = Promise.allSettled([previous, turn]).then(() => undefined);
  return turn;
}

export function hasSingleConnection(dataSource: DataSource): boolean {
  return SINGLE_CONNECTION_TYPES.has(dataSource.options.type);
}

function connectionInUse(timeoutMs: number): DatabaseUnreachableError {
  return new DatabaseUnreachableError(
    `another transaction has held the only SQLite connection for ${timeoutMs} ms. End it, or pass its manager.`,
  );
}
