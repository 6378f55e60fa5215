import type { QueryRunner } from 'typeorm';
import { ConnectionError } from '../../support/errors.js';
import { notCommittedError, swallowedError } from '../transaction-errors.js';
import { ConnectionState } from './connection-state.js';
import { clientOf, hasState, IN_FAILED_TRANSACTION, type PgClient, type PgResult } from './pg-client.js';
import type { ObservedTransaction, TransactionObserver } from './transaction-observer.js';

/**
 * Takes the outcome of a commit from PostgreSQL. That TypeORM resolves proves nothing: the server responds to the COMMIT
 * of a failed transaction with ROLLBACK, and a wrapper can change the statement, repeat it or swallow its error.
 */
export interface CommitProof {
  /** Call it before the commit. */
  prepare?(): Promise<void>;
  /** Call it after a commit that resolved. @throws TransactionNotCommittedError */
  confirm(): Promise<void> | undefined;
  /** For a commit that was rejected. False if the outcome is unknown. */
  hasCommitted(): Promise<boolean>;
}

/**
 * Undefined for a runner that has never had a connection, such as a mock.
 *
 * @param options.isOwned the library has begun the transaction, so no other code would end it later.
 * @param observed the transaction as the server has reported it, if its responses can be observed.
 */
export function commitProofFor(
  runner: QueryRunner,
  options: { readonly isOwned: boolean },
  observed: ObservedTransaction | undefined,
): CommitProof | undefined {
  const client = clientOf(runner);
  if (client === undefined) return undefined;
  if (runner.isReleased) return proofWithoutConnection(observed);
  const { observer } = ConnectionState.of(client);
  return observer.isReliable && observer.isOpen
    ? new ObservedProof(client, observer, options)
    : new QueriedProof(client, runner);
}

/** A released runner sends nothing, so only an earlier COMMIT on its client can have committed. */
function proofWithoutConnection(observed: ObservedTransaction | undefined): CommitProof {
  const cause = new ConnectionError('the connection was lost or released before the COMMIT.');
  return {
    confirm: () => (observed?.outcome === 'committed' ? undefined : Promise.reject(notCommittedError(cause))),
    hasCommitted: async () => false,
  };
}

export function rollbackErrorOf({ wasAborted, error }: ObservedTransaction): Error {
  return wasAborted ? swallowedError() : notCommittedError(error);
}

/** Reads the responses that arrive anyway. */
class ObservedProof implements CommitProof {
  private readonly transaction: ObservedTransaction;
  private readonly before: ObservedTransaction;

  constructor(
    private readonly client: PgClient,
    private readonly observer: TransactionObserver,
    private readonly options: { readonly isOwned: boolean },
  ) {
    this.transaction = observer.current;
    this.before = { ...observer.current };
  }

  confirm(): Promise<void> | undefined {
    return this.transaction.outcome === 'committed' ? undefined : this.confirmAfterResponse();
  }

  async hasCommitted(): Promise<boolean> {
    return this.transaction.outcome === 'committed';
  }

  private async confirmAfterResponse(): Promise<void> {
    const { transaction, before } = this;
    // node-postgres reports an error before its response has ended, and a wrapper may not have waited at all.
    if (transaction.outcome === undefined && this.client.readyForQuery !== true) {
      try {
        await this.client.query('select 1');
      } catch (error) {
        if (this.observer.status !== 'E') throw error;
      }
    }
    if (transaction.outcome === 'committed') return;
    if (transaction.outcome === 'rolled-back') throw rollbackErrorOf(transaction);
    if (this.observer.status === 'E') throw swallowedError();
    // The transaction is still open. A test library keeps it so: it turns COMMIT into RELEASE, or leaves it out.
    if (transaction.releases > before.releases) return;
    if (this.options.isOwned || transaction.rollbacks > before.rollbacks) throw notCommittedError(undefined);
  }
}

/**
 * Needs nothing but SQL, and costs two round trips. A transaction without an id has written nothing. The functions have their
 * old names, because `afterCommit()` also joins transactions on the application's other servers.
 */
class QueriedProof implements CommitProof {
  private id: unknown;
  private hasFailed = false;

  constructor(
    private readonly client: PgClient,
    private readonly runner: QueryRunner,
  ) {}

  async prepare(): Promise<void> {
    try {
      this.id ??= await this.select('txid_current_if_assigned()::text');
      this.hasFailed = false;
    } catch (error) {
      if (!hasState(error, IN_FAILED_TRANSACTION)) throw error;
      this.hasFailed = true;
    }
  }

  async confirm(): Promise<void> {
    if (this.hasFailed) throw swallowedError();
    if ((await this.readStatus()) === 'aborted') throw notCommittedError(undefined);
  }

  async hasCommitted(): Promise<boolean> {
    return (await this.readStatus()) === 'committed';
  }

  private async readStatus(): Promise<unknown> {
    // A connection that is lost after the commit must not make it look failed, because the caller would repeat it.
    return this.id && this.select('txid_status($1::bigint)', this.id).catch(() => undefined);
  }

  private async select(expression: string, ...values: unknown[]): Promise<unknown> {
    if (this.runner.isReleased) return undefined;
    const { rows } = (await this.client.query(`select ${expression} as value`, values)) as PgResult;
    return rows[0]?.value;
  }
}
