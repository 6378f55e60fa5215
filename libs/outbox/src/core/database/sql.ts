import type { DataSource, DataSourceOptions } from 'typeorm';
import type { OutboxTableOptions } from '../config/module-options.js';
import { outsideTransaction } from '../transaction/ambient-context.js';
import { withDefaultTypes } from '../transaction/connection/default-types.js';
import { runOwnTransaction, withConnection } from '../transaction/owned-transaction.js';
import { TAKE_TURN_SQL } from './take-turn.sql.js';

/** Runs one statement on any connection, outside the application's transactions. */
export interface SqlClient {
  query(text: string, values: readonly unknown[]): Promise<{ readonly rows: readonly SqlRow[] }>;
}

export type SqlRow = Readonly<Record<string, unknown>>;

/** A frequently executed statement. It is prepared once per connection where possible. */
export interface Statement {
  /** Unique among the statements of a client; at most 63 bytes. */
  readonly name: string;
  readonly text: string;
}

/** One execution of a statement. */
export interface Step {
  readonly statement: Statement;
  readonly values: readonly unknown[];
}

/** Columns in the order of the statement, each as PostgreSQL writes it as text. */
export type TextRow = readonly (string | null)[];

export interface StepResult {
  readonly rows: readonly TextRow[];
  /** Rows written, or read by a select. */
  readonly count: number;
}

/** Runs several statements as one: all of them or none, in one round trip and with one commit. */
export interface SqlSteps {
  /** @throws the error of the first step that failed; all steps are then rolled back. */
  execute(steps: readonly Step[]): Promise<readonly StepResult[]>;
}

/** Statements on the application's own pool, never inside a transaction of the caller. For rare work, not for dispatch. */
export class DataSourceClient implements SqlClient {
  constructor(
    private readonly dataSource: DataSource,
    /** Lets a statement wait for a lock longer than the database timeout. */
    private readonly lockLimitMs = 0,
  ) {}

  async query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    const raw: unknown = await withConnection(
      this.dataSource,
      (runner) => this.dataSource.query(text, [...values], runner),
      this.lockLimitMs,
    );
    return { rows: rowsOf(raw) };
  }
}

/** TypeORM returns rows, but `[rows, count]` for UPDATE and DELETE. */
export function rowsOf(raw: unknown): SqlRow[] {
  if (!Array.isArray(raw)) return [];
  const [first] = raw;
  return (Array.isArray(first) ? first : raw) as SqlRow[];
}

interface PgClient {
  query(text: string, values: unknown[]): Promise<{ rows: SqlRow[] }>;
}

/**
 * Runs single statements on the application's pool, outside the caller's transaction. It bypasses TypeORM's query
 * handling, which would add noticeably to the latency of a wake-up.
 */
export class ApplicationPool implements SqlClient {
  constructor(private readonly dataSource: DataSource) {}

  /** Also rejects if the DataSource is not initialized or has been destroyed. */
  async query(text: string, values: readonly unknown[]): Promise<{ rows: SqlRow[] }> {
    return withConnection(this.dataSource, async (runner) => {
      const client: PgClient = await runner.connect();
      return client.query(text, [...values]);
    });
  }
}

/** The default of pg-pool. */
const DEFAULT_POOL_SIZE = 10;

export function applicationPoolSize(options: DataSourceOptions): number {
  const { poolSize, extra } = options as { readonly poolSize?: number; readonly extra?: { readonly max?: number } };
  return extra?.max ?? poolSize ?? DEFAULT_POOL_SIZE;
}

/** The result of the work, or `isOurs: false` if another process held the lock. */
export type Turn<T> = { readonly isOurs: true; readonly result: T } | { readonly isOurs: false };

/**
 * Lets one process at a time maintain a set of tables. Each turn is a short transaction with a lock timeout, and is
 * skipped while another process holds the advisory lock.
 */
export class Turns {
  constructor(
    private readonly dataSource: DataSource,
    /** The name of the lock, which must be the same in every process. */
    private readonly lockName: string,
  ) {}

  /** @throws what `work` throws; the transaction is then rolled back. See `isLockTimeout`. */
  take<T>(lockTimeoutMs: number, work: (client: SqlClient) => Promise<T>): Promise<Turn<T>> {
    return outsideTransaction(() =>
      // Each statement must see earlier commits, whatever the default isolation level is.
      runOwnTransaction(this.dataSource, 'READ COMMITTED', async (manager): Promise<Turn<T>> => {
        const client: SqlClient = {
          query: async (text, values) => ({
            rows: rowsOf(await withDefaultTypes(manager.queryRunner, () => manager.query(text, [...values]))),
          }),
        };
        const { rows } = await client.query(TAKE_TURN_SQL, [this.lockName, `${lockTimeoutMs}ms`]);
        if (rows[0]?.is_mine !== true) return { isOurs: false };
        return { isOurs: true, result: await work(client) };
      }),
    );
  }
}

