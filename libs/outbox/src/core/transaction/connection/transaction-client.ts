import type { EventEmitter } from 'node:events';
import type { EntityManager } from 'typeorm';
import { NoActiveTransactionError, TransactionNotCommittedError } from '../../support/errors.js';
import { countAtomicWrite } from '../ambient-context.js';
import type { Scope } from '../scope/scope.js';
import type { TrackedTransaction } from '../tracked-transaction.js';
import { endedError, rolledBackError } from '../transaction-errors.js';
import { joinRunner, scopeOn } from '../typeorm/runner-hooks.js';
import { unsupportedTypeormError } from '../typeorm/typeorm-checks.js';
import { ConnectionState } from './connection-state.js';
import { withWatchdog } from './connection-watchdog.js';
import { DEFAULT_TYPES, withDefaultParsers } from './default-types.js';
import {
  clientOf,
  dataSourceOf,
  hasState,
  IN_FAILED_TRANSACTION,
  type PgClient,
  type PgQuery,
  type PgQueryConfig,
  type PgResult,
  queryClassOf,
  withMethods,
} from './pg-client.js';
import { hasPgTransactionalTests, pgTransactionalTestsError } from './test-wrappers.js';

/** Sends the library's own statements in one specific transaction, and never in a later one on the same connection. */
export interface TransactionClient {
  /** The same object for all clients of one transaction, if there can be several. */
  readonly transaction?: object;
  /**
   * Runs a statement in that transaction, or does nothing and fails: with TransactionEndedError when it is over, with
   * TransactionNotCommittedError when an earlier statement failed, so that it cannot commit any more.
   *
   * @param build gets the id that the statement has to compare with `pg_current_xact_id_if_assigned()`, doing nothing
   *   when they differ, or null where the statement needs no check of its own.
   */
  query(build: (transactionId: string | null) => PgQueryConfig): Promise<PgResult>;
}

/** The client for the transaction that is open on this manager. @throws NoActiveTransactionError when none is. */
export function transactionClientOf(manager: EntityManager, lockLimitMs?: number): TransactionClient {
  const runner = manager.queryRunner;
  const dataSource = dataSourceOf(manager);
  if (runner && scopeOn(runner)?.activeOrOutcome() === 'rolled-back') throw rolledBackError();
  if (dataSource === undefined || !runner?.isTransactionActive) {
    throw new NoActiveTransactionError('this manager has no transaction.');
  }
  return transactionClientFor(joinRunner(dataSource, runner), lockLimitMs);
}

/**
 * Creates a client for the scope's transaction, for work that the scope waits for. The client also checks at the
 * connection, because a transaction can end in ways that the scope does not see, such as a ROLLBACK that was already in
 * progress.
 *
 * @param lockLimitMs see withWatchdog.
 * @throws NoActiveTransactionError when no transaction is open on the runner.
 */
export function transactionClientFor(scope: Scope, lockLimitMs?: number): TransactionClient {
  const { transaction, currentSavepoint: savepoint } = scope;
  const { runner } = transaction;
  const client = runner.isReleased ? undefined : clientOf(runner);
  if (client === undefined && hasConnected(transaction)) {
    throw unsupportedTypeormError('its query runner has no "databaseConnection"');
  }
  if (client === undefined || !runner.isTransactionActive) {
    throw new NoActiveTransactionError(
      'no transaction is active on this query runner. Call startTransaction() and await it first.',
    );
  }
  const bound = bindBySubmit(transaction, client) ?? bindByTransactionId(client);
  return {
    query(build) {
      if (savepoint.undone !== undefined) return Promise.reject(rolledBackError());
      if (transaction.isRolledBackOnServer) return Promise.reject(endedError());
      countAtomicWrite();
      return transaction.sendWrite(savepoint, () => withWatchdog(runner, () => bound.query(build), lockLimitMs));
    },
  };
}

function hasConnected({ dataSource, runner }: TrackedTransaction): boolean {
  return Reflect.get(dataSource.driver, 'connectedQueryRunners')?.includes(runner) === true;
}

/**
 * Checks status and epoch in `submit()`, which node-postgres calls after the response to the previous query, when the
 * status is accurate. Undefined where the client cannot do it (pg-native, pipelining, old pg).
 */
