import { randomUUID } from 'node:crypto';
import {
  DeadLetterService,
  DestinationService,
  type EventFilter,
  EventLogService,
  OperationLogService,
} from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { classify, patternOf } from '../../../libs/outbox/src/core/database/failure-cause.js';
import { emitSteps, startOutboxApp, step } from '../../support/outbox-app.js';
import { CHANGE, type Incident, startIncident } from './incident.js';

describe('the event log during an incident', () => {
  let app: Incident;
  beforeEach(async () => {
    app = await startIncident();
  });
  afterEach(() => app.close());

  const found = async (filter: EventFilter): Promise<string[]> =>
    (await app.events.search(filter)).events.map(({ id }) => id);
  const audit = (): Promise<unknown> => app.app.get(OperationLogService).list();
  const CONFIRMED = ['--yes', '--reason', 'fixed'];

  it('finds events by each condition, with and without the index', async () => {
    const { retrying, waiting, dead, scheduled, caused } = app.ids;
    const cases: [EventFilter, string[]][] = [
      [{ aggregateType: 'order', aggregateId: 'A-1042', type: 'order.step' }, [scheduled, waiting, retrying]],
      [{ aggregateType: 'invoice', aggregateId: 'A-1042' }, []],
      [{ type: 'order.noted' }, []],
      [{ destination: 'other' }, []],
      [{ state: 'retrying', aggregateId: 'A-1042' }, [retrying]],
      [{ state: 'retrying', destination: 'shipping' }, []],
      [{ state: 'waiting' }, [waiting]],
      [{ state: 'dead', aggregateId: 'B-7' }, [dead]],
      [{ state: 'scheduled' }, [scheduled]],
      [{ state: 'delivered', destination: 'billing' }, [caused]],
      [{ correlationId: retrying }, [caused, retrying]],
      [{ correlationId: 'not a UUID' }, []],
      [{ causationId: retrying }, [caused]],
      [{ emittedBefore: new Date(Date.now() - 3_600_000) }, []],
      [{ emittedAfter: new Date(Date.now() + 3_600_000) }, []],
    ];
    for (const output of ['built', 'already exists']) {
      for (const [filter, ids] of cases) expect(await found(filter), JSON.stringify(filter)).toEqual(ids);
      expect((await app.cli('events', 'index', '--yes')).out).toContain(output);
    }
  });

  it('pages through events of the same microsecond without gaps', async () => {
    await app.database.query('update outbox_event set created_at = now()');
    const ids: string[] = [];
    let after: string | undefined;
    do {
      const page = await app.events.search({}, { limit: 2, after });
      ids.push(...page.events.map(({ id }) => id));
      after = page.next;
    } while (after !== undefined);
    expect(ids).toHaveLength(8);
    expect(ids).toEqual(await found({}));
  });

  it('shows attempts, the next retry, blockers and caused events, and the payload only on request', async () => {
    const { retrying, waiting, caused } = app.ids;
    await app.app.get(DestinationService).pause('billing', CHANGE);
    const show = async (...args: string[]): Promise<string> => (await app.cli('events', 'show', ...args)).out;
    expect(await show(` ${retrying.toUpperCase()}`)).toMatch(
      /billing: retrying.*Attempt 1 failed: HTTP 500.*paused by anna.*Z {2}Next retry.*shipping: delivered.*not kept/s,
    );
    expect(await show(waiting)).toContain(`Waits behind ${retrying} (order.step, retrying): HTTP 500`);
    const json = await show(retrying, '--json');
    expect(JSON.parse(json)).toMatchObject({ sequence: '1', caused: [{ id: caused }] });
    expect(json).not.toContain('471100471');
    expect(await show(retrying, '--payload')).toContain('471100471');
    expect(await show(app.ids.scheduled, '--payload')).toContain('"step": 3');
  });

  it('lists the worst destination first, in a timeline and in the status', async () => {
    const { dead } = app.ids;
    await app.database.query("update outbox_event set destinations = destinations || '{accounts}' where id = $1", [
      dead,
    ]);
    await app.database.query("insert into outbox_destination (destination) values ('accounts')");
    expect((await app.events.timeline(dead))?.deliveries.map(({ destination }) => destination)).toEqual([
      'billing',
      'accounts',
      'shipping',
    ]);
    expect((await app.cli('status')).out).toMatch(/\nbilling .*\naccounts .*\nshipping /);
  });

  it('`events retry` makes a retrying event due now, and retryNow() ignores blocked events and dead letters', async () => {
    const { retrying, waiting, dead } = app.ids;
    app.recover();
    app.billing.clear();
    for (const eventId of [waiting, dead]) expect(await app.events.retryNow({ eventId }, CHANGE)).toBe(0);
    expect((await app.cli('events', 'retry', retrying, ...CONFIRMED)).out).toBe('1 event due now.\n');
    await app.dispatcher.drain();
    expect(app.billing.accepted.map(({ envelope }) => envelope.id)).toEqual([retrying, waiting]);
    expect(await audit()).toMatchObject([{ action: 'retry', affected: 1, details: { eventId: retrying } }]);
  });

  it('does not retry an event in flight', async () => {
    const eventId = app.ids.retrying;
    await app.database.query("update outbox_delivery set lease_until = now() + '1 hour' where event_id = $1", [
      eventId,
    ]);
    expect((await app.cli('events', 'list', '--state', 'In flight')).out).toContain(eventId);
    expect(await app.events.retryNow({ eventId }, CHANGE)).toBe(0);
  });

  it('cancels only a scheduled event, and frees its dedupe key', async () => {
    expect(await app.events.cancel(app.ids.retrying, CHANGE)).toBe(false);
    expect((await app.cli('events', 'cancel', app.ids.scheduled, ...CONFIRMED)).code).toBe(0);
    expect(await audit()).toMatchObject([{ action: 'cancel', details: { aggregateId: 'A-1042' } }]);
    const again = await app.outbox.transaction(() =>
      app.outbox.emit(step('A-1042', 3), { delayMs: 7_200_000, dedupeKey: 'reminder' }),
    );
    expect(again).not.toEqual([app.ids.scheduled]);
    expect(await found({ state: 'scheduled' })).toEqual(again);
  });

  it('groups failures by cause, and acts on one group only', async () => {
    const { groups } = JSON.parse((await app.cli('failures', '--json')).out);
    expect(groups).toMatchObject([
      { state: 'retrying', count: 2, pattern: 'HTTP 500: ledger is locked for order *' },
      { state: 'dead', count: 2, pattern: 'HTTP 422: order * has no VAT number' },
      { state: 'parked', count: 2, pattern: 'unknown SKU *' },
      { state: 'dead', count: 1 },
      { state: 'parked', count: 1 },
    ]);
    const [retrying, noVat, sku, large] = groups.map(({ cause }: { cause: string }) => cause);
    expect(await app.app.get(DeadLetterService).list({ cause: large })).toMatchObject([{ aggregateId: 'C-3' }]);
    expect((await app.cli('dead-letters', 'discard', '--cause', large, ...CONFIRMED)).out).toContain('1 dead letter d');
    expect((await app.cli('dead-letters', 'redrive', '--cause', noVat, ...CONFIRMED)).out).toContain('2 dead letters');
    expect(await found({ state: 'discarded' })).toHaveLength(1);
    expect(await found({ state: 'pending' })).toHaveLength(2);
    expect(await app.events.retryNow({ cause: noVat }, CHANGE)).toBe(0);
    expect(await app.events.retryNow({ cause: retrying }, CHANGE)).toBe(2);
    await app.cli('inbox', 'discard', '--cause', sku, ...CONFIRMED);
    expect(JSON.parse((await app.cli('operations', '--json')).out).operations).toContainEqual(
      expect.objectContaining({
        action: 'inbox-discard',
        reason: 'fixed',
        affected: 2,
        details: { consumers: ['stock'], messageIds: ['m1', 'm2'] },
      }),
    );
  });

  it('masks ids and keeps error codes, identically in SQL and JavaScript', async () => {
    for (const [error, pattern] of Object.entries({
      [`no order [${randomUUID()}] after 512 ms`]: 'no order [*] after * ms',
      'mail API 500': 'mail API 500',
      'upstream failed (502): status=429, smtp 550.': 'upstream failed (502): status=429, smtp 550.',
      'order 5001 of 1.500 or 500.25 at 10.0.0.1:443, 500 ms, /orders/404, #404':
        'order * of *.* or *.* at *.*.*.*:*, * ms, /orders/*, #*',
      'https://billing answered 503': 'https://billing answered 503',
      'Error [23505]: key (42) at 2030-01-31T10:00:00Z': 'Error [23505]: key (*) at *:*:*',
      '404 Not Found\ncus_9xK': '404 Not Found\n*',
      ['😀'.repeat(300)]: '😀'.repeat(200),
    })) {
      expect(classify(error).pattern).toBe(pattern);
      expect(await app.database.query(`select ${patternOf('$1')} as pattern`, [error])).toEqual([{ pattern }]);
    }
  });

  it('rejects an invalid argument with its name, and changes nothing', async () => {
    for (const [message, args] of Object.entries({
      'not a state': ['list', '--state', 'failed'],
      'time-budget': ['list', '--time-budget', 'soon'],
      'not a cursor': ['list', '--after', `2030-02-30T00:00:00.000000Z_${randomUUID()}`],
      'not a cause id': ['retry', '--cause', '', ...CONFIRMED],
      'range is empty': ['list', '--emitted-after', '2030-01-02', '--emitted-before', '2030-01-01'],
      UUID: ['show', '17'],
      'empty id': ['retry', '', '--destination', 'billing', ...CONFIRMED],
      'specify an event id': ['retry', ...CONFIRMED],
    })) {
      expect(await app.cli('events', ...args)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
    }
    expect(await app.cli('events', 'show', randomUUID())).toMatchObject({
      code: 1,
      err: expect.stringContaining('retention'),
    });
    const search: EventFilter = { destination: 'billing', aggregateId: 'A-1042' };
    await expect(app.events.retryNow(search, CHANGE)).rejects.toThrow('cannot filter by "aggregateId"');
    expect(await audit()).toEqual([]);
  });
});

it.each(['keep', 'archive'] as const)('shows the delivery time with completion %s', async (completion) => {
  const app = await startOutboxApp({ outbox: { completion } });
  onTestFinished(() => app.close());
  await emitSteps(app, 'A', 1);
  await app.dispatcher.drain();
  const log = app.module.get(EventLogService);
  const [event] = (await log.search({ state: 'delivered' })).events;
  expect((await log.timeline(event?.id ?? ''))?.steps.at(-1)).toMatchObject({
    at: expect.any(Date),
    text: 'Delivered on attempt 1',
  });
});
