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
afterEach(() => database.drop());

const cli = (...args: string[]): Promise<CliResult> => outboxHere(args, { env: { DATABASE_URL: database.url } });

async function runMigrations(...lists: MigrationClass[][]): Promise<void> {
  const dataSource = await new DataSource({
    type: 'postgres',
    url: database.url,
    migrations: lists.flat(),
  }).initialize();
  await dataSource.runMigrations().finally(() => dataSource.destroy());
}

function configWith(options: object): string[] {
  const folder = mkdtempSync(join(tmpdir(), 'outbox-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'outbox.config.mjs');
  const dataSource = { type: 'postgres', url: database.url };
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

  it('migrate runs the last migration of the webhooks, which adds no column', async () => {
    await runMigrations(outboxMigrations(), webhookMigrations().slice(0, 2));
    expect((await cli('migrate', '--yes')).out).toBe('The webhook tables were migrated from version 2 to 3.\n');
  });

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

it("a configuration with only an inbox leaves another application's outbox and webhooks alone", async () => {
  await runMigrations(outboxMigrations().slice(0, -1), inboxMigrations(), webhookMigrations().slice(0, 1));
  const config = configWith({ inbox: {} });
  expect(await cli('migrate', '--yes', ...config)).toEqual({ code: 0, out: 'The tables are up to date.\n', err: '' });
  expect((await cli('doctor', ...config)).out).not.toMatch(/outbox tables|webhook tables/);
});
