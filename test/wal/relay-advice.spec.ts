import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { resolveOptions } from '../../libs/outbox/src/core/config/resolved-options.js';
import { diagnose } from '../../libs/outbox/src/operations/doctor/examine.js';
import { examinedAt } from '../../libs/outbox/src/operations/doctor/examined.js';
import { quotedIn } from '../cli/database-with-past.js';
import { shellWords } from '../cli/shell.js';
import { stepsOf, untilDelivered } from '../operations/recovery/tools.js';
import { captureLog } from '../support/capture-log.js';
import type { TestDatabase } from '../support/database.js';
import { emitSteps, type OutboxApp } from '../support/outbox-app.js';
import { tableNames } from '../support/outbox-queue.js';
import { sendSteps } from '../support/wal-app.js';
import { cli, findingOf, slotsOf, useServerWithPast } from './server-with-past.js';

const { start, stop, startReader, createWithPast, createEmpty } = useServerWithPast();

describe("the WAL relay's advice, followed on a database with a past", () => {
  let database: TestDatabase;
  let other: TestDatabase;
  beforeEach(async () => {
    database = await createWithPast();
    other = await createEmpty();
    await other.query("select pg_create_logical_replication_slot('other', 'pgoutput')");
  });
  afterEach(async () => expect(await slotsOf(other)).toHaveLength(1));

  async function follow(message: string | undefined): Promise<void> {
    const [, ...args] = shellWords(quotedIn(message).find((text) => text.startsWith('outbox ')) ?? '') ?? [];
    expect(await cli(database, ...args, '--yes')).toMatchObject({ code: 0 });
  }

  /** No old event is sent again, and the retired destination gets nothing. */
  async function expectOnlyNewEvent(app: OutboxApp): Promise<void> {
    await untilDelivered(app, 1);
    expect(stepsOf(app)).toEqual([1]);
    expect(await database.query("select from outbox_event_status where state = 'pending'")).toEqual([]);
  }

  async function emitUnread(): Promise<OutboxApp> {
    await stop(await startReader(database));
    const app = await start(database);
    await emitSteps(app, 'a', 1);
    return app;
  }

  it('switches to polling without a reader, and the preview mentions duplicates', async () => {
    const app = await emitUnread();
    const preview = await cli(database, 'relay', 'switch', 'poll', '--dry-run');
    await follow((await findingOf(database, 'relay reader'))?.advice);
    await expectOnlyNewEvent(app);
    expect(preview.out).toContain('can cause duplicates');
  });

  it('replaces a lost slot by starting a reader', async () => {
    await emitUnread();
    await database.query('select pg_drop_replication_slot(slot) from outbox_delivery_relay');
    const finding = await findingOf(database, 'relay reader');
    await expectOnlyNewEvent(await startReader(database));
    expect(finding?.advice).toMatch(/^Start an application.*can cause duplicates/);
  });

  it('leaves wal-only, and switches to the configured relay', async () => {
    const app = await startReader(database, 'wal-only');
    const log = captureLog('warn', 'error');
    await sendSteps((await start(database)).dataSource, 'a', 1);
    await follow(log.find((line) => line.includes('wal-only mode')));
    expect(await slotsOf(database)).toEqual([]);

    const options = resolveOptions({ relay: 'wal', destinations: {}, routes: [] });
    const findings = await diagnose(examinedAt(app.dataSource, { names: tableNames, options }, undefined));
    await follow(findings.find(({ check }) => check === 'relay reader')?.advice);
    expect(await slotsOf(database)).toHaveLength(1);
    await expectOnlyNewEvent(app);
  });

  it('drops a leftover slot, but not from another database', async () => {
    await stop(await startReader(database));
    await database.query(
      "update outbox_delivery_relay set slot = null; select setval('outbox_delivery_relay_mode', 1)",
    );
    const statement = (await findingOf(database, 'relay slot'))?.advice?.match(/run: (.*?)\. /)?.[1] ?? '';
    await other.query(statement);
    expect(await slotsOf(database)).toHaveLength(1);
    await database.query(statement);
    expect(await slotsOf(database)).toEqual([]);
  });

  it('gives a role the replication privilege and its publication', async () => {
    await database.query(`create role shop login password 'shop';
      grant all on all tables in schema public to shop; grant all on all sequences in schema public to shop`);
    const asShop = {
      ...database,
      url: Object.assign(new URL(database.url), { username: 'shop', password: 'shop' }).href,
    };
    const refusal = async () => (await cli(asShop, 'relay', 'switch', 'wal', '--reason', 'test', '--yes')).err;
    await database.query(
      quotedIn(await refusal())
        .join()
        .replace('…', 'shop'),
    );
    await database.query((await refusal()).match(/run as the owner: (.*)\./)?.[1] ?? '');
    const app = await startReader(asShop);
    await emitSteps(app, 'a', 1);
    await expectOnlyNewEvent(app);
  });
});
