import type { DataSource, QueryRunner } from 'typeorm';
import { outsideTransaction } from '../ambient-context.js';
import { checkOut, hasSingleConnection } from '../connection/check-out.js';
import { hasState } from '../connection/pg-client.js';
import { textOf } from '../typeorm/transaction-commands.js';

/** The arguments of `QueryRunner.query()`. */
type QueryArguments = readonly [sql: string, ...rest: unknown[]];

const READ_ONLY_TRANSACTION = '25006';
const COMMENTS_AND_PARENTHESES = /^(?:[\s(]|--.*\n|\/\*[\s\S]*?\*\/)*/;

const readOnlyRunners = new WeakSet<QueryRunner>();

/** Runs a statement on a connection from the pool, in auto-commit mode. */
export function queryOnItsOwn(dataSource: DataSource, args: QueryArguments): Promise<unknown> {
  return withRunner(dataSource, (runner) => Reflect.apply(runner.query, runner, args));
}

/**
 * Runs a statement outside its transaction if it only reads. PostgreSQL decides that, in a read-only transaction.
 *
 * @param options.send runs the statement on a database that has a single connection.
 */
export async function readOnItsOwn(
  dataSource: DataSource,
  args: QueryArguments,
  options: { readonly send: () => Promise<unknown>; readonly rejection: () => Error },
): Promise<unknown> {
  const sql = textOf(args[0]).replace(COMMENTS_AND_PARENTHESES, '');
  if (hasSingleConnection(dataSource)) {
    if (/^select\b/i.test(sql)) return options.send();
    throw options.rejection();
  }
  if (!/^(select|with|values|table|show|explain)\b/i.test(sql)) throw options.rejection();
  return withRunner(dataSource, async (runner) => {
    await runner.query('START TRANSACTION READ ONLY');
    try {
      return await Reflect.apply(runner.query, runner, args);
    } catch (error) {
      throw hasState(error, READ_ONLY_TRANSACTION) ? options.rejection() : error;
    } finally {
      if (!runner.isReleased) await runner.query('ROLLBACK');
    }
  });
}

/** Takes the place of the query runner of a transaction that has ended. It reads from the pool and rejects writes. */
export function readOnlyRunner(dataSource: DataSource, rejection: () => Error): QueryRunner {
  // Derive from the runner without changing it, because SQLite shares it. On PostgreSQL `base` never connects.
  const base = dataSource.createQueryRunner();
  const runner: QueryRunner = Object.create(base);
  const reject = (): Promise<never> => Promise.reject(rejection());
  Object.assign(runner, {
    isTransactionActive: false,
    broadcaster: Object.create(base.broadcaster, { queryRunner: { value: runner } }),
    query: (...args: QueryArguments) => {
      const send = (): Promise<unknown> => outsideTransaction(() => Reflect.apply(base.query, base, args));
      return readOnItsOwn(dataSource, args, { send, rejection });
    },
    stream: (sql: string, parameters?: unknown[], onEnd?: () => void, onError?: () => void) =>
      streamOnItsOwn(dataSource, (own) => own.stream(sql, parameters, onEnd, onError)),
    connect: reject,
    startTransaction: reject,
    commitTransaction: reject,
    rollbackTransaction: reject,
    release: () => Promise.resolve(),
  });
  dataSource.createEntityManager(runner); // sets runner.manager
  readOnlyRunners.add(runner);
  return runner;
}

export function isReadOnlyRunner(runner: QueryRunner): boolean {
  return readOnlyRunners.has(runner);
}

async function streamOnItsOwn(
  dataSource: DataSource,
  open: (runner: QueryRunner) => ReturnType<QueryRunner['stream']>,
): ReturnType<QueryRunner['stream']> {
  const runner = dataSource.createQueryRunner();
  try {
    const stream = await outsideTransaction(() => open(runner));
    return stream.once('close', () => void runner.release());
  } catch (error) {
    await runner.release();
    throw error;
  }
}

function withRunner<T>(dataSource: DataSource, work: (runner: QueryRunner) => Promise<T>): Promise<T> {
  return outsideTransaction(async () => {
    const runner = await checkOut(dataSource);
    try {
      return await work(runner);
    } finally {
      await runner.release();
    }
  });
}
