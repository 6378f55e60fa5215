import { type Completion, ConfigurationError, OperationLogService } from 'nestjs-transactional-outbox';
import { describe, expect, it } from 'vitest';
import { FAN_OUT } from '../../../libs/outbox/src/webhooks/fan-out.js';
import { UNSENT } from '../../../libs/outbox/src/webhooks/unsent-messages.js';
import { DESTINATION, MESSAGE_PREFIX } from '../../../libs/outbox/src/webhooks/webhook-events.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { startChild } from '../../support/child-process.js';
import { gate } from '../../support/gate.js';
import { step } from '../../support/outbox-app.js';
import { withRestrictedRole } from '../../support/restricted-role.js';
import { CONFIRMED, NOTED, note, notes, STEPS, startLate } from './late-destination.js';

const COMMAND = ['backfill', 'late', '--type', 'order.noted'];

describe('a backfill', () => {
  it.each<Completion>(['delete', 'keep', 'archive'])(
    'gives one destination the events that it never had, once, with completion %s',
    async (completion) => {
      const app = await startLate({ outbox: { completion } });
      const past = await app.emit(...notes(20));
      await app.emit(step('another type', 1));
      const live = await app.emitLive(...notes(2));
      expect(await app.received()).toEqual(live);
      app.memory.clear();

      expect(await app.backfill(NOTED)).toEqual({ queued: 20, outOfOrder: 0, unsettled: 0 });
      expect(await app.backfill(NOTED)).toMatchObject({ queued: 0 });
      expect((await app.received()).toSorted()).toEqual([...past, ...live].toSorted());
      expect(await app.backfill(NOTED)).toMatchObject({ queued: 0 });
      expect(await app.received()).toHaveLength(22);
      expect(app.memory.received).toEqual([]);
    },
  );

  it('selects a period, and a wider one adds only the rest', async () => {
    const app = await startLate();
    const ids = await app.emit(...notes(3));
    await app.database.query(
      `update outbox_event set created_at = '2026-01-01Z'::timestamptz + array_position($1::uuid[], id) * interval '1 day'`,
      [ids],
    );
    const period = { ...NOTED, emittedAfter: new Date('2026-01-03'), emittedBefore: new Date('2026-01-04') };
    expect(await app.backfills.preview(period)).toEqual({
      count: 1,
      outOfOrder: 0,
      oldest: new Date('2026-01-03'),
      newest: new Date('2026-01-03'),
      logStartsAt: new Date('2026-01-02'),
    });
    await app.backfill(period);
    expect(await app.received()).toEqual([ids[1]]);
    expect(await app.backfill(NOTED)).toMatchObject({ queued: 2 });
  });

  it('leaves out erased, canceled and still scheduled events, webhook messages and background requests', async () => {
    const app = await startLate();
    const [erased, canceled, scheduled] = [note(), note(), note()];
    const kept = await app.emit(...notes(1), erased);
    await app.outbox.erase({ aggregateType: 'order', aggregateId: erased.orderId });
    await app.outbox.transaction(async () => {
      await app.outbox.emit(scheduled, { delayMs: 86_400_000 });
      await app.outbox.emit(canceled, { delayMs: 86_400_000, cancelKey: 'reminder' });
    });
    expect(await app.outbox.transaction(() => app.outbox.cancel({ key: 'reminder' }))).toBe(true);
    const message = `${MESSAGE_PREFIX}order.noted`;
    const stored = await app.database.query(
      `insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations) values
         (gen_random_uuid(), 'order', 'log only', 'order.noted', '{}', '{}'),
         (gen_random_uuid(), 'order', 'a', $1, '{}', array[$2]),
         (gen_random_uuid(), 'inbox.stripe', 'b', 'order.noted', '{}', '{stripe}') returning id`,
      [message, DESTINATION],
    );
    await app.backfill({ destination: 'late', types: ['order.noted', message] });
    expect((await app.received()).toSorted()).toEqual([kept[0], stored[0]?.id].toSorted());
  });

  it.each([DESTINATION, FAN_OUT, UNSENT])('refuses the destination %s', async (destination) => {
    const app = await startLate();
    await expect(app.backfill({ ...NOTED, destination })).rejects.toThrow('belongs to WebhooksModule');
    expect(await app.cli('backfill', destination, '--type', 'order.noted', ...CONFIRMED)).toMatchObject({
      code: 2,
      err: expect.stringContaining('belongs to WebhooksModule'),
    });
  });

  it('rejects bad input, and changes nothing', async () => {
    const app = await startLate();
    await app.emit(...notes(1));
    const now = new Date();
    for (const [filter, options, message] of [
      [{ destination: 'late' }, {}, 'at least one event type'],
      [{ ...NOTED, types: [] }, {}, 'at least one event type'],
      [{ ...NOTED, types: 'order.noted' }, {}, 'an array of event types'],
      [{ ...NOTED, types: [''] }, {}, 'an array of event types'],
      [{ types: ['order.noted'] }, {}, 'needs a "destination"'],
      [{ ...NOTED, destination: 'lait' }, {}, '"lait", which is not a destination'],
      [{ ...NOTED, aggregateId: 'a' }, {}, 'cannot filter by "aggregateId"'],
      [{ ...NOTED, emittedAfter: new Date('never') }, {}, 'a valid Date'],
      [{ ...NOTED, emittedAfter: now, emittedBefore: now }, {}, 'time range is empty'],
      [undefined, {}, 'needs an object'],
      [NOTED, { perSecond: -1 }, 'perSecond'],
      [NOTED, { allowOutOfOrder: 'no' }, 'true or false'],
    ] as const) {
      const refused = app.backfill(filter as never, options as never);
      await expect(refused).rejects.toThrow(ConfigurationError);
      await expect(refused).rejects.toThrow(message);
    }
    await expect(app.backfills.backfill(NOTED, { ...byHand, reason: '' })).rejects.toThrow('"reason"');
    for (const [args, code, message] of [
      [['backfill', 'late', ...CONFIRMED], 2, '--type is missing'],
      [[...COMMAND, '--yes'], 2, '--reason is missing'],
      [[...COMMAND, '--reason', 'why'], 2, 'Pass --yes'],
      [['backfill', 'lait', '--type', 'order.noted', ...CONFIRMED], 2, 'is not a destination'],
      [['backfill', 'late', '--type', 'order.notes', ...CONFIRMED], 1, 'no event matches'],
    ] as const) {
      expect(await app.cli(...args)).toMatchObject({ code, err: expect.stringContaining(message) });
    }
    expect(await app.received()).toEqual([]);
    expect(await app.module.get(OperationLogService).list()).toEqual([]);
  });

  it('previews the reach of the log, the ignored "when" and the repeated work, and waits for a confirmation', async () => {
    const app = await startLate();
    await app.emit(...notes(2), step('oldest', 1));
    await app.database.query(`update outbox_event set created_at = '2026-01-02Z' where aggregateid = 'oldest'`);
    const { code, out } = await app.cli(...COMMAND, '--dry-run');
    expect(code).toBe(0);
    expect(out).toContain('The event log reaches back to 2026-01-02 00:00:00Z.');
    expect(out).toContain(`A route's "when" is not applied`);
    expect(out).toContain('A renamed listener repeats the work');
    expect(out).toContain('Dry run: Send 2 events to late.');

    const args = [...COMMAND, '--reason', 'new index', '--by', 'support', '--url', app.database.url];
    expect(await outboxHere(args, { answers: false })).toMatchObject({
      code: 1,
      err: expect.stringContaining('reaches back'),
    });
    expect(await app.received()).toEqual([]);
    expect(await outboxHere(args, { answers: true })).toMatchObject({ code: 0, out: '2 queued.\n' });
    expect(await app.module.get(OperationLogService).list()).toMatchObject([
      { action: 'backfill', by: 'support', reason: 'new index', details: NOTED, affected: 2 },
    ]);
  });

  it('keeps its pace, reports progress, and continues after a stop', async () => {
    const app = await startLate();
    const ids = await app.emit(...notes(5));
    const stop = new AbortController();
    const progress: number[][] = [];
    const onProgress = (queued: number, total: number) => {
      if (progress.push([queued, total]) === 2) stop.abort();
    };
    expect(await app.backfill(NOTED, { perSecond: 2, onProgress, signal: stop.signal })).toMatchObject({ queued: 4 });
    expect(progress).toEqual([
      [2, 5],
      [4, 5],
    ]);
    const [first] = await app.database.query(`select max(created_at) - min(created_at) > interval '0.9 s' as has_waited
      from outbox_delivery where destination = 'late'`);
    expect(first).toEqual({ has_waited: true });
    expect(await app.backfill(NOTED)).toMatchObject({ queued: 1 });
    expect((await app.received()).toSorted()).toEqual(ids.toSorted());
  });

  it('queues no event twice when it is repeated after kill -9', { timeout: 90_000 }, async () => {
    const app = await startLate();
    const ids = await app.emit(...notes(200));
    const child = startChild(new URL('../../../libs/outbox/bin/outbox.js', import.meta.url), {
      args: [...COMMAND, ...CONFIRMED, '--per-second', '2', '--url', app.database.url],
    });
    await expect.poll(async () => (await app.received()).length, { timeout: 60_000 }).toBeGreaterThan(0);
    await child.kill('SIGKILL');
    expect((await app.received()).length).toBeLessThan(200);
    expect(await app.cli(...COMMAND, ...CONFIRMED)).toMatchObject({ code: 0 });
    expect((await app.received()).toSorted()).toEqual(ids.toSorted());
    const entries = await app.module.get(OperationLogService).list();
    expect(entries.reduce((sum, { affected }) => sum + affected, 0)).toBe(200);
  });

  it('queues no event twice when several run at once', async () => {
    const app = await startLate({ outbox: { dispatcher: { schedule: 'loop' } } });
    await app.emit(...notes(600));
    await app.emit(...Array.from({ length: 600 }, (_, n) => step(`order ${n % 7}`, n)));
    const filter = { ...NOTED, types: ['order.noted', 'order.step'] };
    const results = await Promise.all([app.backfill(filter), app.backfill(filter), app.backfill(filter)]);
    expect(results.reduce((sum, { queued }) => sum + queued, 0)).toBe(1200);
    await app.late.waitForCount(1200, 25_000);
    expect(new Set(await app.received()).size).toBe(app.late.accepted.length);
  });

  it('delays neither emits nor other destinations while it runs and its own destination hangs', async () => {
    const [started, recovered] = [gate(), gate()];
    const respond = () => recovered.opened.then(() => ({ kind: 'delivered' }) as const);
    const app = await startLate({ respond, outbox: { dispatcher: { schedule: 'loop' } } });
    await app.emit(...Array.from({ length: 500 }, (_, n) => step('a', n)));
    const stop = new AbortController();
    const running = app.backfill(STEPS, { perSecond: 1, onProgress: started.open, signal: stop.signal });
    await started.opened;
    await app.emit(step('a', 500));
    await app.memory.waitForCount(501, 25_000);
    expect(app.late.accepted).toEqual([]);
    stop.abort();
    recovered.open();
    expect((await running).queued).toBeLessThan(500);
  });

  it('ends although events keep arriving', async () => {
    const app = await startLate();
    await app.emit(...notes(2));
    const emits: Promise<unknown>[] = [];
    const onProgress = () => void emits.push(app.emit(step('new', 1), note()));
    const filter = { ...NOTED, types: ['order.noted', 'order.step'] };
    expect(await app.backfill(filter, { perSecond: 1, onProgress })).toMatchObject({ queued: 2 });
    await Promise.all(emits);
  });

  it('changes no row of the event log, and works for a role that may only append to it', async () => {
    const app = await startLate();
    await app.emit(...notes(2), step('a', 1));
    const readLog = () =>
      app.database.query('select xmin::text, xmax::text, ctid::text, * from outbox_event order by id');
    const before = await readLog();
    await withRestrictedRole(
      app.database,
      (role) => `revoke update, delete, truncate on outbox_event from ${role}`,
      async (url) => {
        const result = await outboxHere([...COMMAND, '--type', 'order.step', ...CONFIRMED, '--url', url]);
        expect(result).toMatchObject({ code: 0, out: '3 queued.\n' });
      },
    );
    expect(await app.received()).toHaveLength(3);
    expect(await readLog()).toEqual(before);
  });
});
