import { currentContext, runWith } from './ambient-context.js';

/**
 * Keeps the commands of one transaction (SAVEPOINT, RELEASE, COMMIT, ROLLBACK) behind the statements that were admitted
 * before them. TypeORM alone does not: it awaits subscribers between a call of `query()` and the connection.
 */
export class StatementOrder {
  private readonly running = new Set<Promise<unknown>>();
  private lastStep: Promise<unknown> = Promise.resolve();

  /** True in a command, and in the subscribers that TypeORM calls around it. Their statements pass unchecked. */
  get isInCommand(): boolean {
    return currentContext().commandOf === this;
  }

  asCommand<T>(work: () => T): T {
    return runWith({ commandOf: this }, work);
  }

  sendStatement<T>(send: () => Promise<T>): Promise<T> {
    const result = send();
    const forget = (): void => void this.running.delete(ended);
    const ended: Promise<void> = result.then(forget, forget);
    this.running.add(ended);
    return result;
  }

  /** Call it inside `step()`. */
  async sendCommand<T>(send: () => Promise<T>): Promise<T> {
    if (this.running.size > 0) await Promise.all(this.running);
    return this.asCommand(send);
  }

  /** Runs the steps that change the transaction or its savepoints one after another. */
  step<T>(work: () => Promise<T>): Promise<T> {
    const result = this.lastStep.then(work);
    this.lastStep = result.catch(() => undefined); // the caller receives the error
    return result;
  }
}
