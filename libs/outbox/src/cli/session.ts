import { DataSource, type DataSourceOptions } from 'typeorm';
import { EXTRA_NAMES, OUTBOX_OPTION_NAMES } from '../core/config/option-names.js';
import { resolveSchema, resolveTables } from '../core/config/resolve-tables.js';
import { type ResolvedOptions, resolveOptions } from '../core/config/resolved-options.js';
import { DataSourceClient } from '../core/database/application-clients.js';
import { hasErrorCode, sqlStateOf } from '../core/database/sql-state.js';
import { type OutboxNames, outboxNames } from '../core/database/table-names.js';
import { notifyDestinations, wakeUpChannel } from '../core/database/wake-up-channel.js';
import { INBOX_OPTION_NAMES, type ResolvedInboxOptions, resolveInboxOptions } from '../core/inbox/inbox-options.js';
import { InProcessTransport } from '../core/listeners/transport/in-process-transport.js';
import { latestVersion, type SchemaComponent } from '../core/schema/component.js';
import { readVersion } from '../core/schema/migrate.js';
import { outboxComponent } from '../core/schema/outbox-schema.js';
import { refuseOldServer } from '../core/schema/server-version.js';
import { LocalNotifier } from '../core/support/background.js';
import { describeError } from '../core/support/log-text.js';
import { checkOptions } from '../core/support/options.js';
import { type InboxDatabase, inboxDatabaseOf } from '../operations/choose-inbox-database.js';
import { DatabaseInspection } from '../operations/doctor/database-inspection.js';
import { checkSchemaVersion } from '../operations/doctor/examine.js';
import { readVitalSigns, type VitalSigns } from '../operations/health/vital-signs.js';
import { createOutboxOperations, type OutboxOperations } from '../operations/operations.js';
import { outboxTables, TableRecovery } from '../operations/recovery/table-recovery.js';
import { RestoredEvents } from '../wal/reader/postgres-reader-store.js';
import { type ConnectionOptions, connectionFlags, forSameTables } from './command-line.js';
import { connectionOptionsOf, databaseIn, loadConfig, readVariables } from './configuration/load-config.js';
import type { LoadedConfig } from './configuration/outbox-config.js';
import { tlsFor, type Variables } from './configuration/tls-variables.js';
import { emptyUrlWarning, isEmptyUrl } from './empty-url.js';
import { findOtherTables, type OtherTables, requireNamedSchema } from './other-tables.js';
import { OTHER_OWNER_SQL } from './other-tables.sql.js';
import { adviseOnReferences, isSignInFailure } from './sign-in-failure.js';
import { Failure, type Terminal, UsageError } from './terminal.js';

export type { ConnectionOptions };

export type Access = 'read' | 'write';

/** The configuration of one command, and its lazily opened connection. */
export class Session {
  private found: DataSourceOptions | undefined;
  private opened: DataSource | undefined;
  private services: OutboxServices | undefined;

  private constructor(
    readonly config: LoadedConfig | undefined,
    private readonly given: ConnectionOptions,
    private readonly terminal: Terminal,
    private readonly access: Access,
  ) {}

  /** @throws UsageError for a missing or invalid configuration file. */
  static async begin(given: ConnectionOptions, terminal: Terminal, access: Access): Promise<Session> {
    return new Session(await loadConfig(given, terminal.workingDirectory), given, terminal, access);
  }

  /** @throws UsageError if no database is configured. */
  get connectionOptions(): DataSourceOptions {
    const { configured } = this;
    const { url } = this.given;
    if (configured !== undefined) return url === undefined ? configured : withUrl(configured, url);
    this.found ??= this.optionsFromVariables();
    return this.found;
  }

  private optionsFromVariables(): DataSourceOptions {
    const { env } = this.terminal;
    const { dotenv, url = (dotenv === undefined && env.DATABASE_URL) || undefined } = this.given;
    const address = url === undefined ? databaseIn(this.variables()) : { url };
    if (address === undefined) {
      throw new UsageError(
        'no database is configured. Pass --config or --url, or set DATABASE_URL in the environment or in .env.',
      );
    }
    // node-postgres reads the environment's PGSSLMODE, so a file cannot weaken it.
    const tls = tlsFor('url' in address ? address.url : address.host, () => [
      this.variables(),
      { PGSSLMODE: env.PGSSLMODE },
    ]);
    return { type: 'postgres', ...address, ...tls };
  }

