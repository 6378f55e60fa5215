import { type DestinationOptions, ReplayService } from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import type { QueryRunner } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { changed } from '../../core/dispatch/default-order/order-app.js';
import { byHand } from '../../support/by-hand.js';
import { step } from '../../support/outbox-app.js';
import { CONFIRMED, STEPS, startLate } from './late-destination.js';

type App = Awaited<ReturnType<typeof startLate>>;

const CHANGES = { destination: 'late', types: ['order.changed'] };
const BOTH = { destination: 'late', types: ['order.changed', 'order.step'] };
const LOCK_WAITS = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

async function stepsOf(app: App, aggregateId: string): Promise<number[]> {
  await app.received();
  const envelopes = app.late.accepted.map(({ envelope }) => envelope);
  return envelopes.filter((one) => one.aggregateId === aggregateId).map(({ payload }) => Object(payload).step);
}

async function begin(app: App): Promise<QueryRunner> {
  const runner = app.dataSource.createQueryRunner();
  onTestFinished(() => runner.release());
  await runner.startTransaction();
  return runner;
}

/** Runs `change` while a backfill waits for the advisory lock `name`. */
async function backfillAround(app: App, name: string, change: () => Promise<unknown>) {
  const holder = await begin(app);
  await holder.query('select pg_advisory_xact_lock(hashtextextended($1, 0))', [name]);
  const running = app.backfill(CHANGES);
  await expect.poll(() => app.database.query(LOCK_WAITS)).toHaveLength(1);
  await change();
  await holder.commitTransaction();
  return running;
}

/** Calls `onCheck` each time that the backfill has looked for open transactions. */
function watchChecks(app: App, onCheck: () => unknown): void {
  app.dataSource.subscribers.push({
    async afterQuery({ query }) {
      if (query.includes('pg_locks')) await onCheck();
    },
  });
}

