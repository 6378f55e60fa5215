import {
  type Completion,
  DeadLetterService,
  EventLogService,
  PartitionService,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import type { OutboxApp } from '../../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay, partitionOf, partitionsOf } from '../../support/partitioned-log.js';
import { CONFIRMED, NOTED, note, notes, startLate } from './late-destination.js';

const refuse = () => ({ kind: 'dead', error: 'answered 422' }) as const;

async function partitionWithOldDay(app: OutboxApp): Promise<void> {
  await app.module.get(PartitionService).partition();
  await app.database.query(`do $$ declare old text; begin
    select inhrelid::regclass into old from pg_inherits i join pg_class c on c.oid = inhrelid
    where inhparent = 'outbox_event'::regclass and pg_get_expr(relpartbound, c.oid) like '%MINVALUE%';
    if old is not null then execute 'drop table ' || old; end if; end $$`);
  await makeDay(app, 40);
}

describe('a backfilled event', () => {
  it.each<Completion>(['delete', 'keep', 'archive'])(
    'counts as delivered for a replay, which does not make it a candidate again, with completion %s',
    async (completion) => {
      const app = await startLate({ outbox: { completion } });
      const replays = app.module.get(ReplayService);
      const [id] = await app.emit(...notes(1));
      await app.backfill(NOTED);
      expect(await replays.replay({ destination: 'late' }, byHand)).toBe(0);
      await app.received();
      expect(await replays.preview({ type: 'order.noted' })).toMatchObject([
        { destination: 'late', count: 1 },
        { destination: 'memory', count: 1 },
      ]);
      expect(await replays.replay({ destination: 'late' }, byHand)).toBe(1);
      await app.received();
      expect(await app.backfill(NOTED)).toMatchObject({ queued: 0 });
      expect(await app.received()).toEqual([id, id]);
    },
  );

  it('is what replay points to if the destination never had the selected events', async () => {
    const app = await startLate();
    await app.emit(...notes(20));
    await app.received();
    const replay = () => app.cli('replay', '--destination', 'late', ...CONFIRMED);
    const hint = expect.stringMatching(
      /late never had 20 selected events.*\n {2}outbox backfill late --dry-run --type order.noted/,
    );
    expect(await replay()).toMatchObject({ code: 1, err: hint });
    await app.emitLive(...notes(1));
    await app.received();
    expect(await replay()).toMatchObject({ code: 0, out: '1 queued.\n', err: hint });
    await app.backfill(NOTED);
    await app.received();
    expect(await replay()).toEqual({ code: 0, out: '21 queued.\n', err: '' });
  });

  it('is described as wider than the replay of one event that points to it', async () => {
    const app = await startLate();
    const [id = ''] = await app.emit(...notes(20));
    await app.received();
    const hint = async (...ids: string[]) =>
      (await app.cli('replay', ...ids, '--destination', 'late', '--dry-run')).err;
    expect(await hint(id)).toMatch(/never had 1 selected event .* it also sends the other events of that type/);
    expect(await hint()).not.toContain('other events');
  });

  it('is found by search in each state, and is not backfilled again after a discard', async () => {
    const app = await startLate({ respond: refuse });
    const events = app.module.get(EventLogService);
    const [id = ''] = await app.emit(...notes(1));
    const found = async (state?: string) =>
      (await events.search({ destination: 'late', state } as never)).events.map((event) => event.id);
    expect(await found()).toEqual([]);
    await app.backfill(NOTED);
    expect([await found(), await found('pending'), await found('discarded')]).toEqual([[id], [id], []]);
    await app.received();
    expect(await found('dead')).toEqual([id]);
    await app.module.get(DeadLetterService).discard({ destination: 'late' }, byHand);
    expect(await found('discarded')).toEqual([id]);
    expect(await app.backfill(NOTED)).toMatchObject({ queued: 0 });
    expect(await app.module.get(ReplayService).preview({ destination: 'late' })).toEqual([]);
  });

  it('has a timeline that shows it as delivered', async () => {
    const app = await startLate();
    const [id = ''] = await app.emit(...notes(1));
    await app.backfill(NOTED);
    await app.received();
    const { events } = await app.module.get(EventLogService).search({ destination: 'late', state: 'delivered' });
    expect(events).toMatchObject([{ id }]);
    expect((await app.module.get(EventLogService).timeline(id))?.deliveries).toMatchObject([
      { destination: 'late', state: 'delivered' },
      { destination: 'memory', state: 'delivered' },
    ]);
  });

  it('is erased with its delivery, its record and the errors that quote it', async () => {
    const [erased, other] = [note(), note()];
    const app = await startLate({ respond: () => ({ kind: 'dead', error: `cannot index ${erased.orderId}` }) });
    const [, kept] = await app.emit(erased, other);
    await app.backfill(NOTED);
    await app.received();
    await app.outbox.erase({ aggregateType: 'order', aggregateId: erased.orderId });
    const left = await app.database.query(`select event_id, last_error, history from outbox_delivery
      union all select event_id, null, history from outbox_delivery_archive`);
    expect(left.map(({ event_id }) => event_id)).toEqual([kept, kept]);
    expect(JSON.stringify(left)).not.toContain(erased.orderId);
  });

  it('is not queued if it is erased during the run', async () => {
    const app = await startLate();
    const erased = note();
    await app.emit(erased, note());
    const runner = app.dataSource.createQueryRunner();
    onTestFinished(() => runner.release());
    await runner.startTransaction();
    await app.outbox.erase(runner.manager, { aggregateType: 'order', aggregateId: erased.orderId });
    const running = app.backfill(NOTED);
    const waiting = `select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'`;
    await expect.poll(() => app.database.query(waiting)).toHaveLength(1);
    await runner.commitTransaction();
    expect(await running).toMatchObject({ queued: 1 });
  });

  it.each(['plain', 'partitioned'])('outlives retention only until it is delivered, in a %s log', async (layout) => {
    const app = await startLate();
    if (layout === 'partitioned') await partitionWithOldDay(app);
    await logEvents(app, { daysAgo: 40, delivered: 3 });
    const retain = (days: number) => app.module.get(RetentionService).enforce({ deliveredForMs: days * DAY_MS });
    await app.backfill(NOTED);
    await retain(30);
    expect(await app.received()).toHaveLength(3);
    await retain(50);
    expect(await app.backfill(NOTED)).toMatchObject({ queued: 0 });
    await retain(30);
    expect(
      await app.database.query('select id from outbox_event union all select event_id from outbox_delivery_archive'),
    ).toEqual([]);
    expect(await partitionsOf(app)).not.toContain(partitionOf(40));
  });

  it('is not counted as a kept delivery of its partition', async () => {
    const app = await startLate();
    await partitionWithOldDay(app);
    await logEvents(app, { daysAgo: 40, writtenDaysAgo: 1, delivered: 3 });
    await app.backfill(NOTED);
    expect(await app.received()).toHaveLength(3);
    const { kept } = await app.module.get(PartitionService).maintain({ deliveredForMs: 30 * DAY_MS });
    expect(kept).toMatchObject([{ contents: { kept: 0, young: 3 } }]);
  });
});
