import type { DataSource, QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { currentContext, enclosingEntries } from '../ambient-context.js';
import { dataSourceOf, isSameRunner, poolOf } from '../connection/pg-client.js';
import { rolledBackError } from '../transaction-errors.js';
import { hasPlainTransaction } from '../typeorm/plain-transaction.js';
import { unfinishedRoot } from '../typeorm/runner-hooks.js';
import { tableWrittenBy, textOf } from '../typeorm/transaction-commands.js';
import { currentScopes, type ManagedCall, type Scope } from './scope.js';
import { asRefusal } from './unhandled-rejections.js';

// Refuses a write or an emit that would not commit together with the transaction around it. Code in
// `outsideTransaction()`, or in a transaction that another library has suspended, has no scope and is not checked.

const SEPARATE_ON_PURPOSE = 'Only work that must commit separately belongs in outsideTransaction(() => …).';

/** The query runners that were created inside a transaction of the library. Any other one comes from a caller. */
const innerRunners = new WeakSet<QueryRunner>();

export function noteNewRunner(runner: QueryRunner): void {
  if (currentScopes().length > 0) innerRunners.add(runner);
}

/** Calls `send`, unless the statement visibly changes rows and would commit separately. */
export function admitStatement(runner: QueryRunner, statement: unknown, send: () => unknown): unknown {
  if (scopeSeparatedFrom(runner) === undefined) return send();
  const table = tableWrittenBy(textOf(statement));
  // A cached read writes to this table.
  if (table === undefined || table === Object(sourceOf(runner)?.queryResultCache).queryResultCacheTable) return send();
  return admitWrite(runner, `write to ${table}`, async () => send());
}

/**
 * Calls `send`, unless the write would commit separately. Work that was not awaited first waits for the outcome of the
 * other transaction, and goes ahead after a commit.
 *
 * @param what completes "tried to …".
 */
export function admitWrite<T>(runner: QueryRunner, what: string, send: () => Promise<T>): Promise<T> {
  const scope = scopeSeparatedFrom(runner);
  if (scope === undefined) return send();
  const retry = (): Promise<T> => admitWrite(runner, what, send);
  const unjoined = isSameRunner(scope.transaction.runner, runner) ? scope.root.call?.unjoined : undefined;
  if (unjoined === undefined) {
    return scope.admit('operation', {
      open: ({ calls: [call] }) => (call ? refuse(scope, separateWrite(call, what, scope, runner)) : retry()),
      committed: retry,
    });
  }
  if (unjoined.state === 'open') return refuse(scope, separateTransaction(scope.root.call, what));
  return unjoined.commits().then((hasCommitted) => (hasCommitted ? retry() : Promise.reject(rolledBackError())));
}

/** Like `admitWrite`, for the record of the application's own `inbox.process()`, which is sent with its BEGIN. */
export async function admitRecord(unjoined: NonNullable<ManagedCall['unjoined']>): Promise<void> {
  if (unjoined.state === 'open') {
    const error = asRefusal(
      new ConfigurationError(
        `process() would record the event in a transaction of its own, which would stay if its caller's dataSource.transaction() rolled back. Pass the caller's manager, as in process(message, handler, { manager }), or set "currentManager" in InboxModule if @Transactional opens it. ${SEPARATE_ON_PURPOSE}`,
      ),
    );
    unjoined.refusal ??= error;
    throw error;
  }
  if (!(await unjoined.commits())) throw rolledBackError();
}

/** The innermost scope of a managed transaction that keeps the running code from writing on this runner. */
function scopeSeparatedFrom(runner: QueryRunner): Scope | undefined {
  for (const scope of currentScopes()) {
    const active = scope.activeOrOutcome();
    const calls = active === 'committed' ? [] : (active === 'rolled-back' ? scope : active).calls;
    if (calls.length === 0 || currentContext().separatedFrom?.includes(scope)) continue;
    const unjoined = scope.root.call?.unjoined;
    if (!isSameRunner(scope.transaction.runner, runner)) return isUnrelated(runner) ? undefined : scope;
    if (unjoined && unjoined.state !== 'committed') return scope;
    if (calls.some(({ isRepeatable }) => isRepeatable)) break;
  }
  return undefined;
}

/**
 * A shared limiter can start the job of one request in the async context of another. If the job names the manager of its
 * own transaction, it is right. A released runner has its own error.
 */
function isUnrelated(runner: QueryRunner): boolean {
  const hasCallback = unfinishedRoot(runner)?.transaction.isOwned || hasPlainTransaction(runner);
  return runner.isReleased || (hasCallback && enclosingEntries().every(({ openRunner }) => openRunner !== runner));
}

/** Also fails the transactions around the write, because code that catches the error would hide the mistake. */
function refuse(scope: Scope, message: string): Promise<never> {
  const error = asRefusal(new ConfigurationError(message));
  for (let outer: Scope | undefined = scope; outer !== undefined; outer = outer.parent) {
    if (outer.call !== undefined) outer.fail(error, outer.savepoint);
  }
  const unjoined = scope.root.call?.unjoined;
  if (unjoined !== undefined) unjoined.refusal ??= error;
  return Promise.reject(error);
}

function separateWrite({ kind, name }: ManagedCall, what: string, { dataSource }: Scope, runner: QueryRunner): string {
  const refusal = (where: string, step: string): string =>
    `${name} tried to ${what} ${where}, which would commit separately, so its transaction is rolled back. ${step}. ${SEPARATE_ON_PURPOSE}`;
  const source = sourceOf(runner) ?? dataSource;
  if (source.driver !== dataSource.driver && poolOf(source) !== undefined && poolOf(source) === poolOf(dataSource)) {
    return refusal(
      'through a copy of the DataSource',
      "Use the original DataSource, and set the tenant in the transaction: await dataSource.query('select set_config($1, $2, true)', [setting, tenant])",
    );
  }
  if (poolOf(source) !== poolOf(dataSource)) {
    const step = `If it writes only there, ${USE_DATA_SOURCE[kind]}. Otherwise make that write in a listener with "transaction: false"`;
    return refusal('in another DataSource', step);
  }
  if (runner.isTransactionActive && !innerRunners.has(runner)) {
    return refusal("in its caller's transaction", STEP_TO_JOIN[kind]);
  }
  return refusal(
    'on another query runner, or with a query builder from outside',
    'Write through a repository or the manager of `await dataSource.transaction(async (manager) => { … })`, which both join. To keep a query runner, remove the managed transaction, and pass its manager to emit()',
  );
}

function separateTransaction(call: ManagedCall | undefined, what: string): string {
  return `${call?.name} tried to ${what} in a transaction of its own, which would stay if its caller's dataSource.transaction() rolled back. ${STEP_TO_JOIN[call?.kind ?? 'callback']}. ${SEPARATE_ON_PURPOSE}`;
}

const STEP_TO_JOIN: Readonly<Record<ManagedCall['kind'], string>> = {
  method: "Pass the manager of the caller's transaction as an argument of the method, which then joins it",
  callback:
    'Open the caller\'s transaction with outbox.transaction() too, or set "currentManager" in OutboxModule if @Transactional opens it',
  handler: "Write through a repository or the handler's own manager, which @InboxTransaction() provides",
};

const USE_DATA_SOURCE: Readonly<Record<ManagedCall['kind'], string>> = {
  method: 'use an outbox of that DataSource: @EmitsEvent(Event, map, { dataSource: token })',
  callback: 'use an outbox of that DataSource: @InjectOutbox(token)',
  handler: 'use an inbox of that DataSource: pass { dataSource: token } to InboxModule and to the handler',
};

function sourceOf(runner: QueryRunner): DataSource | undefined {
  return dataSourceOf(runner.manager ?? {});
}
