import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import { ConfigurationError } from '../index.js';
import { attemptTable, endpointTable, webhookSchemaSql } from './endpoint-migration.js';
import {
  FIND_DENIED_COMMANDS_SQL,
  LIMIT_LOCK_WAIT_SQL,
  LOCK_MIGRATION_SQL,
  READ_OWN_SCHEMA_SQL,
  READ_STATE_SQL,
} from './tables.sql.js';
import type { WebhooksModuleOptions } from './webhook-options.js';

const ADVICE =
  "Add ...webhookMigrations() to the migrations of the DataSource and run them, or set migrate: 'auto' in WebhooksModule.";
const RECHECK_MS = 5000;
const UNDEFINED_TABLE = '42P01';

/**
 * Checks and migrates the module's tables. Webhooks are also sent with only the table of the first migration, so that an
 * upgrade needs no migration and no privilege to keep working. What needs the second one asks `areCurrent()`.
 */
export class WebhookTables {
  readonly endpoints: string;
  readonly attempts: string;
  private readonly logger = new Logger('Webhooks');
  private state: 'missing' | 'outdated' | 'current' = 'missing';
  private checkedAtMs = Number.NEGATIVE_INFINITY;

  constructor(
    private readonly dataSource: DataSource,
    private readonly options: Pick<WebhooksModuleOptions, 'schema' | 'migrate'>,
    private readonly eventTable: string,
  ) {
    this.endpoints = endpointTable(options);
    this.attempts = attemptTable(options);
  }

  /** False while the connection or the table is missing, which another `onModuleInit` hook may still change. */
  async canPrepare(): Promise<boolean> {
    if (!this.dataSource.isInitialized) return false;
    if (this.options.migrate === 'auto') return true;
    await this.check();
    return this.state !== 'missing';
  }

  /** @throws ConfigurationError if there is no table of endpoints. */
  async prepare(): Promise<void> {
    if (this.options.schema === undefined) await this.warnAboutDefaultSchema();
    await this.check();
    if (this.state !== 'current' && this.options.migrate === 'auto') await this.migrate();
    if (this.state === 'missing') throw this.missingError();
    if (this.state === 'outdated') {
      this.logger.warn(`a migration is pending. Webhooks are sent, but their attempts are not logged. ${ADVICE}`);
    }
  }

  /** Gives a statement on the endpoints the error of `prepare()`, because an `onModuleInit` hook can run it earlier. */
  explained<T>(statement: Promise<T>): Promise<T> {
    if (this.state !== 'missing' || this.options.migrate === 'auto') return statement;
    return statement.catch((error: unknown) =>
      Promise.reject(Object(error).code === UNDEFINED_TABLE ? this.missingError(error) : error),
    );
  }

  /** Notices a migration that runs after startup. */
  async areCurrent(): Promise<boolean> {
    if (this.state !== 'current' && performance.now() - this.checkedAtMs > RECHECK_MS) await this.check();
    return this.state === 'current';
  }

  /** @throws ConfigurationError if a migration is pending. */
  async requireCurrent(field: string): Promise<void> {
    if (this.state !== 'current') await this.check();
    if (this.state === 'current') return;
    throw new ConfigurationError(`An endpoint cannot have "${field}" until a pending migration has run. ${ADVICE}`);
  }

  /** Asks instead of trying, because a denied statement would abort the caller's transaction. */
  async mayCancelEvents(): Promise<boolean> {
    const denied: unknown[] = await this.dataSource.query(FIND_DENIED_COMMANDS_SQL, [this.eventTable]);
    return denied.length === 0;
  }

  /** The module does not inherit a schema, because running applications have their endpoints in `public`. */
  private async warnAboutDefaultSchema(): Promise<void> {
    const ofTypeOrm: string | null = Reflect.get(this.dataSource.options, 'schema') || null;
    const [{ schema }] = await this.dataSource.query(READ_OWN_SCHEMA_SQL, [this.eventTable, ofTypeOrm]);
    if (schema === null) return;
    this.logger.warn(
      `the application uses schema "${schema}", but the tables of WebhooksModule are in "public": another application in this database would share them, and could delete this one's endpoints or send to them. Set schema: '${schema}' in WebhooksModule and in webhookMigrations(). Existing tables are not moved: copy this application's endpoints first, or they get no more webhooks. To keep the tables where they are, set schema: 'public'.`,
    );
  }

  private missingError(cause?: unknown): ConfigurationError {
    return new ConfigurationError(`The table ${this.endpoints} does not exist. ${ADVICE}`, cause);
  }

  private async check(): Promise<void> {
    this.checkedAtMs = performance.now();
    const [{ state }] = await this.dataSource.query(READ_STATE_SQL, [this.endpoints, this.attempts]);
    this.state = state;
  }

  private async migrate(): Promise<void> {
    try {
      await this.dataSource.transaction(async (manager) => {
        await manager.query(LOCK_MIGRATION_SQL, [this.endpoints]);
        // Startup does not wait long for the table, because webhooks are also sent without the migration.
        if (this.state === 'outdated') await manager.query(LIMIT_LOCK_WAIT_SQL);
        await manager.query(webhookSchemaSql(this.options));
      });
    } catch (error) {
      if (this.state === 'missing') throw error;
      this.logger.warn(`could not migrate ${this.endpoints}: ${error}`);
    }
    await this.check();
  }
}
