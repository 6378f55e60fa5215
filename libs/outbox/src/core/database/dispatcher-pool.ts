import type { Writable } from 'node:stream';
import type { DataSource } from 'typeorm';
import { detectPooler, type PostgresConnection } from '../support/detect-pooler.js';
import { ConfigurationError } from '../support/errors.js';
import { destroyedError, onDestroy } from '../support/on-destroy.js';
import { copyPoolOptions } from '../support/pool-options.js';
import { DEFAULT_TYPES } from '../transaction/connection/default-types.js';
import { otherDriverError } from '../transaction/connection/other-drivers.js';
import { poolOf } from '../transaction/connection/pg-client.js';
import { type FieldsAndRows, isNativeClient, parseTextRows } from './pg-native.js';
import type { SqlClient, SqlRow, SqlSteps, Step, StepResult, TextRow } from './sql.js';

/** The part of a node-postgres client that is used here. */
export interface StepClient {
  /** True where statements are sent without waiting for the previous result (node-postgres 8.23). */
  readonly pipeline?: boolean;
  readonly connection?: { readonly stream?: Partial<Writable> };
  query(config: string | StepQuery): Promise<DriverResult>;
}

export interface StepQuery {
  /** If set, the query runs as a prepared statement. */
  readonly name: string | undefined;
  readonly text: string;
  readonly values: unknown[];
  readonly rowMode: 'array';
  readonly types: { getTypeParser(): (text: string) => string };
}

export interface DriverResult {
  readonly rows: readonly unknown[];
  readonly rowCount: number | null;
}

/** The server ends an idle transaction after this time. A client can stall before COMMIT, even in a pipeline. */
const LONGEST_IDLE_MS = 10_000;

/** No statement of the dispatcher takes longer than this unless something is wrong; the server then cancels it. */
const STATEMENT_TIMEOUT_MS = 30_000;

/** Planner features to disable. A large backlog would trigger JIT, which takes seconds to compile a claim. */
const PLANNER_OFF = ['enable_seqscan', 'enable_bitmapscan', 'enable_hashjoin', 'enable_mergejoin', 'jit'];
const LOCAL_SETTINGS = PLANNER_OFF.map((name) => `; set local ${name} = off`).join('');

const asText = (text: string): string => text;
export const AS_TEXT = { getTypeParser: () => asText };

/**
 * Runs the steps on one connection. Several steps share a transaction, and are pipelined if the client supports it.
 * @param isPrepared false if the session can change between transactions, as behind a pooler. Even a single step then
 * runs in a transaction, which applies the planner settings.
 * @param leaseMs limits the transaction's idle time, because its locks must not outlive a lease.
 * @throws the error of the first step that failed; then the connection must not be used any more.
 */
export async function runSteps(
  client: StepClient,
  steps: readonly Step[],
  { isPrepared, leaseMs }: { readonly isPrepared: boolean; readonly leaseMs?: number },
): Promise<readonly StepResult[]> {
  const queries = steps.map(({ statement, values }): StepQuery => {
    const name = isPrepared ? statement.name : undefined;
    return { name, text: statement.text, values: [...values], rowMode: 'array', types: AS_TEXT };
  });
  const sends = queries.map((query) => () => client.query(query));
  const results =
    isPrepared && sends.length === 1
      ? await sendInSequence(sends)
      : await inBoundedTransaction(client, sends, { leaseMs, settings: isPrepared ? '' : LOCAL_SETTINGS });
  return results.map(({ rows, rowCount }) => ({
    rows: rows as readonly TextRow[], // follows from `rowMode` and `types` above
    count: rowCount ?? 0,
  }));
}

/**
 * Runs statements in one transaction that carries its own time limits, so it needs and leaves nothing in the session.
 *
 * @param sends each sends one statement on `client`.
 * @param settings further `set local` commands, each preceded by a semicolon.
 */
async function inBoundedTransaction<Result>(
  client: StepClient,
  sends: readonly (() => Promise<Result>)[],
  { leaseMs = LONGEST_IDLE_MS, settings = '' }: { readonly leaseMs?: number; readonly settings?: string },
): Promise<readonly Result[]> {
  const begin = `begin isolation level read committed; set local statement_timeout = ${STATEMENT_TIMEOUT_MS};
set local idle_in_transaction_session_timeout = ${Math.min(leaseMs, LONGEST_IDLE_MS)}${settings}`;
  if (client.pipeline !== true) {
    await client.query(begin);
    const results = await sendInSequence(sends);
    await client.query('commit');
    return results;
  }
  // One write to the socket costs as much as each of them would.
  const stream = client.connection?.stream;
  stream?.cork?.();
  let results: Promise<Result>[];
  let all: Promise<unknown>[];
  try {
    const begun = client.query(begin);
    results = sends.map((send) => send());
    all = [begun, ...results, client.query('commit')];
  } finally {
    stream?.uncork?.();
  }
  await allOf(all);
  return Promise.all(results);
}

