import type { DataSource, QueryRunner } from 'typeorm';
import { whenSettled } from '../../support/timing.js';
import { asNotStored, swallowedError } from '../transaction-errors.js';
import { commandsIn } from '../typeorm/transaction-commands.js';
import { startWatchdog, withWatchdog } from './connection-watchdog.js';
import { withDefaultParsers } from './default-types.js';
import {
  clientOf,
  type PgClient,
  type PgQuery,
  type PgQueryClass,
  type PgQueryConfig,
  type PgResult,
  replaceQuery,
  withMethods,
} from './pg-client.js';
import { hasPgTransactionalTests } from './test-wrappers.js';

export interface Session {
  readonly runner: QueryRunner;
  readonly client: PgClient;
  readonly Query: PgQueryClass;
}

/** A statement that stores events and is sent in the same round trip as COMMIT. */
export interface LastStatement {
  readonly session: Session;
  readonly statement: PgQueryConfig;
  readonly onResult: (result: PgResult) => void;
}

/** Messages of the extended query protocol, as a node-postgres connection sends them. */
export type Protocol = Record<'parse' | 'bind' | 'execute' | 'flush' | 'sync', (message?: object) => void>;

/**
 * Lets TypeORM send COMMIT, with `last` in front of it. After a failed statement PostgreSQL responds to COMMIT with
 * ROLLBACK. TypeORM does not pass that on, so the response is read at the client.
 *
 * @throws TransactionNotCommittedError if PostgreSQL rolled back.
 */
export async function sendCommit<T>(runner: QueryRunner, send: () => Promise<T>, last?: LastStatement): Promise<T> {
  const client = runner.isReleased ? undefined : clientOf(runner);
  if (client === undefined) return send();
  const query = client.query.bind(client);
  let response: unknown;
  const restore = replaceQuery(client, (...args) => {
    const [sql] = args;
    if (typeof sql !== 'string' || !commandsIn(sql).some(({ kind }) => kind === 'commit')) return query(...args);
    response = last === undefined ? query(...args) : commitAfter(last, args, query);
    return response;
  });
  try {
    const result = await send();
    if (wasRolledBack(await response)) throw swallowedError();
    return result;
  } finally {
    restore();
  }
}

/** Whether two commands can be sent as one query now. @param status the transaction status that the first needs. */
export function canShareRoundTrip({ client, Query }: Session, status: 'I' | 'T'): boolean {
  return (
    '_getRows' in Query.prototype &&
    'prepare' in Query.prototype &&
    !client.pipeline &&
    client.readyForQuery === true &&
    client.getTransactionStatus?.() === status &&
    // This timeout abandons a statement without canceling it, and the command behind it would still run.
    !client.connectionParameters?.query_timeout
  );
}

export function canSendWithCommit(session: Session): boolean {
  const { manager } = session.runner;
  const dataSource: DataSource = manager.dataSource ?? manager.connection;
  return (
    canShareRoundTrip(session, 'T') &&
    // That package must see COMMIT, or the transaction of the test would commit.
    !hasPgTransactionalTests(dataSource) &&
    // `beforeTransactionCommit` would run before the insert, even if PostgreSQL then rejects the events.
    dataSource.subscribers.every((subscriber) => subscriber.beforeTransactionCommit === undefined)
  );
}

/** A text of several statements has one result for each. */
function wasRolledBack(response: unknown): boolean {
  const result: unknown = Array.isArray(response) ? response.at(-1) : response;
  return typeof result === 'object' && result !== null && 'command' in result && result.command === 'ROLLBACK';
}

async function commitAfter(last: LastStatement, commit: unknown[], query: PgClient['query']): Promise<unknown> {
  const { session, onResult } = last;
  const config = withDefaultParsers(last.statement);
  if (commit[0] === 'COMMIT') {
    const [result, committed] = await runAndCommit(session, config, query);
    onResult(result);
    return committed;
  }
  // Instrumentation has changed the text of COMMIT, so send the statement and that text separately.
  const stored = withWatchdog(session.runner, async () => (await query(config)) as PgResult);
  onResult(await stored.catch((error: unknown) => Promise.reject(asNotStored(error, session.runner, config.text))));
  return query(...commit);
}

function runAndCommit(
  { runner, Query }: Session,
  config: PgQueryConfig,
  send: (query: PgQuery) => void,
): Promise<[statement: PgResult, commit: PgResult]> {
  // The lock limit applies to the statement. COMMIT may wait for the application's deferred constraints.
  const watchdog = startWatchdog(runner);
  let isCommitting = false;
  function handleCommandComplete(this: PgQuery, message: unknown, connection: unknown): void {
    isCommitting = true;
    watchdog?.stop();
    Query.prototype.handleCommandComplete.call(this, message, connection);
  }
  const responded = new Promise<[PgResult, PgResult]>((resolve, reject) => {
    const query = new Query(config, undefined, (error, results) => {
      if (!error) return resolve(results as unknown as [PgResult, PgResult]); // node-postgres returns one per command
      // Only an error from the server proves that COMMIT did not run.
      reject(!isCommitting && 'severity' in error ? asNotStored(error, runner, config.text) : error);
    });
    send(withMethods(query, { _getRows: executeAndCommit, handleCommandComplete }));
  });
  return whenSettled(responded, () => watchdog?.stop());
}

/** Replaces the query's Execute and Sync. After an error PostgreSQL skips every message up to Sync, including COMMIT. */
function executeAndCommit(connection: Protocol): void {
  connection.execute();
  connection.flush();
  connection.parse({ text: 'COMMIT' });
  connection.bind();
  connection.execute();
  connection.sync();
}