  /** With a configuration file, `--dotenv` is already in the environment, and `.env` is not read. */
  private variables(): Variables {
    const { env, workingDirectory } = this.terminal;
    return this.config === undefined ? readVariables(this.given.dotenv, workingDirectory, env) : env;
  }

  /** @throws Failure when the database is unreachable, rejects the login, or is a standby and the command writes. */
  async dataSource(): Promise<DataSource> {
    if (this.opened !== undefined) return this.opened;
    this.opened = await connect(this.connectionOptions, () => this.variables());
    if (this.opened.options.type === 'postgres') await refuseOldServer(this.opened);
    await requireNamedSchema(this.opened, this.given, this.config);
    const { emptyUrlSource } = this;
    if (emptyUrlSource !== undefined) this.terminal.log(await emptyUrlWarning(emptyUrlSource, this.opened));
    if (this.access === 'write' && (await new DatabaseInspection(this.opened).isStandby())) {
      throw new Failure(
        'this command writes, but it is connected to a standby, which is read-only. Connect to the primary, or preview the change with --dry-run. Nothing was changed.',
      );
    }
    return this.opened;
  }

  /** Undefined without a configuration of the outbox. @throws ConfigurationError if it is invalid. */
  get outboxOptions(): ResolvedOptions | undefined {
    const { outbox } = this.config ?? {};
    checkOptions('"outbox" of the configuration file', outbox, { ...OUTBOX_OPTION_NAMES, ...EXTRA_NAMES });
    return outbox && resolveOptions({ ...outbox, ...this.chosenSchema }, undefined, new InProcessTransport());
  }

  get outboxNames(): OutboxNames {
    const { schema, tables } = this.config?.outbox ?? {};
    return outboxNames(resolveSchema(this.given.schema ?? schema), resolveTables(tables));
  }

  /** Undefined without a configuration of the inbox. @throws ConfigurationError if it is invalid. */
  get inboxOptions(): ResolvedInboxOptions | undefined {
    const { inbox } = this.config ?? {};
    checkOptions('"inbox" of the configuration file', inbox, { ...INBOX_OPTION_NAMES, ...EXTRA_NAMES });
    return inbox && resolveInboxOptions({ ...inbox, ...this.chosenSchema });
  }

  /** Without a configuration of the inbox, it is in the outbox's schema if that has one with the outbox's owner, and otherwise in the default. */
  async inboxDatabase(): Promise<InboxDatabase> {
    const expected = await this.expectedInbox();
    if (this.config?.inbox !== undefined || this.config?.outbox?.schema === undefined) return expected;
    const { version } = await readVersion(await this.dataSource(), expected.component);
    return version > 0 && (await this.otherOwnerOf(expected.table)) === undefined ? expected : this.inboxIn(undefined);
  }

  /** The inbox of the configuration, or else that of the outbox's schema. It need not exist. */
  expectedInbox(): Promise<InboxDatabase> {
    return this.inboxIn((this.config?.inbox ?? this.config?.outbox)?.schema);
  }

  private async inboxIn(schema: string | undefined): Promise<InboxDatabase> {
    const place = { schema: this.given.schema ?? schema, table: this.config?.inbox?.table };
    return inboxDatabaseOf(await this.dataSource(), place, { preparesStatements: false });
  }

  /** @throws Failure if the tables are missing or have an incompatible version. */
  async outbox(): Promise<OutboxServices> {
    if (this.services !== undefined) return this.services;
    if (this.hasOnlyInbox) throw this.onlyInbox('configuration');
    const names = this.outboxNames;
    const dataSource = await this.postgres();
    const other = await this.otherTables('outbox');
    if (other !== undefined) throw new Failure(`${other.found}. ${other.advice}`);
    await requireTables(dataSource, outboxComponent(names), this.given).catch(async (error: unknown) => {
      throw (await findComponents(this)).hasOutbox ? error : this.onlyInbox('database');
    });
    this.services = outboxServices(dataSource, names, this.outboxOptions, this.config?.inbox?.dedupeWindowMs, (text) =>
      this.terminal.log(text),
    );
    return this.services;
  }

