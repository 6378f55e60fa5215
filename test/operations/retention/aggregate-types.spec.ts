import {
  AggregateId,
  BackfillService,
  createEvent,
  DeadLetterService,
  type EmitOptions,
  OperationLogService,
  OutboxEvent,
  PartitionService,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import pg from 'pg';
import type { EntitySubscriberInterface } from 'typeorm';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { PLACES_PER_SCAN } from '../../../libs/outbox/src/operations/retention/aggregate-type-pruning.js';
import { PAGE_SIZE } from '../../../libs/outbox/src/operations/retention/aggregate-type-pruning.sql.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { captureLog } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import { type Gate, gate } from '../../support/gate.js';
import { startLogicalServer } from '../../support/logical-server.js';
import { startOutboxApp, step } from '../../support/outbox-app.js';
import { DAY_MS, logEvents, makeDay, partitionOf, partitionsOf } from '../../support/partitioned-log.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { closeWalApp, startWalApp } from '../../support/wal-app.js';
import { columnsWith } from '../erasure/people.js';

class PhoneEvent {
  @AggregateId() id: string;
  note: string;
}

@OutboxEvent('phone.verified', { aggregate: 'phone', ordered: false })
class Verified extends PhoneEvent {}

@OutboxEvent('phone.changed', { aggregate: 'phone', onDead: 'skip' })
class Changed extends PhoneEvent {}

@OutboxEvent('phone.created', { aggregate: 'phone', ordered: true, onDead: 'skip' })
class Created extends PhoneEvent {}

@OutboxEvent('phone.removed', { aggregate: 'phone', ordered: true })
class Removed extends PhoneEvent {}

const events = [Verified, Changed, Created, Removed];
const HOUR_MS = 3_600_000;
const LOCK_WAITS = "select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";
const phoneFor = (deliveredForMs: number) => ({ phone: { deliveredForMs } });
const noteOf = ({ payload }: { payload: unknown }) => (payload as PhoneEvent).note;
const AT_ONCE = { deliveredForMs: Infinity, aggregateTypes: phoneFor(0) };

/** An event fails with the outcome that `outcomes` has for its note, and the error quotes the note. */
async function start(outbox = {}) {
  const outcomes = new Map<string, 'retry' | 'dead'>();
  const memory = new MemoryTransport({
    respond: ({ envelope }) => {
      const kind = outcomes.get(noteOf(envelope));
      return kind ? { kind, error: `refused ${noteOf(envelope)}` } : { kind: 'delivered' };
    },
  });
  const late = new MemoryTransport();
  const destinations = { memory: { transport: memory, backoff: () => HOUR_MS }, late: { transport: late } };
  const app = await startOutboxApp({ memory, events, outbox: { destinations, ...outbox } });
  onTestFinished(() => app.close());
  return {
    ...app,
    outcomes,
    late,
    emit: (eventClass: typeof PhoneEvent, id: string, note: string, options?: EmitOptions) =>
      app.outbox.transaction(() => app.outbox.emit(createEvent(eventClass, { id, note }), options)),
    enforce: (policy = {}, signal?: AbortSignal) =>
      app.module.get(RetentionService).enforce({ ...AT_ONCE, ...policy }, signal),
    notes: async () =>
      (await app.database.query("select payload ->> 'note' as note from outbox_event where aggregatetype = 'phone'"))
        .map(({ note }) => note)
        .sort(),
    count: async (table: string) =>
      (await app.database.query(`select count(*)::int from ${table}`))[0]?.count as number,
    async backfilled() {
      const selection = { destination: 'late', types: ['phone.created', 'phone.removed'] };
      await app.module.get(BackfillService).backfill(selection, byHand);
      await app.dispatcher.drain();
      return late.accepted.map(({ envelope }) => noteOf(envelope));
    },
    async retry() {
      outcomes.clear();
      await makeRetriesDue(app.module);
      await app.dispatcher.drain();
    },
    async open(statement: string) {
      const client = new pg.Client(app.database.url);
      await client.connect();
      onTestFinished(() => client.end());
      await client.query(`begin; ${statement}`);
      return client;
    },
  };
}

describe.each(['delete', 'keep', 'archive'])(
  'a retention period of an aggregate type, with completion %s,',
  (completion) => {
    it('deletes a delivered event with its errors, and no event or delivery of another type', async () => {
      const app = await start({ completion });
      app.outcomes.set('555-0100', 'retry');
      await app.emit(Verified, 'a', '555-0100');
      await app.outbox.transaction(() => app.outbox.emit(step('a', 1)));
      await app.dispatcher.drain();
      await app.retry();
      await logEvents(app, { daysAgo: 3000, delivered: 2 });
      expect(await columnsWith(app.database, 'refused 555-0100')).not.toEqual([]);

      expect(await app.enforce()).toMatchObject({ events: 1, deliveries: 1, yielded: false });

      expect(await columnsWith(app.database, '555-0100')).toEqual([]);
      expect(await app.count('outbox_event')).toBe(3);
      const records = (await app.count('outbox_delivery')) + (await app.count('outbox_delivery_archive'));
      expect(records).toBe(completion === 'delete' ? 0 : 1);
    });

    it('keeps events that are pending, retrying, dead or scheduled until they are delivered or discarded', async () => {
      const app = await start({ completion });
      app.outcomes.set('retrying', 'retry').set('dead', 'dead');
      for (const note of ['retrying', 'dead']) await app.emit(Verified, note, note);
      await app.dispatcher.drain();
      await app.emit(Verified, 'pending', 'pending');
      await app.emit(Verified, 'scheduled', 'scheduled', { delayMs: DAY_MS });

      expect(await app.enforce()).toMatchObject({ events: 0, deliveries: 0 });
      expect(await app.count('outbox_event_scheduled')).toBe(1);

      await app.retry();
      await app.enforce();
      expect(await app.notes()).toEqual(['dead']);
      await app.module.get(DeadLetterService).discard({ destination: 'memory' }, byHand);
      await app.enforce();
      expect(await columnsWith(app.database, 'refused dead')).toEqual([]);
      expect(await app.notes()).toEqual([]);
    });

    it('counts from the delivery of an event that failed, and keeps the later events of its aggregate as long', async () => {
      const app = await start({ completion });
      const policy = { aggregateTypes: phoneFor(HOUR_MS) };
      const age = (table: string, column: string) =>
        app.database.query(`update ${table} set ${column} = ${column} - interval '2 hours'`);
      const ageDeliveries = () =>
        Promise.all([age('outbox_delivery', 'done_at'), age('outbox_delivery_archive', 'done_at')]);
      app.outcomes.set('created', 'retry');
      await app.emit(Created, 'a', 'created');
      await app.emit(Removed, 'a', 'removed');
      await app.emit(Verified, 'a', 'old');
      await app.dispatcher.drain();
      await Promise.all([age('outbox_event', 'created_at'), ageDeliveries()]);
      await app.emit(Verified, 'a', 'young');
      await app.emit(Created, 'b', 'young and ordered');
      await app.retry();

      await app.enforce(policy);
      expect(await app.notes()).toEqual(['created', 'removed', 'young', 'young and ordered']);
      await ageDeliveries();
      await app.enforce(policy);
      expect(await app.notes()).toEqual(['young', 'young and ordered']);
    });
  },
);

describe('the ordered events of an aggregate type with a retention period', () => {
  it.each([1, 1000])(
    'stay behind an earlier one that stays, so a backfill sends both, with batchSize %i',
    async (batchSize) => {
      const app = await start();
      app.outcomes.set('created a', 'dead').set('removed b', 'retry');
      for (const id of ['a', 'b', 'c']) {
        await app.emit(Created, id, `created ${id}`);
        await app.emit(Removed, id, `removed ${id}`);
      }
      await app.dispatcher.drain();

      await app.enforce({ batchSize });

      expect(await app.notes()).toEqual(['created a', 'removed a', 'removed b']);
      expect((await app.backfilled()).filter((note) => note.endsWith('a'))).toEqual(['created a', 'removed a']);
      await app.module.get(DeadLetterService).discard({ destination: 'memory' }, byHand);
      await app.retry();
      await app.enforce({ batchSize });
      expect([await app.count('outbox_event'), await app.count('outbox_delivery_archive')]).toEqual([0, 0]);
    },
  );

  it('stay behind an earlier one that stays, whether or not they have a sequence', async () => {
    const app = await start();
    app.outcomes.set('dead', 'dead');
    await app.emit(Changed, 'a', 'before');
    await app.emit(Changed, 'a', 'dead');
    await app.emit(Removed, 'a', 'numbered');
    await app.emit(Changed, 'a', 'unnumbered');
    await app.dispatcher.drain();
    await app.enforce();
    expect(await app.notes()).toEqual(['dead', 'numbered', 'unnumbered']);
  });

  it('without a sequence stay after an interrupted backfill', async () => {
    const app = await start();
    for (const note of ['first', 'second']) await app.emit(Changed, 'a', note);
    const stop = new AbortController();
    const options = { perSecond: 1, signal: stop.signal, onProgress: () => stop.abort() };
    await app.module.get(BackfillService).backfill({ destination: 'late', types: ['phone.changed'] }, byHand, options);
    await app.dispatcher.drain();
    await app.enforce();
    expect(await app.notes()).toEqual(['first', 'second']);
  });

  it('go by their sequence, even if the later one has the lower id and the run fails halfway', async () => {
    const app = await start();
    await app.emit(Created, 'a', 'created');
    await app.emit(Removed, 'a', 'removed');
    await app.dispatcher.drain();
    await app.database.query("update outbox_event set id = '00000000-0000-7000-8000-000000000000' where sequence = 2");
    await app.database.query(`create function refuse() returns trigger language plpgsql as
      $$ begin if (select count(*) from outbox_event) = 1 then raise 'interrupted'; end if; return old; end $$;
      create trigger refuse before delete on outbox_event for each row execute function refuse()`);
    await expect(app.enforce({ batchSize: 1 })).rejects.toThrow('interrupted');
    expect(await app.notes()).toEqual(['removed']);
  });

  it.each([
    ['its own transaction', 'ffffffff'],
    ['the transaction of its successor', '00000000'],
  ])('stay behind one that is committed during the scan, in %s', async (transaction, idPrefix) => {
    const app = await start();
    const isShared = transaction !== 'its own transaction';
    app.outcomes.set('created', 'dead');
    const runner = app.dataSource.createQueryRunner();
    await runner.startTransaction();
    const [id] = await app.outbox.emit(runner.manager, createEvent(Created, { id: 'a', note: 'created' }));
    if (isShared) await app.outbox.emit(runner.manager, createEvent(Removed, { id: 'a', note: 'removed' }));
    // A whole page lies between the two events. Only a separate transaction can give the earlier one the higher id.
    const movedId = `${idPrefix}-0000-7000-8000-000000000000`;
    await runner.query('update outbox_event set id = $1 where id = $2', [movedId, id]);
    await runner.query('update outbox_delivery set event_id = $1 where event_id = $2', [movedId, id]);
    await app.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, destinations)
      select ('${idPrefix.slice(0, 7)}1-0000-7000-8000-' || lpad(n::text, 12, '0'))::uuid, 'order', '', '', '{}'
      from generate_series(1, ${PAGE_SIZE}) n`);
    const [firstPage, resumed] = [gate(), gate()];
    app.dataSource.subscribers.push({
      async afterQuery({ query }) {
        if (!query.includes('last_id')) return;
        firstPage.open();
        await resumed.opened;
      },
    });
    const run = app.enforce();
    await firstPage.opened;
    await runner.commitTransaction();
    await runner.release();
    if (!isShared) await app.emit(Removed, 'a', 'removed');
    await app.dispatcher.drain();
    resumed.open();
    await run;
    expect(await app.notes()).toEqual(['created', 'removed']);
  });

  describe.each(['backfill', 'replay'])('during a %s', (kind) => {
    /** Runs retention after the first event is queued and delivered, and then stops the work if `stops` is set. */
    async function queueWithRetention({ stops }: { stops: boolean }) {
      const app = await start();
      await app.emit(Created, 'a', 'created');
      await app.emit(Removed, 'a', 'removed');
      await app.dispatcher.drain();
      await app.emit(Verified, 'a', 'unordered');
      await app.dispatcher.drain();
      app.memory.clear();
      let [batches, isQueuing] = [0, false];
      const [firstBatch, resumed, stop] = [gate(), gate(), new AbortController()];
      app.dataSource.subscribers.push({
        async afterTransactionCommit() {
          if (!isQueuing) return;
          isQueuing = false;
          firstBatch.open();
          await resumed.opened;
        },
        afterQuery({ query }) {
          if (query.includes('as queued') && ++batches === 1) isQueuing = true;
        },
      });
      const options = { perSecond: 1, signal: stop.signal };
      const selection = { destination: 'late', types: ['phone.created', 'phone.removed'] };
      const work =
        kind === 'backfill'
          ? app.module.get(BackfillService).backfill(selection, byHand, options)
          : app.module.get(ReplayService).replay({ aggregateType: 'phone' }, byHand, options);
      await firstBatch.opened;
      await app.dispatcher.drain();
      await app.enforce();
      if (stops) stop.abort();
      resumed.open();
      await work;
      await app.dispatcher.drain();
      return app;
    }

    it('stay until all are queued, unlike unordered ones', async () => {
      const app = await queueWithRetention({ stops: false });
      const { accepted } = kind === 'backfill' ? app.late : app.memory;
      expect(accepted.map(({ envelope }) => noteOf(envelope))).toEqual(['created', 'removed']);
      expect(await app.notes()).toEqual(['created', 'removed']);
      expect(await app.enforce()).toMatchObject({ events: 2 });
      expect(await columnsWith(app.database, 'until')).toEqual([]);
    });

    it('stay for an hour after it was interrupted', async () => {
      const app = await queueWithRetention({ stops: true });
      expect(await app.enforce()).toMatchObject({ events: 0 });
      expect(JSON.stringify(await app.module.get(OperationLogService).list())).not.toContain('hold');
      await app.database.query(`update outbox_delivery_operation set details = jsonb_set(details, '{hold,until}',
        to_jsonb((details #>> '{hold,until}')::timestamptz - interval '1 hour'))`);
      expect(await app.enforce()).toMatchObject({ events: 2 });
    });
  });

  it('stay for a replay that outlasts its first hold', async () => {
    const app = await start();
    for (const note of ['first', 'second', 'third']) await app.emit(Created, 'a', note);
    await app.dispatcher.drain();
    const now = performance.now.bind(performance);
    const clock = vi.spyOn(performance, 'now');
    onTestFinished(() => clock.mockRestore());
    let batches = 0;
    app.dataSource.subscribers.push({
      async afterTransactionCommit() {
        if (++batches !== 1) return;
        await app.database.query(
          `update outbox_delivery_operation set details = jsonb_set(details, '{hold,until}', to_jsonb(now()))`,
        );
        clock.mockImplementation(() => now() + 61_000);
      },
    });
    const stop = new AbortController();
    const onProgress = (queued: number) => queued === 2 && stop.abort();
    await app.module
      .get(ReplayService)
      .replay({ aggregateType: 'phone' }, byHand, { perSecond: 1, signal: stop.signal, onProgress });
    await app.dispatcher.drain();
    expect(await app.enforce()).toMatchObject({ events: 0 });
  });

  it('stay behind a dead letter only until the general period ends', async () => {
    const app = await start();
    app.outcomes.set('created', 'dead');
    await app.emit(Created, 'a', 'created');
    await app.emit(Removed, 'a', 'removed');
    await app.dispatcher.drain();
    await app.database.query("update outbox_event set created_at = created_at - interval '8 days'");
    expect(await app.enforce({ deliveredForMs: 9 * DAY_MS })).toMatchObject({ events: 0 });
    await app.enforce({ deliveredForMs: 7 * DAY_MS });
    expect(await app.notes()).toEqual(['created']);
  });

  it('stay for a replay whose audit entry an erasure has cleared', async () => {
    const app = await start();
    const eventIds = [...(await app.emit(Created, 'a', 'created')), ...(await app.emit(Removed, 'a', 'removed'))];
    eventIds.push(...(await app.emit(Created, 'erased', 'erased')));
    await app.dispatcher.drain();
    const stop = new AbortController();
    const options = { perSecond: 1, signal: stop.signal, onProgress: () => stop.abort() };
    await app.module.get(ReplayService).replay({ eventIds }, byHand, options);
    await app.dispatcher.drain();
    await app.outbox.erase({ aggregateType: 'phone', aggregateId: 'erased' });
    expect(await columnsWith(app.database, String(eventIds[2]))).toEqual([]);
    expect(await app.enforce()).toMatchObject({ events: 0 });
  });

  it('stay behind a dead letter that partition maintenance moves meanwhile', async () => {
    const app = await start();
    await app.module.get(PartitionService).partition();
    for (const name of await partitionsOf(app))
      if (!name.includes('default')) await app.database.query(`drop table ${name}`);
    app.outcomes.set('created', 'dead');
    await app.emit(Created, 'a', 'created');
    await app.emit(Removed, 'a', 'removed');
    await app.dispatcher.drain();
    const [scanned, deleting, moved, attaching] = [gate(), gate(), gate(), gate()];
    const pause = (reached: Gate, resumed: Gate) => {
      reached.open();
      return resumed.opened;
    };
    app.dataSource.subscribers.push({
      async afterQuery({ query }) {
        if (query.includes('pg_advisory_xact_lock_shared')) await pause(scanned, deleting);
        if (query.includes('as moved')) await pause(moved, attaching);
      },
    });
    const run = app.enforce({ batchSize: 1, lockTimeoutMs: 60_000 });
    await scanned.opened;
    const maintenance = app.module.get(PartitionService).maintain({ aheadDays: 1 });
    await moved.opened;
    deleting.open();
    await eventually(async () => expect(await app.database.query(LOCK_WAITS)).toHaveLength(1));
    attaching.open();
    await Promise.all([run, maintenance]);
    expect(await app.notes()).toEqual(['created', 'removed']);
  });

  it('stay behind one that another transaction has locked', async () => {
    const app = await start();
    await app.emit(Created, 'a', 'created');
    await app.emit(Removed, 'a', 'removed');
    await app.dispatcher.drain();
    const other = await app.open('select from outbox_event where sequence = 1 for update');
    expect(await app.enforce()).toMatchObject({ events: 0 });
    await other.query('rollback');
    expect(await app.enforce()).toMatchObject({ events: 2 });
  });

  it('stay behind a dead letter if there are more than one scan collects', { timeout: 180_000 }, async () => {
    const app = await start();
    app.outcomes.set('dead', 'dead');
    await app.emit(Created, 'long', 'dead');
    await app.dispatcher.drain();
    await app.database.query(`update outbox_event set sequence = ${PLACES_PER_SCAN + 10}`);
    await app.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, sequence, destinations)
      select gen_random_uuid(), 'phone', 'long', 'phone.created', n, '{memory}'
      from generate_series(1, ${2 * PLACES_PER_SCAN + 20}) n where n <> ${PLACES_PER_SCAN + 10}`);
    await app.database.query(
      "update outbox_event set created_at = now() - interval '1 day' + sequence * interval '1 ms'",
    );
    expect(await app.enforce({ batchSize: 7000 })).toMatchObject({ events: PLACES_PER_SCAN + 9 });
    expect(await app.database.query('select min(sequence)::int from outbox_event')).toEqual([
      { min: PLACES_PER_SCAN + 10 },
    ]);
  });
});

describe('a retention period of an aggregate type', () => {
  it('applies beside the general one, in enforce() and prune()', async () => {
    const app = await start();
    const retention = app.module.get(RetentionService);
    const aggregateTypes = phoneFor(0);
    for (const run of [
      () => retention.enforce({ deliveredForMs: 7 * DAY_MS, aggregateTypes }),
      () => retention.prune({ olderThanMs: 7 * DAY_MS, aggregateTypes }),
    ]) {
      await app.emit(Verified, 'a', 'delivered');
      await app.dispatcher.drain();
      await logEvents(app, { daysAgo: 8, delivered: 2 });
      await logEvents(app, { daysAgo: 6, delivered: 5 });
      expect(await run()).toMatchObject({ events: 3 });
    }
  });

  it('is refused if JavaScript leaves the general period out', async () => {
    const app = await start();
    await logEvents(app, { daysAgo: 8, delivered: 2 });
    const retention = app.module.get(RetentionService);
    await expect(retention.enforce({ aggregateTypes: phoneFor(0) } as never)).rejects.toThrow('is missing');
    await expect(retention.prune({ aggregateTypes: phoneFor(0) } as never)).rejects.toThrow('is missing');
  });

  it('deletes from daily partitions, which it creates but does not drop without a general period', async () => {
    const app = await start();
    await app.module.get(PartitionService).partition();
    await makeDay(app, 40);
    await makeDay(app, 0);
    await logEvents(app, { daysAgo: 40, delivered: 2 });
    await logEvents(app, { daysAgo: 50, delivered: 2 }); // into the default partition
    await app.database.query("update outbox_event set aggregatetype = 'phone' where aggregateid = 'o1'");
    await app.emit(Removed, 'a', 'today');
    await app.dispatcher.drain();
    expect(await app.enforce({ aheadDays: 9 })).toMatchObject({ events: 3, partitions: { dropped: [] } });
    expect(await partitionsOf(app)).toEqual(expect.arrayContaining([partitionOf(40), partitionOf(-9)]));
    expect(await app.count('outbox_event')).toBe(2);
  });

  it('deletes each event once if several runs overlap', async () => {
    const app = await start();
    await app.database.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, sequence, destinations)
      select gen_random_uuid(), 'phone', (n / 7)::text, 'phone.created', n % 7 + 1, '{memory}' from generate_series(1, 2000) n`);
    const runs = await Promise.all([10, 13, 50].map((batchSize) => app.enforce({ batchSize })));
    expect(runs.reduce((sum, run) => sum + run.events, 0)).toBe(2000);
  });

  it('keeps the dedupe key of a deleted event', async () => {
    const app = await start();
    const ids = await app.emit(Verified, 'a', 'first', { dedupeKey: 'request' });
    await app.dispatcher.drain();
    expect(await app.enforce()).toMatchObject({ events: 1 });
    expect(await app.emit(Verified, 'a', 'repeated', { dedupeKey: 'request' })).toEqual(ids);
    expect(await app.notes()).toEqual([]);
  });

  it('deletes nothing if it is aborted, but does not give way to another process that is pruning', async () => {
    const app = await start();
    await app.emit(Verified, 'a', 'delivered');
    await app.dispatcher.drain();
    expect(await app.enforce({}, AbortSignal.abort())).toMatchObject({ events: 0, yielded: false });
    await app.open(`select pg_advisory_xact_lock(hashtextextended('retention of "public"."outbox_event"', 0))`);
    expect(await app.enforce()).toMatchObject({ events: 1 });
  });

  it('keeps an event that a replay is queuing', async () => {
    const app = await start();
    await app.emit(Verified, 'a', 'replayed');
    await app.dispatcher.drain();
    await app.database.query(`create function stall() returns trigger language plpgsql as
      'begin perform pg_advisory_xact_lock(1); return new; end';
      create trigger stall before insert on outbox_delivery for each row execute function stall()`);
    const other = await app.open('select pg_advisory_xact_lock(1)');
    const replay = app.module.get(ReplayService).replay({ aggregateType: 'phone' }, byHand);
    await eventually(async () => expect(await app.database.query(LOCK_WAITS)).toHaveLength(1));
    const run = app.enforce();
    await eventually(async () => expect(await app.database.query(LOCK_WAITS)).toHaveLength(2));
    await other.query('rollback');
    expect([await replay, await run]).toMatchObject([1, { events: 0 }]);
    expect(await app.dispatcher.drain()).toMatchObject({ delivered: 1 });
  });

  it('keeps an event that the WAL relay has not read', { timeout: 120_000 }, async () => {
    const server = await startLogicalServer();
    onTestFinished(() => server.stop());
    const database = await server.createDatabase();
    await (await startWalApp({ database, events })).module.close();
    const emitter = await startOutboxApp({ database, events, outbox: { dispatcher: { enabled: false } } });
    await emitter.outbox.transaction(() => emitter.outbox.emit(createEvent(Removed, { id: 'a', note: 'unread' })));
    expect(await database.query('select from outbox_delivery')).toEqual([]);
    expect(await emitter.module.get(RetentionService).enforce(AT_ONCE)).toMatchObject({ events: 0 });
    await emitter.close();

    const app = await startWalApp({ database, events });
    onTestFinished(() => closeWalApp(app));
    await eventually(
      async () => {
        await app.dispatcher.drain();
        await app.module.get(RetentionService).enforce(AT_ONCE);
        expect(await database.query('select from outbox_event')).toEqual([]);
      },
      { timeoutMs: 60_000 },
    );
    expect(app.memory.accepted).toHaveLength(1);
  });

  it.each(['without statistics', 'with statistics'])(
    'reads a bounded part of the log in each statement, %s',
    async (statistics) => {
      const app = await start();
      await app.database.query('alter table outbox_event set (autovacuum_enabled = false)');
      await logEvents(app, { daysAgo: 1, delivered: 40_000, dead: 5000 });
      await app.emit(Removed, 'a', 'last');
      await app.dispatcher.drain();
      if (statistics === 'with statistics') await app.database.query('analyze');
      const rowsRead: number[] = [];
      const countRows = `select sum(seq_tup_read + idx_tup_fetch)::int as count from pg_stat_xact_user_tables`;
      let before = 0;
      const subscriber: EntitySubscriberInterface = {
        afterTransactionStart: async ({ queryRunner }) => {
          before = (await queryRunner.query(countRows))[0].count;
        },
        beforeTransactionCommit: async ({ queryRunner }) => {
          rowsRead.push((await queryRunner.query(countRows))[0].count - before);
        },
      };
      app.dataSource.subscribers.push(subscriber);
      expect(await app.enforce()).toMatchObject({ events: 1 });
      expect(rowsRead.reduce((sum, count) => sum + count)).toBeGreaterThan(45_000);
      expect(Math.max(...rowsRead)).toBeLessThan(10_100);
    },
  );
});