describe('a backfill of events whose class leaves `ordered` unset', () => {
  it('follows the emits, also among numbered events and against the ids, and waits for a failing event', async () => {
    const answers = [{ kind: 'retry', error: 'busy' } as const];
    const app = await startLate({
      respond: () => answers.shift() ?? { kind: 'delivered' },
      late: { backoff: () => 0 },
    });
    await app.emit(changed('a', 1), step('a', 2), changed('a', 3));
    await app.emit(step('a', 4), changed('a', 5));
    await app.received();
    await app.database.query(`update outbox_event set id = lpad((9 - (payload ->> 'step')::int)::text, 32, '0')::uuid`);
    expect(await app.backfill(BOTH)).toEqual({ queued: 5, outOfOrder: 0, unsettled: 0 });
    await app.emitLive(changed('a', 6));
    await expect.poll(() => stepsOf(app, 'a')).toEqual([1, 2, 3, 4, 5, 6]);
  });

  it('lets a past event follow a newer one only if the operator has agreed', async () => {
    const app = await startLate();
    await app.emit(changed('plain', 1), changed('mixed', 1), step('reverse', 1));
    await app.emitLive(changed('plain', 2), step('mixed', 2), changed('reverse', 2), changed('older', 1));
    await app.emit(changed('older', 2));
    const command = ['backfill', 'late', '--type', 'order.changed', '--type', 'order.step'];
    const leftOut = expect.stringMatching(/Left out: 3 ordered events.*--allow-out-of-order/);
    expect(await app.cli(...command, ...CONFIRMED)).toMatchObject({ code: 1, out: leftOut });
    expect(await app.backfills.preview(BOTH)).toMatchObject({ count: 3, outOfOrder: 3 });
    expect(await stepsOf(app, 'older')).toEqual([1, 2]);

    expect(await app.cli(...command, '--allow-out-of-order', ...CONFIRMED)).toMatchObject({ code: 0 });
    for (const id of ['plain', 'mixed', 'reverse']) expect(await stepsOf(app, id)).toEqual([2, 1]);
  });

  it('counts an event of an earlier backfill as a newer one', async () => {
    const app = await startLate();
    await app.emit(changed('a', 1), step('a', 2));
    await app.backfill(STEPS);
    expect(await app.backfill(CHANGES)).toEqual({ queued: 0, outOfOrder: 1, unsettled: 0 });
  });

  it('notices a newer event that the destination gets during the run, and ignores one that goes elsewhere', async () => {
    const app = await startLate();
    await app.emit(changed('live', 1), changed('elsewhere', 1));
    const result = await backfillAround(app, 'retention of "public"."outbox_event"', async () => {
      await app.emit(app.asLive(changed('live', 2)), changed('elsewhere', 2));
      await app.received();
    });
    expect(result).toEqual({ queued: 1, outOfOrder: 1, unsettled: 0 });
    expect(await stepsOf(app, 'live')).toEqual([2]);
    expect(await stepsOf(app, 'elsewhere')).toEqual([1]);
  });

  it('stays in front of a newer event that commits while a batch is being written', async () => {
    const app = await startLate();
    await app.emit(changed('a', 1), changed('b', 1));
    // The batch stops after its first delivery, before that of `b` could draw an id.
    await app.database.query(`create function pause() returns trigger language plpgsql as
      $$ begin perform pg_advisory_xact_lock(hashtextextended('batch', 0)); return new; end $$;
      create trigger pause before insert on outbox_delivery for each row when (new.redrives > 0) execute function pause()`);
    const result = await backfillAround(app, 'batch', async () => {
      await app.emitLive(changed('b', 2));
      await app.received();
    });
    expect(result).toEqual({ queued: 2, outOfOrder: 0, unsettled: 0 });
    expect(await stepsOf(app, 'b')).toEqual([1, 2]);
  });

  it('waits for an open transaction, which may have a newer event', async () => {
    const app = await startLate();
    await app.emit(changed('a', 1));
    const open = await begin(app);
    await app.outbox.emit(open.manager, app.asLive(changed('a', 2)));
    let checks = 0;
    watchChecks(app, () => ++checks === 3 && open.commitTransaction());
    expect(await app.backfill(CHANGES)).toEqual({ queued: 0, outOfOrder: 1, unsettled: 0 });
  });

  it('leaves the events to a repetition if a transaction stays open', async () => {
    const app = await startLate();
    await app.emit(changed('a', 1), step('numbered', 1));
    const open = await begin(app);
    await app.outbox.emit(open.manager, changed('other', 1));
    const now = performance.now.bind(performance);
    let skippedMs = 0;
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + skippedMs);
    onTestFinished(() => clock.mockRestore());
    watchChecks(app, () => {
      skippedMs += 3000;
    });
    expect(await app.backfill(BOTH)).toEqual({ queued: 1, outOfOrder: 0, unsettled: 1 });
    await open.rollbackTransaction();
    expect(await app.backfill(BOTH)).toEqual({ queued: 1, outOfOrder: 0, unsettled: 0 });
  });

  it('keeps the order across pages, and skips no event', { timeout: 120_000 }, async () => {
    const app = await startLate();
    await app.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations, ordered_for, created_at)
      select gen_random_uuid(), 'order', (array['a', 'B', 'é'])[n % 3 + 1], 'order.changed', '{}', '{}', '{}',
        now() - n * interval '1 microsecond'
      from generate_series(1, 50100) n`);
    expect(await app.backfill(CHANGES)).toEqual({ queued: 50_100, outOfOrder: 0, unsettled: 0 });
    const overtaking = await app.database.query(`select from (
      select e.created_at < lag(e.created_at) over (partition by d.ordering_key order by d.id) as is_late
      from outbox_delivery d join outbox_event e on e.id = d.event_id) queued where is_late`);
    expect(overtaking).toEqual([]);
  });
});

it.each<[string, Partial<DestinationOptions>, string[]]>([
  ['no setting', {}, ['order.changed', 'order.step']],
  ['`ordered: false`', { ordered: false }, []],
  ['a `url` function', { transport: new HttpTransport({ url: () => 'http://127.0.0.1/' }) }, ['order.step']],
])('a backfill and a replay of it keep order as an emit does, at a destination with %s', async (_, late, expected) => {
  const app = await startLate({ late });
  const orderedTypes = async (): Promise<unknown[]> => {
    const rows =
      await app.database.query(`with queued as (delete from outbox_delivery where destination = 'late' returning *)
      select e.type from queued d join outbox_event e on e.id = d.event_id where d.ordering_key is not null order by 1`);
    return rows.map(({ type }) => type);
  };
  await app.emit(changed('a', 1), step('a', 2));
  expect(await app.backfill(BOTH)).toMatchObject({ queued: 2 });
  expect(await orderedTypes()).toEqual(expected);
  expect(await app.module.get(ReplayService).replay({ destination: 'late' }, byHand)).toBe(2);
  expect(await orderedTypes()).toEqual(expected);
});

it('a command without a configuration does not count newer events that the destination got unordered', async () => {
  const app = await startLate({ late: { ordered: false } });
  await app.emit(changed('a', 1));
  await app.emitLive(changed('a', 2));
  const result = await app.cli('backfill', 'late', '--type', 'order.changed', ...CONFIRMED);
  expect(result).toMatchObject({ code: 0, out: '1 queued.\n' });
});
