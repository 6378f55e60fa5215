import { describe, expect, it, onTestFinished } from 'vitest';
import { gate } from '../../support/gate.js';
import { skippable, step } from '../../support/outbox-app.js';
import { CONFIRMED, STEPS, startLate } from './late-destination.js';

type App = Awaited<ReturnType<typeof startLate>>;

async function sequencesOf(app: App, aggregateId: string): Promise<number[]> {
  await app.received();
  const envelopes = app.late.accepted.map(({ envelope }) => envelope);
  return envelopes.filter((one) => one.aggregateId === aggregateId).map(({ sequence }) => Number(sequence));
}

/** Runs `change` after the backfill has read its page, and before its first batch. */
async function backfillAround(app: App, change: () => Promise<unknown>) {
  const holder = app.dataSource.createQueryRunner();
  onTestFinished(() => holder.release());
  await holder.startTransaction();
  await holder.query(`select pg_advisory_xact_lock(hashtextextended('retention of "public"."outbox_event"', 0))`);
  const running = app.backfill(STEPS);
  const waiting = `select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'`;
  await expect.poll(() => app.database.query(waiting)).toHaveLength(1);
  await change();
  await holder.commitTransaction();
  return running;
}

describe('a backfill of ordered events', () => {
  it('follows the sequence across types, whatever the ids and emit times are', async () => {
    const app = await startLate();
    await app.emit(step('a', 1), skippable('a', 2), step('a', 3));
    await app.received();
    await app.database.query(`update outbox_event
      set id = lpad((9 - sequence)::text, 32, '0')::uuid, created_at = created_at - sequence * interval '1 hour'`);
    const result = await app.cli('backfill', 'late', '--type', 'order.step', '--type', 'order.skippable', ...CONFIRMED);
    expect(result).toMatchObject({ code: 0, out: '3 queued.\n' });
    await app.emitLive(step('a', 4));
    expect(await sequencesOf(app, 'a')).toEqual([1, 2, 3, 4]);
  });

  it('lets a past event follow a newer one only if the operator has agreed', async () => {
    const app = await startLate();
    await app.emit(step('delivered', 1), step('delivered', 2), step('queued', 1), step('quiet', 1));
    await app.emitLive(skippable('delivered', 3));
    await app.received();
    await app.emitLive(step('queued', 2));
    const command = ['backfill', 'late', '--type', 'order.step'];
    const leftOut = expect.stringMatching(/Left out: 3 ordered events.*--allow-out-of-order/);
    expect(await app.cli(...command, '--dry-run')).toMatchObject({ code: 0, out: leftOut });
    expect(await app.cli(...command, ...CONFIRMED)).toMatchObject({ code: 1, out: leftOut });
    expect(await app.cli(...command, ...CONFIRMED)).toMatchObject({ code: 1, err: leftOut });
    expect(await sequencesOf(app, 'quiet')).toEqual([1]);
    expect(await sequencesOf(app, 'delivered')).toEqual([3]);
    expect(await sequencesOf(app, 'queued')).toEqual([2]);

    expect(await app.cli(...command, '--allow-out-of-order', ...CONFIRMED)).toMatchObject({ code: 0 });
    expect(await sequencesOf(app, 'delivered')).toEqual([3, 1, 2]);
    expect(await sequencesOf(app, 'queued')).toEqual([2, 1]);
  });

  it('counts an event of an earlier backfill as a newer one', async () => {
    const app = await startLate();
    await app.emit(step('a', 1), skippable('a', 2));
    await app.backfill({ ...STEPS, types: ['order.skippable'] });
    expect(await app.backfill(STEPS)).toEqual({ queued: 0, outOfOrder: 1, unsettled: 0 });
  });

  it('notices a newer event that the destination gets during the run, and ignores one that goes elsewhere', async () => {
    const app = await startLate();
    await app.emit(step('live', 1), step('elsewhere', 1));
    const result = await backfillAround(app, async () => {
      await app.emit(app.asLive(step('live', 2)), skippable('elsewhere', 2));
      await app.received();
    });
    expect(result).toEqual({ queued: 1, outOfOrder: 1, unsettled: 0 });
    expect(await sequencesOf(app, 'live')).toEqual([2]);
    expect(await sequencesOf(app, 'elsewhere')).toEqual([1]);
  });

  it('notices a newer event that another backfill queues during the run', async () => {
    const app = await startLate();
    await app.emit(step('a', 1), step('a', 2), skippable('a', 3));
    let other: Promise<unknown> | undefined;
    const onProgress = () => {
      other ??= app.backfill({ ...STEPS, types: ['order.skippable'] });
    };
    await app.backfill(STEPS, { perSecond: 1, onProgress });
    await other;
    const sequences = await sequencesOf(app, 'a');
    expect(sequences).toContain(3);
    expect(sequences).toEqual(sequences.toSorted());
  });

  it('does not wait for an open transaction of an aggregate, and leaves that aggregate to a repetition', async () => {
    const app = await startLate();
    await app.emit(step('busy', 1), step('quiet', 1));
    const [emitted, finish] = [gate(), gate()];
    const open = app.outbox.transaction(async () => {
      await app.outbox.emit(skippable('busy', 2));
      emitted.open();
      await finish.opened;
    });
    await emitted.opened;
    const result = await app.cli('backfill', 'late', '--type', 'order.step', ...CONFIRMED).finally(finish.open);
    await open;
    expect(result).toMatchObject({ code: 1, out: expect.stringMatching(/^1 queued.\nLeft out: 1 .*Repeat/) });
    expect(await app.backfill(STEPS)).toEqual({ queued: 1, outOfOrder: 0, unsettled: 0 });
  });

  it('holds back the rest of an aggregate whose first batch was skipped', async () => {
    const app = await startLate();
    await app.emit(step('a', 1), step('a', 2));
    const writer = app.dataSource.createQueryRunner();
    onTestFinished(() => writer.release());
    await writer.startTransaction();
    await writer.query('select from outbox_aggregate for update');
    let released: Promise<void> | undefined;
    const onProgress = () => {
      released ??= writer.rollbackTransaction();
    };
    expect(await app.backfill(STEPS, { perSecond: 1, onProgress })).toEqual({ queued: 2, outOfOrder: 0, unsettled: 0 });
    await released;
    expect(await sequencesOf(app, 'a')).toEqual([1, 2]);
  });

  it('keeps the order across pages, and skips no event', { timeout: 120_000 }, async () => {
    const app = await startLate();
    await app.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, payload, sequence, destinations)
      select gen_random_uuid(), 'order', (array['a', 'B', 'é'])[n % 3 + 1], 'order.step', '{}', case when n <= 50100 then n end, '{}'
      from generate_series(1, 55200) n`);
    expect(await app.backfill(STEPS)).toEqual({ queued: 55_200, outOfOrder: 0, unsettled: 0 });
    const overtaking = await app.database.query(`select from (
      select e.sequence < lag(e.sequence) over (partition by d.ordering_key order by d.id) as is_late
      from outbox_delivery d join outbox_event e on e.id = d.event_id) queued where is_late`);
    expect(overtaking).toEqual([]);
  });
});
