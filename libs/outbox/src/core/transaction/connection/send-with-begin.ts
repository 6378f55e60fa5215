import type { Socket } from 'node:net';
import type { DataSource, QueryRunner } from 'typeorm';
import { UnexpectedStateError } from '../../support/errors.js';
import { startWatchdog } from './connection-watchdog.js';
import { withDefaultParsers } from './default-types.js';
import {
  bytesSentOn,
  clientOf,
  type PgClient,
  type PgQuery,
  type PgQueryClass,
  type PgQueryConfig,
  type PgResult,
  queryClassOf,
  withMethods,
} from './pg-client.js';
import { PreparedSession } from './transaction-client.js';

/** As TypeORM spells it. */
const BEGIN = 'START TRANSACTION';

/** The `query` methods that `hasOriginalQuery` has recognized. */
const originalQueries = new WeakSet<PgClient['query']>();
/** The DataSources on which a statement has overtaken a BEGIN that was held back. */
const overtaken = new WeakSet<DataSource>();

interface Session {
  readonly runner: QueryRunner;
  readonly client: PgClient;
  readonly Query: PgQueryClass;
}

/** Messages of the extended query protocol, as a node-postgres connection sends them. */
const MESSAGES = ['parse', 'bind', 'execute', 'flush'] as const;
type Protocol = Record<(typeof MESSAGES)[number], (message?: object) => void> & { readonly stream: Partial<Socket> };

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
 * level or a tenant that a wrapper sets, BEGIN goes ahead of it alone. So `first` never overtakes a statement. If a
 * statement has reached the server in another way meanwhile, the transaction starts again without this shortcut.
 */
export async function sendBegin(runner: QueryRunner, start: () => Promise<void>, first: FirstStatement): Promise<void> {
  const dataSource: DataSource = runner.manager.dataSource ?? runner.manager.connection;
  const session = sessionFor(dataSource, runner, first);
  if (session === undefined) return start();
  const { client } = session;
  const query = client.query.bind(client);
  let state: 'held' | 'passed' | undefined;
  let isOvertaken = false;
  let begun: Promise<unknown> | undefined;
  let bytesWhenHeld: number | undefined;
  const restore = replaceQuery(client, (...args) => {
    if (stopHolding()) {
      begun = Promise.resolve(query(BEGIN));
      begun.catch(() => undefined); // awaited below, unless `start` fails too
    }
    const isPlainBegin = args[0] === BEGIN && args.every((argument) => typeof argument !== 'function');
    state = state === undefined && isPlainBegin ? 'held' : 'passed';
    if (state === 'passed') return query(...args);
    bytesWhenHeld = bytesSentOn(client);
    return Promise.resolve({ command: 'START', rowCount: null, rows: [] });
  });
  /** @returns true if BEGIN has yet to be sent. */
  function stopHolding(): boolean {
    if (state !== 'held') return false;
    state = 'passed';
    isOvertaken = bytesSentOn(client) !== bytesWhenHeld;
    return true;
  }
  let isUnsent: boolean;
  try {
    await start();
  } finally {
    restore();
    isUnsent = stopHolding();
    state = 'passed'; // a wrapper may have kept the replacement
  }
  try {
    if (!isUnsent) await begun;
    else if (isOvertaken || !hasOriginalQuery(client)) await query(BEGIN);
    else await beginAndRun(session, first);
  } catch (error) {
    // TypeORM has not seen this failure. node-postgres rejects only with errors.
    dataSource.logger.logQueryError(error as Error, BEGIN, undefined, runner);
    throw error;
  }
  if (!isOvertaken) return;
  overtaken.add(dataSource);
  await runner.rollbackTransaction();
  await start();
}

/** Replaces `query` of one client. @returns a function that restores it, unless other code has wrapped it meanwhile. */
function replaceQuery(client: PgClient, replacement: PgClient['query']): () => void {
  const original = Object.getOwnPropertyDescriptor(client, 'query');
  client.query = replacement;
  return () => {
    if (client.query !== replacement) return;
    // `query` is a method of the prototype, unless instrumentation has put its own on this client.
    if (original === undefined) delete (client as Partial<PgClient>).query;
    else Object.defineProperty(client, 'query', original);
  };
}

/** Undefined if BEGIN must be sent alone. */
function sessionFor(dataSource: DataSource, runner: QueryRunner, { name }: FirstStatement): Session | undefined {
  const client = clientOf(runner);
  const Query = queryClassOf(dataSource);
  if (client?.connection === undefined || Query === undefined || name === undefined) return undefined;
  const session = { runner, client, Query };
  const isPossible =
    !overtaken.has(dataSource) &&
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
    'handleCommandComplete' in Query.prototype &&
    MESSAGES.every((message) => message in Object(client.connection)) &&
    bytesSentOn(client) !== undefined &&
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
        else if (first.result === result) resolve(response);
        else reject(new UnexpectedStateError('pg did not report BEGIN. Install the last version of pg that worked.'));
      });
      client.query(withMethods(query, { submit, handleCommandComplete }));
    });
    result.catch(onBeginFailed);

    /** There is one Sync, so PostgreSQL skips the statement if BEGIN fails. It can never commit on its own. */
    function submit(this: PgQuery, connection: Protocol): unknown {
      connection.stream.cork?.();
      try {
        connection.parse({ text: BEGIN });
        connection.bind();
        connection.execute();
        connection.flush();
        return Query.prototype.submit.call(this, connection);
      } finally {
        connection.stream.uncork?.();
      }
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
