import type { QueryRunner } from 'typeorm';
import { ConnectionError } from '../../support/errors.js';
import { setErrorDetail } from '../../support/log-text.js';
import { wrapMethod } from '../../support/wrap-method.js';
import { clientOf, destroyConnection, type PgClient, type PgResult } from './pg-client.js';
import { TransactionObserver } from './transaction-observer.js';

const READ_ONLY_TRANSACTION = '25006';
/** Raised by the WAL functions on a standby. */
const NOT_IN_PREREQUISITE_STATE = '55000';
/** The settings with which PostgreSQL ends a transaction that takes too long, by SQLSTATE. */
const TIMEOUT_SETTINGS: ReadonlyMap<unknown, string> = new Map([
  ['25P03', 'idle_in_transaction_session_timeout'],
  ['25P04', 'transaction_timeout'],
]);

const states = new WeakMap<PgClient, ConnectionState>();
const guarded = new WeakSet<QueryRunner>();

/** What the protocol has revealed about a connection, including errors that application code swallowed. */
export class ConnectionState {
  isLost = false;
  isReadOnly = false;
  hasTimedOut = false;
  /** The timeout with which the server has ended the session. */
  exceededSetting: string | undefined;
  readonly observer: TransactionObserver;

  static of(client: PgClient): ConnectionState {
    return states.get(client) ?? new ConnectionState(client);
  }

  private constructor(private readonly client: PgClient) {
    states.set(client, this);
    client.on('error', () => {
      this.isLost = true;
    });
    this.observer = new TransactionObserver(client);
    client.connection?.prependListener('errorMessage', ({ code }: { code?: string }) => {
      if (code === READ_ONLY_TRANSACTION || code === NOT_IN_PREREQUISITE_STATE) this.isReadOnly = true;
      this.exceededSetting ??= TIMEOUT_SETTINGS.get(code);
      if (this.exceededSetting !== undefined) this.hasTimedOut = true;
    });
  }

  /** The transaction status of the protocol; undefined if it is unknown or a statement is in progress. */
  get knownStatus(): string | undefined {
    return this.client.readyForQuery === true
      ? (this.client.getTransactionStatus?.() ?? this.observer.status)
      : undefined;
  }

  /** True outside a transaction. Queries the server only if the status is unknown or a statement is in progress. */
  async isIdle(): Promise<boolean> {
    if (this.knownStatus !== undefined) return this.knownStatus === 'I';
    const { rows } = (await this.client.query('select 1 where now() = statement_timestamp()')) as PgResult;
    return rows.length === 1;
  }
}

/** Undefined for SQLite, and before the runner has connected. */
export function observerOf(runner: QueryRunner): TransactionObserver | undefined {
  const client = clientOf(runner);
  return client && ConnectionState.of(client).observer;
}

/** Makes `release()` close a connection that proved read-only, so that the pool reconnects after a failover. */
export function discardIfReadOnly(runner: QueryRunner, client: PgClient): void {
  if (guarded.has(runner)) return;
  guarded.add(runner);
  const state = ConnectionState.of(client);
  wrapMethod(runner, 'release', (release, self, args) =>
    state.isReadOnly
      ? destroyConnection(runner, new ConnectionError('the connection is read-only'))
      : release.apply(self, args),
  );
}

/** True if the runner's connection broke. Also valid after the runner was released. */
export function hasLostConnection(runner: QueryRunner | undefined): boolean {
  const client = runner && clientOf(runner);
  return client !== undefined && states.get(client)?.isLost === true;
}

/** If a timeout of the server has ended the runner's session, adds it to the text of `error`, which rarely names it. */
export function noteServerTimeout(runner: QueryRunner, error: unknown): void {
  const client = clientOf(runner);
  const setting = client && states.get(client)?.exceededSetting;
  // Also without a timeout, because an application may throw the same object again.
  setErrorDetail(error, setting && `PostgreSQL ended the transaction, because it exceeded ${setting}`);
}

/** Like hasLostConnection, but false if the server ended a transaction for taking too long, which a retry may do again. */
export function isLostToOutage(runner: QueryRunner | undefined): boolean {
  const client = runner && clientOf(runner);
  return client !== undefined && hasLostConnection(runner) && !ConnectionState.of(client).hasTimedOut;
}
