import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { type CliResult, INBOX_CONFIG, ORDERS_CONFIG, outbox, outboxHere } from './outbox-cli.js';

const orderStep = (id: string): string =>
  JSON.stringify({ specversion: '1.0', id, source: '/orders', type: 'order.step', data: {} });

describe('the outbox CLI', { timeout: 180_000 }, () => {
  let database: TestDatabase;
  beforeEach(async () => {
    database = await createTestDatabase();
  });
  afterEach(() => database.drop());

  const run = (config: string, args: readonly string[], env: Record<string, string> = {}): Promise<CliResult> =>
    outbox([...args, '--config', config], { env: { DATABASE_URL: database.url, ...env } });
  const here = (...args: string[]): Promise<CliResult> => outboxHere(args, { env: { DATABASE_URL: database.url } });
  const tables = async (): Promise<number> =>
    (await database.query(`select from pg_tables where schemaname not in ('pg_catalog', 'information_schema')`)).length;

  it('migrate previews the migrations, and applies them once after confirmation', async () => {
    const dry = await run(ORDERS_CONFIG, ['migrate', '--dry-run']);
    expect([dry.code, dry.out]).toEqual([0, expect.stringContaining('1 event-log-and-delivery-queue, 2 operations')]);
    expect((await run(ORDERS_CONFIG, ['migrate'])).code).toBe(2);
    expect(await tables()).toBe(0);
    const done = await run(ORDERS_CONFIG, ['migrate', '--yes']);
    expect(done).toMatchObject({
      code: 0,
      out: `The outbox tables were migrated from version 0 to ${outboxMigrations().length}.\nThe inbox tables were migrated from version 0 to ${inboxMigrations().length}.\n`,
    });
    expect((await run(ORDERS_CONFIG, ['migrate', '--yes'])).out).toBe('The tables are up to date.\n');
    expect((await run(ORDERS_CONFIG, ['status'])).code).toBe(0);
  });

  it('migrates the outbox and the inbox into the given schema', async () => {
    const args = ['migrate', '--inbox', '--yes', '--schema', 'messaging', '--url', database.url];
    expect((await outboxHere(args)).code).toBe(0);
    expect(await database.query(`select component from messaging.outbox_schema_version order by 1`)).toEqual([
      { component: 'inbox' },
      { component: 'outbox' },
    ]);
  });

  it('a configuration with listeners: true includes the inbox, in the schema of the outbox', async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'outbox-config-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const config = {
      dataSource: { type: 'postgres', url: database.url },
      outbox: { listeners: true, schema: 'messaging' },
    };
    writeFileSync(join(cwd, 'outbox.config.mjs'), `export default ${JSON.stringify(config)};`);

    expect(await outboxHere(['migrate', '--yes'], { cwd })).toMatchObject({ code: 0 });
    expect(await database.query('select from messaging.processed_events')).toEqual([]);
    expect(await outboxHere(['status'], { cwd })).toMatchObject({ code: 0, err: '' });
  });

  it.each([
    ['outbox', [], 'outbox_event'],
    ['inbox', ['--inbox'], 'processed_events'],
  ])('prints SQL that creates the tables of the %s, without a database', async (_, options, table) => {
    const { out, code } = await outboxHere(['sql', ...options, '--schema', 'messaging']);
    expect(code).toBe(0);
    await database.query(out);
    expect(await database.query(`select from messaging.${table}`)).toEqual([]);
  });

  describe('with parked messages', () => {
    beforeEach(async () => {
      await here('migrate', '--inbox', '--yes');
      await database.query('create table effects (id int generated always as identity)');
      for (const id of ['step-1', 'broken']) {
        await database.query(
          `insert into processed_events_failed (consumer_name, message_id, event_type, last_error, parked_at, source, content_type, headers, body)
           values ('shipping', $1, 'order.step', 'the handler failed', now(), 'queue orders', 'application/cloudevents+json', '{}', $2)`,
          [id, Buffer.from(orderStep(id))],
        );
      }
    });
    const effects = async (): Promise<number> => (await database.query('select from effects')).length;
    const parked = async (): Promise<number> =>
      (await database.query('select from processed_events_failed where parked_at is not null')).length;

    it('lists the messages without their content', async () => {
      const { out, code } = await here('inbox', 'parked');
      expect([code, out]).toEqual([0, expect.stringContaining('the handler failed')]);
      expect((await here('inbox', 'parked', '--json')).out).not.toContain('specversion');
    });

    it('redrives the messages through the handlers of the application, and reports those that fail again', async () => {
      const preview = await run(INBOX_CONFIG, ['inbox', 'redrive', '--all', '--dry-run'], { APP: 'yes' });
      expect(preview.out).toContain('whose dispatcher and consumers also run');
      const { code, out } = await run(INBOX_CONFIG, ['inbox', 'redrive', '--all', '--yes'], { APP: 'yes' });
      expect([code, out]).toEqual([1, expect.stringMatching(/^1 processed, 1 failed again. .*outbox failures/)]);
      expect([await effects(), await parked()]).toEqual([1, 1]);
      expect(await database.query('select action, affected from processed_events_operation')).toEqual([
        { action: 'inbox-redrive', affected: 1 },
      ]);
    });

    it('groups and discards them in a database without an outbox', async () => {
      await database.query(
        `drop table outbox_event, outbox_delivery, outbox_delivery_operation, outbox_destination, outbox_lane cascade;
         delete from outbox_schema_version where component = 'outbox'`,
      );
      expect((await here('failures')).out).toContain('2 parked at shipping');
      expect(await here('inbox', 'discard', '1', '--yes')).toMatchObject({
        code: 0,
        err: expect.not.stringContaining('Not recorded'),
      });
      expect((await here('operations')).out).toMatch(/inbox-discard.*\n.*step-1/);
      expect(await parked()).toBe(1);
    });

    it('reports that a redrive needs the application', async () => {
      const { code, err } = await run(INBOX_CONFIG, ['inbox', 'redrive', '--all', '--yes']);
      expect([code, err]).toEqual([2, expect.stringContaining('Set "app" in the configuration')]);
      expect([await effects(), await parked()]).toEqual([0, 2]);
    });

    it('inbox discard requires a selection, and discards only the selected messages', async () => {
      expect((await here('inbox', 'discard', '--yes')).code).toBe(2);
      expect((await here('inbox', 'discard', '--consumer', 'nobody', '--yes')).code).toBe(1);
      expect(await parked()).toBe(2);
      expect((await here('inbox', 'discard', '1', '--yes')).out).toBe('1 parked message discarded.\n');
      expect(await parked()).toBe(1);
    });
  });
});
