import { Logger } from '@nestjs/common';
import { Observable } from 'rxjs';
import { type DataSource, getMetadataArgsStorage, type QueryRunner } from 'typeorm';
import { isSameRunner, poolOf } from '../connection/pg-client.js';
import {
  entityWarning,
  observableWarning,
  type Removal,
  type SeparateWrite,
  separateRemovalWarning,
  separateTransactionWarning,
  separateWriteWarning,
  type WatchedCall,
} from './warnings.js';

/** Bounds the memory of an application that builds the names of its consumers from data. */
const MAX_WARNINGS = 1000;
/** Bounds the memory of a call that creates a query runner for each row. */
const MAX_CONNECTIONS = 100;

/** For each DataSource, what has had its warning. */
const warned = new WeakMap<DataSource, Set<object | string>>();

/** What a detector needs to know of the call's transaction. */
interface Transaction {
  readonly dataSource: DataSource;
  readonly runner: QueryRunner;
  readonly applicationWrites: number;
}

/**
 * Observes one call, and warns when it ends if the call has done something that defeats its purpose. It sends no statement
 * and changes no result. The hooks report to it through watched-calls.ts.
 */
export class TransactionMisuseDetector {
  /** The first write of each connection beside the call's. A repository of another DataSource has no runner yet. */
  private separateWrites: Map<QueryRunner | DataSource, SeparateWrite> | undefined;
  /** Weak, because a timer that the call has started reports to this detector for as long as it runs. */
  private emittingRunners: WeakSet<object> | undefined;
  /** The runners whose transaction has begun during the call. */
  private startedRunners: WeakSet<object> | undefined;
  private saved: WeakSet<object> | undefined;
  /** The class of the first event of the call. */
  private event: string | undefined;
  private removal: Removal | undefined;
  private hasReturnedObservable = false;
  private readonly earlierWrites: number;
  private outcome: 'returned' | 'threw' | undefined;

  /** @param isBesideCaller the call has opened its own transaction, although its caller has one. */
  constructor(
    private readonly call: WatchedCall,
    private readonly transaction: Transaction,
    private readonly isBesideCaller: boolean,
  ) {
    this.earlierWrites = transaction.applicationWrites;
  }

  get isOver(): boolean {
    return this.outcome !== undefined;
  }

  noteWrite(source: DataSource, runner: QueryRunner | undefined, table: string): void {
    const key = runner ?? source;
    if (this.separateWrites?.has(key) || this.separateWrites?.size === MAX_CONNECTIONS) return;
    this.separateWrites ??= new Map();
    this.separateWrites.set(key, { table, through: this.routeOf(source, runner) });
  }

  noteStart(runner: QueryRunner): void {
    this.startedRunners = (this.startedRunners ?? new WeakSet()).add(runner);
  }

  noteRollback(runner: QueryRunner): void {
    this.separateWrites?.delete(runner);
  }

  /** @param runner undefined for the call's own. */
  noteEvent(event: string, runner = this.transaction.runner): void {
    if (runner === this.transaction.runner) this.event ??= event;
    else this.emittingRunners = (this.emittingRunners ?? new WeakSet()).add(runner);
    // Work that was not awaited can emit after the call has returned.
    this.checkTransaction();
  }

  noteRemoval(method: Removal, runner: QueryRunner | undefined): void {
    if (isSameRunner(this.transaction.runner, runner)) this.removal ??= method;
    this.checkTransaction();
  }

  /** `save()` returns the plain object that it was given, which cannot be recognized by its class. */
  noteSaved(args: readonly unknown[]): void {
    if (!this.call.storesResult) return;
    this.saved ??= new WeakSet();
    for (const value of args.flat()) if (typeof value === 'object' && value !== null) this.saved.add(value);
  }

  /** Warns if a result that becomes the payload of an event is an entity. */
  checkPayload(result: unknown, event: string, declaration: object): void {
    if (this.hasWarned(declaration)) return;
    const entity: unknown = Array.isArray(result) ? result[0] : result;
    if (typeof entity !== 'object' || entity === null || entity.constructor?.name === event) return;
    const isEntity =
      this.saved?.has(entity) || getMetadataArgsStorage().tables.some(({ target }) => target === entity.constructor);
    if (!isEntity) return;
    const fields = Object.entries(entity).flatMap(([name, value]) => (value === undefined ? [] : name));
    this.logOnce(declaration, 'warn', entityWarning(this.call, event, fields));
  }

