import type { EventEmitter } from 'node:events';
import type { DataSource } from 'typeorm';
import { DataSourceClient } from '../../core/database/application-clients.js';
import { sqlStateOf } from '../../core/database/sql-state.js';
import { ConfigurationError, ConnectionError } from '../../core/support/errors.js';
import { describeError } from '../../core/support/log-text.js';
import { warnAboutVersions } from '../../core/support/optional-packages.js';
import { copyPoolOptions } from '../../core/support/pool-options.js';
import { waitFor } from '../../core/support/timing.js';
import { DEFAULT_TYPES } from '../../core/transaction/connection/default-types.js';
import { dropSlotAdvice } from '../control/slot-identity.sql.js';
import { type Lsn, lsnText, parseLsn } from '../relay-state.js';

/** One decoded WAL record. `commitLsn` is where the record of the commit begins, `endLsn` where it ends. */
export type WalChange =
  | { readonly kind: 'begin'; readonly commitLsn: Lsn }
  | { readonly kind: 'insert'; readonly row: Readonly<Record<string, unknown>> }
  | { readonly kind: 'message'; readonly lsn: Lsn; readonly prefix: string; readonly content: Uint8Array }
  | { readonly kind: 'commit'; readonly commitLsn: Lsn; readonly endLsn: Lsn };

export interface WalListener {
  /** Called for each change in order, after the previous call has resolved. Must not reject. */
  readonly onChange: (change: WalChange, state: { readonly isLast: boolean }) => Promise<void>;
  /** Called when all commits that begin before `lsn` have been passed to `onChange`. */
  readonly onIdle: (lsn: Lsn) => void;
}

export interface WalStreamOptions {
  readonly slot: string;
  /** The start position. The server never resends what has been confirmed. */
  readonly position: Lsn;
  /** A direct PostgreSQL URL, for a DataSource that uses a pooler. */
  readonly connection: string | undefined;
  /** The connection counts as dead when the server sends nothing for this long. */
  readonly timeoutMs: number;
}

type ClientPackage = typeof import('pg-logical-replication');
type Service = InstanceType<ClientPackage['LogicalReplicationService']>;

/** Each ping requests a reply, so a working connection is never silent for long. */
const PING_EVERY_MS = 5000;
const PINGS_PER_TIMEOUT = 6;
const CLOSE_WITHIN_MS = 2000;
const PROTOCOL_VIOLATION = '08P01';
const FEATURE_NOT_SUPPORTED = '0A000';
const SYNTAX_ERROR = '42601';
const UNDEFINED_OBJECT = '42704';

/** One connection to a replication slot. It cannot be reopened after it is lost or closed. */
export class WalStream {
  /** Resolves with the reason when the connection ends, on either side. */
  readonly ended: Promise<unknown>;

  private confirmed: Lsn;
  private received = 0;
  private handled = 0;
  private silentMs = 0;
  private end: (reason: unknown) => void = () => undefined;
  private pings: NodeJS.Timeout | undefined;

  private constructor(
    private readonly service: Service,
    { slot, position }: WalStreamOptions,
  ) {
    this.confirmed = position;
    this.ended = new Promise((resolve) => {
      this.end = (reason) => resolve(explained(reason, slot));
    });
  }

  /**
   * Resolves when the server has begun to send.
   *
   * @throws ConfigurationError when the package `pg-logical-replication` is not installed.
   * @throws the server's error, for a slot that is in use or cannot be read any more.
   */
  static async open(dataSource: DataSource, options: WalStreamOptions, listener: WalListener): Promise<WalStream> {
    return withLogin(dataSource, options.connection, (login) => WalStream.connect(login, options, listener));
  }

