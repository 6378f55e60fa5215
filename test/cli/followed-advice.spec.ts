import { inboxMigrations, OutboxHealthService, outboxMigrations, RetentionService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { emitSteps, startOutboxApp } from '../support/outbox-app.js';
import { logEvents } from '../support/partitioned-log.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { findingOf, quotedIn, startWithPast } from './database-with-past.js';
import { type CliResult, outboxHere } from './outbox-cli.js';
import { exportPassword, shellWords } from './shell.js';

/** The database of `DATABASE_URL`, which no command is meant for. */
let other: TestDatabase;
beforeAll(async () => {
  other = await createTestDatabase();
});
afterAll(() => other.drop());

function run(line = ''): Promise<CliResult> {
  exportPassword(other.url);
  return outboxHere(shellWords(line)?.slice(1) ?? [], { env: { DATABASE_URL: other.url }, answers: true });
}

function lastLine(text: string): string | undefined {
  return text.trim().split('\n').at(-1);
}

it.each(['status', 'inbox parked'])('the migration that `%s` advises creates the tables it lacks', async (command) => {
  const { database } = await startWithPast();
  const line = `outbox ${command} --url '${database.url}' --schema 'My Shop'`;
  await run(quotedIn((await run(line)).err).join(' '));
  expect(await run(line)).toMatchObject({ code: 0 });
  expect(await other.query("select from pg_tables where tablename like 'outbox%'")).toEqual([]);
});

it.each([
  ['outbox', outboxMigrations],
  ['inbox', inboxMigrations],
])('the command that an %s migration advises applies the missing ones in its schema', async (_, migrationsOf) => {
  const { database } = await startWithPast();
  const migrations = migrationsOf({ schema: 'My "Shop"' }).slice(-1);
  const source = await new DataSource({ type: 'postgres', url: database.url, migrations }).initialize();
  onTestFinished(() => source.destroy());
  const [command] = quotedIn(await source.runMigrations().then(String, String));
  await run(`${command} --url '${database.url}'`);
  expect(await source.runMigrations()).toHaveLength(1);
});

it('the repair that `status` advises reaches the same database, and sends no old event', async () => {
  const app = await startWithPast();
  await logEvents(app, { daysAgo: 0, pending: 2 });
  await app.database.query('alter table outbox_delivery alter id restart');
  const { out } = await run(`outbox status --url '${app.database.url}'`);
  expect((await run(quotedIn(out)[0])).out).toContain('was advanced');
  expect(await app.dispatcher.drain()).toMatchObject({ delivered: 2 });
});

it('the index that a slow search advises is built in the same database', async () => {
  const { database } = await startWithPast();
  const slow = (role: string): string => `alter table outbox_event enable row level security;
    create policy slow on outbox_event to ${role} using (created_at > now() - interval '3 days' or pg_sleep(3600) is null)`;
  await withRestrictedRole(database, slow, async (url) => {
    const { out } = await run(`outbox events list --aggregate-id o1 --time-budget 1s --url '${url}'`);
    const asOwner = /"(outbox .*)"/.exec(out)?.[1]?.replace(new URL(url).username, new URL(database.url).username);
    expect((await run(asOwner)).out).toContain('Search index built.');
  });
  expect((await run(`outbox events index --url '${database.url}'`)).out).toContain('already exists');
});

it('the resume that a dry run advises is complete', async () => {
  const app = await startWithPast();
  const flags = `--url '${app.database.url}'`;
  await logEvents(app, { daysAgo: 0, pending: 1 });
  await app.database.query("update outbox_delivery set attempts = 1, last_error = 'timeout'");
  await run(`outbox pause memory --reason upgrade ${flags}`);
  const { err } = await run(`outbox events retry --destination memory --dry-run ${flags}`);
  expect(await run(lastLine(err))).toMatchObject({ code: 0 });
  expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
});

it('the retry that follows the redrive of one endpoint leaves the other endpoints alone', async () => {
  const app = await startWithPast();
  await app.dispatcher.drain();
  await logEvents(app, { daysAgo: 0, pending: 2, dead: 1 });
  await app.database.query(`update outbox_destination set failures = 5, resume_at = now() + interval '1 hour';
    update outbox_delivery set attempts = 1, last_error = 'timeout', available_at = now() + interval '1 hour',
      endpoint = case status when 1 then 'repaired' else 'broken' end`);
  const { err } = await run(`outbox dead-letters redrive --endpoint repaired --reason ok --url '${app.database.url}'`);
  expect(await run(lastLine(err))).toMatchObject({ code: 0 });
  expect(await app.database.query('select endpoint from outbox_delivery where available_at <= now()')).toEqual([
    { endpoint: 'repaired' },
  ]);
});

it('two roles can each create the advised policy', async () => {
  const { database } = await startWithPast();
  const secure = (): string => 'alter table outbox_event enable row level security';
  const follow = async (url: string): Promise<void> => {
    const { advice = '' } = (await findingOf('table state', url)) ?? {};
    await database.query(String(/create policy .*?\(true\)/.exec(advice)).replace('<table>', 'outbox_event'));
    expect(await findingOf('table state', url)).toMatchObject({ status: 'ok' });
  };
  await withRestrictedRole(database, secure, async (url) => {
    await follow(url);
    await withRestrictedRole(database, secure, follow);
  });
});

it.each(['retention', 'orphans', 'table state'])(
  'the command that doctor advises for "%s" changes only the examined database',
  async (check) => {
    const app = await startWithPast();
    await logEvents(app, { daysAgo: 0, pending: 2 });
    await app.database.query(`update outbox_delivery set destination = 'it''s gone';
      insert into outbox_destination (destination, unconfigured_at) values ('it''s gone', now());
      alter table outbox_delivery alter id restart`);
    const { advice = '' } = (await findingOf(check, app.database.url)) ?? {};
    expect(await run(/outbox (?![^`]*NEW_NAME)[^`]*/.exec(advice)?.[0])).toMatchObject({ code: 0 });
  },
);

it.each(['health', 'status', 'doctor'])(
  'the retirement that %s advises spares the same name in another schema',
  async (source) => {
    const app = await startWithPast();
    const { database } = app;
    await logEvents(app, { daysAgo: 0, pending: 2 });
    const shop = await startOutboxApp({ database, outbox: { schema: 'shop', migrate: 'auto' } });
    onTestFinished(() => shop.close());
    await emitSteps(shop, 'a', 1);
    await database.query(`update outbox_delivery set destination = 'mail'; update shop.outbox_delivery set destination = 'mail', status = 1;
    insert into shop.outbox_destination (destination, unconfigured_at) values ('mail', now())`);
    const { destinations } = await shop.module.get(OutboxHealthService).check();
    const advice =
      source === 'health'
        ? `${destinations.flatMap(({ reasons }) => reasons).find((reason) => reason.includes('retire'))} --url '${database.url}'`
        : (await run(`outbox ${source} --schema shop --url '${database.url}'`)).out;
    expect(await run(/outbox retire .*/.exec(advice)?.[0])).toMatchObject({ code: 0 });
    expect(await database.query('select from outbox_delivery')).toHaveLength(2);
    expect(await database.query('select from shop.outbox_delivery')).toHaveLength(0);
  },
);

it('`failures` says if the command of one group also selects another', async () => {
  const app = await startWithPast();
  await logEvents(app, { daysAgo: 0, dead: 3 });
  const failures = async () => (await run(`outbox failures --url '${app.database.url}'`)).out;
  expect(await failures()).not.toContain('also selects');
  await app.database.query(
    "update outbox_delivery set endpoint = 'acme' where id = (select min(id) from outbox_delivery)",
  );
  expect((await failures()).split('\n\n')).toEqual([
    expect.stringMatching(/^2 dead .*also selects/s),
    expect.not.stringContaining('also selects'),
  ]);
});

it.each(['retention', 'erasure'])(
  'the policy that a refused %s advises opens the log to no other role',
  async (work) => {
    const { database } = await startWithPast();
    const secure = (): string => 'alter table outbox_event enable row level security';
    await withRestrictedRole(database, secure, async (url) => {
      const app = await startOutboxApp({
        database: { ...database, url },
        outbox: { migrate: 'off', startUpChecks: 'off' },
      });
      const attempt = (): Promise<unknown> =>
        work === 'erasure'
          ? app.outbox.erase({ aggregateType: 'phone', aggregateId: '1' })
          : app.module
              .get(RetentionService)
              .prune({ olderThanMs: Infinity, aggregateTypes: { phone: { deliveredForMs: 0 } } });
      try {
        const [statement = ''] = quotedIn(await attempt().then(String, String));
        await database.query(statement.replaceAll('<role>', new URL(url).username).replace('<table>', 'outbox_event'));
        await attempt();
      } finally {
        await app.close();
      }
      await withRestrictedRole(database, secure, async (otherUrl) => {
        expect((await findingOf('table state', otherUrl))?.found).toContain('row-level security');
      });
    });
  },
);
