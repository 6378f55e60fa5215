import { Logger } from '@nestjs/common';
import type { DataSource, QueryRunner } from 'typeorm';
import { withStack } from '../../support/log-text.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { countAtomicWrite, currentContext } from '../ambient-context.js';
import { hasSingleConnection } from '../connection/check-out.js';
import { withWatchdog } from '../connection/connection-watchdog.js';
import { depthOf, destroyConnection, hasState, IN_FAILED_TRANSACTION, setDepth } from '../connection/pg-client.js';
import { processWide } from '../process-state.js';
import { queryOnItsOwn, readOnItsOwn, readOnlyRunner } from '../scope/late-statements.js';
import { type SettingStatement, settingsIn } from '../scope/local-settings.js';
import type { Savepoint } from '../scope/savepoint-stack.js';
import { ambientScope, currentScopes, Scope } from '../scope/scope.js';
import { TrackedTransaction } from '../tracked-transaction.js';
import {
  abortedError,
  committedError,
  endedError,
  replacedSettingError,
  rolledBackError,
} from '../transaction-errors.js';
import { streamInScope } from './cursor-stream.js';
import { commandsIn, isPlainRead, needsIsolation, type TransactionCommand, textOf } from './transaction-commands.js';
import { requireKnownRunner } from './typeorm-checks.js';

type Send = () => Promise<unknown>;
/** An object of TypeORM with a symbol of this file. Plain access to it is faster than `Reflect`. */
type Marked<Target, Value> = Target & Record<symbol, Value>;

/**
 * The outermost scope of the latest transaction that the library has used on a runner. It refers back to the runner, so
 * as the value of a WeakMap it would make garbage collection slower.
 */
const ROOT = processWide('root', () => Symbol('root'));

/** Marks the `query()` that a runner has before it is hooked. */
const UNHOOKED = Symbol('unhooked');

/** Call it for a new runner that has a `query()` of its own. A driver may also return a runner that is already hooked. */
export function markUnhooked(runner: QueryRunner): void {
  if (rootOf(runner) === undefined) (runner.query as Marked<QueryRunner['query'], true>)[UNHOOKED] = true;
}

function rootOf(runner: QueryRunner): Scope | undefined {
  return Object.hasOwn(runner, ROOT) ? (runner as Marked<QueryRunner, Scope>)[ROOT] : undefined;
}

/** Starts to track the transaction that is open on the runner. @returns its outermost scope. */
export function trackTransaction(
  dataSource: DataSource,
  runner: QueryRunner,
  { isOwned }: { readonly isOwned: boolean },
): Scope {
  if (!isOwned) requireKnownRunner(dataSource, runner);
  if (rootOf(runner) === undefined) hookRunner(runner);
  const transaction = new TrackedTransaction(dataSource, runner, isOwned);
  const root = new Scope(transaction, transaction.stack.root);
  (runner as Marked<QueryRunner, Scope>)[ROOT] = root;
  return root;
}

/**
 * The scope that the running code's statements on this runner belong to: that of its async context, or else the
 * outermost one. Undefined if the library has nothing to do with them.
 */
export function scopeOn(runner: QueryRunner): Scope | undefined {
  const root = rootOf(runner);
  if (root === undefined || root.transaction.order.isInCommand) return undefined;
  const own = currentScopes().find(({ transaction }) => transaction.runner === runner);
  // After a commit, the application may use a runner of its own for further work.
  if (own !== undefined && (runner.isReleased || own.activeOrOutcome() !== 'committed')) return own;
  const { holdsRunner, isOver, dataSource } = root.transaction;
  // On a single connection, a statement without a scope comes from unrelated code, which the outcome must not affect.
  return holdsRunner && !(isOver && hasSingleConnection(dataSource)) ? root : undefined;
}

/** Like scopeOn, for a runner with an active transaction, which is tracked from now on. */
export function joinRunner(dataSource: DataSource, runner: QueryRunner): Scope {
  const scope = scopeOn(runner) ?? unfinishedRoot(runner) ?? trackTransaction(dataSource, runner, { isOwned: false });
  // A test that restores its spy also removes the hook. While a call is open, the hook must stay absent, because that is
  // how SavepointCommands learns that the call's writes are unknown.
  if (scope.transaction.stack.isEmpty) restoreQueryHook(runner);
  return scope;
}