  /** Checks, without a slot, that this process can open a replication connection to the outbox's database. */
  static async requirePossible(
    dataSource: DataSource,
    connection: string | undefined,
    timeoutMs: number,
  ): Promise<void> {
    const reached = await withLogin(dataSource, connection, (login) => WalStream.readDatabaseName(login, timeoutMs));
    const [own] = (await new DataSourceClient(dataSource).query('select current_database() as name', [])).rows;
    if (reached === own?.name) return;
    throw new ConfigurationError(
      `"wal.connection" selects the database "${reached}". Change it to "${own?.name}", which has the outbox.`,
    );
  }

  /** Sends a replication command, because a pooler may accept the connection and open an ordinary session. */
  private static async readDatabaseName(login: ClientOptions, timeoutMs: number): Promise<string> {
    const { LogicalReplicationService } = await importClient();
    const service = new LogicalReplicationService({
      ...login,
      connectionTimeoutMillis: timeoutMs,
      query_timeout: timeoutMs,
      types: DEFAULT_TYPES,
    });
    try {
      return await new Promise<string>((resolve, reject) => {
        service.on('error', reject);
        onClientError(service, reject);
        const plugin: Parameters<Service['subscribe']>[0] = {
          name: 'identify-system',
          options: {},
          parse: () => undefined,
          start: (client) => client.query('IDENTIFY_SYSTEM').then(({ rows }) => resolve(rows[0]?.dbname), reject),
        };
        service.subscribe(plugin, '').catch(reject);
      });
    } catch (error) {
      throw poolerErrorOf(error) ?? error;
    } finally {
      await closeService(service);
    }
  }

  private static async connect(
    login: ClientOptions,
    options: WalStreamOptions,
    listener: WalListener,
  ): Promise<WalStream> {
    const { LogicalReplicationService, PgoutputPlugin } = await importClient();
    const { timeoutMs } = options;
    const connection = { ...login, connectionTimeoutMillis: timeoutMs };
    const service = new LogicalReplicationService(connection, {
      // Confirm only what has been queued. By default, the package confirms everything that it receives.
      acknowledge: { auto: false, timeoutSeconds: 0 },
      flowControl: { enabled: true },
    });
    const stream = new WalStream(service, options);
    const plugin = new PgoutputPlugin({ protoVersion: 1, publicationNames: [options.slot], messages: true });
    const parse = plugin.parse.bind(plugin);
    // Count changes on arrival, because the package emits a heartbeat while earlier changes still wait. Copy the
    // content of a message, because the connection reuses its buffer.
    plugin.parse = (buffer: Buffer) => {
      stream.received += 1;
      stream.silentMs = 0;
      const message = parse(buffer);
      // Replace the application's global type parsers, which the plugin would use for this table's later rows.
      if (message.tag === 'relation') {
        for (const column of message.columns) column.parser = DEFAULT_TYPES.getTypeParser(column.typeOid);
      }
      return message.tag === 'message' ? { ...message, content: Uint8Array.from(message.content) } : message;
    };
    const start = plugin.start.bind(plugin);
    // Set wal_sender_timeout: while it decodes a large transaction, the server replies only every half of that time.
    plugin.start = async (client, slot, lsn) => {
      await client.query(`set wal_sender_timeout = ${timeoutMs}`);
      return start(client, slot, lsn);
    };
    stream.listen(listener);
    stream.watch(timeoutMs);
    const started = new Promise<void>((resolve) => service.once('start', () => resolve()));
    const subscription = service.subscribe(plugin, options.slot, lsnText(options.position)).then(
      () => new ConnectionError('the server ended the replication stream'),
      (error: unknown) => error,
    );
    void subscription.then((reason) => stream.end(reason));
    const failure = await Promise.race([started, stream.ended]);
    if (failure !== undefined) {
      await stream.close();
      throw failure;
    }
    return stream;
  }

  /** Allows the server to discard WAL up to this position. */
  confirm(lsn: Lsn): void {
    this.confirmed = lsn;
    this.report();
  }

  /** Never rejects. */
  async close(): Promise<void> {
    clearInterval(this.pings);
    this.end(undefined);
    await closeService(this.service);
  }