  /** @throws Failure if the tables are missing or have an incompatible version. */
  async inbox(): Promise<InboxDatabase> {
    const database = await this.inboxDatabase();
    await requireTables(await this.dataSource(), database.component, this.given);
    return database;
  }

  /** The tables that the database has in place of the default ones. Undefined if the configuration decides. */
  async otherTables(
    name: SchemaComponent['name'],
    { includesBeside = false, inbox }: { readonly includesBeside?: boolean; readonly inbox?: InboxDatabase } = {},
  ): Promise<OtherTables | undefined> {
    if (this.config?.inbox !== undefined || this.config?.[name] !== undefined) return undefined;
    const dataSource = await this.dataSource();
    if (dataSource.options.type !== 'postgres') return undefined;
    const expected =
      name === 'outbox' ? outboxComponent(this.outboxNames) : (inbox ?? (await this.inboxDatabase())).component;
    return findOtherTables(dataSource, expected, this.given.schema, includesBeside);
  }

  /** Only a warning, because the tables may belong to another application. */
  warnOfSkipped(other: OtherTables | undefined): void {
    if (other === undefined) return;
    this.terminal.log(
      `Warning: ${other.found}, which this command skips. If it is this application's, pass --config with a file that has both "outbox" and "inbox"; see docs/operations/cli.md.`,
    );
  }

  /** True if the table is another application's, because it has another owner than the outbox. Warns if it is outdated. */
  async skipsForOwner(name: string, table: string, { isOutdated }: { readonly isOutdated: boolean }): Promise<boolean> {
    const other = await this.otherOwnerOf(table);
    if (other !== undefined && isOutdated) {
      const advice = name === 'inbox' ? '`outbox migrate` with "inbox" in its configuration' : 'webhookMigrations()';
      this.terminal.log(
        `Warning: the ${name} tables in schema ${this.outboxNames.schema} have a pending migration. This command skips them, because role ${other} owns them and not the outbox. If they are this application's, run ${advice}, as that role.`,
      );
    }
    return other !== undefined;
  }

  private async otherOwnerOf(table: string): Promise<string | undefined> {
    const dataSource = await this.postgres();
    const values = [table, this.outboxNames.event, this.config === undefined];
    const [other]: { owner: string }[] = await dataSource.query(OTHER_OWNER_SQL, values);
    return other?.owner;
  }

  /** Like `skipsForOwner()`, for the expected inbox. One that the configuration names is never skipped. */
  async skipsInbox(): Promise<boolean> {
    if (this.config?.inbox !== undefined) return false;
    const { component, table } = await this.expectedInbox();
    const { version } = await readVersion(await this.dataSource(), component);
    return this.skipsForOwner('inbox', table, { isOutdated: version < latestVersion(component) });
  }

  /** The components that the configuration uses or the outbox's schema has. Without a configuration, the outbox is assumed. */
  async components(withInbox: boolean): Promise<readonly SchemaComponent[]> {
    const outbox = this.hasOnlyInbox ? [] : [await this.outboxComponent()];
    const hasInbox =
      withInbox || ((await findComponents(this, await this.expectedInbox())).hasInbox && !(await this.skipsInbox()));
    return hasInbox ? [...outbox, (await this.inboxDatabase()).component] : outbox;
  }

  /** True if the configuration says so. Any outbox in the database is then another application's. */
  get hasOnlyInbox(): boolean {
    return this.config?.inbox !== undefined && this.config.outbox === undefined;
  }

  private onlyInbox(place: string): Failure {
    const advice = forSameTables('Use `outbox inbox parked` and `outbox doctor`.', this.given);
    return new Failure(`the ${place} has an inbox and no outbox. ${advice}`);
  }

  private async outboxComponent(): Promise<SchemaComponent> {
    await this.postgres();
    return outboxComponent(this.outboxNames);
  }

  async postgres(): Promise<DataSource> {
    const { type } = this.connectionOptions;
    if (type !== 'postgres') throw new Failure(`the outbox needs PostgreSQL, but the DataSource is "${type}".`);
    return this.dataSource();
  }