/** Installs the hook again if other code has put back the `query()` that the runner had before it. */
export function restoreQueryHook(runner: QueryRunner): void {
  if (UNHOOKED in runner.query && rootOf(runner) !== undefined) hookQuery(runner);
}

export function unfinishedRoot(runner: QueryRunner): Scope | undefined {
  const root = rootOf(runner);
  return root?.transaction.isOver === false ? root : undefined;
}

/** Passes everything that the runner sends through the scope that it comes from. */
function hookRunner(runner: QueryRunner): void {
  hookQuery(runner);
  route(runner, 'startTransaction', start);
  route(runner, 'commitTransaction', commit);
  route(runner, 'rollbackTransaction', rollBack);
  route(runner, 'release', release);
  route(runner, 'stream', stream);
}

function hookQuery(runner: QueryRunner): void {
  route(runner, 'query', (_, send, args) => routeQuery(runner, args as [string, ...unknown[]], send)); // SQL comes first
}

function route(
  runner: QueryRunner,
  name: string,
  through: (runner: QueryRunner, send: Send, args: unknown[]) => unknown,
): void {
  // These methods of a runner return promises.
  wrapMethod(runner, name, (method, self, args) =>
    through(runner, () => method.apply(self, args) as Promise<unknown>, args),
  );
}

function release(runner: QueryRunner, releaseRunner: Send): Promise<unknown> {
  const transaction = rootOf(runner)?.transaction;
  if (runner.isReleased || !transaction?.mayLeakSessionLock) return releaseRunner();
  const unlock = (): Promise<unknown> =>
    transaction.order.asCommand(() => runner.query('select pg_advisory_unlock_all()'));
  return withWatchdog(runner, unlock)
    .catch((error: Error) => destroyConnection(runner, error))
    .then(releaseRunner);
}

async function stream(runner: QueryRunner, openStream: Send, args: unknown[]): Promise<unknown> {
  const scope = scopeOn(runner);
  const isInCall = scope !== undefined && ambientScope(scope.dataSource)?.transaction === scope.transaction;
  if (!isInCall || hasSingleConnection(scope.dataSource)) return openStream();
  const [sql, parameters, onEnd, onError] = args as [string, unknown[]?, (() => void)?, (() => void)?]; // as in TypeORM
  const rows = await scope.admit('operation', {
    open: (open) =>
      open.runOperation(
        () =>
          streamInScope(scope, [sql, parameters], (statement, send) =>
            sendStatement(open, scope.currentSavepoint, statement, send),
          ),
        scope.currentSavepoint,
      ),
    committed: () => readOnlyRunner(scope.dataSource, endedError).stream(sql, parameters),
    rolledBack: () => readOnlyRunner(scope.dataSource, rolledBackError).stream(sql, parameters),
  });
  if (onEnd) rows.on('end', onEnd);
  return onError ? rows.on('error', onError) : rows;
}

function routeQuery(runner: QueryRunner, args: readonly [string, ...unknown[]], send: Send): Promise<unknown> {
  const savepoints = rootOf(runner)?.transaction.savepoints;
  if (savepoints !== undefined) savepoints.routed += 1;
  const sql = textOf(args[0]);
  const commands = commandsIn(sql);
  const scope = scopeOn(runner);
  if (scope === undefined) {
    const root = commands.some(({ kind }) => kind === 'commit') ? unfinishedRoot(runner) : undefined;
    return root === undefined || root.transaction.isSendingCommit ? send() : sendCommitOf(root, send);
  }
  if (commands.length > 0) return isInStatementOn(runner) ? send() : routeCommands(scope, commands, send);
  const { dataSource } = scope;
  return scope.admit('operation', {
    open: (open) =>
      open.runOperation(
        () => sendStatement(open, scope.currentSavepoint, [sql, args[1] ?? Object(args[0]).values], send),
        scope.currentSavepoint,
        runner,
      ),
    committed: () => (hasSingleConnection(dataSource) ? send() : queryOnItsOwn(dataSource, args)),
    rolledBack: () => readOnItsOwn(dataSource, args, { send, rejection: rolledBackError }),
  });
}

