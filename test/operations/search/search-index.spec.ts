import { randomBytes } from 'node:crypto';
import { EventLogService, PartitionService } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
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

  it('accepts a correlation id that is too long for an index entry', async () => {
    await log.createIndex();
    const correlationId = randomBytes(2400).toString('base64');
    await app.outbox.transaction(() => app.outbox.emit(step('A', 1), { headers: { 'correlation-id': correlationId } }));
    expect((await log.search({ correlationId })).events).toHaveLength(1);
    expect((await log.search({ correlationId: `${correlationId}x` })).events).toHaveLength(0);
  });
});
