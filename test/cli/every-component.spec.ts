import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inboxMigrations, inboxSchemaSql, type MigrationClass, outboxMigrations } from 'nestjs-transactional-outbox';
import { webhookMigrations } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

let database: TestDatabase;
beforeEach(async () => {
  database = await createTestDatabase();
});
const roles: string[] = [];
afterEach(async () => {
  for (const role of roles.splice(0)) await database.query(`drop owned by ${role} cascade; drop role ${role}`);
  await database.drop();
});

/** Returns the URL of a new role that may create schemas and tables. */
async function createRole(): Promise<string> {
  const username = `owner_${randomUUID().slice(0, 8)}`;
  const url = Object.assign(new URL(database.url), { username, password: 'secret' });
  roles.push(username);
  await database.query(`create role ${username} login password 'secret';
    grant all on schema public to ${username}; grant create on database "${url.pathname.slice(1)}" to ${username}`);
  return url.href;
}

const cli = (...args: string[]): Promise<CliResult> => outboxHere(args, { env: { DATABASE_URL: database.url } });

const runMigrations = (...lists: MigrationClass[][]): Promise<void> => runMigrationsAs(database.url, ...lists);

async function runMigrationsAs(url: string, ...lists: MigrationClass[][]): Promise<void> {
  const dataSource = await new DataSource({
    type: 'postgres',
    url,
    migrationsTableName: `migrations_${new URL(url).username}`,
    migrations: lists.flat(),
  }).initialize();
  await dataSource.runMigrations().finally(() => dataSource.destroy());
}

function configWith(options: object, url = database.url): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'outbox-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'outbox.config.mjs');
  const dataSource = { type: 'postgres', url };
  writeFileSync(file, `export default ${JSON.stringify({ dataSource, ...options })}`);
  return ['--config', file];
}

describe('without a configuration', () => {
  it.each(['public', 'shop'])(
    'doctor reports an outdated inbox and webhooks in %s, and migrate upgrades them',
    async (schema) => {
      const [outbox, inbox] = [outboxMigrations({ schema }), inboxMigrations({ schema })];
      const webhooks = webhookMigrations({ schema });
      const flags = schema === 'public' ? [] : ['--schema', schema];
      await runMigrations(outbox, inbox.slice(0, -1), webhooks.slice(0, 1));

      const before = await cli('doctor', ...flags);
      expect(before).toMatchObject({
        code: 1,
        out: expect.stringMatching(/^PROBLEM +inbox tables.*\n.*outbox migrate/m),
      });
      expect(before.out).toMatch(/^PROBLEM +webhook tables.*\n.*outbox migrate/m);
      expect(before.out).not.toContain('--inbox');
      expect((await cli('migrate', '--dry-run', ...flags)).out).toMatch(/inbox tables.*\n.*webhook tables/);

      expect(await cli('migrate', '--yes', ...flags)).toMatchObject({
        code: 0,
        out: `The inbox tables were migrated from version ${inbox.length - 1} to ${inbox.length}.
The webhook tables were migrated from version 1 to ${webhooks.length}.\n`,
      });
      expect((await cli('doctor', ...flags)).out).toMatch(/^ok +inbox tables.*^ok +webhook tables/ms);
      expect((await cli('migrate', '--yes', ...flags)).out).toBe('The tables are up to date.\n');
      await runMigrations(outbox, inbox, webhooks);
    },
  );

  it("a superuser's doctor and migrate cover an inbox that the application's role owns", async () => {
    await runMigrations(outboxMigrations());
    await database.query('grant all on outbox_schema_version to public');
    await runMigrationsAs(await createRole(), inboxMigrations().slice(0, -1));
    expect(await cli('doctor')).toMatchObject({ code: 1, out: expect.stringMatching(/^PROBLEM +inbox tables/m) });
    expect((await cli('migrate', '--yes')).out).toMatch(/^The inbox tables were migrated/);
  });

  const latest = webhookMigrations().length;
  it.each(Array.from({ length: latest - 1 }, (_, index) => index + 1))(
    'migrate recognizes version %i of the webhook tables',
    async (from) => {
      await runMigrations(outboxMigrations(), webhookMigrations().slice(0, from));
      const { out } = await cli('migrate', '--yes');
      expect(out).toBe(`The webhook tables were migrated from version ${from} to ${latest}.\n`);
    },
  );

  it("migrate creates neither an inbox nor webhooks, and leaves the application's own processed_events", async () => {
    await database.query('create table processed_events (event_id text)');
    expect((await cli('migrate', '--yes')).out).toMatch(/^The outbox tables were migrated.*\n$/);
    expect((await cli('migrate', '--yes')).out).toBe('The tables are up to date.\n');
    expect((await cli('doctor')).out).not.toMatch(/inbox tables|webhook tables/);
  });

  it('doctor reports a missing index of an inbox beside an outbox', async () => {
    await runMigrations(outboxMigrations(), inboxMigrations());
    await database.query('drop index processed_events_processed_at');
    expect(await cli('doctor')).toMatchObject({
      code: 1,
      out: expect.stringContaining('processed_events_processed_at'),
    });
  });

  it("both only warn of tables in another schema, which may be another application's", async () => {
    await database.query(inboxSchemaSql({ schema: 'shop' }));
    await runMigrations(outboxMigrations(), webhookMigrations({ schema: 'shop' }).slice(0, 1));
    const err = expect.stringMatching(/inbox in "shop".*shop\.outbox_webhook_endpoint has a pending migration/s);
    expect(await cli('migrate', '--yes')).toEqual({ code: 0, out: 'The tables are up to date.\n', err });
    expect(await cli('doctor')).toMatchObject({ out: expect.not.stringContaining('webhook tables'), err });
  });
});

