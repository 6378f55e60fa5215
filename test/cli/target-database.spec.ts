import { randomUUID } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { InboxModule, inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';
import { emittedEvents } from 'nestjs-transactional-outbox/testing';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createMigratedDatabase, createTestDatabase, type TestDatabase } from '../support/database.js';
import { Order, startOutboxApp } from '../support/outbox-app.js';
import { outboxHere } from './outbox-cli.js';

let database: TestDatabase;
let folder: string;
beforeAll(async () => {
  database = await createMigratedDatabase();
  await database.query('create schema billing');
  folder = await mkdtemp(join(tmpdir(), 'outbox-target-'));
});
afterAll(async () => {
  await database.drop();
  await rm(folder, { recursive: true });
});

async function configOption(dataSource: object): Promise<string> {
  const file = join(folder, `${randomUUID()}.mjs`);
  const options = JSON.stringify({ type: 'postgres', ...dataSource });
  await writeFile(file, `export default { dataSource: ${options}, app: () => Promise.reject(new Error('started')) };`);
  return `--config=${file}`;
}

describe('--url', () => {
  it.each<[string, (url: string) => object]>([
    ['replication', (url) => ({ replication: { master: { url }, slaves: [{ url }] } })],
    ['extra.connectionString', (url) => ({ extra: { connectionString: url } })],
  ])('overrides %s in the configuration file', async (_, optionsFor) => {
    const other = await createTestDatabase();
    onTestFinished(() => other.drop());
    await outboxHere(['migrate', '--yes', await configOption(optionsFor(database.url)), '--url', other.url]);
    expect(await other.query('select from outbox_event')).toEqual([]);
  });

  it('does not let inbox redrive start an application that uses another database', async () => {
    const other = await createMigratedDatabase();
    onTestFinished(() => other.drop());
    const redrive = ['inbox', 'redrive', '--all', '--yes', await configOption({ url: database.url }), '--url'];
    expect((await outboxHere([...redrive, other.url])).err).toContain('different database');
    expect((await outboxHere([...redrive, database.url])).err).toContain('no parked message');
  });
});

describe('an empty database URL', () => {
  /** Selects the database as a shell that is set up for `psql` does. */
  function usePgVariables(): { env: Record<string, string>; warning: unknown } {
    const { hostname, port, username, password, pathname } = new URL(database.url);
    const env = {
      PGHOST: hostname,
      PGPORT: port,
      PGUSER: username,
      PGPASSWORD: password,
      PGDATABASE: pathname.slice(1),
    };
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
    onTestFinished(() => void vi.unstubAllEnvs());
    return { env, warning: expect.stringMatching(`^Warning: .* ${hostname}:${port}, database "${env.PGDATABASE}"`) };
  }

  it.each([
    ['status', ''],
    ['doctor', ''],
    ['repair --yes', ''],
    ['migrate --yes', ''],
    ['relay status', ''],
    ['status', 'postgres://'],
    ['status', 'postgresql:///?sslmode=disable'],
  ])('lets `%s --url "%s"` use the PG variables, and names that database', async (command, url) => {
    const { env, warning } = usePgVariables();
    const { code, out, err } = await outboxHere([...command.split(' '), '--json', '--url', url], { env });
    expect({ code, err }).toEqual({ code: 0, err: warning });
    expect(JSON.parse(out)).toBeTypeOf('object');
  });

  it('is also reported in DATABASE_URL and in the configuration', async () => {
    const { env, warning } = usePgVariables();
    const expected = { code: 0, err: warning };
    expect(await outboxHere(['status'], { env: { ...env, DATABASE_URL: '' }, cwd: folder })).toMatchObject(expected);
    expect(await outboxHere(['status', await configOption({ url: '' })], { env })).toMatchObject(expected);
  });

  it('is not reported if the operator has selected a database', async () => {
    const { env } = usePgVariables();
    const { PGHOST: host, PGDATABASE: name } = env;
    const silent = { code: 0, err: '' };
    expect(await outboxHere(['status'], { env, cwd: folder })).toMatchObject(silent);
    for (const flag of [
      `--url=${database.url}`,
      `--url=postgres:///${name}`,
      `--url=postgres://?host=${host}`,
      await configOption({ url: '', host, database: name }),
    ]) {
      expect(await outboxHere(['status', flag], { env: { ...env, DATABASE_URL: '' } }), flag).toMatchObject(silent);
    }
  });
});

describe.each([
  ["TypeORM's schema option", { schema: 'billing' }],
  ['search_path', { extra: { options: '-c search_path=billing' } }],
])('an application that selects its schema with %s', (_, separation) => {
  async function connect(options = {}): Promise<DataSource> {
    const dataSource = new DataSource({
      type: 'postgres',
      url: database.url,
      entities: [Order],
      ...separation,
      ...options,
    });
    onTestFinished(() => (dataSource.isInitialized ? dataSource.destroy() : undefined));
    return dataSource.initialize();
  }

  async function start(outbox: { schema?: string }, inbox: { schema?: string }): Promise<void> {
    const imports = [InboxModule.forRoot({ allowUnsigned: true, ...inbox })];
    const app = await startOutboxApp({ database, dataSource: await connect(), outbox, imports });
    await app.close();
  }

  const PUBLIC = { schema: 'public' };

  it.each([
    ['OutboxModule', {}, PUBLIC],
    ['InboxModule', PUBLIC, {}],
  ])('does not start if %s names no schema', async (name, outbox, inbox) => {
    await expect(start(outbox, inbox)).rejects.toThrow(new RegExp(`${name} names none.*schema: 'billing'`));
  });

  it('starts if it chose the public schema explicitly', () => start(PUBLIC, PUBLIC));

  it.each(['doctor', 'migrate --yes', 'inbox parked'])('must name a schema for %s', async (command) => {
    const args = [...command.split(' '), await configOption({ url: database.url, ...separation })];
    expect(await outboxHere(args)).toMatchObject({ code: 2, err: expect.stringMatching(/"billing".*--schema/) });
    expect(await outboxHere([...args, '--schema', 'public'])).toMatchObject({ code: 0 });
  });

  if ('schema' in separation) {
    it.each([outboxMigrations, inboxMigrations, webhookMigrations])('must name a schema for %o', async (migrations) => {
      const migrationsTableName = migrations.name;
      const refused = await connect({ migrations: migrations(), migrationsTableName });
      await expect(refused.runMigrations()).rejects.toThrow("schema: 'billing'");
      await (await connect({ migrations: migrations(PUBLIC), migrationsTableName })).runMigrations();
      await expect(refused.undoLastMigration()).rejects.toThrow("schema: 'billing'");
    });

    it('must name a schema for emittedEvents()', async () => {
      const dataSource = await connect();
      for (const reader of [dataSource, dataSource.manager]) {
        await expect(emittedEvents(reader)).rejects.toThrow("schema: 'billing'");
        await emittedEvents(reader, undefined, PUBLIC);
      }
    });
  }
});

it('an application whose search_path begins with pg_catalog needs no schema', async () => {
  const connection = { url: database.url, extra: { options: '-c search_path=pg_catalog,public' } };
  const dataSource = await new DataSource({ type: 'postgres', ...connection }).initialize();
  onTestFinished(() => (dataSource.isInitialized ? dataSource.destroy() : undefined));
  await (await startOutboxApp({ database, dataSource })).close();
  expect(await outboxHere(['status', await configOption(connection)])).toMatchObject({ code: 0 });
});
