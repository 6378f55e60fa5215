import { Logger } from '@nestjs/common';
import type { DataSource, QueryRunner } from 'typeorm';
import type { MigrateMode } from '../config/module-options.js';
import { ConfigurationError, DatabaseUnreachableError, SchemaVersionError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';
import { NO_LIMIT } from '../transaction/connection/connection-watchdog.js';
import { runOwnTransaction, withConnection } from '../transaction/owned-transaction.js';
import { buildConcurrently, unfinishedAmong } from './build-index.js';
import {
  latestVersion,
  migrateCommand,
  type Queryable,
  type SchemaComponent,
  type SchemaStep,
  type SchemaVersion,
  stepDown,
  stepUp,
  versionIn,
} from './component.js';
import { lockTablesSql } from './lock-tables.js';
import { betweenTransactions, callerTransactionOf, markNewTables, retryTransaction } from './migration-transaction.js';
import { type MigrationLog, MigrationWait, type Settings, warnInNestLog } from './migration-wait.js';
import { refuseOldServer } from './server-version.js';
import { type IndexBuild, indexBuildsOf, namesUsedBy, statementsWithout, tablesCreatedBy } from './step-plan.js';

/**
 * Checks at startup that the tables are those that this version of the library needs, after migrating them if `mode` says so.
 *
 * Newer tables are accepted if they are marked as compatible. In a rolling deployment, or after a downgrade,
 * old code meets new tables.
 *
 * @returns the version of the tables, if it is too low and `mode` does not allow a migration.
 * @throws SchemaVersionError if the tables are too new.
 * @throws DatabaseUnreachableError when the database does not respond.
 */
export async function findOutdatedVersion(
  dataSource: DataSource,
  component: SchemaComponent,
  mode: MigrateMode,
): Promise<number | undefined> {
  if (mode === 'off') return undefined;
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
    return undefined;
  }
  if (mode === 'verify') return found.version < needed ? found.version : undefined;
  await migrate(dataSource, component);
  return undefined;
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

/** @throws DatabaseUnreachableError if a query of the startup check fails. */
export async function reachable<T>(ask: () => Promise<T>): Promise<T> {
  try {
    return await ask();
  } catch (error) {
    if (error instanceof ConfigurationError) throw error;
    throw new DatabaseUnreachableError(
      'the outbox could not check its tables. Check that PostgreSQL is running and that the DataSource can read the schema. If you initialize the DataSource yourself, await initialize() in an onModuleInit hook or earlier.',
      error,
    );
  }
}

function newerThanLibrary(component: SchemaComponent, found: number, needed: number): SchemaVersionError {
  return new SchemaVersionError(
    `the ${component.name} tables in schema ${component.schema} have version ${found}, this library supports only up to ${needed}. Install the version of nestjs-transactional-outbox that migrated them.`,
  );
}

/** An index on a table up to this size is built in milliseconds, under the lock that its step holds anyway. */
const SMALL_TABLE_BYTES = 1_048_576;

/** `lockTablesSql` makes one attempt; `retryTransaction` repeats it. */
const ONE_ATTEMPT = '0';

interface StepRun {
  readonly runner: QueryRunner;
  readonly component: SchemaComponent;
  readonly step: SchemaStep;
  readonly log: MigrationLog;
  /** The settings of the caller's transaction, if the step has committed that transaction to run outside it. */
  readonly settings?: Settings;
}

/**
 * Applies one step unless it is there already, and finishes its indexes. Several processes may do it at once.
 *
 * On PostgreSQL, a step on existing tables commits by itself, so that its locks do not last as long as the caller's other
 * migrations. It stays in the caller's transaction if that creates the tables, or has work that must not be committed.
 */
export async function applyStep(
  runner: QueryRunner,
  component: SchemaComponent,
  step: SchemaStep,
  log = warnInNestLog,
): Promise<void> {
  if (component.dialect.name === 'sqlite') return applySqliteStep(runner, component, step);
  await refuseOldServer(runner);
  const run = { runner, component, step, log };
  const caller = await callerTransactionOf(runner, component);
  if (caller === 'none') return applyOnItsOwn(run);
  const { version } = await versionIn(runner, component);
  if (version === 0) await markNewTables(runner, component);
  if (version === 0 || caller === 'new-tables') return applyInCallerTransaction(run);
  if (caller === 'empty') return betweenTransactions(runner, (settings) => applyOnItsOwn({ ...run, settings }));
  if (version < step.version) {
    const advice = `Run \`${migrateCommand(component)}\` first, or use the transaction mode "each".`;
    log(
      logLine('migration holds its locks until the surrounding transaction ends', { migration: titleOf(run), advice }),
    );
  }
  return applyInCallerTransaction(run);
}

/** SQLite has one writer at a time, so there is nothing to wait for. */
async function applySqliteStep(db: Queryable, component: SchemaComponent, step: SchemaStep): Promise<void> {
  if ((await versionIn(db, component)).version < step.version) await execute(db, stepUp(component, step));
}

/**
 * Reverts a step and all later ones: they may be committed and yet missing from TypeORM's history.
 *
 * @throws SchemaVersionError if that would lose waiting events, or a table of a later step has rows.
 */
export async function revertStep(runner: QueryRunner, component: SchemaComponent, step: SchemaStep): Promise<void> {
  const run = { runner, component, step, log: warnInNestLog };
  if (component.dialect.name === 'sqlite') {
    await refuseLoss(run, step);
    return execute(runner, stepDown(component, step));
  }
  await inTurn(run, async (current) => {
    const steps = component.steps.filter(({ version }) => version >= step.version && version <= current).reverse();
    const changes = steps.flatMap(({ down }) => down);
    await execute(runner, lockTablesSql(namesUsedBy(component, changes), ONE_ATTEMPT));
    for (const reverted of steps) {
      if (reverted.version > step.version) await requireNoRows(run, reverted);
      await refuseLoss(run, reverted);
      await execute(runner, stepDown(component, reverted));
    }
  });
}

async function refuseLoss(run: StepRun, { version }: SchemaStep): Promise<void> {
  for (const { rows, advice } of run.component.waiting.filter(({ versions }) => versions.includes(version))) {
    const found: unknown[] = await run.runner.query(`select 1 from ${rows} limit 1`);
    if (found.length === 0) continue;
    throw new SchemaVersionError(`migration ${titleOf(run)} was not reverted, because that could lose ${advice}.`);
  }
}

async function requireNoRows(run: StepRun, later: SchemaStep): Promise<void> {
  // A row that the step inserts itself is not data.
  const tables = tablesCreatedBy(later.up).filter((table) => !later.up.includes(`insert into ${table} default values`));
  for (const table of tables) {
    const rows: unknown[] = await run.runner.query(`select from ${table} limit 1`);
    if (rows.length === 0) continue;
    throw new SchemaVersionError(
      `migration ${titleOf(run)} was not reverted: migration ${later.version} is also applied, and its table ${table} has rows. Run the migrations to record it in TypeORM's history, then revert them one by one.`,
    );
  }
}

function requirePrevious(run: StepRun, version: number): void {
  const previous = run.step.version - 1;
  if (version >= previous) return;
  throw new SchemaVersionError(
    `migration ${titleOf(run)} requires migration ${previous}, but the tables have version ${version}. Run \`${migrateCommand(run.component)}\` to apply the missing migrations.`,
  );
}

/** If the process dies after the commit, the version is recorded and the next run builds the remaining indexes. */
async function applyOnItsOwn(run: StepRun): Promise<void> {
  const { runner, component, step } = run;
  const builds = indexBuildsOf(component, step);
  await inTurn(run, async (version) => {
    if (version >= step.version) return;
    requirePrevious(run, version);
    await execute(runner, lockTablesSql(namesUsedBy(component, step.up), ONE_ATTEMPT));
    await execute(runner, stepUp(component, step, statementsWithout(step, await onLargeTables(runner, builds))));
  });
  for (const build of await unfinishedAmong(runner, builds)) {
    await buildConcurrently(runner, build, await beginWait(run));
  }
}

/** Also locks the tables of later steps, because waiting for them while holding locks would block the application. */
async function applyInCallerTransaction(run: StepRun): Promise<void> {
  const { runner, component, step } = run;
  const remaining = component.steps.filter(({ version }) => version >= step.version).flatMap(({ up }) => up);
  const lock = lockTablesSql(namesUsedBy(component, remaining), ONE_ATTEMPT);
  await inTurn(run, async (version) => {
    requirePrevious(run, version);
    if (version < step.version) return execute(runner, [...lock, ...stepUp(component, step)]);
    for (const { index, statement } of await unfinishedAmong(runner, indexBuildsOf(component, step))) {
      await execute(runner, [...lock, `drop index if exists ${index}`, statement]);
    }
  });
}

/** Runs `work` atomically with the current version, while no other process migrates. */
async function inTurn(run: StepRun, work: (version: number) => Promise<void>): Promise<void> {
  const { runner, component } = run;
  await retryTransaction(runner, await beginWait(run), async () => {
    await execute(runner, component.dialect.lock(component));
    await work((await versionIn(runner, component)).version);
  });
}

function beginWait(run: StepRun): Promise<MigrationWait> {
  return MigrationWait.begin(run.runner, titleOf(run), migrateCommand(run.component), run.log, run.settings);
}

async function onLargeTables(runner: QueryRunner, builds: readonly IndexBuild[]): Promise<IndexBuild[]> {
  const rows: { name: string }[] = await runner.query(
    'select name from unnest($1::text[]) as name where pg_relation_size(name::regclass) > $2',
    [builds.map(({ table }) => table), SMALL_TABLE_BYTES],
  );
  return builds.filter(({ table }) => rows.some(({ name }) => name === table));
}

async function execute(db: Queryable, statements: readonly string[]): Promise<void> {
  for (const statement of statements) await db.query(statement);
}

function titleOf({ component, step }: StepRun): string {
  return `${component.name} ${step.version}`;
}
