import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { DataSource, QueryRunner } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { currentContext, runWith } from '../ambient-context.js';
import type { TrackedTransaction } from '../tracked-transaction.js';
import { commitInOperationError, overlapError, partialWriteError, rolledBackError } from '../transaction-errors.js';
import type { Savepoint } from './savepoint-stack.js';
import { logUnawaited, onUnhandled } from './unhandled-rejections.js';

/** See Scope. */
type WorkKind = 'call' | 'emit' | 'operation';

/** See PlainTransaction. */
interface UnjoinedTransaction {
  readonly state: string;
  refusal: Error | undefined;
  commits(): Promise<boolean>;
}

/** A managed transaction: one function of the application that runs in a scope. */
export interface ManagedCall {
  readonly kind: 'method' | 'callback' | 'handler';
  /** A route, a listener or a broker's handler. Its work is all inside the call, so it may commit apart from its caller. */
  readonly isDelivery?: boolean | undefined;
  /** A repetition does no harm, as for a handler or an erasure. It may then commit inside another DataSource's call. */
  readonly isRepeatable?: boolean;
  /** Names the function in errors. */
  readonly name: string;
  /** The caller's `dataSource.transaction()`, if the call has opened its own transaction instead of joining that one. */
  readonly unjoined?: UnjoinedTransaction | undefined;
}

/** How to run a piece of work, for each result of `Scope.activeOrOutcome()`. */
export interface Routes<T> {
  open(scope: Scope): Promise<T>;
  committed(): Promise<T>;
  /** Default: reject. */
  rolledBack?(): Promise<T>;
}

/**
 * A transaction, or one call inside it, together with all the work that its async context starts. That work shares the
 * outcome of the scope, however late it runs. There are three kinds of work:
 *
 *   call       A function that joins the transaction, such as a nested `@EmitsEvent` method. It gets a scope and a savepoint.
 *   emit       The validation and insert of events.
 *   operation  One statement of the application, or a TypeORM method such as `save()` that sends several.
 *
 * A scope passes through these states. TransactionContext has a worked example.
 *
 *   open       The function of the scope is running. All work is admitted.
 *   closing    The function has returned. The scope waits for the work that was not awaited, and admits what that work
 *              may need in order to finish. Other new work waits for the outcome, so that it cannot delay it for ever.
 *   ending     RELEASE or COMMIT is in progress. All new work waits for the outcome.
 *   succeeded  Later work belongs to the enclosing scope. If there is none, it runs on its own.
 *
 * A rollback, of this scope or of one around it, can come in any state. After it, only reads are admitted.
 */
export class Scope {
  private state: 'open' | 'closing' | 'ending' | 'succeeded' = 'open';
  /** Unfinished work, each piece with the savepoint that it was started in. */
  private readonly pending = new Map<Promise<unknown>, Savepoint>();
  private pendingCalls = 0;
  /** The calls inside this scope that have started and not ended. */
  private readonly runningCalls = new Set<Scope>();
  /** This call has run at the same time as another call of its parent. */
  private hasOverlapped = false;
  /** Errors that keep the scope from succeeding, unless their savepoint is rolled back. */
  private readonly failures: { readonly error: unknown; readonly savepoint: Savepoint }[] = [];
  /** True for a nested `dataSource.transaction()`, which without the library would have its own settings. */
  hasOwnSettings = false;
  /** Undefined for a nested `dataSource.transaction()`, and for a transaction of the application, a test or the library. */
  call: ManagedCall | undefined;
  /** The newest call inside this scope, until it ends. The next call waits for it. */
  private lastCall: { readonly mayStart: Promise<unknown>; readonly ended: Promise<void> } | undefined;
  private resolveEnded: () => void = () => undefined;
  private readonly ended: Promise<void>;

  constructor(
    readonly transaction: TrackedTransaction,
    readonly savepoint: Savepoint,
    readonly parent?: Scope,
  ) {
    this.ended =
      parent === undefined
        ? transaction.ended
        : new Promise((resolve) => {
            this.resolveEnded = resolve;
          });
  }

  get dataSource(): DataSource {
    return this.transaction.dataSource;
  }

  get openRunner(): QueryRunner | undefined {
    return this.transaction.isOver ? undefined : this.transaction.runner;
  }

  /** The savepoint whose end also ends the local settings that this scope changes. */
  get settingsOwner(): Savepoint {
    return this.hasOwnSettings || this.parent === undefined ? this.savepoint : this.parent.settingsOwner;
  }

  get root(): Scope {
    return this.parent?.root ?? this;
  }

  /** The managed transactions that this scope is part of, innermost first. */
  get calls(): readonly ManagedCall[] {
    const outer = this.parent?.calls ?? [];
    return this.call === undefined ? outer : [this.call, ...outer];
  }

