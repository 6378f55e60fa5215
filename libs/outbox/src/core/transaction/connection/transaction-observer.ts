import type { PgClient } from './pg-client.js';

/** One transaction, as the server has reported it. */
export interface ObservedTransaction {
  outcome: 'committed' | 'rolled-back' | undefined;
  /** It ended after a failed statement, when it could only be rolled back. */
  wasAborted: boolean;
  /** The error with which it ended, such as that of a refused COMMIT. */
  error: unknown;
  /** How often the server has confirmed RELEASE. */
  releases: number;
  /** How often the server has confirmed ROLLBACK, with or without a savepoint. */
  rollbacks: number;
}

/**
 * Follows the transactions of a connection in the server's responses, which no wrapper of `query()` can change. Each
 * response has a tag for every command that succeeded, and ends with the transaction status. The states are:
 *
 *   idle  `current` is the next transaction. The tag BEGIN, or any status but I, opens it.
 *   open  The tag COMMIT ends it as committed. The status I ends it as rolled back, and so does ROLLBACK with BEGIN behind
 *         it. ROLLBACK alone does not, because ROLLBACK TO SAVEPOINT has the same tag.
 */
export class TransactionObserver {
  current = newTransaction();
  /** I (idle), T (in a transaction) or E (in a failed one). Undefined before the first response. */
  status: string | undefined;
  /** Changes whenever a transaction may have begun or ended, so two equal numbers mean the same transaction. */
  epoch = 0;
  isOpen = false;
  private hasSeenTag = false;
  /** These two belong to the response that is arriving. */
  private previousTag: string | undefined;
  private error: unknown;

  constructor({ connection }: PgClient) {
    connection?.prependListener('commandComplete', ({ text }: { text?: string }) => {
      if (typeof text === 'string') this.noteTag(text);
    });
    connection?.prependListener('errorMessage', (error: unknown) => {
      this.error = error;
    });
    connection?.prependListener('readyForQuery', ({ status }: { status?: string }) => this.noteStatus(status));
  }

  /** The events are not documented, and pg-native lacks them. They are relied on only after both kinds have arrived. */
  get isReliable(): boolean {
    return this.hasSeenTag && this.status !== undefined;
  }

  private noteTag(tag: string): void {
    this.hasSeenTag = true;
    if (tag === 'BEGIN' || tag === 'START TRANSACTION') this.begin();
    else if (tag === 'COMMIT' || tag === 'PREPARE TRANSACTION') this.end('committed');
    else if (tag === 'RELEASE') this.current.releases += 1;
    else if (tag === 'ROLLBACK') this.current.rollbacks += 1;
    this.previousTag = tag;
  }

  private noteStatus(status: string | undefined): void {
    if (status === 'I') this.end('rolled-back');
    else this.isOpen = true;
    this.status = status;
    this.previousTag = undefined;
    this.error = undefined;
  }

  private begin(): void {
    if (this.previousTag === 'ROLLBACK') this.end('rolled-back');
    this.epoch += 1;
    this.isOpen = true;
  }

  private end(outcome: ObservedTransaction['outcome']): void {
    this.epoch += 1;
    if (!this.isOpen) return;
    if (this.isReliable) {
      this.current.outcome = outcome;
      this.current.wasAborted = this.status === 'E';
      this.current.error = this.error;
    }
    this.current = newTransaction();
    this.isOpen = false;
  }
}

function newTransaction(): ObservedTransaction {
  return { outcome: undefined, wasAborted: false, error: undefined, releases: 0, rollbacks: 0 };
}
