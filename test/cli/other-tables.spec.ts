import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inboxSchemaSql, type OutboxSchemaOptions, outboxSchemaSql } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { emitSteps, startOutboxApp } from '../support/outbox-app.js';
import { withRestrictedRole } from '../support/restricted-role.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

const ERASE = 'erase --aggregate-type order --aggregate-id 42 --reason request --yes';
const FOR_BOTH = [ERASE, 'failures', 'operations', 'repair --yes'];
const RENAMED = { event: 'ev', delivery: 'del', lane: 'lane', aggregate: 'agg', destination: 'dest' };

let database: TestDatabase;
beforeEach(async () => {
  database = await createTestDatabase();
  await database.query(inboxSchemaSql());
});
afterEach(() => database.drop());

const cli = (command: string, url = database.url): Promise<CliResult> =>
  outboxHere([...command.split(' '), '--url', url]);

async function emitTo(outbox: OutboxSchemaOptions): Promise<void> {
  const app = await startOutboxApp({ database, outbox });
  await emitSteps(app, '42', 1);
  await app.close();
}

function configWith(options: object): string {
  const folder = mkdtempSync(join(tmpdir(), 'outbox-config-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const file = join(folder, 'outbox.config.mjs');
  writeFileSync(file, `export default ${JSON.stringify({ dataSource: { type: 'postgres' }, ...options })}`);
  return `--config ${file}`;
}

async function expectQuiet(flags = '', url = database.url): Promise<void> {
  for (const command of FOR_BOTH) {
    expect(await cli(`${command} ${flags}`.trim(), url)).toMatchObject({ code: 0, err: '' });
  }
}

// Without any default table, the outbox may be another application's, so the commands go on with the inbox.
describe.each([
  ['all tables', RENAMED, 0],
  ['only the event log', { event: 'ev' }, 1],
])('an outbox that has renamed %s', (_, tables, code) => {
  beforeEach(() => emitTo({ tables }));

  it('makes erase fail before any change, until it gets the configuration', async () => {
    expect(await cli(ERASE)).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(/--config.*Nothing was changed/),
    });
    expect(await cli(`${ERASE} --dry-run`)).toMatchObject({ code: 1 });
    expect(await cli(`${ERASE} ${configWith({ outbox: { tables, listeners: true } })}`)).toMatchObject({ code: 0 });
    expect(await database.query('select from ev')).toEqual([]);
  });

  it.each(['status', 'doctor'])('makes %s ask for --config', async (command) => {
    const { code, out, err } = await cli(command);
    expect([code, out + err]).toEqual([1, expect.stringMatching(/other table names.*--config/s)]);
    expect(out + err).not.toContain('outbox migrate');
  });

  it.each(['failures', 'operations', 'repair --yes'])(
    'makes %s ask for --config, with its usual exit code',
    async (command) => {
      const result = await cli(`${command} --json`);
      expect(result).toMatchObject({ code, err: expect.stringMatching(/other table names.*--config/s) });
      if (code === 0) expect(JSON.parse(result.out)).toBeTypeOf('object');
    },
  );

  it('does not affect commands or a configuration for the inbox alone', async () => {
    expect(await cli('inbox parked')).toMatchObject({ code: 0, err: '' });
    await expectQuiet(configWith({ inbox: {} }));
  });
});

describe('an outbox in another schema, which may belong to another application', () => {
  beforeEach(() => emitTo({ schema: 'messaging' }));

  it('is named, and stops only an erasure', async () => {
    const err = expect.stringMatching(/"messaging".*both "outbox" and "inbox"/);
    for (const command of FOR_BOTH.slice(1)) expect(await cli(command)).toMatchObject({ code: 0, err });
    expect(await cli(ERASE)).toEqual({
      code: 1,
      out: '',
      err: expect.stringMatching(/"messaging".*Nothing was changed/),
    });
    expect(await cli('status')).toMatchObject({
      code: 1,
      err: expect.stringMatching(/"messaging".*--schema.*outbox migrate/),
    });
    const both = configWith({ outbox: { schema: 'messaging', listeners: true }, inbox: {} });
    expect((await cli(`${ERASE} ${both}`)).out).toMatch(/erased 1 event.*Inbox: erased/s);
  });

  it('does not make a command wait while its tables are locked', async () => {
    const restore = new pg.Client(database.url);
    await restore.connect();
    try {
      await restore.query('begin; lock messaging.outbox_schema_version');
      expect(await cli('failures')).toMatchObject({ code: 0 });
    } finally {
      await restore.end();
    }
  });

  it('is ignored if the schema is explicit, or the role cannot read it', async () => {
    await expectQuiet('--schema public');
    await withRestrictedRole(
      database,
      () => '',
      (url) => expectQuiet('', url),
    );
  });
});

it('erases only from a named schema if two schemas each have an outbox and an inbox', async () => {
  await database.query(inboxSchemaSql({ schema: 'shop' }));
  await emitTo({});
  await emitTo({ schema: 'shop' });
  const err = expect.stringMatching(/"shop".*--schema.*Nothing was changed/);
  for (const flag of ['', ' --dry-run']) expect(await cli(ERASE + flag)).toEqual({ code: 1, out: '', err });
  expect(await cli('failures')).toMatchObject({ code: 0, err: '' });
  expect((await cli(`${ERASE} --schema public`)).out).toContain('erased 1 event');
  expect(await cli(`${ERASE} ${configWith({ outbox: { listeners: true }, inbox: {} })}`)).toMatchObject({ code: 0 });
  expect((await cli(`${ERASE} --schema shop`)).out).toContain('erased 1 event');
});

it('erases only from a named schema if two schemas each have only an inbox', async () => {
  await database.query(inboxSchemaSql({ schema: 'shop' }));
  expect(await cli(ERASE)).toEqual({ code: 1, out: '', err: expect.stringMatching(/"shop".*--schema/) });
  await expectQuiet('--schema public');
});

it('refuses an erasure that would leave out an inbox with another table name', async () => {
  await database.query(outboxSchemaSql({ schema: 'shop' }) + inboxSchemaSql({ schema: 'shop', table: 'seen' }));
  const err = expect.stringMatching(/inbox with other table names.*"outbox" and "inbox"/);
  expect(await cli(`${ERASE} --schema shop`)).toEqual({ code: 1, out: '', err });
});

it('refuses an erasure that would leave out an inbox in another schema, and keeps the events', async () => {
  await emitTo({ schema: 'shop' });
  const config = configWith({ outbox: { schema: 'shop' } });
  await database.query(`alter schema public rename to received; create schema public`);
  expect(await cli(`${ERASE} ${config}`)).toMatchObject({ code: 1, err: expect.stringContaining('"received"') });
  expect(await database.query('select from shop.outbox_event')).toHaveLength(1);
});

it("ignores an application's table that has the name of the version table", async () => {
  await database.query('create schema shop; create table shop.outbox_schema_version (component int)');
  await expectQuiet();
});

it('needs no configuration for a database with only an inbox', () => expectQuiet());

it('needs no configuration for the default outbox beside a second one', async () => {
  await database.query(outboxSchemaSql() + outboxSchemaSql({ tables: RENAMED }));
  await expectQuiet();
});
