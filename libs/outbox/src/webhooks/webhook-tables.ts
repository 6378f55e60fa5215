import type { DataSource } from 'typeorm';
import { refuseApiAccess } from '../core/schema/api-roles.js';
import { applicationSchemaOf, refuseDefaultSchema } from '../core/schema/named-schema.js';
import { ConfigurationError } from '../index.js';
import { attemptTable, endpointTable, webhookSchemaSql } from './endpoint-migration.js';
import {
  FIND_DENIED_COMMANDS_SQL,
  FIND_DENIED_PRIVILEGES_SQL,
  LIMIT_LOCK_WAIT_SQL,
  LOCK_MIGRATION_SQL,
  READ_LOG_SCHEMA_SQL,
  READ_STATE_SQL,
} from './tables.sql.js';
import type { WebhooksModuleOptions } from './webhook-options.js';

const ADVICE =
  "Add ...webhookMigrations() to the migrations of the DataSource and run them, or set migrate: 'auto' in WebhooksModule.";
/** The SQLSTATEs `undefined_table` and `undefined_column`. */
const NOT_MIGRATED: readonly string[] = ['42P01', '42703'];

/** Checks and migrates the module's tables. */
export class WebhookTables {
  readonly endpoints: string;
  readonly attempts: string;
  private state: 'missing' | 'outdated' | 'current' = 'missing';
  private isSampled = false;
  private isSender = false;
  /** The statements that would let this role log attempts. */
  private missingGrants: readonly string[] = [];

  constructor(
    private readonly dataSource: DataSource,
    private readonly options: Pick<WebhooksModuleOptions, 'schema' | 'migrate' | 'keepResponseBytes'>,
    private readonly eventTable: string,
  ) {
    this.endpoints = endpointTable(options);
    this.attempts = attemptTable(options);
  }

  /** False while the connection or a migration is missing, which another `onModuleInit` hook may still change. */
  async canPrepare(): Promise<boolean> {
    if (!this.dataSource.isInitialized) return false;
    if (this.options.migrate === 'auto') return true;
    await this.check();
    return this.state === 'current';
  }

  /** @throws ConfigurationError if a migration is pending, if others could use the tables, or as `requireSenderGrants()` does. */
  async prepare(): Promise<void> {
    if (this.options.schema === undefined) await this.requireNoOwnSchema();
    await this.check();
    if ((this.state !== 'current' || this.isSampled) && this.options.migrate === 'auto') await this.migrate();
    if (this.state !== 'current') throw this.notMigratedError();
    await refuseApiAccess(this.dataSource, [this.endpoints, this.attempts]);
    this.missingGrants = await this.findMissingGrants();
    if (this.isSender) this.requireSenderGrants();
  }

  /**
   * Call it in a process that sends webhooks, before or after `prepare()`. Other processes log no attempts.
   *
   * @throws ConfigurationError if the role may not log attempts.
   */
  requireSenderGrants(): void {
    this.isSender = true;
    if (this.missingGrants.length === 0) return;
    throw new ConfigurationError(
      `WebhooksModule: the database role lacks privileges to log attempts and their responses. As the owner of the tables, run: ${this.missingGrants.join('; ')}`,
    );
  }

  /** Gives a statement on the endpoints the error of `prepare()`, because an `onModuleInit` hook can run it earlier. */
  explained<T>(statement: Promise<T>): Promise<T> {
    if (this.state === 'current' || this.options.migrate === 'auto') return statement;
    return statement.catch((error: unknown) =>
      Promise.reject(NOT_MIGRATED.includes(Object(error).code) ? this.notMigratedError(error) : error),
    );
  }

  /** A role that may only emit cannot. It asks instead of trying, because a denied statement would abort the caller's transaction. */
  async mayCancelEvents(): Promise<boolean> {
    const denied: unknown[] = await this.dataSource.query(FIND_DENIED_COMMANDS_SQL, [this.eventTable]);
    return denied.length === 0;
  }

  /** The module does not inherit a schema, because the endpoints that were stored without the option are in `public`. */
  private async requireNoOwnSchema(): Promise<void> {
    const [{ schema }] = await this.dataSource.query(READ_LOG_SCHEMA_SQL, [this.eventTable]);
    refuseDefaultSchema(schema ?? (await applicationSchemaOf(this.dataSource)), 'WebhooksModule');
  }

  private notMigratedError(cause?: unknown): ConfigurationError {
    const problem = this.state === 'missing' ? 'does not exist' : 'has a pending migration';
    return new ConfigurationError(`The table ${this.endpoints} ${problem}. ${ADVICE}`, cause);
  }

  private async findMissingGrants(): Promise<string[]> {
    const needed: [table: string, privileges: string[]][] = [[this.attempts, ['select', 'insert', 'update']]];
    // `appendAttemptsSql` locks the event of a response.
    if (this.options.keepResponseBytes) needed.push([this.eventTable, ['update']]);
    const grants: string[] = [];
    for (const [table, privileges] of needed) {
      const [{ denied, role }] = await this.dataSource.query(FIND_DENIED_PRIVILEGES_SQL, [table, privileges]);
      if (denied !== null) grants.push(`grant ${denied} on ${table} to ${role}`);
    }
    return grants;
  }

  private async check(): Promise<void> {
    const [{ state, is_sampled }] = await this.dataSource.query(READ_STATE_SQL, [this.endpoints, this.attempts]);
    this.state = state;
    this.isSampled = is_sampled === true;
  }

  private async migrate(): Promise<void> {
    try {
      await this.dataSource.transaction(async (manager) => {
        await manager.query(LOCK_MIGRATION_SQL, [this.endpoints]);
        // Other processes' statements on the endpoints queue behind a migration that waits for the table.
        if (this.state !== 'missing') await manager.query(LIMIT_LOCK_WAIT_SQL);
        await manager.query(webhookSchemaSql(this.options));
      });
    } catch (error) {
      throw new ConfigurationError(
        `WebhooksModule could not migrate ${this.endpoints} (${error}). Run webhookMigrations() as the owner of the tables.`,
        error,
      );
    }
    await this.check();
  }
}