  /** Counts intervals instead of reading the clock, so that a blocked event loop is not mistaken for silence. */
  private watch(timeoutMs: number): void {
    const intervalMs = Math.min(PING_EVERY_MS, Math.ceil(timeoutMs / PINGS_PER_TIMEOUT));
    this.pings = setInterval(() => {
      // The socket is paused while changes wait for the listener.
      this.silentMs = this.received === this.handled ? this.silentMs + intervalMs : 0;
      if (this.silentMs < timeoutMs) this.report({ requestsReply: true });
      else this.end(new ConnectionError(`the replication connection received nothing for ${timeoutMs} ms`));
    }, intervalMs);
  }

  private listen({ onChange, onIdle }: WalListener): void {
    this.service.on('error', (error: unknown) => this.end(error));
    onClientError(this.service, (error) => this.end(error));
    this.service.on('data', async (_lsn: string, message: Message) => {
      const change = changeIn(message);
      const isLast = this.received === this.handled + 1;
      if (change !== undefined) await onChange(change, { isLast });
      this.handled += 1;
    });
    this.service.on('heartbeat', (lsn: string, _time: number, shouldRespond: boolean) => {
      this.silentMs = 0;
      if (this.received === this.handled) onIdle(parseLsn(lsn));
      if (shouldRespond) this.report();
    });
  }

  /** Subtracts the 1 that the package adds, because a commit that begins exactly at the position has not been read. */
  private report({ requestsReply = false } = {}): void {
    if (this.confirmed > 0n) void this.service.acknowledge(lsnText(this.confirmed - 1n), requestsReply);
  }
}

type Message = ReturnType<InstanceType<ClientPackage['PgoutputPlugin']>['parse']>;

function changeIn(message: Message): WalChange | undefined {
  switch (message.tag) {
    case 'begin':
      return { kind: 'begin', commitLsn: lsnIn(message.commitLsn) };
    case 'insert':
      return { kind: 'insert', row: message.new };
    case 'message':
      return { kind: 'message', lsn: lsnIn(message.messageLsn), prefix: message.prefix, content: message.content };
    case 'commit':
      return { kind: 'commit', commitLsn: lsnIn(message.commitLsn), endLsn: lsnIn(message.commitEndLsn) };
    default:
      return undefined;
  }
}

function lsnIn(text: string | null): Lsn {
  return parseLsn(text ?? '0/0');
}

/** Never rejects. */
async function closeService(service: Service): Promise<void> {
  const closed = new AbortController();
  const stopWaiting = (): void => closed.abort();
  service.destroy().then(stopWaiting, stopWaiting);
  await waitFor(CLOSE_WITHIN_MS, closed.signal);
}

/** A pooler rejects the `replication` startup parameter, or drops it, which makes a replication command invalid SQL. */
function poolerErrorOf(failure: unknown): ConfigurationError | undefined {
  if (![PROTOCOL_VIOLATION, FEATURE_NOT_SUPPORTED, SYNTAX_ERROR].includes(sqlStateOf(failure) ?? '')) return undefined;
  return new ConfigurationError(
    `the WAL cannot be read over this connection (${describeError(failure)}): it appears to use a pooler such as PgBouncer or RDS Proxy. Set "wal.connection" to a direct PostgreSQL URL. Other connections can use the pooler.`,
    failure,
  );
}

function explained(failure: unknown, slot: string): unknown {
  if (sqlStateOf(failure) !== UNDEFINED_OBJECT) return poolerErrorOf(failure) ?? failure;
  // Either the slot or, before PostgreSQL 18, the publication is missing.
  if (!describeError(failure).includes('publication')) return failure;
  return new ConfigurationError(
    `the publication "${slot}" was dropped. In wal mode it is recreated automatically, and nothing is lost. If the database is in wal-only mode, later events remain in the slot and cannot be read: save them as described in docs/guides/upgrading.md#leaving-wal-only, then run \`${dropSlotAdvice(slot)}\`.`,
    failure,
  );
}

