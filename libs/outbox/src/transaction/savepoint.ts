import type { DataSource, QueryRunner } from 'typeorm';
import { TransactionNotCommittedError } from '../errors/index.js';
import { nestedStillOpen, statementTooLate } from './client-gate.js';
import { NO_LIMIT, withWatchdog } from './connection-watchdog.js';
import { resolvesWithin } from './database-timeout.js';
import { currentCall, type JoinedCall, JoinedTransaction } from './joined-transaction.js';
import { clientOf, depthOf, hasState, IN_FAILED_TRANSACTION, libraryErrorBehind } from './pg-client.js';

/** After this time the next call starts anyway, because the running one may be waiting for it. */
const LONGEST_TURN_MS = 5000;
const NO_ACTIVE_TRANSACTION = '25P01';

/** By enclosing call or transaction: resolves when the next call inside it may start. */
const turns = new WeakMap<object, Promise<unknown>>();

/**
 * Runs `work` in the runner's open transaction, and undoes it if it fails. Savepoints form a stack, so concurrent calls
 * run one after another. If a failed call cannot be undone separately, the transaction's commit rejects.
 */
export async function runInSavepoint<T>(
  dataSource: DataSource,
  runner: QueryRunner,
  work: () => Promise<T>,
): Promise<T> {
  const transaction = JoinedTransaction.of(dataSource, runner);
  const parent = transaction.callers()[0] ?? transaction;
  const outer = currentCall.getStore();
  const call: JoinedCall = { transaction, outer, depth: transaction.depth(), state: 'queued', isInterleaved: false };
  const turn = turns.get(parent) ?? Promise.resolve();
  const result = turn
    .then(() => withWatchdog(runner, () => currentCall.run(call, () => runCall(call, work)), NO_LIMIT))
    .finally(() => {
      // Work that a canceled call left running stays rejected for as long as the transaction is open.
      if (call.state === 'canceled') transaction.close(call, 'failed');
      if (call.state !== 'failed') transaction.close(call, 'ended');
    });
  const ended = result.catch(() => undefined); // the caller receives the error
  transaction.pending.set(call, ended);
  turns.set(
    parent,
    turn.then(() => resolvesWithin(Math.min(LONGEST_TURN_MS, transaction.timeoutMs), ended)),
  );
  return result;
}

async function runCall<T>(call: JoinedCall, work: () => Promise<T>): Promise<T> {
  const { transaction } = call;
  const { runner } = transaction;
  if (call.state === 'canceled') throw statementTooLate();
  const name = transaction.nameSavepoint();
  call.state = 'open';
  transaction.open.add(call);
  await control(runner, `SAVEPOINT ${name}`);
  const depth = depthOf(runner);
  try {
    const result = await work();
    if (turns.has(call)) await transaction.waitFor(transaction.innerCalls(0));
    if (!call.isInterleaved && depthOf(runner) > depth) throw nestedStillOpen();
    // Both fail after a swallowed error. RELEASE would also remove the savepoints of interleaved code.
    await control(runner, call.isInterleaved ? 'select 1' : `RELEASE SAVEPOINT ${name}`);
    return result;
  } catch (error) {
    if (call.state === 'open') await undo(call, name, depth, error);
    throw error;
  }
}

async function undo(call: JoinedCall, name: string, depth: number, cause: unknown): Promise<void> {
  const { transaction } = call;
  const { runner } = transaction;
  transaction.cancel(transaction.innerCalls(0));
  if (call.isInterleaved) {
    transaction.forbidCommit(cause);
    return transaction.close(call, 'failed');
  }
  // Sent together, so that no other statement comes between them. SQLite accepts one statement per query.
  const statements = [`ROLLBACK TO SAVEPOINT ${name}`, `RELEASE SAVEPOINT ${name}`];
  const queries = clientOf(runner) === undefined ? statements : [statements.join('; ')];
  const undone = Promise.all(queries.map((sql) => runner.query(sql)));
  call.state = 'failed';
  try {
    await undone;
    // Nested transactions that the work left open are gone too.
    if (!call.isInterleaved && transaction.open.has(call)) Object.assign(runner, { transactionDepth: depth });
  } catch (error) {
    if (transaction.open.has(call)) transaction.forbidCommit(error);
  }
  transaction.close(call, 'failed');
}

async function control(runner: QueryRunner, sql: string): Promise<void> {
  try {
    await runner.query(sql);
  } catch (error) {
    if (hasState(error, NO_ACTIVE_TRANSACTION)) throw statementTooLate();
    if (!hasState(error, IN_FAILED_TRANSACTION)) throw libraryErrorBehind(error);
    throw new TransactionNotCommittedError(
      'a database error inside the transaction was swallowed, so the work of this call was not stored. Let database errors propagate, or catch them around a nested transaction.',
      error,
    );
  }
}
