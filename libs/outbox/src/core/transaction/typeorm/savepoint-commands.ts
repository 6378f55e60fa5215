import type { QueryRunner } from 'typeorm';
import { ConfigurationError } from '../../support/errors.js';
import { clientOf, hasState, IN_FAILED_TRANSACTION, libraryErrorBehind, setDepth } from '../connection/pg-client.js';
import { LocalSettings } from '../scope/local-settings.js';
import { Savepoint, type SavepointStack } from '../scope/savepoint-stack.js';
import type { StatementOrder } from '../scope/statement-order.js';
import { endedError, rolledBackError, swallowedError, unfinishedWorkError } from '../transaction-errors.js';
import type { TransactionCommand } from './transaction-commands.js';

const NO_ACTIVE_TRANSACTION = '25P01';
const WRAPPER_REMOVED =
  "other code has removed the library's wrapper of the query runner's query(), so the writes of a failed nested transaction are unknown.";

/**
 * Sends the savepoint commands of one transaction and keeps its stack up to date. A savepoint is on the stack from
 * before its command is sent until after it is removed, so every statement that it might undo is noted.
 */
export class SavepointCommands {
  /** The number of calls that have joined the transaction. */
  count = 0;
  /** The number of calls of `follow()`. */
  followed = 0;
  /** The number of statements that have passed the library's wrapper of the runner's `query()`. */
  routed = 0;
  readonly settings = new LocalSettings((sql, values) => this.sendNow(sql, values));

  constructor(
    private readonly runner: QueryRunner,
    private readonly stack: SavepointStack,
    private readonly order: StatementOrder,
  ) {}

  create(parent: Savepoint): Savepoint {
    this.count += 1;
    return new Savepoint(`outbox_${this.count}`, parent);
  }

  set(savepoint: Savepoint): Promise<void> {
    return this.order.step(async () => {
      if (savepoint.undone !== undefined) throw rolledBackError();
      this.stack.push(savepoint);
      try {
        await this.send(`SAVEPOINT ${savepoint.name}`);
      } catch (error) {
        this.stack.release(savepoint);
        throw error;
      }
    });
  }

  /** @throws TransactionNotCommittedError if the call swallowed an SQL error or left a nested transaction open. */
  release(savepoint: Savepoint): Promise<void> {
    return this.order.step(async () => {
      if (savepoint.undone !== undefined) throw rolledBackError();
      await this.releaseNow(savepoint);
    });
  }

  /** Rolls a failed call back. Never rejects: if the work cannot be undone, the commit is refused instead. */
  async undo(savepoint: Savepoint, cause: unknown): Promise<void> {
    if (savepoint.undone !== undefined) return;
    savepoint.markUndone(cause);
    await this.order.step(async () => {
      const { parent = this.stack.root } = savepoint;
      if (parent.undone !== undefined) return;
      if (await this.releaseIfEmpty(savepoint)) return;
      if (this.stack.has(savepoint)) await this.rollBackTo(savepoint, cause);
      else this.stack.noteLoss(this.stack.root, cause);
    });
  }

  /** Runs savepoint commands of the application or of TypeORM, on behalf of the scope with the savepoint `setBy`. */
  follow<T>(commands: readonly TransactionCommand[], setBy: Savepoint, send: () => Promise<T>): Promise<T> {
    this.followed += 1;
    return this.order.step(async () => {
      if (setBy.undone !== undefined) throw rolledBackError();
      const [first] = commands;
      // An unknown name must be a savepoint that the call set in the middle of a multi-statement query, which is not
      // parsed.
      const isUnseen = first?.kind === 'rollback-to' && setBy !== this.stack.root && !this.stack.knows(first.name);
      if (isUnseen) return this.order.sendCommand(send);
      setBy.noteWrite();
      if (first?.kind === 'rollback-to') this.stack.named(first.name).markUndone(undefined);
      if (first?.kind === 'savepoint') this.apply(first, setBy);
      const result = await this.order.sendCommand(send);
      for (const command of commands.slice(first?.kind === 'savepoint' ? 1 : 0)) this.apply(command, setBy);
      return result;
    });
  }

  /** Records a command in the stack. */
  apply(command: TransactionCommand, setBy: Savepoint): void {
    const { stack } = this;
    if (command.kind === 'savepoint') stack.push(new Savepoint(command.name, stack.currentSavepointOf(setBy), setBy));
    if (command.kind === 'release') stack.release(stack.named(command.name));
    if (command.kind === 'rollback-to') stack.restart(stack.named(command.name));
  }

  private async releaseNow(savepoint: Savepoint): Promise<void> {
    const oldest = this.stack.releasableWith(savepoint);
    if (oldest !== undefined && this.stack.typeormDepthAt(savepoint) !== undefined) throw unfinishedWorkError();
    await this.settings.restore(savepoint);
    // Without a savepoint to release, `select 1` still reveals whether a swallowed error aborted the transaction.
    await this.send(oldest === undefined ? 'select 1' : `RELEASE SAVEPOINT ${oldest.name}`);
    savepoint.isFinished = true;
    if (oldest !== undefined) this.stack.release(oldest);
  }

  /** A failed call that has only read needs no rollback, which would remove the writes of concurrent code. */
  private async releaseIfEmpty(savepoint: Savepoint): Promise<boolean> {
    if (savepoint.hasWritten) return false;
    const { routed } = this;
    try {
      await this.releaseNow(savepoint);
      if (this.routed === routed) this.stack.noteLoss(this.stack.root, new ConfigurationError(WRAPPER_REMOVED));
      return true;
    } catch {
      return false; // a read has failed, and only the rollback makes the transaction usable again
    }
  }

  private async rollBackTo(savepoint: Savepoint, cause: unknown): Promise<void> {
    const { runner } = this;
    const statements = [`ROLLBACK TO SAVEPOINT ${savepoint.name}`, `RELEASE SAVEPOINT ${savepoint.name}`];
    try {
      // SQLite accepts one statement per query.
      for (const sql of clientOf(runner) === undefined ? statements : [statements.join('; ')]) await this.send(sql);
    } catch (error) {
      this.stack.noteLoss(this.stack.root, error);
    }
    const depth = this.stack.typeormDepthAt(savepoint);
    if (depth !== undefined) setDepth(runner, depth);
    this.stack.rollBack(savepoint, cause);
  }

  private send(sql: string): Promise<unknown> {
    return this.order.sendCommand(() => this.sendNow(sql));
  }

  private async sendNow<Rows>(sql: string, values?: unknown[]): Promise<Rows> {
    try {
      return await this.order.asCommand(() => this.runner.query(sql, values));
    } catch (error) {
      if (hasState(error, NO_ACTIVE_TRANSACTION)) throw endedError();
      throw hasState(error, IN_FAILED_TRANSACTION) ? swallowedError(error) : libraryErrorBehind(error);
    }
  }
}
