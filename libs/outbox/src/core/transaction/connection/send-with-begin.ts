import type { DataSource, QueryRunner } from 'typeorm';
import { startWatchdog } from './connection-watchdog.js';
import { withDefaultParsers } from './default-types.js';
import {
  clientOf,
  type PgClient,
  type PgQuery,
  type PgQueryClass,
  type PgQueryConfig,
  type PgResult,
  queryClassOf,
  replaceQuery,
  withMethods,
} from './pg-client.js';
import { PreparedSession } from './transaction-client.js';

/** As TypeORM spells it. */
const BEGIN = 'START TRANSACTION';

/** The `query` methods that `hasOriginalQuery` has recognized. */
const originalQueries = new WeakSet<PgClient['query']>();

interface Session {
  readonly runner: QueryRunner;
  readonly client: PgClient;
  readonly Query: PgQueryClass;
}

/** Messages of the extended query protocol, as a node-postgres connection sends them. */
type Protocol = Record<'parse' | 'bind' | 'execute' | 'flush', (message?: object) => void>;

/** A statement that may be sent in the same round trip as BEGIN. */
export interface FirstStatement {
  /** The name of the prepared statement. */
  readonly name: string | undefined;
  /** Called when the statement is sent. For `lockLimitMs`, see startWatchdog. */
  build(): { readonly statement: PgQueryConfig; readonly lockLimitMs: number };
  /** Set if the statement was sent and BEGIN has succeeded. Otherwise the caller must send the statement itself. */
  result?: Promise<PgResult>;
}

/**
 * Lets TypeORM start a transaction, with `first` behind its BEGIN where possible. Resolves when PostgreSQL has confirmed
 * BEGIN, so the caller waits for `first` like for any other statement.
 *
 * BEGIN is held back at the client until `start` has ended. If another statement comes before that, such as an isolation
 * level or a tenant that a wrapper sets, BEGIN goes ahead of it alone. So `first` never overtakes a statement.
 */
export async function sendBegin(runner: QueryRunner, start: () => Promise<void>, first: FirstStatement): Promise<void> {
  const dataSource: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  const session = sessionFor(dataSource, runner, first);
  if (session === undefined) return start();
  const { client } = session;
  const query = client.query.bind(client);
  let state: 'held' | 'passed' | undefined;
  let begun: Promise<unknown> | undefined;
  const restore = replaceQuery(client, (...args) => {
    if (state === 'held') {
      begun = Promise.resolve(query(BEGIN));
      begun.catch(() => undefined); // awaited below, unless `start` fails too
    }
    state = state === undefined && args[0] === BEGIN ? 'held' : 'passed';
    return state === 'held' ? Promise.resolve({ command: 'START', rowCount: null, rows: [] }) : query(...args);
  });
  try {
    await start();
  } finally {
    restore();
  }
  try {
    await (state === 'held' ? beginAndRun(session, first) : begun);
  } catch (error) {
    // TypeORM has not seen this failure. node-postgres rejects only with errors.
    dataSource.logger.logQueryError(error as Error, BEGIN, undefined, runner);
    throw error;
  }
}

/** Undefined if BEGIN must be sent alone. */
function sessionFor(dataSource: DataSource, runner: QueryRunner, { name }: FirstStatement): Session | undefined {
  const client = clientOf(runner);
  const Query = queryClassOf(dataSource);
  if (client?.connection === undefined || Query === undefined || name === undefined) return undefined;
  const session = { runner, client, Query };
  const isPossible =
    canShareRoundTrip(session) &&
    PreparedSession.of(client, client.connection).keepsStatements &&
    // Otherwise node-postgres would regard the statement as prepared as soon as BEGIN is parsed.
    client.connection.parsedStatements?.[name] !== undefined &&
    hasOriginalQuery(client) &&
    // These would be told of a BEGIN that has not run yet.
    dataSource.subscribers.every((one) => one.afterTransactionStart === undefined && one.afterQuery === undefined);
  return isPossible ? session : undefined;
}

/** Whether BEGIN and a statement can be sent as one query now. */
function canShareRoundTrip({ client, Query }: Session): boolean {
  return (
    'prepare' in Query.prototype &&
    !client.pipeline &&
    client.readyForQuery === true &&
    client.getTransactionStatus?.() === 'I' &&
    // This timeout abandons a command without canceling it, and the statement behind it would still run.
    !client.connectionParameters?.query_timeout
  );
}

/**
 * False if `query` is wrapped, for example to trace BEGIN or to set a tenant after it. Wrappers have no common mark, so
 * the original is recognized by the private method that it calls.
 */
function hasOriginalQuery({ query }: PgClient): boolean {
  if (originalQueries.has(query)) return true;
  const isOriginal = Function.prototype.toString.call(query).includes('this._pulseQueryQueue()');
  if (isOriginal) originalQueries.add(query);
  return isOriginal;
}

/** Resolves with the response to BEGIN. */
function beginAndRun({ runner, client, Query }: Session, first: FirstStatement): Promise<void> {
  const { statement, lockLimitMs } = first.build();
  const watchdog = startWatchdog(runner, lockLimitMs);
  return new Promise((onBegun, onBeginFailed) => {
    const result = new Promise<PgResult>((resolve, reject) => {
      const query = new Query(withDefaultParsers(statement), undefined, (error, response) => {
        watchdog?.stop();
        if (error) reject(error);
        else resolve(response);
      });
      client.query(withMethods(query, { prepare, handleCommandComplete }));
    });
    result.catch(onBeginFailed);

    /** There is one Sync, so PostgreSQL skips the statement if BEGIN fails. It can never commit on its own. */
    function prepare(this: PgQuery, connection: Protocol): void {
      connection.parse({ text: BEGIN });
      connection.bind();
      connection.execute();
      connection.flush();
      Query.prototype.prepare.call(this, connection);
    }

    function handleCommandComplete(this: PgQuery, message: { readonly text: string }, connection: unknown): void {
      if (message.text === BEGIN) {
        first.result = result;
        onBegun();
      } else {
        Query.prototype.handleCommandComplete.call(this, message, connection);
      }
    }
  });
}