/** Quoted, schema-qualified names. Only these are ever put into SQL text; values are always bound. */
export interface OutboxNames {
  readonly schema: string;
  readonly event: string;
  readonly delivery: string;
  readonly lane: string;
  readonly aggregate: string;
  readonly destination: string;
  /** The endpoints and hosts that have failed. */
  readonly receiver: string;
  /** Finished deliveries with completion `archive`, and discarded ones. */
  readonly archive: string;
  /** The audit log. */
  readonly operation: string;
  /** One row with the WAL reader's lease and position. */
  readonly relay: string;
  /** The sequence that stores the relay mode: 1 `poll`, 2 `wal`, 3 `wal-only`. */
  readonly relayMode: string;
  /** Events that enter the log when they are due. */
  readonly scheduled: string;
  readonly dedupe: string;
  /** Sequence of the fencing tokens. */
  readonly token: string;
  /** A view for operators, with one row for each event and destination. */
  readonly status: string;
  readonly version: string;
  /** Quoted name of an index of a table; indexes live in the schema of their table. */
  index(table: keyof OutboxTableOptions, suffix: string): string;
  /** The unquoted name of a partition of the event log. */
  partition(suffix: string): string;
  table(name: string): string;
}

/** The name that `outboxToken` turns into the injection token of an outbox's OutboxNames. */
export const OUTBOX_NAMES = 'OutboxNames';

export interface InboxNames {
  readonly schema: string;
  readonly processed: string;
  /** Messages that failed, parked ones among them. */
  readonly failed: string;
  /** The applied position of each aggregate, for `onStale`. */
  readonly sequence: string;
  /** The audit log of redrives and discards. */
  readonly audit: string;
  readonly version: string;
  index(suffix: string): string;
}

export function outboxNames(schema: string, tables: Required<OutboxTableOptions>): OutboxNames {
  const qualified = qualifier(schema);
  return {
    schema: quoteIdentifier(schema),
    event: qualified(tables.event),
    delivery: qualified(tables.delivery),
    lane: qualified(tables.lane),
    aggregate: qualified(tables.aggregate),
    destination: qualified(tables.destination),
    receiver: qualified(`${tables.destination}_receiver`),
    archive: qualified(`${tables.delivery}_archive`),
    operation: qualified(`${tables.delivery}_operation`),
    relay: qualified(`${tables.delivery}_relay`),
    relayMode: qualified(`${tables.delivery}_relay_mode`),
    scheduled: qualified(`${tables.event}_scheduled`),
    dedupe: qualified(`${tables.event}_dedupe`),
    token: qualified(`${tables.delivery}_token`),
    status: qualified(`${tables.event}_status`),
    version: qualified(VERSION_TABLE),
    index: (table, suffix) => quoteIdentifier(`${tables[table]}_${suffix}`),
    partition: (suffix) => `${tables.event}_${suffix}`,
    table: qualified,
  };
}

export function inboxNames(schema: string, processed: string, qualified = qualifier(schema)): InboxNames {
  return {
    schema: quoteIdentifier(schema),
    processed: qualified(processed),
    failed: qualified(`${processed}_failed`),
    sequence: qualified(`${processed}_sequence`),
    audit: qualified(`${processed}_operation`),
    version: qualified(VERSION_TABLE),
    index: (suffix) => quoteIdentifier(`${processed}_${suffix}`),
  };
}

/** SQLite has no schemas, so the table names are not qualified. */
export function sqliteInboxNames(processed: string): InboxNames {
  return inboxNames('main', processed, quoteIdentifier);
}

/** Every table, view and sequence that has a name here. */
export function relationsOf({ schema: _schema, ...names }: OutboxNames | InboxNames): string[] {
  return Object.values(names).filter((name) => typeof name === 'string');
}

const VERSION_TABLE = 'outbox_schema_version';

/** Double quotes make any text an identifier; a quote inside is doubled (PostgreSQL, "Lexical Structure"). */
export function quoteIdentifier(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

function qualifier(schema: string): (name: string) => string {
  return (name) => `${quoteIdentifier(schema)}.${quoteIdentifier(name)}`;
}

export function literal(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

/** The parameters of one statement. The numbers in its text and the order of its values come from one declaration. */
export interface NamedParameters<Name extends string> {
  /** For each name, its placeholder with a cast, such as `$2::int`. */
  readonly placeholders: Readonly<Record<Name, string>>;
  /** The values in the order of the placeholders. Undefined is sent as null. */
  values(given: Readonly<Record<Name, unknown>>): unknown[];
}

/** @param types the SQL type of each parameter. The statement must use every one. */
export function namedParameters<const Name extends string>(types: Record<Name, string>): NamedParameters<Name> {
  const names = Object.keys(types) as Name[]; // the keys of the declaration
  const entries = names.map((name, index) => [name, `$${index + 1}::${types[name]}`]);
  return {
    placeholders: Object.fromEntries(entries),
    values: (given) => names.map((name) => given[name]),
  };
}

/** Formats ids as a PostgreSQL array literal. Given an array, node-postgres would quote and escape each id. */
export function bigints(ids: readonly string[]): string {
  return `{${ids.join(',')}}`;
}

/** Converts placeholders for SQLite. The statement must use each parameter once and in order. */
export function withQuestionMarks(sql: string): string {
  return sql.replaceAll(/\$\d+/g, '?');
}
