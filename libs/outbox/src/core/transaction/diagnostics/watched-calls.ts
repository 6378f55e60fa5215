import type { DataSource, QueryRunner } from 'typeorm';
import { currentContext } from '../ambient-context.js';
import { isSameRunner } from '../connection/pg-client.js';
import { currentScopes, type Scope } from '../scope/scope.js';
import { enclosingPlainTransaction } from '../typeorm/plain-transaction.js';
import { commandsIn, tableWrittenBy } from '../typeorm/transaction-commands.js';
import { TransactionMisuseDetector } from './transaction-misuse-detector.js';
import type { Removal, WatchedCall } from './warnings.js';

// Passes what the hooks see to the TransactionMisuseDetector of the running code. Code in `outsideTransaction()`, or in a
// transaction that another library has suspended, has no scope and therefore no detector.

/** Watches `work`, which must be the function of the innermost call. In a unit test, there is no detector. */
export async function watchCall<T>(
  call: WatchedCall,
  work: (detector: TransactionMisuseDetector | undefined) => Promise<T>,
): Promise<T> {
  const [scope] = currentScopes();
  if (scope === undefined || scope.watch !== undefined) return work(undefined);
  const detector = new TransactionMisuseDetector(
    call,
    scope.transaction,
    call.kind !== 'handler' && isBesideCaller(scope),
  );
  scope.watch = detector;
  let outcome: 'returned' | 'threw' = 'threw';
  try {
    const result = await work(detector);
    outcome = 'returned';
    detector.noteResult(result);
    return result;
  } finally {
    detector.end(outcome, detectorOf(scope.parent));
  }
}

/** True if the scope has opened a transaction inside `dataSource.transaction()`. The webhook methods do that by design. */
function isBesideCaller({ parent, transaction, dataSource }: Scope): boolean {
  if (parent !== undefined || !transaction.isOwned || currentContext().reserveUser?.isRunning) return false;
  return enclosingPlainTransaction(dataSource)?.state === 'open';
}

/** Notes a statement on a runner of the DataSource that does not belong to a call. */
export function noteStatement(source: DataSource, runner: QueryRunner, sql: string): void {
  const table = tableWrittenBy(sql);
  if (table !== undefined) noteWrite(source, runner, table);
  else if (sql === 'START TRANSACTION') {
    for (const detector of enclosingDetectors()) detector.noteStart(runner);
  } else if (commandsIn(sql).some(({ kind }) => kind === 'rollback')) {
    for (const scope of currentScopes()) detectorOf(scope)?.noteRollback(runner);
  }
}

export function noteWrite(source: DataSource, runner: QueryRunner | undefined, table: string): void {
  // A cached read writes to this table.
  if (table === Object(source.queryResultCache).queryResultCacheTable) return;
  const scopes = currentScopes();
  const isInnermost = (scope: Scope): boolean => scope === scopes.find((one) => one.dataSource === scope.dataSource);
  for (const scope of scopes.filter(isInnermost)) {
    if (!isSameRunner(scope.transaction.runner, runner)) detectorOf(scope)?.noteWrite(source, runner, table);
  }
}

export function noteEvent(runner: QueryRunner, event: string): void {
  for (const detector of enclosingDetectors()) detector.noteEvent(event, runner);
}

export function noteRemoval(runner: QueryRunner | undefined, method: Removal): void {
  for (const detector of enclosingDetectors()) detector.noteRemoval(method, runner);
}

export function noteSaved(scope: Scope, args: readonly unknown[]): void {
  for (let inner: Scope | undefined = scope; inner; inner = inner.parent) inner.watch?.noteSaved(args);
}

function enclosingDetectors(): TransactionMisuseDetector[] {
  const detectors: TransactionMisuseDetector[] = [];
  for (const scope of currentScopes()) {
    for (let inner: Scope | undefined = scope; inner; inner = inner.parent)
      if (inner.watch) detectors.push(inner.watch);
  }
  return detectors;
}

/** The detector of the innermost call that is still running. */
function detectorOf(scope: Scope | undefined): TransactionMisuseDetector | undefined {
  return scope?.watch?.isOver === false ? scope.watch : scope && detectorOf(scope.parent);
}
