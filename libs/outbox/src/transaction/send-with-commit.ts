import type { DataSource, QueryRunner } from 'typeorm';
import { holdUntilCommit } from './client-gate.js';
import { withWatchdog } from './connection-watchdog.js';
import { DEFAULT_TYPES } from './default-types.js';
import { JoinedTransaction } from './joined-transaction.js';
import { asNotStored } from './not-stored.js';
import type { PgClient, PgQuery, PgQueryClass, PgQueryConfig, PgResult } from './pg-client.js';

interface Session {
  readonly runner: QueryRunner;
  readonly client: PgClient;
  readonly Query: PgQueryClass;
}

/** Messages of the extended query protocol, as a node-postgres connection sends them. */
type Protocol = Record<'parse' | 'bind' | 'execute' | 'flush' | 'sync', (message?: object) => void>;

/** See TransactionTicket. Unless this returns false, the transaction cannot commit without the statement. */
export function sendWithCommit(
  session: Session,
  statement: PgQueryConfig,
  onResult: (result: PgResult) => void,
): boolean {
  if (!canPostpone(session)) return false;
  JoinedTransaction.noteStatement(session.runner);
  const config = { ...statement, types: DEFAULT_TYPES };
  return holdUntilCommit(session.client, {
    async sendWithCommit(send) {
      const [result, commit] = await runAndCommit(session, config, send);
      onResult(result);
      return commit;
    },
    // An error aborts the transaction, so the next statement reports it.
    sendAlone: (send) => send(new session.Query(config, undefined, (error, result) => error ?? onResult(result))),
  });
}

function canPostpone({ runner, client, Query }: Session): boolean {
  const { subscribers }: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  return (
    '_getRows' in Query.prototype &&
    client.readyForQuery === true &&
    client.getTransactionStatus?.() === 'T' &&
    // This timeout abandons a statement without canceling it, and the COMMIT behind it would still run.
    !client.connectionParameters?.query_timeout &&
    // The hook must not run for a transaction whose events are rejected.
    subscribers.every((subscriber) => subscriber.beforeTransactionCommit === undefined)
  );
}

function runAndCommit(
  { runner, Query }: Session,
  config: PgQueryConfig,
  send: (query: PgQuery) => void,
): Promise<[statement: PgResult, commit: PgResult]> {
  return new Promise((resolve, reject) => {
    let isCommitting = false;
    // The lock limit applies to the statement. COMMIT may wait for the application's deferred constraints.
    const run = (onStatementEnd: () => void): void => {
      const query = new Query(config, undefined, (error, results) => {
        onStatementEnd();
        if (!error)
          resolve(results as unknown as [PgResult, PgResult]); // node-postgres returns one per command
        // Only an error from the server proves that COMMIT did not run.
        else reject(!isCommitting && 'severity' in error ? asNotStored(error) : error);
      });
      const handleCommandComplete = (message: unknown, connection: unknown): void => {
        isCommitting = true;
        onStatementEnd();
        Query.prototype.handleCommandComplete.call(query, message, connection);
      };
      send(Object.assign(query, { _getRows: executeAndCommit, handleCommandComplete }));
    };
    withWatchdog(runner, () => new Promise<void>(run)).catch(reject);
  });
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