function bindBySubmit(transaction: TrackedTransaction, client: PgClient): TransactionClient | undefined {
  const { dataSource } = transaction;
  const Query = queryClassOf(dataSource);
  if (Query === undefined || client.pipeline || !client.connection || !client.getTransactionStatus) return undefined;
  const { observer } = ConnectionState.of(client);
  const session = PreparedSession.of(client, client.connection);
  const boundEpoch = observer.epoch;

  function submitChecked(query: PgQuery, built: PgQueryConfig, connection: EventEmitter): Error | null | undefined {
    const status = client.getTransactionStatus?.();
    if (observer.epoch !== boundEpoch || status === 'I' || status === null) {
      return hasPgTransactionalTests(dataSource) ? pgTransactionalTestsError() : endedError();
    }
    if (status === 'E') return failedError();
    if (!session.keepsStatements) query.name = undefined;
    else if (query.text !== built.text) query.name &&= session.nameForChangedText(built.name, query.text);
    return Query?.prototype.submit.call(query, connection);
  }

  return {
    query: (build) =>
      new Promise((resolve, reject) => {
        const statement = withDefaultParsers(build(null));
        const query = new Query(statement, undefined, (error, result) => {
          if (error) return reject(error);
          if (statement.name !== undefined) session.learn(result.rows[0]?.backend_pid);
          resolve(result);
        });
        let isSubmitted = false;
        function submit(this: PgQuery, connection: EventEmitter): Error | null | undefined {
          isSubmitted = true;
          return submitChecked(this, statement, connection);
        }
        // A subclass per TransactionClient would give every query a new shape and deoptimize node-postgres.
        const returned = client.query(withMethods(query, { submit }));
        // A wrapper may fail before it passes the query on, or send only its text and values. The callback is not called then.
        Object(returned).then?.(
          (result?: PgResult) => Array.isArray(result?.rows) && resolve(result),
          async (error: unknown) => {
            // The query may still be in the client's queue. If so, it has ended before a later one.
            if (!isSubmitted) await sendTo(client, { text: 'select 1', values: [] }).catch(() => undefined);
            if (!isSubmitted) reject(error);
          },
        );
      }),
  };
}

/**
 * Needs nothing but SQL: reads the transaction's id at once, and the statement itself compares it with the current one.
 * It costs one extra round trip.
 */
function bindByTransactionId(client: PgClient): TransactionClient {
  const owner = sendTo(client, { text: 'select pg_current_xact_id()::text as id', values: [] });
  owner.catch(() => undefined); // query() reports it; this only keeps the rejection from being unhandled if no query follows
  return {
    query: async (build) => {
      try {
        const id = (await owner).rows[0]?.id;
        if (ConnectionState.of(client).knownStatus === 'I') throw endedError();
        return await sendTo(client, build(String(id)));
      } catch (error) {
        throw hasState(error, IN_FAILED_TRANSACTION) ? failedError() : error;
      }
    },
  };
}

async function sendTo(client: PgClient, statement: PgQueryConfig): Promise<PgResult> {
  return (await client.query({
    text: statement.text,
    values: [...statement.values],
    types: DEFAULT_TYPES,
  })) as PgResult;
}

function failedError(): TransactionNotCommittedError {
  return new TransactionNotCommittedError(
    'an earlier statement of this transaction failed, so PostgreSQL will roll it back and the event was not stored. Let the error propagate, and check work that was not awaited, such as an @OnEvent listener. To go on after an error, catch it around a nested transaction: await dataSource.transaction(…).catch(…). To skip a duplicate row, insert it with orIgnore().',
  );
}

/** The tags of the commands that drop prepared statements, which node-postgres does not notice. */
const FORGOTTEN = /^(DISCARD ALL|DEALLOCATE|DEALLOCATE ALL)$/;

const sessions = new WeakMap<PgClient, PreparedSession>();

/**
 * Decides whether a connection may use prepared statements, which save the planning time. Behind a pooler in
 * transaction mode, the next statement may reach a session that lacks the name, which would abort the caller's
 * transaction. So names are used only after an unnamed statement has returned the process id of the handshake. A pooler
 * reports a different id there.
 */
export class PreparedSession {
  private isDirect = false;
  private hasForgotten = false;

  static of(client: PgClient, connection: EventEmitter): PreparedSession {
    const known = sessions.get(client);
    if (known !== undefined) return known;
    const session = new PreparedSession(client);
    connection.prependListener('commandComplete', (message: { text?: string }) => {
      if (FORGOTTEN.test(message.text ?? '')) session.hasForgotten = true;
    });
    sessions.set(client, session);
    return session;
  }

  private constructor(private readonly client: PgClient) {}

  /** Accurate inside `submit()`. It stays false after a DISCARD ALL or DEALLOCATE, which may happen again. */
  get keepsStatements(): boolean {
    return this.isDirect && !this.hasForgotten;
  }

  /** A name belongs to one text. A wrapper may add another comment each time, so only its first text gets a name. */
  nameForChangedText(name: string | undefined, text: string | undefined): string | undefined {
    const texts = this.client.connection?.parsedStatements;
    const second = `${name}_changed`;
    return name !== undefined && texts !== undefined && (texts[second] ?? text) === text ? second : undefined;
  }

  /** @param backendPid of the process that has just run a statement of this client. */
  learn(backendPid: unknown): void {
    this.isDirect = typeof backendPid === 'number' && backendPid === this.client.processID;
  }
}
