import { whenSettled } from '../../support/timing.js';
import { currentContext, runWith } from '../ambient-context.js';

/**
 * Keeps the commands of one transaction (SAVEPOINT, RELEASE, COMMIT, ROLLBACK) behind the statements that were admitted
 * before them. TypeORM alone does not: it awaits subscribers between a call of `query()` and the connection.
 */
export class StatementOrder {
  private readonly running = new Set<Promise<unknown>>();
  sent = 0;
  /** What open cursors must do before the next statement or command. */
  readonly beforeNext = new Set<() => Promise<void>>();
  private lastStep: Promise<unknown> | undefined;

  /** True in a command, and in the subscribers that TypeORM calls around it. Their statements pass unchecked. */
  get isInCommand(): boolean {
    return currentContext().commandOf === this;
  }

  get isBusy(): boolean {
    return this.running.size > 0;
  }

  asCommand<T>(work: () => T): T {
    return this.isInCommand ? work() : runWith({ commandOf: this }, work);
  }

  sendStatement<T>(send: () => Promise<T>): Promise<T> {
    return this.track(this.beforeNext.size === 0 ? send() : Promise.all(this.prepareCursors()).then(send));
  }

  /** Makes commands wait for a statement that has been sent. */
  track<T>(result: Promise<T>): Promise<T> {
    this.sent += 1;
    this.running.add(result);
    return whenSettled(result, () => this.running.delete(result));
  }

  /** Sends a command once the running statements have ended. Call it inside `step()`. */
  sendCommand<T>(send: () => Promise<T>): Promise<T> {
    if (this.running.size + this.beforeNext.size === 0) return this.asCommand(send);
    return Promise.all([Promise.allSettled(this.running), ...this.prepareCursors()]).then(() => this.asCommand(send));
  }

  /** Runs the steps that change the transaction or its savepoints one after another, whether or not they succeed. */
  step<T>(work: () => Promise<T>): Promise<T> {
    const result = this.lastStep?.then(work, work) ?? work();
    this.lastStep = result;
    return result;
  }

  private prepareCursors(): Promise<void>[] {
    return [...this.beforeNext].map((prepare) => prepare());
  }
}
