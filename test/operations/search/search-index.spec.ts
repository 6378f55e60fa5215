import { randomBytes } from 'node:crypto';
import { EventLogService, PartitionService } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { eventually } from '../../support/eventually.js';
import { emitSteps, type OutboxApp, startOutboxApp, step } from '../../support/outbox-app.js';
import { logEvents, makeDay, partitionOf } from '../../support/partitioned-log.js';
import { explain } from '../../support/query-plan.js';

describe('the search index', { timeout: 120_000 }, () => {
  let app: OutboxApp;
  let log: EventLogService;
  beforeEach(async () => {
    app = await startOutboxApp();
    log = app.module.get(EventLogService);
  });
  afterEach(() => app.close());

  const partition = (): Promise<unknown> => app.module.get(PartitionService).partition();
  const indexesOf = async (table: string): Promise<number> =>
    (
      await app.database.query("select from pg_indexes where tablename = $1 and indexdef ~ 'aggregateid|headers'", [
        table,
      ])
    ).length;

  it('serves searches without reading the log', async () => {
    await logEvents(app, { daysAgo: 3, delivered: 30_000 });
    await log.createIndex();
    await app.database.query('analyze');
    const query = vi.spyOn(app.dataSource, 'query');
    for (const filter of [
      { aggregateType: 'order', aggregateId: 'o7' },
      { correlationId: 'c' },
      { causationId: 'c' },
    ]) {
      await log.search(filter);
      const [text = '', values] = query.mock.calls.findLast(([sql]) => sql.includes('e.sequence, e.wal_xid')) ?? [];
      expect(text).toContain('with found');
      expect((await explain(app.database.url, text, Object.values(values ?? []))).buffers).toBeLessThan(100);
    }
  });

  it.each(['before', 'after'])('covers old and future partitions when it is built %s partitioning', async (order) => {
    await logEvents(app, { daysAgo: 3, delivered: 10 });
    if (order === 'after') await partition();
    expect(await log.createIndex()).toBe(true);
    if (order === 'before') await partition();
    await makeDay(app, -30);
    expect(await log.createIndex()).toBe(false);
    for (const table of ['outbox_event', 'outbox_event_default', partitionOf(-30)])
      expect(await indexesOf(table)).toBe(3);
    expect((await log.search({ aggregateId: 'o7' })).events).toHaveLength(1);
  });

  it.each(['plain', 'partitioned'])(
    'lets writers of a %s log continue, and resumes an interrupted build',
    async (layout) => {
      if (layout === 'partitioned') await partition();
      const writer = new pg.Client(app.database.url);
      await writer.connect();
      try {
        await writer.query('begin; lock table outbox_event in row exclusive mode');
        const build = log.createIndex().catch(String);
        const waiting =
          "from pg_stat_activity where datname = current_database() and query like 'create index%' and wait_event_type = 'Lock'";
        await expect.poll(() => app.database.query(`select ${waiting}`), { timeout: 60_000 }).toHaveLength(1);
        await emitSteps(app, 'A', 1);
        await expect(log.createIndex()).rejects.toThrow('Another session');
        await app.database.query(`select pg_cancel_backend(pid) ${waiting}`);
        expect(await build).toContain('cancel');
      } finally {
        await writer.end();
      }
      expect((await log.search({ aggregateId: 'A' }, { timeBudgetMs: 1 })).searchedFrom).toBeDefined();
      expect(await log.createIndex()).toBe(true);
      expect(await app.database.query('select from pg_index where not indisvalid')).toEqual([]);
      expect(await indexesOf('outbox_event')).toBe(3);
    },
  );

  describe('while another process drops a partition', () => {
    let other: pg.Client;
    beforeEach(async () => {
      await partition();
      await makeDay(app, 30);
      other = new pg.Client(app.database.url);
      await other.connect();
    });
    afterEach(() => other.end());

    /** Returns the pid of the session whose statement waits for a lock on the table. */
    const waiterFor = (table: string, statement: string): Promise<unknown> =>
      eventually(async () => {
        const waiting = await app.database.query(
          `select pid from pg_locks l join pg_stat_activity a using (pid)
           where a.datname = current_database() and not l.granted and l.relation = $1::regclass and a.query like $2`,
          [table, statement],
        );
        expect(waiting).toHaveLength(1);
        return waiting[0]?.pid;
      });

    it.each([
      ['read the indexes of', 'access exclusive', 'select%'],
      ['index', 'share', 'create index%'],
    ])('is completed if it was about to %s that partition', async (_, mode, statement) => {
      await other.query(`begin; lock table ${partitionOf(30)} in ${mode} mode`);
      const build = log.createIndex();
      await waiterFor(partitionOf(30), statement);
      await other.query(`drop table ${partitionOf(30)}; commit`);
      expect(await build).toBe(true);
      expect(await indexesOf('outbox_event')).toBe(3);
    });

    it('is completed if it was about to remove an invalid index of that partition', async () => {
      await other.query(`create index interrupted on ${partitionOf(30)} (aggregateid, created_at);
        update pg_index set indisvalid = false where indexrelid = 'interrupted'::regclass`);
      await other.query(`begin; lock table ${partitionOf(30)} in share mode`);
      const build = log.createIndex();
      await waiterFor(partitionOf(30), 'drop index%');
      await other.query(`drop table ${partitionOf(30)}; commit`);
      expect(await build).toBe(true);
      expect(await indexesOf('outbox_event')).toBe(3);
    });

    it('is completed if that partition has just been indexed', async () => {
      const query = app.dataSource.query.bind(app.dataSource);
      vi.spyOn(app.dataSource, 'query').mockImplementation(async (text, values, runner) => {
        const result = await query(text, values, runner);
        if (text.includes(`on public.${partitionOf(30)}`)) await other.query(`drop table ${partitionOf(30)}`);
        return result;
      });
      expect(await log.createIndex()).toBe(true);
      expect(await indexesOf(partitionOf(30))).toBe(0);
      expect(await indexesOf('outbox_event')).toBe(3);
    });

    it('still stops if an operator cancels it', async () => {
      await other.query(`begin; lock table ${partitionOf(-3)} in share mode`);
      const build = log.createIndex().catch(String);
      const pid = await waiterFor(partitionOf(-3), 'create index%');
      await app.database.query(`drop table ${partitionOf(30)}`);
      await app.database.query('select pg_cancel_backend($1)', [pid]);
      expect(await build).toContain('cancel');
    });
  });

  it('is built on a log that has an inheritance child', async () => {
    await app.database.query('create table outbox_event_2025 () inherits (outbox_event)');
    expect(await log.createIndex()).toBe(true);
    expect(await indexesOf('outbox_event')).toBe(3);
  });

  it('fails if it cannot recognize the index that it has built', async () => {
    const url = new URL(app.database.url);
    url.searchParams.set('options', '-c quote_all_identifiers=on');
    const quoting = await startOutboxApp({ database: { ...app.database, url: url.href } });
    try {
      await expect(quoting.module.get(EventLogService).createIndex()).rejects.toThrow('quote_all_identifiers');
    } finally {
      await quoting.close();
    }
  });

  it('accepts a correlation id that is too long for an index entry', async () => {
    await log.createIndex();
    const correlationId = randomBytes(2400).toString('base64');
    await app.outbox.transaction(() => app.outbox.emit(step('A', 1), { headers: { 'correlation-id': correlationId } }));
    expect((await log.search({ correlationId })).events).toHaveLength(1);
    expect((await log.search({ correlationId: `${correlationId}x` })).events).toHaveLength(0);
  });
});
