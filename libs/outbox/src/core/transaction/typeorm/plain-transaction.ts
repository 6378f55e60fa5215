import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { type Opener, runAfterRelease } from '../after-release.js';
import { currentContext, runWith } from '../ambient-context.js';
import { currentScopes, type Scope } from '../scope/scope.js';
import { leaveToNode } from '../scope/unhandled-rejections.js';

const plainRunners = new WeakSet<QueryRunner>();

/**
 * A call of TypeORM's `transaction()` outside every scope. It does not affect repositories. It only lets a call of the
 * library find the transaction or, later, its outcome.
 *
 * open: the callback is running. ending: it has resolved, and the commit is in progress.
 */
export class PlainTransaction implements Opener {
  state: 'open' | 'ending' | 'committed' | 'rolled-back' = 'open';
  afterRelease: Opener['afterRelease'] = [];
  /** Fails the transaction, which would otherwise commit its rows without an event that was refused. */
  refusal: Error | undefined;
  /** Cleared when the transaction ends, because a timer created in the callback would keep the manager in memory. */
  private openManager: EntityManager | undefined;
  private rolledBackManager: WeakRef<EntityManager> | undefined;
  private readonly waiting: (() => void)[] = [];
  private readonly enclosingScopes = currentScopes();

  constructor(readonly dataSource: DataSource) {}

  /** True if it was started inside the scope, and false if the scope was started inside it. */
  isInside(scope: Scope): boolean {
    return this.enclosingScopes.includes(scope);
  }

  get manager(): EntityManager | undefined {
    return this.openManager ?? this.rolledBackManager?.deref();
  }

  get openRunner(): QueryRunner | undefined {
    return this.openManager?.queryRunner;
  }

  /** @param transact calls TypeORM's `transaction()` with the given callback. */
  async run<T>(
    transact: (callback: (manager: EntityManager) => Promise<T>) => Promise<T>,
    work: (manager: EntityManager) => Promise<T>,
  ): Promise<T> {
    try {
      const result = await transact((manager) => this.runCallback(manager, work));
      this.state = 'committed';
      return result;
    } catch (error) {
      this.state = 'rolled-back';
      this.rolledBackManager = this.openManager && new WeakRef(this.openManager);
      leaveToNode(error);
      throw error;
    } finally {
      this.openManager = undefined;
      for (const resume of this.waiting.splice(0)) resume();
      await runAfterRelease(this);
    }
  }

  /** Waits for the outcome. */
  async commits(): Promise<boolean> {
    if (this.state === 'open' || this.state === 'ending')
      await new Promise<void>((resolve) => this.waiting.push(resolve));
    return this.state === 'committed';
  }

  private async runCallback<T>(manager: EntityManager, work: (manager: EntityManager) => Promise<T>): Promise<T> {
    this.openManager = manager;
    const runner = manager.queryRunner;
    const isOutermost = runner !== undefined && !plainRunners.has(runner);
    if (isOutermost) plainRunners.add(runner);
    const enclosing = plainTransactions().filter(
      ({ dataSource, state }) => state !== 'committed' && (state !== 'rolled-back' || dataSource !== this.dataSource),
    );
    try {
      const result = await runWith({ plain: [this, ...enclosing] }, () => work(manager));
      if (this.refusal !== undefined) throw this.refusal;
      this.state = 'ending';
      return result;
    } catch (error) {
      this.state = 'rolled-back';
      throw error;
    } finally {
      if (isOutermost) plainRunners.delete(runner);
    }
  }
}

/** The innermost plain transaction of this DataSource around the running code that has not committed. */
export function enclosingPlainTransaction(dataSource: DataSource): PlainTransaction | undefined {
  return plainTransactions().find((plain) => plain.dataSource === dataSource && plain.state !== 'committed');
}

/** Like enclosingPlainTransaction, for any DataSource. */
export function innermostPlainTransaction(): PlainTransaction | undefined {
  return plainTransactions().find(({ state }) => state !== 'committed');
}

/** Whether the callback of a `transaction()` is running on the runner, in any async context. */
export function hasPlainTransaction(runner: QueryRunner): boolean {
  return plainRunners.has(runner);
}

export function outermostPlainTransactionOn(runner: QueryRunner): PlainTransaction | undefined {
  return plainTransactions().findLast(({ openRunner }) => openRunner === runner);
}

function plainTransactions(): readonly PlainTransaction[] {
  return currentContext().plain as readonly PlainTransaction[]; // only this file adds entries
}

/** True if another library offers the manager of a transaction that the running code has left with `outsideTransaction()`. */
export function isOfLeftTransaction(manager: EntityManager | undefined): boolean {
  const runner = currentContext().isOutside ? manager?.queryRunner : undefined;
  if (runner === undefined) return false;
  const wasOpenedInside =
    currentScopes().some(({ transaction }) => transaction.runner === runner) ||
    plainTransactions().some((plain) => plain.manager?.queryRunner === runner);
  return !wasOpenedInside;
}
