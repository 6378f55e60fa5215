import { setTimeout as sleep } from 'node:timers/promises';
import type { DataSource, QueryRunner } from 'typeorm';
import { ConnectionError, DatabaseUnreachableError } from '../../support/errors.js';
import { resolvesWithin } from '../../support/timing.js';
import { enclosingEntries } from '../ambient-context.js';
import { ConnectionState, hasLostConnection } from './connection-state.js';
import { startWatchdog } from './connection-watchdog.js';
import { databaseTimeoutMs } from './database-timeout.js';
import { clientOf, destroyConnection, libraryErrorBehind, type PgClient, type PgPool, poolOf } from './pg-client.js';
import { createRunnerOn, isExhausted, isForwarded, reserveOf } from './reserve-pool.js';
import { hasPgTransactionalTests, pgTransactionalTestsError } from './test-wrappers.js';

interface Progress {
  count: number;
  /** The transactions that wait for a second connection, by request. */
  readonly waiting: Map<Promise<unknown>, readonly { readonly isOver: boolean }[]>;
  /** How many transactions were waiting when one timed out. Unset once the pool's queue is empty. */
  exhaustedBy?: number;
  standstill?: { readonly reached: Promise<unknown>; readonly timer: NodeJS.Timeout };
}

/** `always` is for background work that code inside a transaction may wait for. */
export type ReserveUse = 'in-transaction' | 'always';

interface CheckOutOptions {
  /** Runs first, and is repeated on another connection if this one proves dead. It rolls back if it fails. */
  readonly begin?: (runner: QueryRunner) => Promise<void>;
  /** Suspends the deadline for the pool while it returns true. */
  readonly hasOtherDeadline?: () => boolean;
  /** For the library's own statements: when they use the reserve instead of waiting for an exhausted pool. Default: never. */
  readonly reserveUse?: ReserveUse | undefined;
}

const checkOuts = new WeakMap<PgPool, Progress>();

/**
 * Returns a connected runner, which the caller releases. A connection that was returned to the pool inside a transaction
 * is closed and replaced; otherwise the next COMMIT would include the abandoned work.
 *
 * @throws DatabaseUnreachableError when the pool or the server does not respond in time.
 */
export async function checkOut(
  dataSource: DataSource,
  { begin, hasOtherDeadline = () => false, reserveUse }: CheckOutOptions = {},
): Promise<QueryRunner> {
  const pool = poolOf(dataSource);
  for (let retries = pool?.totalCount ?? 0; ; retries -= 1) {
    const reserved = needsReserve(dataSource, pool, reserveUse) ? await connectToReserve(dataSource, pool) : undefined;
    const runner = reserved ?? dataSource.createQueryRunner();
    if (pool !== undefined && !reserved) await connect(runner, pool, databaseTimeoutMs(dataSource), hasOtherDeadline);
    const watchdog = startWatchdog(runner);
    try {
      if (!isKnownToBeIdle(runner)) await requireIdle(dataSource, runner);
      await begin?.(runner);
      return runner;
    } catch (error) {
      await runner.release();
      const cause = libraryErrorBehind(error);
      if (!hasLostConnection(runner) || cause instanceof DatabaseUnreachableError || retries === 0) throw cause;
    } finally {
      watchdog?.stop();
    }
  }
}

function needsReserve(dataSource: DataSource, pool: PgPool | undefined, use: ReserveUse | undefined): pool is PgPool {
  if (use === undefined || pool === undefined || !isExhausted(pool)) return false;
  return use === 'always' || enclosingEntries().some((entry) => entry.dataSource === dataSource);
}

/** Undefined if the server allows no further connection. The application's pool may still free one. */
async function connectToReserve(dataSource: DataSource, pool: PgPool): Promise<QueryRunner | undefined> {
  const reserve = reserveOf(dataSource, pool);
  const runner = createRunnerOn(dataSource, reserve);
  try {
    await connect(runner, reserve, databaseTimeoutMs(dataSource), () => false);
    return runner;
  } catch (error) {
    if (error instanceof DatabaseUnreachableError) throw error;
    return undefined;
  }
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

/** The pool serves its queue in order, so the wait continues for as long as that queue moves. */
async function connect(
  runner: QueryRunner,
  pool: PgPool,
  timeoutMs: number,
  hasOtherDeadline: () => boolean,
): Promise<void> {
  const progress = watchCheckOuts(pool);
  const connected = runner.connect();
  while (hasOtherDeadline()) if (await resolvesWithin(timeoutMs, connected)) return;
  for (let seen = -1; seen !== progress.count; ) {
    seen = progress.count;
    if (await resolvesWithin(timeoutMs, connected)) return;
  }
  // A pool request cannot be canceled, so release its connection on arrival. The error below covers a failure.
  connected.then(() => runner.release()).catch(() => undefined);
  throw new DatabaseUnreachableError(
    `the pool provided no connection for ${timeoutMs} ms. Check that PostgreSQL is reachable, that query runners are released, and that transactions do not wait for a second connection.`,
  );
}

/**
 * Resolves when the pool has handed out no connection for `timeoutMs`. All waiters share the promise, because the first
 * one to give up frees a connection, which the others would take for progress.
 */
export function standstillOf(pool: PgPool, timeoutMs: number): Promise<unknown> {
  const progress = watchCheckOuts(pool);
  if (progress.standstill !== undefined) return progress.standstill.reached;
  let resolveReached: (value?: unknown) => void;
  const reached = new Promise((resolve) => {
    resolveReached = resolve;
  });
  const timer = setTimeout(() => {
    progress.standstill = undefined;
    resolveReached();
  }, timeoutMs).unref();
  progress.standstill = { reached, timer };
  return reached;
}

export function watchCheckOuts(pool: PgPool): Progress {
  const known = checkOuts.get(pool);
  if (known !== undefined) return known;
  const progress: Progress = { count: 0, waiting: new Map() };
  pool.on('acquire', (client: PgClient) => {
    if (isForwarded(client, pool)) return;
    progress.count += 1;
    if (pool.waitingCount === 0) progress.exhaustedBy = undefined;
    progress.standstill?.timer.refresh();
    // Add an error listener: the pool removes its own now, and TypeORM adds one only after a promise resolves. An error
    // in between, from the packet that made the connection available, would end the process.
    ConnectionState.of(client);
  });
  checkOuts.set(pool, progress);
  return progress;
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