async function importClient(): Promise<ClientPackage> {
  warnAboutVersions('pg-logical-replication');
  try {
    return await import('pg-logical-replication');
  } catch (error) {
    throw new ConfigurationError(
      'the WAL cannot be read: the package "pg-logical-replication" is not installed. Run `npm install pg-logical-replication`, and restart.',
      error,
    );
  }
}

async function withLogin<T>(
  dataSource: DataSource,
  url: string | undefined,
  connect: (login: ClientOptions) => Promise<T>,
): Promise<T> {
  const { preferred, fallback } = walConnectionOf(dataSource, url);
  try {
    return await connect(preferred);
  } catch (error) {
    if (fallback === undefined || !isLoginFailure(error)) throw error;
    return connect(fallback).catch((second: unknown) => {
      throw isLoginFailure(second) ? error : second;
    });
  }
}

/** True for a failure of TLS or authentication. Any other error of the server shows that both succeeded. */
function isLoginFailure(failure: unknown): boolean {
  return !(failure instanceof ConfigurationError) && (sqlStateOf(failure) ?? '28').startsWith('28');
}

/**
 * Listens to each client of a pg-logical-replication service from its creation. The package listens only after
 * `connect()` resolves, so an error in the last packet of the handshake would end the process. It has no hook for this,
 * hence the accessor on its private field.
 */
export function onClientError(service: object, listener: (error: unknown) => void): void {
  let current: EventEmitter | null = null;
  Object.defineProperty(service, '_client', {
    get: () => current,
    set(client: EventEmitter | null) {
      current = client;
      client?.on('error', listener);
    },
  });
}

export type ClientOptions = Readonly<Record<string, unknown>>;

/** What node-postgres resolves from options, a URL and the environment. `password` and `ssl.key` are not enumerable. */
interface ConnectionParameters {
  readonly password?: unknown;
  readonly ssl?: boolean | string | { readonly key?: unknown };
}

interface Pool {
  readonly options: ClientOptions;
  readonly Client: new (options: ClientOptions) => { readonly connectionParameters: ConnectionParameters };
}

/**
 * The options of the replication connection. A URL cannot hold a password function or an `ssl` object, so the DataSource
 * supplies the password and the TLS settings that `url` omits.
 *
 * @returns as `fallback` the URL alone, for a server that does not accept what the DataSource supplied.
 */
function walConnectionOf(
  dataSource: DataSource,
  url: string | undefined,
): { readonly preferred: ClientOptions; readonly fallback?: ClientOptions } {
  const { options, Client } = (dataSource.driver as unknown as { master: Pool }).master; // TypeORM's pg.Pool
  const ofPool = copyPoolOptions(options);
  const common = { application_name: `${String(options.application_name ?? 'app')}:outbox-wal`, keepAlive: true };
  if (url === undefined) {
    return { preferred: { ...ofPool, statement_timeout: 0, query_timeout: 0, pipeline: false, ...common } };
  }
  const asWritten = { connectionString: url, ...common };
  const given = new Client(asWritten).connectionParameters;
  const inherited = new Client(ofPool).connectionParameters;
  const password = given.password || inherited.password;
  const disablesTls = !given.ssl && /[?&]ssl(mode)?=/.test(url);
  const ssl = disablesTls ? given.ssl : mergeTls(inherited.ssl, given.ssl);
  if (password === given.password && ssl === given.ssl) return { preferred: asWritten };
  return { preferred: { ...given, password, ssl, keepAlive: true }, fallback: asWritten };
}

function mergeTls(inherited: ConnectionParameters['ssl'], given: ConnectionParameters['ssl']): unknown {
  if (!inherited) return given;
  if (!given) return inherited;
  if (typeof inherited !== 'object') return given;
  const own = typeof given === 'object' ? given : {};
  // A URL that asks for TLS keeps its own rule for verifying the server.
  return { ...inherited, rejectUnauthorized: true, ...own, key: own.key ?? inherited.key };
}
