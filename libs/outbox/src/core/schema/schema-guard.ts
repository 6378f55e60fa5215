import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { MigrateMode } from '../config/module-options.js';
import { DatabaseUnreachableError, SchemaVersionError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';
import { NO_LIMIT } from '../transaction/connection/connection-watchdog.js';
import { withConnection } from '../transaction/connection/with-connection.js';
import { runOwnTransaction } from '../transaction/owned-transaction.js';
import { applySqliteStep, applyStep } from './apply-step.js';
import { unfinishedAmong } from './build-index.js';
import type { MigrationLog } from './migration-wait.js';
import {
  hasDefaultNames,
  latestVersion,
  type SchemaComponent,
  type SchemaStep,
  type SchemaVersion,
  versionIn,
} from './schema-component.js';
import { indexBuildsOf } from './step-plan.js';

/**
 * Makes sure, while the application starts, that the tables are those that this version of the library needs.
 *
 * Newer tables are accepted if they are marked as compatible: in a rolling deployment, or after a downgrade, old code
 * meets new tables.
 *
 * @throws SchemaVersionError if the version is wrong and `mode` does not allow a migration.
 * @throws DatabaseUnreachableError when the database does not respond.
 */
export async function ensureSchema(
  dataSource: DataSource,
  component: SchemaComponent,
  mode: MigrateMode,
): Promise<void> {
  if (mode === 'off') return;
  const needed = latestVersion(component);
  const found = await reachable(() => readVersion(dataSource, component));
  if (found.version > needed) {
    if (found.compatibleFrom > needed) throw newerThanLibrary(component, found.version, needed);
    new Logger('OutboxSchema').log(
      logLine('tables are newer than this library, but compatible', {
        component: component.name,
        ...found,
        needed,
      }),
    );
    return;
  }
  if (mode === 'auto') return migrate(dataSource, component);
  if (found.version < needed) throw olderThanLibrary(component, found.version, needed);
}

/** Migrates to the latest version, with one transaction per step. Several processes can run it concurrently. */
export async function migrate(dataSource: DataSource, component: SchemaComponent, log?: MigrationLog): Promise<void> {
  for (const step of await pendingSteps(dataSource, component)) {
    if (component.dialect.name === 'sqlite') {
      await runOwnTransaction(dataSource, undefined, (manager) => applySqliteStep(manager, component, step));
    } else {
      await withConnection(dataSource, (runner) => applyStep(runner, component, step, log), NO_LIMIT);
    }
  }
}

/** The steps that are not applied, or whose indexes are not finished. None if the tables are newer than this library. */
export function pendingSteps(dataSource: DataSource, component: SchemaComponent): Promise<SchemaStep[]> {
  return withConnection(dataSource, async (runner) => {
    const { version } = await versionIn(runner, component);
    if (version > latestVersion(component)) return [];
    const pending: SchemaStep[] = [];
    for (const step of component.steps) {
      const builds = component.dialect.name === 'sqlite' ? [] : indexBuildsOf(component, step);
      if (step.version > version || (await unfinishedAmong(runner, builds)).length > 0) pending.push(step);
    }
    return pending;
  });
}

/** Zero when the tables are not there. Changes nothing. */
export function readVersion(dataSource: DataSource, component: SchemaComponent): Promise<SchemaVersion> {
  return withConnection(dataSource, (runner) => versionIn(runner, component));
}

async function reachable<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    throw new DatabaseUnreachableError(
      'the outbox could not read its schema version. Check that PostgreSQL is running and that the DataSource can read the schema.',
      error,
    );
  }
}

function olderThanLibrary(component: SchemaComponent, found: number, needed: number): SchemaVersionError {
  const state = found === 0 ? 'are missing' : `have version ${found}, this library needs ${needed}`;
  const generator = component.name === 'outbox' ? 'outboxMigrations' : 'inboxMigrations';
  const names = component.name === 'outbox' ? '{ schema, tables }' : '{ schema, table }';
  const options = hasDefaultNames(component) ? '' : ` with the same ${names}`;
  return new SchemaVersionError(
    `the ${component.name} tables in schema ${component.schema} ${state}. Add ...${generator}()${options} to the migrations of the DataSource and run \`npx typeorm migration:run -d <your data source file>\`, or set migrate: 'auto' for development.`,
  );
}

function newerThanLibrary(component: SchemaComponent, found: number, needed: number): SchemaVersionError {
  return new SchemaVersionError(
    `the ${component.name} tables in schema ${component.schema} have version ${found}, this library supports only up to ${needed}. Install the version of nestjs-transactional-outbox that migrated them.`,
  );
}
