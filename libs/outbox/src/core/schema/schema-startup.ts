import { Inject, Module, type OnModuleInit } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';
import type { DataSource } from 'typeorm';
import type { MigrateMode } from '../config/module-options.js';
import { ConfigurationError } from '../support/errors.js';
import { setDistance } from '../support/shutdown.js';
import { reportUnreadyTables } from '../support/unready-tables.js';
import { refuseInMemoryDriver } from '../transaction/connection/other-drivers.js';
import { connectTypeormTransactional } from '../transaction/libraries/typeorm-transactional.js';
import { refuseApiAccess } from './api-roles.js';
import { relationsCreatedBy } from './api-roles.sql.js';
import type { SchemaComponent } from './component.js';
import { findOutdatedVersion, migrate, reachable } from './migrate.js';
import { applicationSchemaOf, refuseDefaultSchema, typeOrmSchemaOf } from './named-schema.js';
import { type OutdatedTables, outdatedTablesError, unmigratedTablesError } from './outdated-tables.js';
import { refuseOldServer } from './server-version.js';
import { tablesCreatedBy } from './step-plan.js';

export interface ExpectedTables extends Omit<OutdatedTables, 'version'> {
  /** `expect()` does not read it, because an inbox knows it only when all providers exist. */
  readonly mode: MigrateMode;
  /** True if the module's option `schema` is not set. */
  readonly usesDefaultSchema: boolean;
}

interface Unready extends Pick<OutdatedTables, 'version'> {
  readonly tables: ExpectedTables;
}

interface NeededTables extends ExpectedTables {
  /** The rest of the module's startup, which uses the tables. */
  proceed(): Promise<void>;
}

/**
 * Checks the tables of one application at startup. If they or the connection are missing, it checks again after all
 * `onModuleInit` hooks, because one of those may run the migrations. If a hook uses them instead, its statement
 * fails with the error of the check.
 */
export class SchemaStartup {
  private readonly needed: NeededTables[] = [];
  private readonly postponed: NeededTables[] = [];
  private readonly unready = new Map<SchemaComponent, Unready>();
  private haveHooksEnded = false;

  /** Announces tables that `prepare()` will check, because a hook of the application can run before it. @throws ConfigurationError */
  expect(tables: ExpectedTables): void {
    if (tables.usesDefaultSchema) refuseDefaultSchema(typeOrmSchemaOf(tables.dataSource), tables.moduleName);
    this.unready.set(tables.component, { tables, version: undefined });
    this.report(tables.dataSource);
  }

  /** @throws SchemaVersionError, DatabaseUnreachableError */
  async prepare(tables: NeededTables): Promise<void> {
    this.needed.push(tables);
    if (tables.dataSource.isInitialized && (await this.check(tables)) === undefined) return tables.proceed();
    this.postponed.push(tables);
    if (this.haveHooksEnded) await this.finish();
  }

  /** @throws ConfigurationError, SchemaVersionError, DatabaseUnreachableError */
  async finish(): Promise<void> {
    this.haveHooksEnded = true;
    // A provider or a hook may have registered the DataSource since the module was created.
    for (const { dataSource } of this.needed) connectTypeormTransactional(dataSource);
    const postponed = this.postponed.splice(0);
    const outdated: OutdatedTables[] = [];
    for (const tables of postponed) {
      const { dataSource, component, mode } = tables;
      if (mode !== 'off' && !dataSource.isInitialized) {
        throw new ConfigurationError(
          `the DataSource is not initialized, so the ${component.name} tables cannot be checked. Await dataSource.initialize() in an onModuleInit hook, or before the application starts.`,
        );
      }
      const version = await this.check(tables);
      if (version !== undefined) outdated.push({ ...tables, version });
    }
    if (outdated[0] !== undefined) throw outdatedTablesError(outdated[0], outdated);
    for (const tables of postponed) await tables.proceed();
  }

  /** For tests: creates the tables again if they were dropped after startup, as `synchronize(true)` does. */
  async restoreDropped(dataSource: DataSource): Promise<void> {
    const dropped: SchemaComponent[] = [];
    // Components can share a version table, so look for all before creating any.
    for (const component of this.componentsOf(dataSource)) {
      const rows: unknown[] = await dataSource.query(component.dialect.versionTablePresence(component));
      if (rows.length === 0) dropped.push(component);
    }
    for (const component of dropped) await migrate(dataSource, component);
  }

  componentsOf(dataSource: DataSource): SchemaComponent[] {
    return this.needed.filter((tables) => tables.dataSource === dataSource).map(({ component }) => component);
  }

  private async check(tables: ExpectedTables): Promise<number | undefined> {
    const { dataSource, component } = tables;
    refuseInMemoryDriver(dataSource);
    if (component.dialect.name === 'postgres') await reachable(() => refuseOldServer(dataSource));
    if (tables.usesDefaultSchema)
      refuseDefaultSchema(await reachable(() => applicationSchemaOf(dataSource)), tables.moduleName);
    const version = await findOutdatedVersion(dataSource, component, tables.mode);
    if (version === undefined) this.unready.delete(component);
    else this.unready.set(component, { tables, version });
    this.report(dataSource);
    const relations = [component.versionTable, ...relationsCreatedBy(component.steps.flatMap(({ up }) => up))];
    if (version === undefined) await reachable(() => refuseApiAccess(dataSource, relations));
    return version;
  }

  private report(dataSource: DataSource): void {
    const all = [...this.unready.values()].filter(({ tables }) => tables.dataSource === dataSource);
    reportUnreadyTables(
      dataSource,
      all.map((one) => ({
        names: tablesCreatedBy(one.tables.component.steps.flatMap(({ up }) => up)),
        toError(cause) {
          if (one.tables.mode === 'off') return undefined;
          if (one.tables.mode === 'auto') return unmigratedTablesError(one.tables, cause);
          const outdated = ({ tables, version }: Unready): OutdatedTables => ({ ...tables, version });
          return outdatedTablesError(
            outdated(one),
            all.filter(({ tables }) => tables.mode === 'verify').map(outdated),
            cause,
          );
        },
      })),
    );
  }
}

@Module({ providers: [SchemaStartup], exports: [SchemaStartup] })
class OutboxSchemaModule {}

/** Exports SchemaStartup. Nest initializes modules from the farthest to the nearest, so this one follows the application's. */
@Module({ imports: [OutboxSchemaModule], exports: [OutboxSchemaModule] })
export class OutboxStartupModule implements OnModuleInit {
  constructor(
    @Inject(SchemaStartup) private readonly startup: SchemaStartup,
    @Inject(ModulesContainer) modules: ModulesContainer,
  ) {
    setDistance(modules, OutboxStartupModule, -Number.MAX_VALUE);
  }

  onModuleInit(): Promise<void> {
    return this.startup.finish();
  }
}