async function sendInSequence<Result>(sends: readonly (() => Promise<Result>)[]): Promise<readonly Result[]> {
  const results: Result[] = [];
  for (const send of sends) results.push(await send());
  return results;
}

/** Waits for every query before it throws the first error, because all of them have been sent. */
async function allOf(results: readonly Promise<unknown>[]): Promise<void> {
  for (const result of await Promise.allSettled(results)) {
    if (result.status === 'rejected') throw result.reason;
  }
}

/** The parts of node-postgres that are used here. */
interface PooledClient extends PostgresConnection, StepClient {
  query(
    config: string | StepQuery | { text: string; values: unknown[]; types: object },
  ): Promise<DriverResult & FieldsAndRows>;
  release(destroy?: boolean): void;
  end(): Promise<void>;
  on(event: 'error', listener: () => void): unknown;
}

interface PgPool {
  readonly options: PgPoolOptions;
  readonly Client: new () => object;
  readonly idleCount: number;
  connect(): Promise<PooledClient>;
  on(event: 'error', listener: (error: Error) => void): unknown;
  on(event: 'connect', listener: (client: PooledClient) => void): unknown;
  end(): Promise<void>;
}

interface PgPoolOptions {
  readonly application_name?: string;
  readonly onConnect?: (client: PooledClient) => unknown;
  readonly [option: string]: unknown;
}

interface DispatcherPoolOptions {
  readonly size: number;
  /** The shortest lease of any destination. */
  readonly leaseMs?: number;
  /** Whether direct connections to PostgreSQL use prepared statements and session settings. */
  readonly preparesStatements: boolean;
  /** Whether statements are sent without waiting for the previous result, where the client can; default true. */
  readonly pipelines?: boolean;
  /** Called when an idle connection is lost; without a listener the process would end. */
  readonly onIdleError: (error: Error) => void;
}

/**
 * Forces index scans, with one plan per connection. The queue's size changes too fast for its statistics to be useful.
 * The claim relies on the snapshot that READ COMMITTED takes for each statement.
 */
export const SESSION_SETTINGS = `set plan_cache_mode = force_generic_plan; ${PLANNER_OFF.map((name) => `set ${name} = off;`).join(' ')}
set default_transaction_isolation = 'read committed'`;

/**
 * A backend that received only a part of a statement holds locks without being idle. Keepalives end it if the peer is
 * gone; `transaction_timeout` (PostgreSQL 17) also ends it if the peer is only frozen.
 */
const SESSION_DEADLINES = `set statement_timeout = ${STATEMENT_TIMEOUT_MS};
set tcp_keepalives_idle = 5; set tcp_keepalives_interval = 2; set tcp_keepalives_count = 5;
set tcp_user_timeout = ${STATEMENT_TIMEOUT_MS};
select set_config('transaction_timeout', '${STATEMENT_TIMEOUT_MS + 5000}', false) where current_setting('transaction_timeout', true) = '0'`;

/** Below the default `deadlock_timeout`, so that in a deadlock the dispatcher's transaction fails first. */
export const SHORT_LOCK_TIMEOUT_MS = 500;

const BEGIN_SHORT_TRANSACTION = `begin isolation level read committed; set local lock_timeout = ${SHORT_LOCK_TIMEOUT_MS};
set local statement_timeout = ${STATEMENT_TIMEOUT_MS}; set local idle_in_transaction_session_timeout = 10000`;

/**
 * A small separate pool, so that the application and the dispatcher cannot starve each other of connections. Built from
 * the options that TypeORM gave to its own pool, with its own pg.
 *
 * It adds no startup parameter, because poolers reject them. A direct connection gets its settings once, for the
 * session. On any other connection each transaction sets them locally, so that no other client inherits them.
 */
export class DispatcherPool implements SqlClient, SqlSteps {
  private readonly pool: PgPool;
  private readonly isNative: boolean;
  /** The connections without a pooler. Only they keep prepared statements and session settings. */
  private readonly direct = new WeakSet<PooledClient>();
  private readonly unregister: () => void;

