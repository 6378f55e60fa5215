import { AsyncLocalStorage } from 'node:async_hooks';
import type { DataSource, QueryRunner } from 'typeorm';
import { processWide } from './process-state.js';
import type { Savepoint } from './scope/savepoint-stack.js';

interface Entry {
  readonly dataSource: DataSource;
  /** Undefined once the transaction has ended. */
  readonly openRunner: QueryRunner | undefined;
}

/**
 * The transactions around the running code. Timers and promises keep this context after the transaction has ended, and
 * then learn the outcome from it. Committed entries are dropped when a new context is derived, so a chain of timers
 * does not grow.
 */
export interface AmbientContext {
  /** Instances of Scope: innermost first, at most one per transaction. */
  scopes: readonly Entry[];
  /** Instances of PlainTransaction, innermost first. */
  plain: readonly Entry[];
  /** Inside `outsideTransaction()`. Transactions that are not listed above were opened around it. */
  readonly isOutside?: boolean;
  /** The scopes and transactions that the code has left, as by `outsideTransaction()`. They may still await it. */
  readonly left?: readonly Entry[];
  /** The scopes beside which the code may write elsewhere, as with REQUIRES_NEW on another DataSource. */
  readonly separatedFrom?: readonly Entry[];
  /** The enclosing `save()` or similar operation, which TypeORM would have run in a transaction of its own. */
  readonly atomic?: { writes: number };
  /** The enclosing operation, which a scope waits for. `statementOn` is set if it is a single statement. */
  readonly operation?: {
    readonly isRunning: boolean;
    readonly statementOn?: QueryRunner | undefined;
    /** Where it was started. */
    readonly savepoint: Savepoint;
  };
  /** The values of each TransactionLocal. */
  readonly locals?: ReadonlyMap<object, unknown>;
  /** The StatementOrder whose command, such as COMMIT, is running. TypeORM's subscribers for it inherit this. */
  readonly commandOf?: object;
  /** The enclosing call of `withReserve()`. */
  readonly reserveUser?: { readonly isRunning: boolean };
}

const EMPTY: AmbientContext = { scopes: [], plain: [] };

export const ambient = processWide('ambient', () => new AsyncLocalStorage<AmbientContext>());

export function currentContext(): AmbientContext {
  return ambient.getStore() ?? EMPTY;
}

/** A copy of the current context with some of its fields replaced. All contexts have one shape, which keeps this fast. */
export function contextWith(fields: Partial<AmbientContext>): AmbientContext {
  const { scopes, plain, isOutside, left, separatedFrom, atomic, operation, locals, commandOf, reserveUser } =
    currentContext();
  return Object.assign(
    { scopes, plain, isOutside, left, separatedFrom, atomic, operation, locals, commandOf, reserveUser },
    fields,
  );
}

/** @param count -1 takes back a write that has failed. */
export function countAtomicWrite(count = 1): void {
  const { atomic } = currentContext();
  if (atomic !== undefined) atomic.writes += count;
}

export function runWith<T>(fields: Partial<AmbientContext>, work: () => T): T {
  return ambient.run(contextWith(fields), work);
}

/**
 * Runs `work` as if no transaction were open around it. Its writes are stored whether the enclosing transaction commits
 * or rolls back, and so are those of the timers and queues that it creates.
 */
export function outsideTransaction<T>(work: () => T): T {
  const context = ambient.getStore();
  if (context === undefined) return work();
  const { reserveUser } = context;
  return ambient.run({ scopes: [], plain: [], isOutside: true, left: enclosingEntries(), reserveUser }, work);
}

/** The open transactions around the running code, including those that it has left. */
export function enclosingEntries(): readonly Entry[] {
  const { scopes, plain, left = [] } = currentContext();
  return [...scopes, ...plain, ...left].filter(({ openRunner }) => openRunner !== undefined);
}

/** The current context without the transactions of one DataSource. */
export function contextOutside(dataSource: DataSource): AmbientContext {
  const { scopes, plain, isOutside } = currentContext();
  const isOfAnother = (entry: Entry): boolean => entry.dataSource !== dataSource;
  const others = scopes.filter(isOfAnother);
  return {
    scopes: others,
    plain: plain.filter(isOfAnother),
    isOutside,
    left: enclosingEntries(),
    separatedFrom: others,
  };
}

/** Like AsyncLocalStorage, but `outsideTransaction()` clears it. */
export class TransactionLocal<Value> {
  getStore(): Value | undefined {
    return currentContext().locals?.get(this) as Value | undefined; // run() stores a Value under this key
  }

  run<T>(value: Value, work: () => T): T {
    return runWith({ locals: new Map(currentContext().locals).set(this, value) }, work);
  }
}