/** A wrapper's commands are part of the statement that it wraps. Like other commands, they would wait for it forever. */
function isInStatementOn(runner: QueryRunner): boolean {
  const { operation } = currentContext();
  return operation?.statementOn === runner && operation.isRunning;
}

/** Commands that the application sent as SQL, and the savepoints of TypeORM's nested transactions. */
async function routeCommands(scope: Scope, commands: readonly TransactionCommand[], send: Send): Promise<unknown> {
  const { transaction } = scope;
  if (commands.some(({ kind }) => kind === 'rollback') && mayRollBack(scope)) return transaction.rollBack(send);
  if (commands.some(({ kind }) => kind === 'commit')) {
    requireOpen(scope);
    const result = await sendCommitOf(scope.root, send).catch((error: unknown) => {
      transaction.abandon(error);
      throw error;
    });
    transaction.holdsRunner = false;
    return result;
  }
  return scope.admit('operation', {
    open: () => transaction.savepoints.follow(commands, scope.savepoint, send),
    committed: () => Promise.reject(committedError('a savepoint')),
  });
}

function sendCommitOf(root: Scope, send: Send): Promise<unknown> {
  return root.close('ending', () => root.transaction.commit(send));
}

async function start(runner: QueryRunner, startTransaction: Send): Promise<unknown> {
  const previous = unfinishedRoot(runner)?.transaction;
  if (previous !== undefined && !runner.isTransactionActive) {
    // The previous transaction was already ending when the library joined it, so the hooks did not see its end.
    previous.abandon(undefined);
    previous.holdsRunner = false;
  }
  const scope = scopeOn(runner);
  if (scope === undefined) return startTransaction();
  requireOpen(scope);
  return changeLevel(scope, 'savepoint', startTransaction);
}

/** Starts or ends a nested transaction of TypeORM. Its savepoint is followed even if its statement was not recognized. */
async function changeLevel(scope: Scope, kind: 'savepoint' | 'release' | 'rollback-to', send: Send): Promise<unknown> {
  const { runner, savepoints } = scope.transaction;
  const [followed, depth] = [savepoints.followed, depthOf(runner)];
  const result = await send();
  const level = Math.min(depth, depthOf(runner));
  const isMissed = followed === savepoints.followed && depth !== depthOf(runner);
  if (isMissed && level > 0) savepoints.apply({ kind, name: `typeorm_${level}` }, scope.savepoint);
  return result;
}

async function commit(runner: QueryRunner, commitTransaction: Send): Promise<unknown> {
  const scope = scopeOn(runner);
  if (scope === undefined) return commitTransaction();
  const { transaction, currentSavepoint: savepoint } = scope;
  const open = requireOpen(scope);
  if (depthFor(scope) > 1) {
    await open.waitForWorkIn(savepoint);
    return changeLevel(scope, 'release', commitTransaction);
  }
  const wasActive = runner.isTransactionActive;
  const proved: Send = () => transaction.proveCommit(commitTransaction, () => !runner.isTransactionActive);
  try {
    return await scope.root.close('closing', () => transaction.order.asCommand(wasActive ? proved : commitTransaction));
  } catch (error) {
    if (transaction.outcome === 'committed' && runner.isTransactionActive)
      return await finishCommit(transaction, error);
    // TypeORM must regard the transaction as active, so that its owner rolls back as usual.
    if (wasActive && !transaction.isOver) Object.assign(runner, { isTransactionActive: true });
    transaction.abandon(error);
    throw error;
  } finally {
    transaction.holdsRunner = runner.isTransactionActive && transaction.outcome !== 'committed';
  }
}

/** The server has committed, but `query()` threw afterwards. A caller that got the error would repeat the transaction. */
async function finishCommit({ runner, order }: TrackedTransaction, error: unknown): Promise<void> {
  new Logger('Outbox').error(
    ...withStack('a transaction has committed, but code around its COMMIT then failed', error),
  );
  Object.assign(runner, { isTransactionActive: false, transactionDepth: 0 });
  await order.asCommand(() => runner.broadcaster.broadcast('AfterTransactionCommit'));
}

