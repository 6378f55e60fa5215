import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { DataSource, EntityManager, QueryRunner } from 'typeorm';
import { OutboxError } from '../../support/errors.js';
import { copyPoolOptions } from '../../support/pool-options.js';

/**
 * The members of a node-postgres client that the library uses. `connection` and its events are not documented, hence
 * the checks below.
 */
export interface PgClient {
  query(...args: unknown[]): unknown;
  on(event: 'error', listener: () => void): unknown;
  readonly connection?: EventEmitter & {
    readonly stream?: Socket;
    /** The texts of the prepared statements, by name. */
    readonly parsedStatements?: Readonly<Record<string, string>>;
    startup?(): void;
    cancel?(processID: unknown, secretKey: unknown): void;
  };
  /** False while a statement is in progress. */
  readonly readyForQuery?: boolean;
  readonly pipeline?: boolean;
  readonly connectionParameters?: { readonly query_timeout?: number | false };
  /** The backend process id that the handshake reported. */
  readonly processID?: number | null;
  readonly secretKey?: unknown;
  getTransactionStatus?(): string | null;
}

export interface PgResult {
  readonly rows: readonly Record<string, unknown>[];
}

export interface PgQueryConfig {
  readonly text: string;
  /**
   * The name under which the statement may stay prepared on the connection, where that is safe (PreparedSession). It
   * must belong to this text alone, and the first row must then have `backend_pid`, the result of `pg_backend_pid()`.
   */
  readonly name?: string | undefined;
  readonly values: readonly unknown[];
}

type QueryCallback = (error: Error | null | undefined, result: PgResult) => void;

export interface PgQuery {
  readonly text?: string;
  /** Read by `submit()`. */
  name?: string | undefined;
  submit(connection: EventEmitter): Error | null | undefined;
  handleError(error: Error, connection: unknown): void;
}

export type PgQueryClass = new (config: PgQueryConfig, values: undefined, callback: QueryCallback) => PgQuery;

/** The node-postgres client on which an open transaction of this runner runs; undefined when there is none yet. */
export function clientOf(runner: QueryRunner): PgClient | undefined {
  // `connect()` would take a new connection on a released runner and is asynchronous, so this reads TypeORM's private
  // field.
  return (runner as unknown as { databaseConnection?: PgClient }).databaseConnection;
}

/** A proxy of a runner, or an object that is derived from it, has the same connection. */
export function isSameRunner(connected: QueryRunner, other: QueryRunner | undefined): boolean {
  const client = other && clientOf(other);
  const hasSameClient = client !== undefined && client === clientOf(connected);
  return connected === other || (hasSameClient && !connected.isReleased && !other?.isReleased);
}

/** The Query class of the copy of node-postgres that TypeORM loaded; undefined with pg-native. */
export function queryClassOf(dataSource: DataSource): PgQueryClass | undefined {
  const postgres = (dataSource.driver as { postgres?: { Query?: unknown } }).postgres;
  return typeof postgres?.Query === 'function' ? (postgres.Query as PgQueryClass) : undefined;
}

/**
 * Replaces methods of one query. All its other methods become own properties too, because instrumentation can pass
 * `{ ...query }` on to node-postgres. A replacement must therefore use `this`.
 */
export function withMethods(query: PgQuery, replacements: object): PgQuery {
  const { emit, listeners } = EventEmitter.prototype;
  for (const name of Object.getOwnPropertyNames(Object.getPrototypeOf(query))) {
    Reflect.set(query, name, Reflect.get(query, name));
  }
  return Object.assign(query, { emit, listeners }, replacements);
}

/** Closes the connection instead of returning it to the pool: its transaction is in an unknown state. */
export async function destroyConnection(runner: QueryRunner, reason: Error): Promise<void> {
  const destroyable = runner as unknown as { releasePostgresConnection?(error: Error): Promise<void> };
  if (destroyable.releasePostgresConnection) await destroyable.releasePostgresConnection(reason);
  // SQLite's only runner is reused, so reset it. Its ROLLBACK fails when SQLite has already rolled back.
  else Object.assign(runner, { isTransactionActive: false, transactionDepth: 0 });
}

/** Number of open transaction levels, which TypeORM keeps in a protected field. */
export function depthOf(runner: QueryRunner): number {
  return (runner as unknown as { transactionDepth?: number }).transactionDepth ?? 0;
}

export function setDepth(runner: QueryRunner, transactionDepth: number): void {
  Object.assign(runner, { transactionDepth });
}

/** The property is `dataSource` in TypeORM 1, and `connection` in 0.3. */
export function dataSourceOf(manager: EntityManager): DataSource | undefined {
  const either = manager as { dataSource?: DataSource; connection?: DataSource };
  return either.dataSource ?? either.connection;
}

export interface PgPool extends EventEmitter {
  readonly options: Readonly<Record<string, unknown>>;
  readonly totalCount: number;
  readonly idleCount: number;
  readonly waitingCount: number;
  readonly ending?: boolean;
}

/** The pool of the primary server; undefined for other databases and before initialization. */
export function poolOf(dataSource: DataSource): PgPool | undefined {
  return (dataSource.driver as { master?: PgPool }).master;
}

export interface SeparateClient extends PgClient {
  connect(): Promise<unknown>;
  end(): Promise<void>;
}

/** A client outside the pool, with the class and options of one inside. It is not connected yet. */
export function clientBeside(pool: PgPool, pooled: PgClient, timeoutMs: number, options: object = {}): SeparateClient {
  const Client = pooled.constructor as new (options: object) => SeparateClient; // the class that the pool uses
  const timeouts = { connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  const client = new Client({ ...copyPoolOptions(pool.options), ...timeouts, ...options });
  client.on('error', () => undefined); // the pending call fails too
  return client;
}

export function bytesSentOn(client: PgClient): number | undefined {
  return client.connection?.stream?.bytesWritten;
}

/** Also true for a TypeORM error, which copies the fields of the driver's error. */
export function hasState(error: unknown, sqlState: string): boolean {
  return typeof error === 'object' && error !== null && 'code' in error && error.code === sqlState;
}

/** SQLSTATE of every statement that follows a failed one. */
export const IN_FAILED_TRANSACTION = '25P02';

/** Unwraps an error of this library that TypeORM received from the client. Other errors are returned unchanged. */
export function libraryErrorBehind(error: unknown): unknown {
  const cause = typeof error === 'object' && error !== null && 'driverError' in error ? error.driverError : undefined;
  return cause instanceof OutboxError ? cause : error;
}
