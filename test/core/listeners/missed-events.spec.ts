import { ScheduleModule } from '@nestjs/schedule';
import type { TestingModule } from '@nestjs/testing';
import {
  AggregateId,
  BackfillService,
  DestinationService,
  OperationLogService,
  OutboxDispatcher,
  OutboxEvent,
  OutboxHealthService,
  type OutboxRootOptions,
  OutboxService,
  PartitionService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { DataSource } from 'typeorm';
import { v7 } from 'uuid';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { resolveTables } from '../../../libs/outbox/src/core/config/resolve-tables.js';
import { outboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { LogScanClient } from '../../../libs/outbox/src/operations/backfill/log-scan-client.js';
import {
  OPEN_GAPS,
  openGapsSql,
  sampleScheduledSql,
} from '../../../libs/outbox/src/operations/backfill/missed-events.sql.js';
import { lowestIdAt } from '../../../libs/outbox/src/operations/partitions/log-layout.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { shellWords } from '../../cli/shell.js';
import { byHand } from '../../support/by-hand.js';
import { captureLog } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import { KEY } from '../../webhooks/webhook-app.js';
import { ItemSold, type Setup, sell, useApplications } from './listener-app.js';
import { type RecordingListener, recordingListener } from './recording-listener.js';

@OutboxEvent('item.returned', { aggregate: 'item' })
class ItemReturned {
  @AggregateId()
  sku = 'lamp';
}

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;
const { start, logs } = useApplications();
const warnings = () => logs.filter((line) => line.startsWith('listener is missing events'));
/** The pauses between two checks. The test ends them. */
let pauses: (() => void)[];
/** How far the clock of the processes is ahead. */
let aheadMs: number;
/** Whether the first check also waits for the test. */
let holdsFirstCheck: boolean;

beforeEach(() => {
  pauses = [];
  aheadMs = 0;
  holdsFirstCheck = false;
  const now = Date.now.bind(Date);
  vi.spyOn(Date, 'now').mockImplementation(() => now() + aheadMs);
  const real = setTimeout;
  vi.spyOn(globalThis, 'setTimeout').mockImplementation(((end: () => void, ms = 0, ...args: []) => {
    // Only a timer with jitter has a fraction. The first pause of a Recurrence is skipped.
    if (Number.isInteger(ms) || !new Error().stack?.includes('Recurrence.repeat')) return real(end, ms, ...args);
    if (ms < MINUTE_MS ? holdsFirstCheck : ms >= 1.5 * MINUTE_MS && ms <= 2 * MINUTE_MS) pauses.push(end);
    return real(end, ms >= MINUTE_MS ? ms : holdsFirstCheck ? MINUTE_MS : 0);
  }) as never);
});
afterEach(() => void vi.restoreAllMocks());

/** Starts a process with the listener `index`, as if it had been running for some minutes. */
async function startIndex(
  outbox: Partial<OutboxRootOptions> = {},
  {
    minutes = 30,
    index = recordingListener('index'),
    ...setup
  }: Setup & { minutes?: number; index?: RecordingListener } = {},
) {
  aheadMs -= minutes * MINUTE_MS;
  const app = await start({
    ...setup,
    outbox: { listeners: true, dispatcher: { pollIntervalMs: 50 }, ...outbox },
    providers: [index.provider, ...(setup.providers ?? [])],
  });
  aheadMs += minutes * MINUTE_MS;
  const query = (sql: string, ...values: unknown[]) => app.get(DataSource).query(sql, values);
  const untilPaused = () => eventually(() => expect(pauses).toHaveLength(1));
  return {
    app,
    index,
    query,
    untilPaused,
    /** Stores an event as another process would. */
    async store(destinations: string[], { type = 'item.sold', aggregate = 'item', minutesAgo = 0 } = {}) {
      await untilPaused();
      await query(
        `insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations, created_at)
        values ($1, $2, 'lamp', $3, '{}', $4, now() - $5 * interval '1 minute')`,
        v7({ msecs: Date.now() - minutesAgo * MINUTE_MS }),
        aggregate,
        type,
        destinations,
        minutesAgo,
      );
    },
    async health() {
      const { destinations } = await app.get(OutboxHealthService).check();
      return destinations.find(({ destination }) => destination === 'index');
    },
    outbox(...args: string[]) {
      const { url } = app.get(DataSource).options as { url: string };
      return outboxHere(args, { env: { DATABASE_URL: url } });
    },
    /** Lets time pass, and runs the next check. */
    async check(afterMinutes = 11) {
      await untilPaused();
      aheadMs += afterMinutes * MINUTE_MS;
      pauses.pop()?.();
      await untilPaused();
      return warnings();
    },
  };
}

/** Event ids never go back in time, so they are ahead of the clock after a test that has emitted with an advanced one. */
function catchUpWithIds(): void {
  aheadMs += Math.max(0, Number.parseInt(v7().replace('-', '').slice(0, 12), 16) - Date.now());
}

/** An application that emits, and knows only the listener `mail`. */
function startShop(): Promise<TestingModule> {
  return start({ outbox: { listeners: true }, providers: [recordingListener('mail').provider] });
}

describe('a listener that the emitting process does not know', () => {
  const DEGRADED = { status: 'degraded', conditions: ['missed events'] };

  it('is down in every process, until the backfill that its health suggests has given it every event', async () => {
    const returns = recordingListener('index', {}, ItemReturned);
    const { index, check, health, outbox, untilPaused } = await startIndex({}, { providers: [returns.provider] });
    const shop = await startShop();
    await untilPaused();
    await sell(shop, 3);
    expect(await check()).toEqual([
      expect.stringMatching(/^listener is missing events destination="index": .*"listeners.classes"/),
    ]);
    await sell(shop);
    expect([await check(), index.calls]).toEqual([[expect.anything()], []]);
    expect(await health()).toMatchObject({ status: 'down', conditions: ['missed events'] });
    expect(await shop.get(OutboxHealthService).check()).toMatchObject({ status: 'down' });
    expect(await outbox('status', '--strict')).toMatchObject({
      code: 1,
      out: expect.stringMatching(/missed events.*outbox backfill index --type item.returned --type item.sold/s),
    });

    const command = shellWords(/`outbox (backfill .*?) --dry-run`/.exec(String((await health())?.reasons))?.[1] ?? '');
    expect(await outbox(...(command ?? []), '--reason', 'missed', '--yes')).toMatchObject({ out: '4 queued.\n' });
    await eventually(() => expect(index.calls).toHaveLength(4));
    expect(await health()).toMatchObject({ status: 'up' });
    expect(await outbox('status', '--strict')).toMatchObject({ code: 0 });
  });

  it('is down for as long as it misses new events, from ten minutes after its start', async () => {
    const { store, check, health, query } = await startIndex();
    await store(['mail']);
    await check();
    const startedAgo = (minutes: number) =>
      query("update outbox_destination set expected_since = now() - $1 * interval '1 minute'", minutes);
    await startedAgo(9);
    expect(await health()).toMatchObject(DEGRADED);
    await startedAgo(60);
    // A dispatcher that lacks the listener has started, and the listener's own process has renewed its claim.
    await query("update outbox_destination set unconfigured_at = now() + interval '1 hour'");
    expect(await health()).toMatchObject({ status: 'down', conditions: ['missed events'] });
    await query("update outbox_event set created_at = now() - interval '21 minutes'");
    expect(await health()).toMatchObject(DEGRADED);
  });

  it('stays down after a backfill that leaves events out, and while it is paused', async () => {
    const { app, store, check, health, outbox, query } = await startIndex();
    await store(['mail']);
    await check();
    const [{ now: emittedAfter }] = await query('select now()');
    await store(['mail']);
    const filter = { destination: 'index', types: ['item.sold'], emittedAfter };
    await app.get(DestinationService).pause('index', byHand);
    expect(await app.get(BackfillService).backfill(filter, byHand)).toMatchObject({ queued: 1 });
    expect(await health()).toMatchObject({ status: 'down', conditions: ['paused', 'missed events'] });
    expect(await outbox('status')).toMatchObject({ code: 1 });
  });

  it('is up after a dismissal, and reported again only for events that it misses later', async () => {
    const { app, store, check, health, outbox } = await startIndex();
    await store(['mail']);
    await check();
    await store(['mail']);
    const dismiss = () => outbox('dismiss-missed', 'index', '--reason', 'old code did it', '--yes');
    expect([await dismiss(), await dismiss()]).toMatchObject([
      { code: 0, out: 'index is no longer reported as missing events.\n' },
      { code: 0, out: 'index was not reported as missing events.\n' },
    ]);
    expect(await app.get(OperationLogService).list()).toMatchObject([
      { action: 'dismiss-missed', reason: 'old code did it', details: { destination: 'index' } },
    ]);
    await check();
    expect(await health()).toMatchObject({ status: 'up' });
    await store(['mail']);
    await check();
    expect(await health()).toMatchObject(DEGRADED);
  });

  it.each([
    ['the general period', { olderThanMs: 0 }],
    ['the period of their aggregate type', { olderThanMs: Infinity, aggregateTypes: { item: { deliveredForMs: 0 } } }],
  ])('keeps the events that it has missed since its start from %s, until they are dismissed', async (_, period) => {
    const { app, store, check, query } = await startIndex();
    await store(['mail'], { minutesAgo: 600 });
    for (const destinations of [['mail'], ['index']]) await store(destinations);
    await store(['mail'], { type: 'item.returned' });
    await check();
    await app.get(RetentionService).prune(period);
    const missed = { type: 'item.sold', destinations: ['mail'] };
    expect(await query('select type, destinations from outbox_event')).toEqual([missed]);
    await app.get(BackfillService).dismissMissed('index', byHand);
    expect(await app.get(RetentionService).prune(period)).toMatchObject({ events: 1 });
  });

  it('keeps the partition of a missed event', async () => {
    const { app, store, check, query } = await startIndex();
    const partitions = app.get(PartitionService);
    await partitions.partition();
    const [from, to] = [9, 8].map((days) => lowestIdAt((Math.floor(Date.now() / DAY_MS) - days) * DAY_MS));
    await query(`create table missed partition of outbox_event for values from ('${from}') to ('${to}')`);
    await store(['mail'], { minutesAgo: 9 * 24 * 60 });
    await store(['mail']);
    await check();
    await query("update outbox_destination set expected_since = now() - interval '10 days'");
    expect((await partitions.maintain({ deliveredForMs: 0 })).kept).toMatchObject([{ name: 'missed' }]);
    await app.get(BackfillService).dismissMissed('index', byHand);
    expect((await partitions.maintain({ deliveredForMs: 0 })).dropped).toEqual(['missed']);
  });

  it('gets a command that sends what was emitted since its start, and whose preview counts the older events', async () => {
    const { index, check, query, outbox, store } = await startIndex();
    await query(`insert into outbox_event (id, aggregatetype, aggregateid, type, payload, destinations, created_at)
      select ('0190' || lpad(to_hex(n), 28, '0'))::uuid, 'item', 'lamp', 'item.sold', '{"sku": "lamp"}',
        case when n <= 200 then '{mail}' else '{index}' end::text[], now() - case n when 0 then interval '25 minutes' else n * interval '2 hours' end
      from generate_series(0, 210) n`);
    for (let count = 0; count < 3; count += 1) await store(['mail']);
    const [warning] = await check();

    const command = shellWords(/`outbox (.*?) --dry-run`/.exec(String(warning))?.[1] ?? '') ?? [];
    const run = (...flags: string[]) => outbox(...command, ...flags);
    expect((await run('--dry-run')).out).toMatch(/leaves out 200 older events .*Dry run: Send 4 events/s);
    expect(JSON.parse((await run('--dry-run', '--json')).out)).toMatchObject({ preview: { count: 4 }, older: 200 });
    expect(await run('--reason', 'missed', '--yes')).toMatchObject({
      code: 0,
      out: '4 queued.\n',
      err: expect.stringContaining('leaves out 200 older events'),
    });
    await eventually(() => expect(index.calls).toHaveLength(4));
    expect(await run('--dry-run')).toMatchObject({ code: 1, err: expect.stringContaining('200 older events') });
  });

  it.each([
    ['omits a type that it filters', 'index', /backfill index --type item.sold --emitted-after/],
    ['keeps a type that another listener filters', 'other', /--type item.returned/],
  ])('gets a command that %s', async (_, filtering, expected) => {
    const { store, check } = await startIndex(
      {
        destinations: { [filtering]: { transport: new InProcessTransport() } },
        routes: [{ events: [ItemReturned], to: [filtering], when: () => false }],
      },
      { providers: ['index', 'other'].map((name) => recordingListener(name, {}, ItemReturned).provider) },
    );
    await store([]);
    const [warning] = await check();
    expect(warning).toMatch(expected);
    expect(warning?.includes('--type item.returned')).toBe(filtering === 'other');
  });

  it('gets a command for its schema', async () => {
    const { check, query, untilPaused } = await startIndex(
      { schema: 'shop', migrate: 'auto' },
      { inbox: { schema: 'shop' } },
    );
    await untilPaused();
    await query(
      `insert into shop.outbox_event (id, aggregatetype, aggregateid, type, destinations) values ($1, 'item', 'lamp', 'item.sold', '{}')`,
      v7({ msecs: Date.now() }),
    );
    expect(await check()).toEqual([expect.stringContaining('--dry-run --schema shop')]);
  });

  it('is reported for a single event, even if another process stores events for it', async () => {
    const { store, check } = await startIndex();
    expect([await check(), await check()]).toEqual([[], []]);
    for (const destinations of [['index'], ['mail'], ['index']]) await store(destinations);
    expect(await check()).toHaveLength(1);
  });

  it('is reported only ten minutes after the event, because a deployment may be removing it', async () => {
    const { store, check } = await startIndex();
    await store([]);
    expect([(await check(9)).length, (await check(2)).length]).toEqual([0, 1]);
  });

  it('is reported by a process with a cron schedule', async () => {
    const { store, check } = await startIndex(
      { dispatcher: { schedule: '* * * * * *' } },
      { imports: [ScheduleModule.forRoot()] },
    );
    await store([]);
    expect(await check()).toHaveLength(1);
  });

  it('gets no backfill command if it belongs to WebhooksModule', async () => {
    const events = [webhook('item.sold', ItemSold, () => ({ tenant: 'acme', data: {} }))];
    const { store, check } = await startIndex(
      {},
      { imports: [WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto' })] },
    );
    await store(['index']);
    expect(await check()).toEqual([
      expect.stringMatching(/^(?!.*backfill).*fan-out.*import WebhooksModule.*dismiss-missed/),
    ]);
  });
});

describe('a listener that is added in a rolling deployment', () => {
  const mail = () => ({ providers: [recordingListener('mail').provider] });
  const advisedBackfill = (advice: unknown) =>
    shellWords(/`outbox (backfill .*?) --dry-run`/.exec(String(advice))?.[1] ?? '') ?? [];

  it('is reported without failing health, and its backfill sends only what it has missed since its start', async () => {
    catchUpWithIds();
    const old = await startShop();
    await sell(old, 5);
    const { app, index, check, health, outbox } = await startIndex({}, { minutes: 0, ...mail() });
    await sell(old, 10);
    await sell(app, 7);
    await sell(old, 6);
    await old.close();
    await eventually(() => expect(index.calls).toHaveLength(7));

    const advice = /First check whether old code has done the work.*outbox backfill index.*outbox dismiss-missed index/;
    const warned = await check();
    expect(warned).toEqual([expect.stringMatching(advice)]);
    expect(await health()).toMatchObject({ status: 'degraded', conditions: ['missed events'] });
    expect((await outbox('status')).out).toMatch(advice);
    expect(await outbox(...advisedBackfill(warned), '--reason', 'missed', '--yes')).toMatchObject({
      out: '16 queued.\n',
    });
    await eventually(() => expect(index.calls).toHaveLength(23));
    expect([await check(), await health()]).toMatchObject([warned, { status: 'up' }]);
  });

  it('gets the start of its first replica, although a later one has noticed the gap', async () => {
    const { store, check, outbox, query } = await startIndex({}, { minutes: 5, ...mail() });
    for (const minutesAgo of [6, 4, 2]) await store(['mail'], { minutesAgo });
    await query(`update outbox_destination set missed_types = '{item.sold}', expected_since = now() - interval '3 minutes'
      where destination = 'index'`);
    await check();
    expect((await outbox(...advisedBackfill((await outbox('status')).out), '--dry-run')).out).toContain(
      'Send 2 events to',
    );
  });

  it('is reported for a type that it newly takes, from that deployment on', async () => {
    holdsFirstCheck = true;
    const providers = ['index', 'mail'].map((name) => recordingListener(name, {}, ItemReturned).provider);
    const { store, check, outbox } = await startIndex({}, { minutes: 1, providers });
    await store(['index'], { minutesAgo: 5 });
    for (const minutesAgo of [4, 0]) await store(['mail'], { type: 'item.returned', minutesAgo });
    expect((await outbox(...advisedBackfill(await check()), '--dry-run')).out).toContain('Send 1 event to');
  });

  it('keeps no events from retention that were emitted after a late rollback', async () => {
    const { app, store, check } = await startIndex({}, { minutes: 5, ...mail() });
    await store(['mail'], { minutesAgo: 4 });
    await check();
    await app.close();
    const old = await startShop();
    await sell(old, 3);
    await old.get(OutboxDispatcher).drain();
    expect(await old.get(RetentionService).prune({ olderThanMs: 0 })).toMatchObject({ events: 3 });
    expect(await old.get(DataSource).query('select from outbox_event')).toHaveLength(1);
  });
});

describe('a correct deployment opens no gap', () => {
  beforeEach(catchUpWithIds);

  it('for events from before the start, which a filter of the previous release may have left out', async () => {
    holdsFirstCheck = true;
    const { store, check } = await startIndex({}, { minutes: 0, providers: [recordingListener('mail').provider] });
    await store(['mail', 'index'], { minutesAgo: 5 });
    await store(['mail'], { minutesAgo: 4 });
    expect(await check()).toEqual([]);
  });

  it('in a fresh installation', async () => {
    const { app, check, health } = await startIndex({}, { minutes: 0 });
    await sell(app, 3);
    expect([await check(), await health()]).toMatchObject([[], { status: 'up' }]);
  });

  it.each([
    ['a new listener', []],
    ['a new type for its listener', [recordingListener('index', {}, ItemReturned).provider]],
  ])('if a single process restarts with %s', async (_, earlier) => {
    const providers = [recordingListener('mail').provider, ...earlier];
    const old = await start({ outbox: { listeners: true }, providers });
    const outbox = old.get(OutboxService);
    if (earlier.length > 0) await outbox.transaction(() => outbox.emit(new ItemReturned()));
    await sell(old, 3);
    await old.close();
    const { app, check } = await startIndex({}, { minutes: 0, providers });
    await sell(app);
    expect(await check()).toEqual([]);
  });

  it('for an event that was scheduled before the listener, and is due before the first check', async () => {
    const old = await startShop();
    const outbox = old.get(OutboxService);
    await outbox.transaction(() => outbox.emit(Object.assign(new ItemSold(), { sku: 'lamp' }), { delayMs: 90_000 }));
    await old.get(DataSource).query('update outbox_event_scheduled set due_at = now()');
    await old.close();
    aheadMs += MINUTE_MS;
    holdsFirstCheck = true;
    const { query, check } = await startIndex({}, { minutes: 0, providers: [recordingListener('mail').provider] });
    await eventually(async () => expect(await query('select from outbox_event')).toHaveLength(1));
    expect([await check(1), await check()]).toEqual([[], []]);
  });

  it.each<[string, Partial<OutboxRootOptions>, string[]]>([
    ['a plain rename', {}, []],
    [
      'a rename that runs both names',
      {
        destinations: { mail: { transport: new InProcessTransport() } },
        routes: [{ events: [ItemSold], to: ['mail'], when: () => false }],
      },
      ['mail'],
    ],
  ])('in the deployment of %s', async (_, outbox, kept) => {
    const old = await startShop();
    const providers = kept.map((name) => recordingListener(name).provider);
    const { app, check } = await startIndex(outbox, { minutes: 0, providers });
    for (const process of [old, app, old]) await sell(process);
    expect(await check()).toEqual([]);
  });

  it('if the deployment is rolled back within ten minutes', async () => {
    const old = await startShop();
    const { app, check } = await startIndex({}, { minutes: 0, providers: [recordingListener('mail').provider] });
    await sell(old);
    expect(await check(9)).toEqual([]);
    await app.close();
    await old.get(OutboxDispatcher).drain();
    expect(await old.get(OutboxHealthService).check()).toMatchObject({ status: 'up' });
  });

  it('for a worker whose listener an API process with other modules lists', async () => {
    const [index, mail] = [recordingListener('index'), recordingListener('mail')];
    const listeners = { classes: [index.provider, mail.provider] };
    const api = await start({ outbox: { listeners, dispatcher: { enabled: false } }, providers: [mail.provider] });
    const { check } = await startIndex({ listeners }, { minutes: 0, index });
    await sell(api, 3);
    await eventually(() => expect(index.calls).toHaveLength(3));
    expect(await check()).toEqual([]);
  });

  it('for WebhooksModule during the deployment that adds an event, because it cannot be backfilled', async () => {
    const events = [webhook('item.sold', ItemSold, () => ({ tenant: 'acme', data: {} }))];
    const imports = [WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto' })];
    const { store, check } = await startIndex({}, { minutes: 1, imports });
    await store(['index']);
    expect(await check()).toEqual([]);
  });
});

describe('there is no gap', () => {
  it('for events that it has, that a backfill has given it, or that have another type', async () => {
    const { app, store, check } = await startIndex();
    for (const destinations of [['mail'], ['index', 'mail']]) await store(destinations);
    await app.get(BackfillService).backfill({ destination: 'index', types: ['item.sold'] }, byHand);
    await store(['mail'], { type: 'item.returned' });
    expect(await check()).toEqual([]);
  });

  it.each<[string, Partial<OutboxRootOptions>]>([
    [
      'when',
      {
        destinations: { index: { transport: new InProcessTransport() } },
        routes: [{ events: [ItemSold], to: ['index'], when: () => false }],
      },
    ],
    ['to: []', { routes: [{ events: ['item.sold'], to: [] }] }],
  ])('for a type that this process routes with %s', async (_, outbox) => {
    const { store, check } = await startIndex(outbox, {
      providers: [recordingListener('other', {}, ItemReturned).provider],
    });
    await store(['receipts']);
    expect(await check()).toEqual([]);
  });

  it('for a listener that another process runs', async () => {
    const [local, remote] = [recordingListener('local', {}, ItemReturned), recordingListener('remote')];
    const classes = [local.provider, remote.provider];
    const { store, check } = await startIndex({ listeners: { classes } }, { index: local });
    await store([]);
    expect(await check()).toEqual([]);
  });

  it('for events that may have been scheduled before the listener existed', async () => {
    const shop = (await startShop()).get(OutboxService);
    const sale = Object.assign(new ItemSold(), { sku: 'lamp' });
    await shop.transaction(() => shop.emit(sale, { delayMs: 60 * MINUTE_MS, cancelKey: 'reminder' }));
    const { store, check } = await startIndex();
    await store(['mail']);
    expect(await check()).toEqual([]);
    await shop.transaction(() => shop.cancel({ key: 'reminder' }));
    await store(['mail']);
    expect([await check(), await check()]).toEqual([[], []]);
    await store(['mail']);
    expect(await check()).toHaveLength(1);
  });

  it('for an event that was scheduled before the listener, and is due just after the first ten minutes', async () => {
    const shop = (await startShop()).get(OutboxService);
    await shop.transaction(() => shop.emit(Object.assign(new ItemSold(), { sku: 'lamp' }), { delayMs: 90_000 }));
    const { query, check, untilPaused } = await startIndex({}, { minutes: 9 });
    await untilPaused();
    aheadMs += 1.5 * MINUTE_MS;
    await query('update outbox_event_scheduled set due_at = now()');
    await eventually(async () => expect(await query('select from outbox_event')).toHaveLength(1));
    expect([await check(0.4), await check(11)]).toEqual([[], []]);
  });

  it('for stored background requests and webhook messages', async () => {
    @OutboxEvent('webhook:item.sold', { aggregate: 'item', aggregateId: 'sku' })
    class Message {
      sku = 'lamp';
    }
    const { store, check } = await startIndex({}, { providers: [recordingListener('audit', {}, Message).provider] });
    await store(['stripe'], { aggregate: 'inbox.stripe' });
    await store(['customer-webhooks'], { type: 'webhook:item.sold' });
    expect(await check()).toEqual([]);
  });

  it('or error if the check lacks a grant, and the next check covers its events', async () => {
    const { store, check, query } = await startIndex();
    await store(['mail']);
    // A superuser has every grant, so the statement of the check is sent as a role that has none.
    const denied = vi
      .spyOn(LogScanClient.prototype, 'query')
      .mockImplementation(() => query('set local role pg_monitor; select from outbox_event'));
    const debug = captureLog('debug');
    logs.length = 0;
    expect([await check(), logs, debug]).toEqual([[], [], []]);
    expect(denied.mock.settledResults).toMatchObject([{ type: 'rejected', value: { code: '42501' } }]);
    denied.mockRestore();
    expect(await check()).toHaveLength(1);
  });
});

describe('the check sends no statement', () => {
  it.each<[string, Partial<OutboxRootOptions>]>([
    ["with startUpChecks: 'off'", { startUpChecks: 'off' }],
    ['with schedule: false', { dispatcher: { schedule: false } }],
    [
      'between the polls of a database that may sleep',
      { dispatcher: { wakeUp: false, pollIntervalMs: 60 * MINUTE_MS } },
    ],
    ['between the ticks of a cron schedule', { dispatcher: { schedule: '0 0 1 1 *' } }],
  ])('%s', async (_, outbox) => {
    const statements = vi.spyOn(LogScanClient.prototype, 'query');
    const { query } = await startIndex(outbox, { imports: [ScheduleModule.forRoot()] });
    await query('select pg_sleep(0.3)');
    expect([statements.mock.calls, pauses]).toEqual([[], []]);
  });
});

it('the check reads a bounded sample of a large log and of many scheduled events', async () => {
  const app = await startShop();
  const dataSource = app.get(DataSource);
  const id = "('0190' || lpad(to_hex(n), 28, '0'))::uuid";
  await dataSource.query(`insert into outbox_event (id, aggregatetype, aggregateid, type, destinations)
      select ${id}, 'item', 'lamp', 'item.sold', '{mail}' from generate_series(1, 50000) n;
    insert into outbox_event_scheduled (id, due_at, aggregatetype, aggregateid, type, payload, payload_bytes, headers, version, destinations)
      select ${id}, 'infinity', 'item', 'lamp', 'item.sold', '{}', 2, '{}', 1, array['list-' || n % 3] from generate_series(1, 50000) n`);
  const names = outboxNames('public', resolveTables(undefined));
  async function mostRowsRead(sql: string, values: unknown[]): Promise<number> {
    const { rows } = await new LogScanClient(dataSource).query(`explain (analyze, format json) ${sql}`, values);
    const counts = JSON.stringify(rows).matchAll(/"(?:Actual Rows|Rows Removed by Filter)":([\d.]+)/g);
    return Math.max(...[...counts].map(([, count]) => Number(count)));
  }
  for (const statistics of ['select', 'analyze']) {
    await dataSource.query(statistics);
    const values = OPEN_GAPS.values({
      fromId: lowestIdAt(0),
      untilId: lowestIdAt(Date.now()),
      expectations: JSON.stringify([{ listener: 'mail', type: 'item.sold', fromId: lowestIdAt(0), routed: ['mail'] }]),
      startedAt: new Date(),
      deployedId: lowestIdAt(0),
    });
    expect(await mostRowsRead(openGapsSql(names), values)).toBe(10_000);
    expect(await mostRowsRead(sampleScheduledSql(names), [])).toBeLessThanOrEqual(3000);
  }
});
