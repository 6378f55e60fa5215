import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { inboxSchemaSql, OutboxHealthService, PartitionService, RetentionService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { resolveSchema, resolveTables } from '../../../libs/outbox/src/core/config/resolve-tables.js';
import { outboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { mustPartitionStaySql } from '../../../libs/outbox/src/operations/partitions/partitions.sql.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { changed, OrderChanged } from '../../core/dispatch/default-order/order-app.js';
import { captureLog } from '../../support/capture-log.js';
import { connectTestDatabase, createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import {
  emitSteps,
  Order,
  type OutboxApp,
  type OutboxAppOptions,
  startOutboxApp,
  step,
} from '../../support/outbox-app.js';
import { skipLoudly } from '../../support/skip-loudly.js';
import { hasQueued, isReading, relayRow, startWalApp } from '../../support/wal-app.js';
import { clientProgramsOf, dumpInto, PATIENT, stepsOf, tablesOf, untilDelivered } from './tools.js';

const ONE_TO_TEN = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

describe('a database that moves to another server', { timeout: 180_000 }, () => {
  let servers: [EmbeddedPostgres, EmbeddedPostgres];
  let blue: TestDatabase;
  let green: TestDatabase;
  let programs: string;
  const apps = new Set<OutboxApp>();
  const standbys: EmbeddedPostgres[] = [];

  beforeAll(async () => {
    servers = await Promise.all([startEmbeddedPostgres(), startEmbeddedPostgres()]);
    // The old server is far ahead in its transaction ids, as one that has been in production.
    await connectTestDatabase(servers[0].url, 'postgres').query(
      'do $$ begin for i in 1..3000 loop perform pg_current_xact_id(); rollback; end loop; end $$',
    );
  });
  afterAll(() => Promise.all(servers.map((server) => server.stop())));
  beforeEach(async (context) => {
    [blue, green] = await Promise.all([createTestDatabase(servers[0].url), createTestDatabase(servers[1].url)]);
    const found = await clientProgramsOf(blue);
    if (found === undefined && !process.env.CI) skipLoudly(context, 'pg_dump IS NOT INSTALLED');
    programs = found ?? 'missing';
  });
  afterEach(async () => {
    for (const app of apps) await stop(app);
    for (const standby of standbys.splice(0)) await standby.stop();
  });

  async function start(database: TestDatabase, options: OutboxAppOptions = {}, starter = startOutboxApp) {
    const app = await starter({ database, ...options });
    apps.add(app);
    return app;
  }
  async function stop(app: OutboxApp): Promise<void> {
    apps.delete(app);
    await app.module.close();
  }
  const cli = (database: TestDatabase, ...args: string[]) => outboxHere([...args, '--url', database.url]);
  const healthOf = (app: OutboxApp) => app.module.get(OutboxHealthService).check();
  const statesIn = async (database: TestDatabase) =>
    (await database.query('select state from outbox_event_status order by sequence')).map(({ state }) => state);

  async function createSubscription(): Promise<void> {
    await blue.query('create publication move for all tables');
    await green.query(`create subscription move connection '${blue.url}' publication move`);
    await eventually(
      async () => expect(await green.query("select from pg_subscription_rel where srsubstate <> 'r'")).toEqual([]),
      PATIENT,
    );
    await green.query('drop subscription move');
  }
  const copySchema = () => dumpInto(programs, blue, green, '--schema-only', '--no-publications');

  /** Leaves five ordered events queued on the old server, with the delivery ids 6 to 10. */
  async function queueFive(options: OutboxAppOptions = {}): Promise<void> {
    const app = await start(blue, options);
    await emitSteps(app, 'earlier', 1, 2, 3, 4, 5);
    await untilDelivered(app, 5);
    await emitSteps(app, 'a', 1, 2, 3, 4, 5);
    await stop(app);
    await copySchema();
  }

  describe('with logical replication, which copies no sequences', () => {
    it.each(['delete', 'archive'] as const)(
      'startup advances the sequences, so events stay in order (%s)',
      async (completion) => {
        await blue.query(inboxSchemaSql());
        await blue.query(
          "insert into processed_events_failed (consumer_name, message_id, last_error) values ('c', 'm', 'e')",
        );
        await queueFive({ outbox: { completion } });
        await createSubscription();
        expect(await cli(green, 'doctor')).toMatchObject({
          code: 1,
          out: expect.stringContaining('sequences are behind'),
        });

        const log = captureLog('warn', 'error');
        const app = await start(green, { outbox: { completion } });
        await emitSteps(app, 'a', 6, 7, 8, 9, 10);
        await untilDelivered(app, 10);
        expect(stepsOf(app)).toEqual(ONE_TO_TEN);
        expect(log).toContainEqual(expect.stringContaining('have been advanced'));
        expect(await healthOf(app)).toMatchObject({ status: 'up' });

        const { out } = await cli(green, 'repair', '--yes');
        expect(out.trim()).toBe('The sequence of "public"."processed_events_failed" was advanced.');
        expect((await cli(green, 'repair', '--yes')).out.trim()).toBe('Nothing needed repair.');
      },
    );

    it.each([
      ['with', step],
      ['without', changed],
    ])(
      'an application that was not restarted reports the outdated sequences, and `outbox repair` restores the order of events %s a sequence',
      async (_, eventOf) => {
        const emit = ({ outbox }: OutboxApp, aggregate: string, ...steps: number[]) =>
          outbox.transaction(() => outbox.emit(steps.map((number) => eventOf(aggregate, number))));
        const before = await start(blue, { events: [OrderChanged] });
        await blue.query("select setval(pg_get_serial_sequence('outbox_delivery', 'id'), 100)");
        await emit(before, 'a', 1, 2, 3, 4, 5);
        await stop(before);
        await copySchema();
        const app = await start(green, { events: [OrderChanged] });
        await createSubscription();
        await emit(app, 'a', 6, 7, 8, 9, 10);
        expect(await healthOf(app)).toMatchObject({
          status: 'down',
          database: expect.stringContaining('outbox repair'),
        });

        // Further emits take the sequence past the old rows.
        await green.query("select setval(pg_get_serial_sequence('outbox_delivery', 'id'), 105)");
        await emit(app, 'a', 11);
        const doctor = await cli(green, 'doctor');
        expect(doctor).toMatchObject({
          code: 1,
          out: expect.stringMatching(/in front of older ones of their aggregate: 5/),
        });

        expect(JSON.parse((await cli(green, 'repair', '--yes', '--json')).out)).toMatchObject({ reordered: 6 });
        expect((await cli(green, 'doctor')).out).toContain('ordered events are queued in their order');
        await untilDelivered(app, 11);
        expect(stepsOf(app)).toEqual([...ONE_TO_TEN, 11]);
      },
    );

    it('events that the WAL relay had not read are reported, then delivered, and the relay resumes', async () => {
      await stop(await start(blue, {}, startWalApp));
      const emitter = await start(blue);
      await emitSteps(emitter, 'a', 1, 2);
      await stop(emitter);
      await copySchema();
      await createSubscription();
      expect(await healthOf(await start(green))).toMatchObject({ status: 'down', relay: { status: 'down' } });

      const app = await start(green, {}, startWalApp);
      await emitSteps(app, 'a', 3);
      await untilDelivered(app, 3);
      expect(stepsOf(app)).toEqual([1, 2, 3]);
    });

    it.each(['repair', 'startup'])(
      'after %s, a new event is delivered after the events that the WAL relay had not read before the move',
      async (by) => {
        await stop(await start(blue, {}, startWalApp));
        await emitSteps(await start(blue), 'a', 1, 2);
        await copySchema();
        const running = await start(green);
        await createSubscription();
        expect(await healthOf(running)).toMatchObject({ status: 'down' });
        if (by === 'repair') expect(await cli(green, 'repair', '--yes')).toMatchObject({ code: 0 });
        await emitSteps(by === 'repair' ? running : await start(green), 'a', 3);

        const app = await start(green, {}, startWalApp);
        await untilDelivered(app, 3);
        expect(stepsOf(app)).toEqual([1, 2, 3]);
      },
    );

    it('every table has a primary key, so that its updates and deletes can be replicated', async () => {
      await blue.query(inboxSchemaSql());
      await start(blue);
      const withoutKey = await blue.query(`select relname from pg_class c
        where relkind = 'r' and relnamespace = 'public'::regnamespace
          and not exists (select from pg_index where indrelid = c.oid and indisprimary)`);
      expect(withoutKey).toEqual([]);
    });
  });

  it('a dump and restore keeps the commit order of queued events, and of new ones', async () => {
    const before = await start(blue, { events: [OrderChanged] });
    const commitSecondFirst = ({ dataSource, outbox }: OutboxApp, first: number) =>
      dataSource.transaction(async (outer) => {
        await outbox.emit(outer, changed('a', first + 1));
        await dataSource.transaction((inner) => outbox.emit(inner, changed('a', first)));
      });
    await commitSecondFirst(before, 1);
    await commitSecondFirst(before, 3);
    // The rows are dumped in their physical order, which then differs from that of their ids.
    await blue.query('create index reversed on outbox_delivery (id desc); cluster outbox_delivery using reversed');
    await stop(before);
    await dumpInto(programs, blue, green);

    const app = await start(green, { events: [OrderChanged] });
    await commitSecondFirst(app, 5);
    expect((await cli(green, 'doctor')).out).toContain('ordered events are queued in their order');
    await untilDelivered(app, 6);
    expect(stepsOf(app)).toEqual([1, 2, 3, 4, 5, 6]);
  });

  describe('with the WAL relay', () => {
    async function loseSlot(app: OutboxApp): Promise<void> {
      const { slot } = await relayRow(app);
      await stop(app);
      await eventually(() => app.database.query('select pg_drop_replication_slot($1)', [slot]));
    }

    it("delivered events are not sent again after a dump and restore, even if the new server's slot is then lost", async () => {
      const before = await start(blue, {}, startWalApp);
      await emitSteps(before, 'a', 1, 2);
      await untilDelivered(before, 2);
      await eventually(async () => expect(await statesIn(blue)).toEqual(['done', 'done']), PATIENT);
      await stop(before);
      await emitSteps(await start(blue), 'a', 3);
      await dumpInto(programs, blue, green);

      const restored = await start(green, {}, startWalApp);
      await untilDelivered(restored, 1);
      expect(stepsOf(restored)).toEqual([3]);
      await eventually(async () => expect(await statesIn(green)).toEqual(['done', 'done', 'done']), PATIENT);

      await loseSlot(restored);
      const after = await start(green, {}, startWalApp);
      await emitSteps(after, 'a', 4);
      await untilDelivered(after, 1);
      expect(stepsOf(after)).toEqual([4]);
      await eventually(async () => {
        await after.module.get(RetentionService).prune({ olderThanMs: 0 });
        expect(await statesIn(green)).toEqual([]);
      }, PATIENT);
    });

    it('`outbox repair` marks restored events as read after a switch to polling', async () => {
      const before = await start(blue, {}, startWalApp);
      await emitSteps(before, 'a', 1, 2);
      await untilDelivered(before, 2);
      await eventually(async () => expect(await statesIn(blue)).toEqual(['done', 'done']), PATIENT);
      await dumpInto(programs, blue, green);
      expect(await cli(green, 'relay', 'switch', 'poll', '--yes', '--reason', 'restored')).toMatchObject({ code: 0 });

      expect(JSON.parse((await cli(green, 'repair', '--yes', '--json')).out)).toMatchObject({ markedRead: 2 });
      expect(await statesIn(green)).toEqual(['done', 'done']);
    });

    it('a partition with unread events is kept after the table of the relay was truncated', async () => {
      await stop(await start(blue, {}, startWalApp));
      const emitter = await start(blue);
      await emitSteps(emitter, 'a', 1);
      await emitter.module.get(PartitionService).partition();
      // The row is back, as after an attempt to replace the slot that failed.
      await blue.query('truncate outbox_delivery_relay; insert into outbox_delivery_relay default values');
      const names = outboxNames(resolveSchema(undefined), resolveTables());
      const everyId = ['00000000-0000-0000-0000-000000000000', 'ffffffff-ffff-ffff-ffff-ffffffffffff'];
      expect(await blue.query(mustPartitionStaySql(names), [...everyId, 0])).toEqual([{ must_stay: true }]);
    });

    it('events that are emitted after all tables were truncated are delivered', async () => {
      const app = await start(blue, {}, startWalApp);
      await emitSteps(app, 'a', 1);
      await untilDelivered(app, 1);
      await eventually(async () => blue.query(`truncate ${(await tablesOf(blue)).join(', ')} restart identity`));
      await emitSteps(app, 'a', 2, 3);
      await hasQueued(app, 2);
      await untilDelivered(app, 3);
      expect(stepsOf(app)).toEqual([1, 2, 3]);
      await isReading(app);
    });
  });

  describe('with a lagging standby', () => {
    /** A copy of the old server that receives nothing more. */
    async function startLaggingStandby(): Promise<TestDatabase> {
      const server = await startEmbeddedPostgres({ standbyOf: servers[0].url });
      standbys.push(server);
      const standby = connectTestDatabase(server.url, new URL(blue.url).pathname.slice(1));
      await standby.query("alter system set primary_conninfo = ''");
      await standby.query('select pg_reload_conf()');
      await eventually(
        async () => expect(await standby.query('select from pg_stat_wal_receiver')).toEqual([]),
        PATIENT,
      );
      return standby;
    }

    it('the standby gets no reads, its dispatcher reports down, and after promotion its queue is sent with the same ids', async () => {
      const first = await start(blue);
      await emitSteps(first, 'a', 1, 2);
      await stop(first);
      const standby = await startLaggingStandby();

      const replication = { master: { url: blue.url }, slaves: [{ url: standby.url }] };
      const dataSource = await new DataSource({ type: 'postgres', replication, entities: [Order] }).initialize();
      const split = await start(blue, { dataSource });
      await emitSteps(split, 'a', 3);
      await untilDelivered(split, 3);
      expect(await healthOf(split)).toMatchObject({ status: 'up', destinations: [{ oldestMs: undefined }] });

      const survivor = await start(standby, { outbox: { migrate: 'verify' } });
      expect(await healthOf(survivor)).toMatchObject({
        status: 'down',
        database: expect.stringContaining('read-only'),
      });
      await standby.query('select pg_promote()');
      await emitSteps(survivor, 'a', 4);
      await untilDelivered(survivor, 3);
      expect(stepsOf(survivor)).toEqual([1, 2, 4]);
      const firstIds = ({ memory }: OutboxApp) => memory.accepted.slice(0, 2).map(({ envelope }) => envelope.id);
      expect(firstIds(survivor)).toEqual(firstIds(split));
      expect(await healthOf(survivor)).toMatchObject({ status: 'up' });
    });
  });
});
