import type { DataSource, Driver, QueryRunner } from 'typeorm';
import { type Around, wrapMethod } from '../../support/wrap-method.js';
import { ambient, currentContext, enclosingEntries } from '../ambient-context.js';
import { markHookedOnce } from '../process-state.js';
import { admitStatement, noteNewRunner } from '../scope/separate-writes.js';
import type { TrackedTransaction } from '../tracked-transaction.js';
import { ownLockError, secondConnectionError } from '../transaction-errors.js';
import { type Hook, hook } from '../typeorm/hook.js';
import { readPoolOfRequest, routeNewRunner } from '../typeorm/primary-reads.js';
import { markUnhooked, unfinishedRoot } from '../typeorm/runner-hooks.js';
import { borrowerOf } from './borrowers.js';
import { BackendProbe } from './connection-watchdog.js';
import { databaseTimeoutMs, stallLimitMs } from './database-timeout.js';
import { clientOf, hasState, isSameRunner, type PgPool, poolOf } from './pg-client.js';
import { isSubstitute } from './pool-beside.js';
import type { Connection } from './pool-connector.js';
import { standstillOf, waitForPool, watchCheckOuts } from './pool-progress.js';
import { Reserve } from './reserve-pool.js';

const QUERY_CANCELED = '57014';

type ConnectionRequest = Promise<Connection>;

/**
 * Handles two waits of code that uses a second connection while its transaction holds the first: for the pool, and for a
 * lock of that transaction. PostgreSQL cannot see these deadlocks, because the transaction is waiting in the application.
 * The reserve usually ends the first. Otherwise both last until the stall limit, because the library cannot see whether
 * the transaction awaits that code.
 */
export function secondConnectionHooks(dataSource: DataSource): Hook[] {
  const watchQuery: Around<QueryRunner> = (query, runner, args) =>
    admitStatement(runner, args[0], () => {
      const statement = query.apply(runner, args);
      const holders = holdersBeside(dataSource, runner);
      return holders.length === 0 ? statement : limitLockWait(dataSource, runner, String(args[0]), statement, holders);
    });
  return [
    hook(dataSource.driver, 'obtainMasterConnection', (obtain, driver, args) => {
      const request = (): ConnectionRequest => obtain.apply(driver, args) as ConnectionRequest; // as PostgresDriver declares it
      const readPool = readPoolOfRequest(Reflect.get(driver, 'master'));
      if (readPool !== undefined) return readPool.wait(request, releaseOnArrival);
      const pool = ambient.getStore() && poolOf(dataSource);
      // A copy of the driver may have a pool of its own, and the request may already go to a pool of the library.
      const isOfPool = pool !== undefined && Reflect.get(driver, 'master') === pool && !isSubstitute(pool);
      return isOfPool ? requestConnection(dataSource, pool, driver, request) : request();
    }),
    hook(dataSource.driver, 'createQueryRunner', (create, driver, args) => {
      const runner = create.apply(driver, args) as QueryRunner; // as Driver declares it
      wrapMethod(runner, 'query', watchQuery);
      routeNewRunner(dataSource, runner);
      markUnhooked(runner);
      markHookedOnce(runner);
      noteNewRunner(runner);
      return runner;
    }),
  ];
}

/** True while a connection that the running code requests is a second one, so that the stall limit applies. */
export function holdsConnection(dataSource: DataSource): boolean {
  return holdersBeside(dataSource, undefined).length > 0;
}

function requestConnection(
  dataSource: DataSource,
  pool: PgPool,
  driver: Driver,
  obtain: () => ConnectionRequest,
): ConnectionRequest {
  const holders = holdersBeside(dataSource, undefined);
  const borrower = borrowerOf(dataSource, pool, { driver, involvesLibrary: holders.length > 0 });
  const request = (): ConnectionRequest =>
    borrower === undefined ? obtain() : Reserve.of(dataSource, pool).during(driver, borrower, obtain);
  if (holders.length > 0) return limitPoolWait(dataSource, pool, holders, request());
  if (!currentContext().reserveUser?.isRunning) return request();
  // A destroyed pool never answers, and the long timer must not keep the process alive then.
  return waitForPool(pool, { request, timeoutMs: stallLimitMs(dataSource), ref: false, onTimeout: releaseOnArrival });
}

function releaseOnArrival(request: ConnectionRequest): Promise<void> {
  return request.then(([, release]) => release());
}