  constructor(
    private readonly dataSource: DataSource,
    private readonly options: DispatcherPoolOptions,
  ) {
    const { size, preparesStatements, pipelines = true, onIdleError } = options;
    const master = (dataSource.driver as { master?: PgPool }).master;
    if (master === undefined) {
      throw new ConfigurationError(
        'the DataSource of the outbox is not initialized or not PostgreSQL. Give it an initialized PostgreSQL DataSource.',
      );
    }
    if (master.options === undefined) throw otherDriverError(master);
    this.isNative = isNativeClient(master.Client);
    const source = master.options;
    const Pool = master.constructor as new (options: PgPoolOptions) => PgPool;
    this.pool = new Pool({
      ...copyPoolOptions(source),
      max: size,
      min: 0,
      application_name: `${source.application_name ?? 'app'}:outbox`,
      query_timeout: STATEMENT_TIMEOUT_MS + 5000,
      connectionTimeoutMillis: STATEMENT_TIMEOUT_MS,
      // In a pipeline, libpq rejects a query with several commands.
      pipeline: pipelines && !this.isNative,
      ...(this.isNative && { types: AS_TEXT }),
      keepAlive: true,
      // Older versions of pg-pool ignore this hook, which only makes the statements slower.
      onConnect: async (client) => {
        await source.onConnect?.(client);
        // With pg-native a pooler cannot be detected, and session settings would reach its other clients.
        if (preparesStatements && !this.isNative) await this.configureSession(client);
      },
    });
    this.pool.on('error', onIdleError);
    // The pool removes its listener before `connect()` resolves, and an error without a listener ends the process.
    // The connection's statements report the failure.
    this.pool.on('connect', (client) => client.on('error', () => undefined));
    this.unregister = onDestroy(dataSource, () => this.closeIdle());
  }

  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }> {
    return this.withClient(async (client) => {
      const send = (): Promise<FieldsAndRows> => this.queryOn(client, text, values);
      if (this.direct.has(client)) return send();
      const results = await inBoundedTransaction(client, [send], { leaseMs: this.options.leaseMs });
      return { rows: results.flatMap(({ rows }) => rows) };
    });
  }

  async execute(steps: readonly Step[]): Promise<readonly StepResult[]> {
    if (steps.length === 0) return [];
    return this.withClient((client) =>
      runSteps(client, steps, { isPrepared: this.direct.has(client), leaseMs: this.options.leaseMs }),
    );
  }

  /**
   * A separate pool, for transactions that wait for a lock and must not take a connection from the claims. The caller
   * closes it. It does not pipeline, because such a client cannot be closed during a statement.
   */
  forLockWaits(size: number): DispatcherPool {
    return new DispatcherPool(this.dataSource, { ...this.options, size, pipelines: false });
  }

  /**
   * A short transaction whose statements depend on each other's results. It is rolled back if `work` rejects.
   *
   * @param signal closes the connection, which fails the statement in progress.
   */
  transaction<T>(work: (client: SqlClient) => Promise<T>, signal?: AbortSignal): Promise<T> {
    return this.withClient(async (client) => {
      await client.query(BEGIN_SHORT_TRANSACTION + (this.direct.has(client) ? '' : LOCAL_SETTINGS));
      const result = await work({
        query: (text, values) => this.queryOn(client, text, values),
      });
      await client.query('commit');
      return result;
    }, signal);
  }

  private queryOn(client: PooledClient, text: string, values: readonly unknown[]): Promise<FieldsAndRows> {
    if (!this.isNative) return client.query({ text, values: [...values], types: DEFAULT_TYPES });
    return client.query({ text, values: [...values], types: AS_TEXT }).then(parseTextRows);
  }

  private async withClient<T>(work: (client: PooledClient) => Promise<T>, signal?: AbortSignal): Promise<T> {
    if (this.isDestroyed) throw destroyedError();
    const client = await this.pool.connect();
    const close = (): void => void client.end();
    signal?.addEventListener('abort', close);
    let hasFailed = true;
    try {
      signal?.throwIfAborted();
      const results = await work(client);
      hasFailed = false;
      return results;
    } finally {
      signal?.removeEventListener('abort', close);
      // After a failure the state of the connection is unknown, so it is discarded.
      client.release(hasFailed || this.isDestroyed);
    }
  }

  close(): Promise<void> {
    this.unregister();
    return this.pool.end();
  }

  private get isDestroyed(): boolean {
    return poolOf(this.dataSource) === undefined;
  }

  /** Closes idle connections without ending the pool, because the DataSource can be initialized again. */
  private async closeIdle(): Promise<void> {
    while (this.pool.idleCount > 0) (await this.pool.connect()).release(true);
  }

  private async configureSession(client: PooledClient): Promise<void> {
    if (await detectPooler(client)) return;
    await client.query(`${SESSION_SETTINGS}; ${SESSION_DEADLINES}`);
    this.direct.add(client);
  }
}
