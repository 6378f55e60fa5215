import {
  AggregateId,
  BlockedKeyService,
  DeadLetterService,
  DestinationService,
  InboxService,
  OperationLogService,
  OutboxEvent,
  ParkedMessageService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { OrderNoted } from '../../support/outbox-app.js';
import type { OutboxQueue } from '../../support/outbox-queue.js';
import { CHANGE, sent, useUpgraded } from '../released-files.js';

const CENTURY_MS = 36_500 * 86_400_000;
const DESTINATIONS = ['chained', 'later', 'limited', 'down', 'crashing'] as const;

class OrderEvent {
  @AggregateId()
  orderId: string;

  constructor(orderId: string) {
    this.orderId = orderId;
  }
}

@OutboxEvent('order.chained', { aggregate: 'order', ordered: true })
class Chained extends OrderEvent {}

@OutboxEvent('order.later', { aggregate: 'order', ordered: true })
class Later extends OrderEvent {}

/** Tests the data of 1187aa8/write-database.mjs. */
export function testSchema5Data(release: string): void {
  let transports: Record<(typeof DESTINATIONS)[number], MemoryTransport>;
  let app: OutboxQueue;
  const start = useUpgraded({ release, dump: 'database.sql' });
  beforeEach(async () => {
    const transport = () => new MemoryTransport();
    transports = {
      chained: transport(),
      later: transport(),
      limited: transport(),
      down: transport(),
      crashing: transport(),
    };
    app = await start({
      destinations: {
        ...Object.fromEntries(DESTINATIONS.map((name) => [name, { transport: transports[name] }])),
        // A delivery that has crashed repeatedly waits for a random part of this time.
        crashing: { transport: transports.crashing, publishTimeoutMs: 500 },
      },
      routes: [
        { events: [Chained, OrderNoted], to: ['chained'] },
        { events: [Later], to: ['later'] },
      ],
    });
  });
  afterEach(() => app.close());

  const emit = (event: object, dedupeKey: string) =>
    app.outbox.transaction(() => app.outbox.emit(event, { dedupeKey }));
  const sequencesOf = (id: string) =>
    transports.chained.accepted.flatMap(({ envelope }) =>
      envelope.aggregateId === id ? Number(envelope.sequence) : [],
    );

  it('deliveries that are blocked by a retrying event or a dead letter are delivered after that event, in order', async () => {
    // As at the time of the dump, the retry is not due.
    await app.database.query(`update outbox_delivery set available_at = now() + '1 hour'
      where destination = 'chained' and status = 0 and attempts > 0`);
    const blocked = await app.module.get(BlockedKeyService).list({ destination: 'chained' });
    expect(blocked).toMatchObject([
      { aggregateId: 'behind-retrying', followers: 2 },
      { aggregateId: 'behind-dead', followers: 2 },
    ]);
    await app.emit(new Chained('behind-retrying'), new Chained('behind-dead'));
    await app.makeDue();
    await app.dispatcher.drain();
    expect(sequencesOf('behind-retrying')).toEqual([1, 2, 3, 4]);
    expect(sequencesOf('behind-dead')).toEqual([]);

    await app.module.get(DeadLetterService).redrive({ aggregateId: 'behind-dead' }, CHANGE);
    await app.dispatcher.drain();
    expect(sequencesOf('behind-dead')).toEqual([1, 2, 3, 4]);
  });

  it('an aggregate that was released before the migration stays unblocked, and a queued replay is delivered', async () => {
    await app.emit(new Chained('released'));
    await app.makeDue();
    await app.dispatcher.drain();
    expect(sequencesOf('released')).toEqual([2]);
    expect(sequencesOf('replayed')).toEqual([1]);
    expect(await app.module.get(DeadLetterService).count({ aggregateId: 'released' })).toBe(1);
    expect(await app.module.get(OperationLogService).list()).toEqual(
      expect.arrayContaining([
        expect.objectContaining({ action: 'release', reason: 'fixture' }),
        expect.objectContaining({ action: 'replay', reason: 'fixture' }),
      ]),
    );
  });

  it('scheduled events are delivered when they are due, and can still be canceled by cancelKey', async () => {
    await app.dispatcher.drain();
    expect(sent(transports.later)).toEqual(['overdue 1']);

    expect(await app.outbox.transaction(() => app.outbox.cancel({ key: 'payment:1' }))).toBe(true);
    await advanceSchedule(app.module, CENTURY_MS);
    await app.dispatcher.drain();
    expect(sent(transports.later)).toEqual(['overdue 1', 'future 1', 'future 2']);
    expect(transports.later.accepted[2]?.envelope).toMatchObject({
      payload: { orderId: 'future', step: 2, note: 'Größe 😀' },
      headers: { tenant: 'a' },
    });
  });

  it('a dedupe key returns the ids of the first emit, until its scheduled event is canceled', async () => {
    const idsIn = async (table: string, aggregateId: string) =>
      (await app.database.query(`select id from ${table} where aggregateid = $1`, [aggregateId])).map(({ id }) => id);
    const delivered = await idsIn('outbox_event', 'deduplicated');
    const scheduled = await idsIn('outbox_event_scheduled', 'cancelable');
    expect(await emit(new Chained('again'), 'request-1')).toEqual(delivered);
    expect(await emit(new Later('again'), 'request-2')).toEqual(scheduled);
    expect(await idsIn('outbox_event', 'again')).toEqual([]);

    await app.outbox.transaction(() => app.outbox.cancel({ key: 'payment:1' }));
    expect(await emit(new Later('again'), 'request-2')).toEqual(await idsIn('outbox_event', 'again'));
  });

  it('delivery continues after an open circuit breaker, a used-up rate limit and repeated crashes', async () => {
    const stateOf = async (name: string) =>
      (await app.module.get(DestinationService).list()).find(({ destination }) => destination === name);
    expect(await stateOf('down')).toMatchObject({ failures: 1, error: 'connection refused' });
    expect(await stateOf('limited')).toMatchObject({ failures: 0 });

    // As if their waits had ended.
    await app.database.query('update outbox_destination set resume_at = least(resume_at, now())');
    await app.expireLeases();
    await app.makeDue();
    await app.dispatcher.drain();
    expect(sent(transports.down)).toEqual(['down -']);
    expect(await stateOf('down')).toMatchObject({ failures: 0 });
    expect(transports.limited.accepted).toMatchObject([{ envelope: { payload: { step: 2 } } }]);
    expect(sent(transports.crashing)).toEqual(['suspect -']);
  });

  it('the inbox skips an event that is older than the applied sequence', async () => {
    const aggregate = { type: 'order.step', source: '/o', aggregateType: 'order', aggregateId: 'applied' };
    const process = (sequence: bigint) =>
      app.module.get(InboxService).process(
        {
          consumer: 'billing',
          event: { ...aggregate, id: `event-${sequence}`, sequence, payload: {} },
          onStale: 'skip',
        },
        async () => 'applied',
      );
    expect(await process(4n)).toMatchObject({ outcome: 'duplicate', isStale: true });
    expect(await process(6n)).toEqual({ outcome: 'processed', result: 'applied' });
  });

  it('the inbox keeps a binary parked message, a deferral and its audit log', async () => {
    const parked = app.module.get(ParkedMessageService);
    expect(await parked.list({ consumer: 'billing' })).toMatchObject([
      { messageId: 'binary', headers: { tenant: 'Größe' }, body: Buffer.from([0, 255]) },
    ]);
    expect((await parked.operations()).at(-1)).toMatchObject({ action: 'inbox-discard', reason: 'fixture' });
    const deferred = await app.database.query(
      `select attempts from processed_events_failed where message_id = 'deferred'`,
    );
    expect(deferred).toEqual([{ attempts: 0 }]);
  });
}