  /** @throws UsageError if `--url` is not the configured database, because a started application ignores `--url`. */
  async requireConfiguredDatabase(): Promise<void> {
    if (this.given.url === undefined || this.configured === undefined) return;
    const chosen = await new DatabaseInspection(await this.dataSource()).identity();
    const own = await connect(this.configured, () => this.variables());
    try {
      if (own.options.type === 'postgres' && (await new DatabaseInspection(own).identity()) === chosen) return;
    } finally {
      await own.destroy();
    }
    throw new UsageError(
      'this command starts the application, which uses a different database than --url. Use a configuration file for that database. Nothing was changed.',
    );
  }

  async end(): Promise<void> {
    await this.services?.wakeDispatchers();
    await this.opened?.destroy();
  }

  private get configured(): DataSourceOptions | undefined {
    return this.config && connectionOptionsOf(this.config);
  }

  /** Where the URL that should have selected the database is empty; undefined if it is not. */
  private get emptyUrlSource(): string | undefined {
    const { configured, given, terminal } = this;
    if (given.url !== undefined) return isEmptyUrl(given.url) ? '--url' : undefined;
    if (configured === undefined) {
      return given.dotenv === undefined && isEmptyUrl(terminal.env.DATABASE_URL) ? 'DATABASE_URL' : undefined;
    }
    const isEmpty = configured.type === 'postgres' && isEmptyUrl(configured.url) && !configured.database;
    return isEmpty ? 'the URL in the configuration' : undefined;
  }

  get chosenSchema(): { readonly schema?: string } {
    return this.given.schema === undefined ? {} : { schema: this.given.schema };
  }
}

async function requireTables(
  dataSource: DataSource,
  component: SchemaComponent,
  given: ConnectionOptions,
): Promise<void> {
  const version = await readVersion(dataSource, component);
  const { status, found, advice } = checkSchemaVersion(component, version, connectionFlags(given));
  if (status === 'problem') throw new Failure(`${found}. ${advice} Select another schema with --schema.`);
}

/** Looks for the tables if they are not configured. Assumes an outbox if none exist, so it is reported missing. */
export async function findComponents(
  session: Session,
  expectedInbox?: InboxDatabase,
): Promise<{ hasOutbox: boolean; hasInbox: boolean }> {
  const { outbox, inbox } = session.config ?? {};
  if (inbox !== undefined) return { hasOutbox: outbox !== undefined, hasInbox: true };
  const dataSource = await session.dataSource();
  const candidate = expectedInbox ?? (await session.inboxDatabase());
  const hasInbox = (await readVersion(dataSource, candidate.component)).version > 0;
  if (!hasInbox) session.warnOfSkipped(await session.otherTables('inbox', { inbox: candidate }));
  if (!hasInbox || outbox !== undefined) return { hasOutbox: true, hasInbox };
  session.warnOfSkipped(await session.otherTables('outbox'));
  const hasOutbox =
    dataSource.options.type === 'postgres' &&
    (await readVersion(dataSource, outboxComponent(session.outboxNames))).version > 0;
  return { hasOutbox, hasInbox };
}

/** The services of an outbox without its application. */
export interface OutboxServices extends OutboxOperations {
  readonly database: DatabaseInspection;
  /** Used by `outbox status`, whose thresholds may exceed the bounds of the health service. */
  vitalSigns(destinations: readonly string[]): Promise<readonly VitalSigns[]>;
  readonly recovery: TableRecovery;
  readonly restoredEvents: RestoredEvents;
  /** Notifies the dispatchers of new work. A failure is only logged. */
  wakeDispatchers(): Promise<void>;
}