describe('a role with fewer privileges', () => {
  async function startWithPair() {
    const app = await start();
    await app.emit(Created, 'a', 'created');
    await app.emit(Removed, 'a', 'removed');
    return app;
  }
  const enforceAt = async (app: Awaited<ReturnType<typeof start>>, url: string) => {
    const restricted = await startOutboxApp({
      database: { ...app.database, url },
      events,
      outbox: { migrate: 'off', startUpChecks: 'off' },
    });
    return restricted.module
      .get(RetentionService)
      .enforce({ ...AT_ONCE, deliveredForMs: 7 * DAY_MS })
      .finally(restricted.close);
  };

  it('can replay, backfill and preview an erasure without the grants that only these additions need', async () => {
    const app = await startWithPair();
    await app.dispatcher.drain();
    await app.database.query("insert into outbox_destination (destination) values ('late') on conflict do nothing");
    const appendOnly = (role: string) =>
      `revoke update on outbox_delivery_operation from ${role}; grant update (affected) on outbox_delivery_operation to ${role}`;
    const warnings = captureLog('warn');
    await withRestrictedRole(app.database, appendOnly, async (url) => {
      const run = async (...args: string[]) =>
        (await outboxHere([...args, '--url', url, '--reason', 'test', '--yes'])).out;
      expect(await run('backfill', 'late', '--type', 'phone.created')).toBe('1 queued.\n');
      expect(await run('replay', '--destination', 'memory', '--per-second', '1')).toBe('2 queued.\n');
    });
    expect(warnings.filter((line) => line.includes('retention.aggregateTypes'))).toHaveLength(2);
    await withRestrictedRole(
      app.database,
      (role) => `revoke all on outbox_delivery_relay from ${role}`,
      async (url) => {
        const { out } = await outboxHere([
          'erase',
          '--aggregate-type',
          'phone',
          '--aggregate-id',
          'a',
          '--dry-run',
          '--url',
          url,
        ]);
        expect(out).toContain('1 for late, 2 for memory');
      },
    );
  });

  it.each([
    '',
    'create policy none on outbox_delivery using (false)',
    'create policy inserts on outbox_delivery with check (true)',
  ])('is refused if row-level security hides deliveries, and still applies the general period: %j', async (policy) => {
    const app = await startWithPair();
    await logEvents(app, { daysAgo: 8, delivered: 1 });
    const hide = () => `alter table outbox_delivery enable row level security; ${policy}`;
    await withRestrictedRole(app.database, hide, (url) =>
      expect(enforceAt(app, url)).rejects.toThrow(/row-level security .*outbox_delivery.* "retention.aggregateTypes"/),
    );
    expect([await app.notes(), await app.count('outbox_event')]).toEqual([['created', 'removed'], 2]);
  });

  it('warns if row-level security keeps a replay from storing its hold', async () => {
    const app = await startWithPair();
    await app.dispatcher.drain();
    const warnings = captureLog('warn');
    const appendOnly = () => `alter table outbox_delivery_operation enable row level security;
      create policy reads on outbox_delivery_operation for select using (true);
      create policy inserts on outbox_delivery_operation for insert with check (true)`;
    await withRestrictedRole(app.database, appendOnly, async (url) => {
      await outboxHere([
        'replay',
        '--destination',
        'memory',
        '--per-second',
        '1',
        '--url',
        url,
        '--reason',
        'test',
        '--yes',
      ]);
    });
    expect(warnings).toContainEqual(expect.stringContaining('retention.aggregateTypes'));
  });

  it('deletes although row-level security hides a table that it does not read', async () => {
    const app = await startWithPair();
    await app.dispatcher.drain();
    const hide = () =>
      'alter table outbox_event_dedupe enable row level security; create policy none on outbox_event_dedupe using (false)';
    await withRestrictedRole(app.database, hide, async (url) =>
      expect(await enforceAt(app, url)).toMatchObject({ events: 2 }),
    );
  });
});