  /** The savepoint that this scope's work belongs to now. */
  get currentSavepoint(): Savepoint {
    return this.transaction.stack.currentSavepointOf(this.savepoint);
  }

  /** The unfinished scope that takes this scope's work, or the final outcome. */
  activeOrOutcome(): Scope | 'committed' | 'rolled-back' {
    if (this.savepoint.undone !== undefined) return 'rolled-back';
    if (this.transaction.outcome === 'committed') return 'committed';
    return this.state === 'succeeded' && this.parent !== undefined ? this.parent.activeOrOutcome() : this;
  }

  /**
   * Starts a piece of work, at once or when the outcome is known.
   *
   * @param awaitedBy a scope that is already waiting for this work.
   */
  admit<T>(kind: WorkKind, routes: Routes<T>, awaitedBy?: Scope): Promise<T> {
    const scope = this.activeOrOutcome();
    if (scope === 'rolled-back') return routes.rolledBack?.() ?? Promise.reject(rolledBackError());
    if (scope === 'committed') return routes.committed();
    if (scope.state === 'open') return routes.open(scope);
    if (scope.state === 'closing' && (scope === awaitedBy || scope.admitsWhileClosing(kind))) return routes.open(scope);
    const open = awaitedBy ?? scope.openAncestor();
    const result = scope.ended.then(() => this.admit(kind, routes, open));
    return open === awaitedBy ? result : (open?.track(result, this.currentSavepoint) ?? result);
  }

  /** Runs an operation. The scope waits for it, and for what its subscribers do, so that the commit does not divide it. */
  runOperation<T>(work: () => Promise<T>, savepoint: Savepoint, statementOn?: QueryRunner): Promise<T> {
    const operation = { isRunning: true, statementOn, savepoint };
    return this.track(runWith({ operation }, work), savepoint, () => {
      operation.isRunning = false;
    });
  }

  /** Makes the scope wait for an emit, and fail with it if the function has returned or the error is not handled. */
  trackEmit<T>(emit: Promise<T>, savepoint: Savepoint): Promise<T> {
    emit.catch((error: unknown) => {
      if (this.state === 'closing') this.fail(error, savepoint);
      onUnhandled(error, () => {
        const scope = this.activeOrOutcome();
        // If the enclosing call rejected with this error, its own promise is the unhandled one, so Node reports it.
        if (scope === 'committed' || (scope === 'rolled-back' && (savepoint.undone?.cause ?? error) === error))
          return false;
        if (scope !== 'rolled-back') scope.fail(error, savepoint);
        logUnawaited(error);
        return true;
      });
      // Keep the scope open for one more iteration of the event loop, by which Node has reported unhandled rejections.
      void this.track(yieldToEventLoop(), savepoint);
    });
    return this.track(emit, savepoint);
  }

  /** Makes the scope reject with this error instead of succeeding, unless `savepoint` is rolled back first. */
  fail(error: unknown, savepoint: Savepoint): void {
    this.failures.push({ error, savepoint });
  }

  /**
   * Runs `work` in a scope of its own with a savepoint. Savepoints form a stack, so the calls of one scope run one at a
   * time. At the stall limit, the next starts anyway, because the running one may be waiting for it.
   */
  runCall<T>(work: (call: Scope) => Promise<T>, savepoint: Savepoint): Promise<T> {
    const call = new Scope(this.transaction, this.transaction.savepoints.create(savepoint), this);
    const previous = this.lastCall;
    const mayStart: Promise<unknown> =
      previous?.mayStart.then(() => this.transaction.stallsBefore(previous.ended, 'an earlier nested transaction')) ??
      Promise.resolve();
    this.lastCall = { mayStart, ended: call.ended };
    const result = mayStart.then(() => {
      this.runningCalls.add(call);
      if (this.runningCalls.size > 1) for (const running of this.runningCalls) running.hasOverlapped = true;
      return call.runInSavepoint(() => work(call));
    });
    this.pendingCalls += 1;
    return this.track(result, savepoint, () => {
      this.pendingCalls -= 1;
      this.runningCalls.delete(call);
      if (this.lastCall?.ended === call.ended) this.lastCall = undefined;
      if (call.hasOverlapped && call.savepoint.needsIsolation) this.fail(overlapError(), this.savepoint);
      call.resolveEnded();
    });
  }