function outboxServices(
  dataSource: DataSource,
  names: OutboxNames,
  options: ResolvedOptions | undefined,
  dedupeWindowMs: number | undefined,
  log: (text: string) => void,
): OutboxServices {
  const client = new DataSourceClient(dataSource);
  const announced = new Set<string>();
  const emitted = new LocalNotifier<string>((error) => log(describeError(error)));
  emitted.subscribe((destination) => announced.add(destination));
  return {
    ...createOutboxOperations({
      dataSource,
      names,
      destinations: [...(options?.destinations.keys() ?? [])],
      emitted,
      routing: options,
      dedupeWindowMs: () => dedupeWindowMs,
    }),
    database: new DatabaseInspection(dataSource),
    vitalSigns: (destinations) => readVitalSigns(client, names, destinations),
    recovery: new TableRecovery(dataSource, outboxTables(names)),
    restoredEvents: new RestoredEvents(client, names),
    async wakeDispatchers() {
      if (announced.size === 0) return;
      await notifyDestinations(client, wakeUpChannel(names), [...announced]).catch((error: unknown) =>
        log(`The dispatchers were not woken (${describeError(error)}); they find the events at their next poll.`),
      );
    },
  };
}

const CONNECT_TIMEOUT_MS = 10_000;
const POOL_SIZE = 2;
const TLS_REFERENCE = 'For TLS, see "Connecting" in docs/operations/cli.md.';

/** Options of TypeORM and node-postgres that select a server or a database. */
const ADDRESS = new Set(['replication', 'connectionString', 'stream', 'host', 'port', 'database']);

/**
 * Connects to the application's database without synchronizing or migrating it.
 *
 * @throws Failure if the database is unreachable or rejects the login.
 */
async function connect(options: DataSourceOptions, variables: () => Variables): Promise<DataSource> {
  const isPostgres = options.type === 'postgres';
  const dataSource = new DataSource({
    ...options,
    entities: [],
    migrations: [],
    subscribers: [],
    synchronize: false,
    migrationsRun: false,
    dropSchema: false,
    logging: false,
    cache: false,
    ...(isPostgres && {
      poolSize: POOL_SIZE,
      extra: { ...(options.extra as object | undefined), max: POOL_SIZE, application_name: 'outbox-cli' },
      connectTimeoutMS: options.connectTimeoutMS ?? CONNECT_TIMEOUT_MS,
      installExtensions: false,
    }),
  } as DataSourceOptions); // the overrides are valid for every database type
  try {
    return await dataSource.initialize();
  } catch (error) {
    if (isSignInFailure(error)) {
      const advice = [
        'Check the user, the password and what the server allows them.',
        ...adviseOnReferences(options, variables),
      ];
      // pg_hba.conf can require TLS.
      if (sqlStateOf(error) === '28000') advice.push(TLS_REFERENCE);
      throw new Failure(
        `the sign-in to ${describeAddress(options)} failed: ${describeError(error)}. ${advice.join(' ')}`,
        error,
      );
    }
    if (hasErrorCode(error, /^[0-9A-Z]{5}$/)) {
      throw new Failure(`${describeAddress(options)} refused the connection: ${describeError(error)}.`, error);
    }
    const tlsAdvice =
      isPostgres && options.ssl
        ? 'The settings ask for TLS. To trust a private certificate, set NODE_EXTRA_CA_CERTS; to override them, end the URL with ?sslmode=no-verify or ?sslmode=disable.'
        : TLS_REFERENCE;
    throw new Failure(
      `${describeAddress(options)} is unreachable: ${describeError(error)}. Check the address, the database name and that the server is running. ${tlsAdvice}`,
      error,
    );
  }
}

/** Omits the user and the password. */
function describeAddress(options: DataSourceOptions): string {
  if (options.type !== 'postgres') return `the database (${options.type})`;
  const { url, host = 'localhost', port = 5432, database } = options;
  if (url === undefined) return `PostgreSQL at ${host}:${port}, database ${JSON.stringify(database ?? '')},`;
  try {
    const { host: place, pathname } = new URL(url);
    return `PostgreSQL at ${place}, database ${JSON.stringify(decodeURIComponent(pathname.slice(1)))},`;
  } catch {
    return 'PostgreSQL'; // the error from pg already reports the invalid URL
  }
}

/** The configured options with `url` as their only address. Other settings, such as TLS, remain. */
function withUrl(configured: DataSourceOptions, url: string): DataSourceOptions {
  if (configured.type !== 'postgres') return { type: 'postgres', url };
  const settings = withoutAddress({ ...configured, ...configured.replication?.master });
  return { ...settings, extra: withoutAddress(configured.extra ?? {}), type: 'postgres', url };
}

function withoutAddress(options: object): object {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !ADDRESS.has(name)));
}
