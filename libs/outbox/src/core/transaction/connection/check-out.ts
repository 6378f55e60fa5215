import { setTimeout as sleep } from 'node:timers/promises';
import type { DataSource, QueryRunner } from 'typeorm';
import { resolvesWithin } from '../../support/deadline.js';
import { ConnectionError, DatabaseUnreachableError } from '../../support/errors.js';
import { borrowerOf, type ReserveUse } from './borrowers.js';
import { ConnectionState, hasLostConnection } from './connection-state.js';
import { startWatchdog } from './connection-watchdog.js';
import { databaseTimeoutMs } from './database-timeout.js';
import { clientOf, destroyConnection, libraryErrorBehind, type PgPool, poolOf } from './pg-client.js';
import { waitForPool } from './pool-progress.js';
import { Reserve } from './reserve-pool.js';
import { hasPgTransactionalTests, pgTransactionalTestsError } from './test-wrappers.js';

interface CheckOutOptions {
  /** Runs first, and is repeated on another connection if this one proves dead. It rolls back if it fails. */
  readonly begin?: (runner: QueryRunner) => Promise<void>;
  /** While it returns true, the connection is a second one of a call, whose wait second-connections.ts handles. */
  readonly isSecondConnection?: () => boolean;
  /** For the library's own statements: when they use the reserve. Default: the connection is for the application's code. */
  readonly reserveUse?: ReserveUse | undefined;
}

/**
 * Returns a connected runner, which the caller releases. A connection that was returned to the pool inside a transaction
 * is closed and replaced; otherwise the next COMMIT would include the abandoned work.
 *
 * @throws ConfigurationError if it fails because of a driver that is not supported.
 * @throws DatabaseUnreachableError when the pool or the server does not respond in time.
 */
export async function checkOut(dataSource: DataSource, options: CheckOutOptions = {}): Promise<QueryRunner> {
  const pool = poolOf(dataSource);
  for (let retries = pool?.totalCount ?? 0; ; retries -= 1) {
    const runner = pool === undefined ? dataSource.createQueryRunner() : await connect(dataSource, pool, options);
    const watchdog = startWatchdog(runner);
    try {
      if (!isKnownToBeIdle(runner)) await requireIdle(dataSource, runner);
      await options.begin?.(runner);
      return runner;
    } catch (error) {
      await runner.release();
      const cause = libraryErrorBehind(error);
      if (!hasLostConnection(runner) || cause instanceof DatabaseUnreachableError || retries === 0) {
        throw cause;
      }
    } finally {
      watchdog?.stop();
    }
  }
}

async function connect(dataSource: DataSource, pool: PgPool, options: CheckOutOptions): Promise<QueryRunner> {
  const { reserveUse } = options;
  const isSecondConnection = reserveUse ? undefined : options.isSecondConnection;
  // The DataSource creates it as usual, so that patches which set a role still run.
  const runner = dataSource.createQueryRunner();
  const driver: object = Reflect.get(runner, 'driver') ?? dataSource.driver;
  let hasTimedOut = false;
  const borrower = isSecondConnection?.()
    ? undefined
    : borrowerOf(dataSource, pool, { driver, reserveUse, involvesLibrary: true, hasTimedOut: () => hasTimedOut });
  const reserve = borrower && Reserve.of(dataSource, pool);
  const request = (): Promise<unknown> => {
    // Test libraries return one connected runner to every caller.
    if (borrower === undefined || reserve === undefined || clientOf(runner) !== undefined) return runner.connect();
    if (!borrower.prefersReserve) return reserve.during(driver, borrower, () => runner.connect());
    // A derived driver also reaches the reserve through a wrapper that awaits something before it asks the pool.
    const derived = Object.create(driver, { master: { value: reserve.poolFor(borrower) } });
    return Object.assign(runner, { driver: derived }).connect();
  };
  await waitForPool(pool, {
    request,
    timeoutMs: databaseTimeoutMs(dataSource),
    // Each loan brings a statement of the library forward in the reserve's queue.
    otherProgress: () => (reserveUse && reserve?.lentCount) ?? 0,
    hasOtherDeadline: isSecondConnection,
    onTimeout: (connected) => {
      hasTimedOut = true;
      return connected.then(() => runner.release());
    },
  });
  return runner;
}

function isKnownToBeIdle(runner: QueryRunner): boolean {
  const client = clientOf(runner);
  const state = client && ConnectionState.of(client);
  return state?.isLost === false && state.knownStatus === 'I';
}

async function requireIdle(dataSource: DataSource, runner: QueryRunner): Promise<void> {
  const client = clientOf(runner);
  // Test libraries make createQueryRunner() return a runner with an open transaction on purpose.
  if (client === undefined || runner.isTransactionActive) return;
  const state = ConnectionState.of(client);
  // Closing this connection would end the test's transaction, and the package would not open another.
  if (hasPgTransactionalTests(dataSource) && !(await state.isIdle())) throw pgTransactionalTestsError();
  try {
    if (state.isLost) throw new ConnectionError('the server closed the connection before its first statement.');
    if (await state.isIdle()) return;
    throw new ConnectionError(
      'the pool returned a connection inside a transaction. Commit or roll back before release().',
    );
  } catch (error) {
    state.isLost = true;
    await destroyConnection(runner, new ConnectionError('the connection is not idle'));
    throw error;
  }
}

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