async function rollBack(runner: QueryRunner, rollbackTransaction: Send): Promise<unknown> {
  const root = rootOf(runner);
  if (root !== undefined) root.transaction.rollbackCalls += 1;
  const scope = scopeOn(runner);
  if (scope === undefined) return rollbackTransaction();
  if (!mayRollBack(scope)) requireOpen(scope);
  const depth = depthFor(scope);
  if (depth > 1 && !scope.transaction.isOver) {
    setDepth(runner, depth);
    return changeLevel(scope, 'rollback-to', rollbackTransaction);
  }
  return scope.transaction.rollBack(() => {
    if (runner.isTransactionActive) setDepth(runner, 1);
    return rollbackTransaction();
  });
}

/** TypeORM's transaction depth for this scope, without the nested transactions that a concurrent call has open. */
function depthFor({ transaction, currentSavepoint: savepoint }: Scope): number {
  return transaction.stack.typeormDepthAt(savepoint) ?? depthOf(transaction.runner);
}

/** Code that a failed call left running must not end the transaction of its caller. */
function mayRollBack(scope: Scope): boolean {
  return scope === scope.root ? scope.transaction.holdsRunner : typeof scope.activeOrOutcome() !== 'string';
}

function requireOpen(scope: Scope): Scope {
  const active = scope.activeOrOutcome();
  if (active === 'rolled-back') throw rolledBackError();
  if (active === 'committed') throw committedError('a query runner');
  return active;
}

const SESSION_LOCK = /\bpg_(try_)?advisory_(un)?lock/i;

/**
 * Sends a statement of the application in an open scope, and records the writes, locks and settings that it leaves on
 * the shared connection.
 */
export async function sendStatement(
  scope: Scope,
  savepoint: Savepoint,
  [sql, parameters]: readonly [string, ...unknown[]],
  sendUnguarded: () => Promise<unknown>,
): Promise<unknown> {
  const { transaction } = scope;
  const { settings } = transaction.savepoints;
  const names = settingsIn(sql, parameters);
  const source = [sql, parameters];
  const send = guardSettings(scope, savepoint, { names, source }, sendUnguarded);
  const isWrite = !/^\s*select\b/i.test(sql);
  try {
    if (isPlainRead(sql)) return await transaction.order.sendStatement(send);
    if (transaction.isRolledBackOnServer && transaction.runner.isTransactionActive) throw endedError();
    transaction.applicationWrites += 1;
    transaction.hasChangedSettings ||= names.length > 0;
    if (isWrite) countAtomicWrite();
    if (needsIsolation(sql)) savepoint.noteNeedsIsolation();
    if (SESSION_LOCK.test(sql)) transaction.sessionLocks.add(savepoint);
    const noteAndSend = (): Promise<unknown> => settings.note(names, scope.settingsOwner, source).then(send);
    return await transaction.sendWrite(savepoint, names.length === 0 ? send : noteAndSend);
  } catch (error) {
    // On SQLite a failed write does not count, because only it is undone. PostgreSQL aborts the whole transaction.
    if (isWrite && hasSingleConnection(scope.dataSource)) countAtomicWrite(-1);
    // Outside a library call, rethrow the error unchanged: it would also occur without the library.
    const isInCall = ambientScope(scope.dataSource)?.transaction === transaction;
    if (!isInCall || !hasState(error, IN_FAILED_TRANSACTION)) throw error;
    if (SESSION_LOCK.test(sql)) transaction.sessionLocks.add('refused');
    throw abortedError(error);
  }
}

/** Makes `send` fail its scope if a concurrent nested transaction has given one of the scope's settings another value. */
function guardSettings(
  scope: Scope,
  savepoint: Savepoint,
  statement: SettingStatement,
  send: () => Promise<unknown>,
): () => Promise<unknown> {
  const { settings } = scope.transaction.savepoints;
  const replaced = settings.replacedFor(savepoint, statement.names);
  if (replaced === undefined) return send;
  const refuse = (name: string): never => {
    const error = replacedSettingError(name);
    scope.fail(error, savepoint);
    throw error;
  };
  return () => settings.sendCompared(savepoint, statement, send, refuse);
}