it('migrate upgrades an inbox that a configuration of the outbox omits', async () => {
  await runMigrations(outboxMigrations(), inboxMigrations().slice(0, -1));
  const config = configWith({ outbox: {} });
  expect((await cli('migrate', '--yes', ...config)).out).toMatch(/^The inbox tables were migrated/);
});

it("a superuser's first migrate of an outbox leaves another role's inbox alone", async () => {
  await runMigrationsAs(await createRole(), inboxMigrations().slice(0, -1));
  const { out, err } = await cli('migrate', '--yes', ...configWith({ outbox: {} }));
  expect(out).toMatch(/^The outbox tables were migrated.*\n$/);
  expect(err).toContain('This command skips them');
});

it("a configuration with only an inbox leaves another application's outbox and webhooks alone", async () => {
  await runMigrations(outboxMigrations().slice(0, -1), inboxMigrations(), webhookMigrations().slice(0, 1));
  const config = configWith({ inbox: {} });
  expect(await cli('migrate', '--yes', ...config)).toEqual({ code: 0, out: 'The tables are up to date.\n', err: '' });
  expect((await cli('doctor', ...config)).out).not.toMatch(/outbox tables|webhook tables/);
});

describe('with a configuration of an outbox in its own schema', () => {
  const outbox = { schema: 'orders' };
  const inboxVersion = async (schema: string): Promise<unknown> =>
    (await database.query(`select version from ${schema}.outbox_schema_version where component = 'inbox'`))[0]?.version;

  it('--inbox keeps to the inbox in public if another role owns the one in that schema', async () => {
    const other = await createRole();
    await runMigrations(outboxMigrations(outbox), inboxMigrations().slice(0, 2));
    await database.query(`grant all on schema orders to public; grant all on orders.outbox_schema_version to public`);
    await runMigrationsAs(other, inboxMigrations(outbox).slice(0, 2));
    await cli('migrate', '--inbox', '--yes', ...configWith({ outbox }));
    expect([await inboxVersion('public'), await inboxVersion('orders')]).toEqual([inboxMigrations().length, 2]);
  });

  it("the commands use the inbox of that schema, and leave another application's in public", async () => {
    await runMigrations(outboxMigrations(outbox), inboxMigrations(outbox).slice(0, -1), inboxMigrations().slice(0, 2));
    const config = configWith({ outbox });
    expect((await cli('doctor', ...config)).out).toMatch(/^PROBLEM +inbox tables.*"orders"/m);
    expect(await cli('migrate', '--yes', ...config)).toMatchObject({ code: 0, err: '' });
    expect((await cli('migrate', '--inbox', '--yes', ...config)).out).toBe('The tables are up to date.\n');
    expect([await inboxVersion('orders'), await inboxVersion('public')]).toEqual([inboxMigrations().length, 2]);
    expect(await cli('doctor', ...config)).toMatchObject({ code: 0 });
    expect(await cli('inbox', 'parked', ...config)).toMatchObject({ code: 0 });
  });

  it('migrate and doctor pass if the role may not read the tables in public', async () => {
    const url = await createRole();
    await runMigrationsAs(url, outboxMigrations(outbox));
    await runMigrations(outboxMigrations(), inboxMigrations());
    const config = configWith({ outbox }, url);
    expect(await cli('migrate', '--yes', ...config)).toMatchObject({ code: 0, err: '' });
    expect(await cli('doctor', ...config)).toMatchObject({ code: 0, err: '' });
  });

  it('an inbox in public is skipped with a warning, unless --inbox or an inbox command asks for it', async () => {
    await runMigrations(outboxMigrations(outbox), inboxMigrations().slice(0, -1));
    const config = configWith({ outbox });
    const err = expect.stringContaining('an inbox in "public", which this command skips');
    expect(await cli('migrate', '--yes', ...config)).toEqual({ code: 0, out: 'The tables are up to date.\n', err });
    expect(await cli('doctor', ...config)).toMatchObject({ code: 0, err });
    expect((await cli('migrate', '--inbox', '--yes', ...config)).out).toMatch(/^The inbox tables were migrated/);
    expect([await inboxVersion('orders'), await inboxVersion('public')]).toEqual([undefined, inboxMigrations().length]);
    expect(await cli('inbox', 'parked', ...config)).toMatchObject({ code: 0 });
  });
});