  /** Waits for the work that was not awaited, moves to the given state and calls `next`. Rejects if the scope cannot succeed. */
  close<T>(state: 'closing' | 'ending', next: () => Promise<T>): Promise<T> {
    this.state = 'closing';
    if (this.pending.size > 0) {
      // Wait one more iteration of the event loop, in case an emit follows the write that has just ended.
      const finished = this.waitForWorkIn(this.savepoint).then(() => yieldToEventLoop());
      return finished.then(() => this.close(state, next));
    }
    if (this.savepoint.undone !== undefined) return Promise.reject(rolledBackError());
    const failure = this.failures.find(({ savepoint }) => savepoint.undone === undefined);
    if (failure !== undefined) return Promise.reject(failure.error);
    this.state = state;
    return next();
  }

  /** Runs an operation that TypeORM would roll back as a whole. If it fails after a write, the scope cannot succeed. */
  runAtomicOperation<T>(work: () => Promise<T>, savepoint: Savepoint): Promise<T> {
    const atomic = { writes: 0 };
    const noteFailure = (error: unknown): never => {
      if (atomic.writes > 0) this.fail(partialWriteError(error), savepoint);
      throw error;
    };
    return this.runOperation(() => runWith({ atomic }, work).catch(noteFailure), savepoint);
  }

  /** Waits for the unfinished work that was started in this savepoint. */
  async waitForWorkIn(savepoint: Savepoint): Promise<void> {
    const { operation } = currentContext();
    if (operation?.isRunning && savepoint.contains(operation.savepoint)) {
      await this.refuseAwaitedCommit();
    }
    for (const [work, startedIn] of this.pending) {
      if (startedIn.undone !== undefined) this.pending.delete(work);
      else if (savepoint.contains(startedIn)) await this.transaction.waitFor(work);
    }
  }

  /** A commit waits for the operation, so a subscriber that awaits it would hang. One that does not await it may commit. */
  private async refuseAwaitedCommit(): Promise<void> {
    // Lets the callers reach their `await`.
    await Promise.race([yieldToEventLoop(), Promise.allSettled(this.pending.keys())]);
    // TypeORM awaits its subscribers in these classes.
    if (!isAwaitedBy(/SubjectExecutor|BroadcasterResult/)) return;
    const error = commitInOperationError();
    this.transaction.abandon(error);
    throw error;
  }

  private openAncestor(): Scope | undefined {
    return this.parent?.state === 'open' ? this.parent : this.parent?.openAncestor();
  }

  private admitsWhileClosing(kind: WorkKind): boolean {
    // Emits are always admitted, because they cannot be stored after the commit.
    if (kind === 'emit' || currentContext().operation?.isRunning || this.transaction.order.isInCommand) return true;
    // An unfinished call may depend on an operation from elsewhere, through a mutex or a batching loader.
    return kind === 'operation' && this.pendingCalls > 0;
  }

  /** @returns a new promise, so that a rejection which the application ignores is still reported as unhandled. */
  private track<T>(work: Promise<T>, savepoint: Savepoint, onEnd?: () => void): Promise<T> {
    this.pending.set(work, savepoint);
    return whenSettled(work, () => {
      this.pending.delete(work);
      onEnd?.();
    });
  }

  private async runInSavepoint<T>(work: () => Promise<T>): Promise<T> {
    const { savepoints } = this.transaction;
    await savepoints.set(this.savepoint);
    try {
      const result = await runInScope(this, work);
      await this.close('ending', () => savepoints.release(this.savepoint));
      if (this.savepoint.undone !== undefined) throw rolledBackError();
      this.state = 'succeeded';
      return result;
    } catch (error) {
      await savepoints.undo(this.savepoint, error);
      throw error;
    }
  }
}

/** The scopes around the running code, innermost first. */
export function currentScopes(): readonly Scope[] {
  return currentContext().scopes as readonly Scope[]; // only runInScope() adds entries
}

/** The innermost scope of this DataSource that is open or was rolled back. */
export function ambientScope(dataSource: DataSource | undefined): Scope | undefined {
  return currentScopes().find((scope) => scope.dataSource === dataSource && scope.activeOrOutcome() !== 'committed');
}

export function runInScope<T>(scope: Scope, work: () => T): T {
  const stillApplies = (outer: Scope): boolean =>
    outer.transaction !== scope.transaction && outer.activeOrOutcome() !== 'committed';
  return runWith({ scopes: [scope, ...currentScopes().filter(stillApplies)], commandOf: undefined }, work);
}

/** Reads the async stack trace. It ends at a callback or a promise with several handlers, and follows `Promise.race()`. */
function isAwaitedBy(caller: RegExp): boolean {
  const limit = Error.stackTraceLimit;
  const trace = { stack: '' };
  Reflect.set(Error, 'stackTraceLimit', Infinity);
  Error.captureStackTrace(trace);
  Reflect.set(Error, 'stackTraceLimit', limit);
  return caller.test(trace.stack);
}
