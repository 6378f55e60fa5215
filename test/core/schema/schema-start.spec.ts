import {
  DatabaseUnreachableError,
  type MigrateMode,
  OutboxModule,
  type OutboxTableOptions,
  outboxMigrations,
  SchemaVersionError,
} from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { TestDatabase } from '../../support/database.js';
import { letInAgain, shutOut } from '../../support/database-access.js';
import { ModuleHarness, outboxOptions } from '../../support/module-harness.js';

describe('application startup', () => {
  const harness = new ModuleHarness();
  let database: TestDatabase;
  beforeEach(async () => {
    database = await harness.emptyDatabase();
  });
  afterEach(() => harness.end());

  const startWith = async (migrate: MigrateMode, tables: OutboxTableOptions = {}): Promise<void> => {
    const options = outboxOptions(undefined, { migrate, tables });
    await harness.start({ imports: [await harness.typeOrm(database), OutboxModule.forRoot(options)] });
    await harness.endApplications();
  };
  const setVersion = (version: number, compatibleFrom = version): Promise<unknown> =>
    database.query(`update outbox_schema_version set version = $1, compatible_from = $2 where component = 'outbox'`, [
      version,
      compatibleFrom,
    ]);

  const COMMAND =
    'add ...outboxMigrations() to the migrations of the DataSource and run `npx typeorm migration:run -d <your data source file>`.';

  it('reports missing tables in one message, with the command that creates them', async () => {
    const started = startWith('verify');
    await expect(started).rejects.toThrow(SchemaVersionError);
    await expect(started).rejects.toThrow('the outbox tables in schema "public" are missing.');
    await expect(started).rejects.toThrow(COMMAND);
    expect(await database.query(`select to_regclass('outbox_event') as event`)).toEqual([{ event: null }]);
  });

  it('reports an outdated schema in one message, with the command that migrates it', async () => {
    await startWith('auto');
    await setVersion(0);
    await expect(startWith('verify')).rejects.toThrow(/^the outbox tables in schema "public" .*migration:run -d/);
  });

  it.each<MigrateMode>(['verify', 'auto'])(
    'reports what to install for a newer schema, and changes nothing (%s)',
    async (mode) => {
      await startWith('auto');
      await setVersion(99);
      const started = startWith(mode);
      await expect(started).rejects.toThrow(SchemaVersionError);
      await expect(started).rejects.toThrow(
        /have version 99, this library supports only up to \d+\. Install the version of nestjs-transactional-outbox that migrated them\.$/,
      );
      expect(await database.query('select version from outbox_schema_version')).toEqual([{ version: 99 }]);
    },
  );

  it.each<MigrateMode>(['verify', 'auto'])(
    'accepts a newer schema that declares itself compatible, and changes nothing (%s)',
    async (mode) => {
      await startWith('auto');
      await setVersion(99, 1);
      await startWith(mode);
      expect(await database.query('select version from outbox_schema_version')).toEqual([{ version: 99 }]);
    },
  );

  it('does not mistake another set of outbox tables in the schema for the configured one', async () => {
    await startWith('auto');
    const messages = { event: 'messages', delivery: 'queue', lane: 'l', aggregate: 'a', destination: 'd' };
    await expect(startWith('verify', messages)).rejects.toThrow(
      COMMAND.replace('()', '() with the same { schema, tables }'),
    );
    await startWith('auto', messages);
    await startWith('verify', messages);
    await startWith('verify');
    expect(
      await database.query('select (select count(*)::int from messages), count(*)::int as events from outbox_event'),
    ).toEqual([{ count: 0, events: 0 }]);
  });

  it('neither checks nor migrates the schema if that is disabled', async () => {
    await startWith('off');
    expect(await database.query(`select to_regclass('outbox_event') as event`)).toEqual([{ event: null }]);
  });

  it('reports an unreachable database, and succeeds once the database is back', async () => {
    await startWith('auto');
    const metadata = async () => ({
      imports: [await harness.typeOrm(database), OutboxModule.forRoot(outboxOptions(undefined, { migrate: 'verify' }))],
    });
    const module = await harness.compile(await metadata());
    await shutOut(database);
    try {
      const started = module.init();
      await expect(started).rejects.toThrow(DatabaseUnreachableError);
      await expect(started).rejects.toMatchObject({
        code: 'OUTBOX_DATABASE_UNREACHABLE',
        retryable: true,
        message: expect.stringMatching(/^the outbox could not check its tables\. Check that PostgreSQL is running/),
        cause: expect.any(Error),
      });
    } finally {
      await letInAgain(database);
    }
    await harness.endApplications();
    await startWith('verify');
  });

  it('creates the tables once when five applications start concurrently', async () => {
    const sources = await Promise.all(Array.from({ length: 5 }, () => harness.typeOrm(database, { entities: [] })));
    const modules = await Promise.all(
      sources.map((source) => harness.compile({ imports: [source, OutboxModule.forRoot(outboxOptions())] })),
    );
    await Promise.all(modules.map((module) => module.init()));
    expect(await database.query('select component, version from outbox_schema_version')).toEqual([
      { component: 'outbox', version: outboxMigrations().length },
    ]);
    expect(await database.query('select 1 from outbox_event')).toEqual([]);
  });
});
