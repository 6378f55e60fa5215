import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { statementActivityOf } from '../../transaction/outer-transaction.js';

const CHECK_EVERY_MS = 1000;
const IDLE_CHECKS = 3;

/** Warns once about each listener that holds a transaction for seconds without using it. */
export class IdleTransactionWatch {
  private readonly reported = new Set<string>();

  /** @param manager undefined for a listener without a transaction. */
  during<T>(listener: string, manager: EntityManager | undefined, call: () => Promise<T>): Promise<T> {
    const activity = manager && !this.reported.has(listener) ? statementActivityOf(manager) : undefined;
    if (activity === undefined) return call();
    let seen = activity.sent;
    let idleChecks = 0;
    const check = (): void => {
      idleChecks = activity.isBusy || activity.sent !== seen ? 0 : idleChecks + 1;
      seen = activity.sent;
      if (idleChecks === IDLE_CHECKS) this.report(listener);
    };
    const checks = setInterval(check, CHECK_EVERY_MS).unref();
    return whenSettled(call(), () => clearInterval(checks));
  }

  private report(listener: string): void {
    if (this.reported.has(listener)) return;
    this.reported.add(listener);
    new Logger('OutboxListeners').warn(
      `${listener} has kept its transaction idle for ${IDLE_CHECKS} seconds, and holds a connection meanwhile. If it calls another service, set "transaction: false" in its options.`,
    );
  }
}