describe("outdated tables in the outbox's schema", () => {
  const outdated = (): MigrationClass[][] => [inboxMigrations().slice(0, -1), webhookMigrations().slice(0, 1)];

  it('are skipped with a warning if they have another owner than the outbox, unless they are named', async () => {
    const [own, other] = [await createRole(), await createRole()];
    await runMigrationsAs(own, outboxMigrations());
    await database.query('grant all on outbox_schema_version to public');
    await runMigrationsAs(other, ...outdated());
    await database.query('grant select on outbox_webhook_endpoint to public');

    const err = expect.stringMatching(/inbox tables.*role owner_\w+ owns.*webhook tables.*role owner_\w+ owns/s);
    for (const target of [['--url', own], configWith({ outbox: {} })]) {
      expect(await cli('migrate', '--yes', ...target)).toEqual({
        code: 0,
        out: 'The tables are up to date.\n',
        err,
      });
      expect(await cli('doctor', ...target)).toMatchObject({ code: 0, err });
    }
    expect(await cli('doctor', ...configWith({ outbox: {}, inbox: {} }, own))).toMatchObject({ code: 1 });
    expect((await cli('migrate', '--inbox', '--yes', ...configWith({ outbox: {} }))).out).toMatch(
      /^The inbox tables were migrated.*\n$/,
    );
    expect((await cli('doctor', '--url', own)).err).not.toContain('inbox');
  });

  it("are a problem for doctor if they have the outbox's owner, also when it connects as another role", async () => {
    const url = await createRole();
    await runMigrations(outboxMigrations(), ...outdated());
    await database.query(`grant all on all tables in schema public to ${new URL(url).username}`);
    expect((await cli('doctor', '--url', url)).out).toMatch(/^PROBLEM +inbox tables.*^PROBLEM +webhook tables/ms);
  });
});