  noteResult(result: unknown): void {
    // isObservable() would read properties, for which a proxy may throw.
    this.hasReturnedObservable ||= result instanceof Observable;
  }

  /** @param enclosing takes over the writes of an `outbox.transaction()` that has no event. */
  end(outcome: 'returned' | 'threw', enclosing: TransactionMisuseDetector | undefined): void {
    this.outcome = outcome;
    const { call } = this;
    const hasEvent = this.event !== undefined || call.kind === 'handler';
    // An enclosing call may still subscribe before the commit, as the inbox does.
    if (this.hasReturnedObservable && hasEvent && enclosing === undefined)
      this.logOnce(`observable ${call.name} ${call.callback}`, 'warn', observableWarning(call));
    if (this.separateWrites !== undefined) this.checkWrites(this.separateWrites, enclosing);
    this.checkTransaction();
  }

  /** Whether the call commits in its own transaction, although its caller has one. */
  private get isSeparate(): boolean {
    return this.isBesideCaller && this.outcome === 'returned';
  }

  private checkTransaction(): void {
    if (!this.isSeparate) return;
    const { call, event, removal } = this;
    const key = `separate ${call.name} ${event ?? removal} ${call.callback}`;
    if (event !== undefined) this.report(key, separateTransactionWarning(call, event));
    else if (removal !== undefined) this.report(key, separateRemovalWarning(call, removal));
  }

  private checkWrites(
    writes: ReadonlyMap<QueryRunner | DataSource, SeparateWrite>,
    enclosing: TransactionMisuseDetector | undefined,
  ): void {
    const { call, event, outcome } = this;
    const unpaired = [...writes].filter(([key]) => !this.emittingRunners?.has(key));
    this.separateWrites = undefined;
    if (call.kind === 'transaction' && event === undefined) {
      if (enclosing !== undefined)
        enclosing.separateWrites = new Map([...(enclosing.separateWrites ?? []), ...unpaired]);
      return;
    }
    // A call that has thrown may have been about to write in its own transaction.
    const isOnlyElsewhere =
      call.kind !== 'handler' &&
      outcome === 'returned' &&
      event !== undefined &&
      this.transaction.applicationWrites === this.earlierWrites;
    const found = unpaired.find(([, { through }]) => through !== 'other DataSource' || isOnlyElsewhere);
    if (found === undefined) return;
    const [runner, write] = found;
    const isOfCaller = write.through === 'transaction' && !this.startedRunners?.has(runner);
    // That mistake has a warning of its own.
    if (isOfCaller && this.isSeparate && event !== undefined) return;
    const key = call.method ?? (call.callback ? `${event} ${call.callback}` : call.name);
    this.report(
      key,
      separateWriteWarning(call, event, isOfCaller ? { ...write, through: "caller's transaction" } : write),
    );
  }

  private routeOf(source: DataSource, runner: QueryRunner | undefined): SeparateWrite['through'] {
    const { dataSource } = this.transaction;
    if (source.driver === dataSource.driver) return runner?.isTransactionActive ? 'transaction' : 'connection';
    return poolOf(source) !== undefined && poolOf(source) === poolOf(dataSource) ? 'copy' : 'other DataSource';
  }

  private hasWarned(key: object | string): boolean {
    const keys = warned.get(this.transaction.dataSource);
    return keys !== undefined && (keys.has(key) || keys.size === MAX_WARNINGS);
  }

  /** The logger of Nest's testing module prints only errors. Jest and Vitest set NODE_ENV. */
  private report(key: object | string, warning: string): void {
    this.logOnce(key, process.env.NODE_ENV === 'test' ? 'error' : 'warn', warning);
  }

  private logOnce(key: object | string, level: 'warn' | 'error', warning: string): void {
    if (this.hasWarned(key)) return;
    const { dataSource } = this.transaction;
    warned.set(dataSource, (warned.get(dataSource) ?? new Set()).add(key));
    new Logger('Outbox')[level](warning);
  }
}