async function limitPoolWait(
  dataSource: DataSource,
  pool: PgPool,
  holders: TrackedTransaction[],
  request: ConnectionRequest,
): ConnectionRequest {
  const limitMs = stallLimitMs(dataSource);
  const progress = watchCheckOuts(pool);
  const countWaiting = (): number =>
    new Set([...progress.waiting.values()].flat().filter(({ isOver }) => !isOver)).size;
  progress.waiting.set(request, holders);
  // Fail at once if as many wait as when the pool last ran out, or each such group would block for another timeout.
  const mayWait = progress.exhaustedBy === undefined || countWaiting() < progress.exhaustedBy;
  try {
    if (mayWait) {
      const standstill = standstillOf(pool, limitMs);
      const stalled = await stalledBy(request, 'a second connection', holders);
      const isServed = stalled.length === 0 || (await Promise.race([request.then(() => true), standstill]));
      if (isServed || stalled.every(({ isOver }) => isOver)) return request;
      // A single waiter may just be behind slow queries, so exhaustion takes two, unless the pool has one connection.
      progress.exhaustedBy ??= Math.max(countWaiting(), Math.min(2, pool.totalCount));
    }
  } finally {
    progress.waiting.delete(request);
  }
  // A pool request cannot be canceled, so release its connection on arrival. The error below covers a failure.
  releaseOnArrival(request).catch(() => undefined);
  throw secondConnectionError(mayWait ? limitMs : undefined);
}

async function limitLockWait(
  dataSource: DataSource,
  runner: QueryRunner,
  sql: string,
  statement: unknown,
  holders: TrackedTransaction[],
): Promise<unknown> {
  // Only this function awaits the statement. With a second handler, the stack of its error would end here.
  let end = (): void => undefined;
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  let cancellation: Promise<boolean> | undefined;
  const findStalled = (): Promise<TrackedTransaction[]> =>
    stalledBy(ended, 'a statement on a second connection', holders);
  const watch = async (): Promise<void> => {
    for (let stalled = await findStalled(); stalled.length > 0;) {
      cancellation = cancelIfBlocked(dataSource, runner, sql, ended, stalled).catch(() => false); // no client for the probe
      stalled = (await cancellation) ? [] : await findStalled();
    }
  };
  void watch();
  let failure: unknown;
  try {
    return await statement;
  } catch (error) {
    failure = error;
  } finally {
    end();
    // Wait for a pending cancellation, so that it cannot hit the connection's next statement.
    await cancellation;
  }
  throw hasState(failure, QUERY_CANCELED) && (await cancellation) ? ownLockError() : failure;
}

async function cancelIfBlocked(
  dataSource: DataSource,
  runner: QueryRunner,
  sql: string,
  statement: Promise<unknown>,
  holders: readonly TrackedTransaction[],
): Promise<boolean> {
  const pool = poolOf(dataSource);
  const client = clientOf(runner);
  if (pool === undefined || client === undefined) return false;
  const probe = new BackendProbe(pool, client, databaseTimeoutMs(dataSource));
  try {
    const clients = holders.flatMap((holder) => clientOf(holder.runner) ?? []);
    return await probe.cancelWaitFor(clients, sql, statement);
  } finally {
    probe.close();
  }
}

/** The open transactions around the running code, including those it has left, except the one on `runner`. */
function holdersBeside(dataSource: DataSource, runner: QueryRunner | undefined): TrackedTransaction[] {
  // Every statement of the application comes through here.
  if (ambient.getStore() === undefined) return [];
  return enclosingEntries().flatMap(({ dataSource: owner, openRunner }) => {
    const isBeside = owner === dataSource && openRunner !== undefined && !isSameRunner(openRunner, runner);
    return (isBeside ? unfinishedRoot(openRunner)?.transaction : undefined) ?? [];
  });
}

/** The holders that have stopped making progress. Empty if `work` ends first, or if they all have ended. */
async function stalledBy(
  work: Promise<unknown>,
  what: string,
  holders: TrackedTransaction[],
): Promise<TrackedTransaction[]> {
  if (holders.length === 0) return [];
  const stalls = Promise.all(holders.map((holder) => holder.stallsBefore(work, what)));
  const hasStalled = await Promise.race([Promise.allSettled([work]).then(() => undefined), stalls]);
  return holders.filter((_, index) => hasStalled?.[index]);
}
