import { createHash } from 'node:crypto';
import {
  DeadLetterService,
  DestinationService,
  InboxService,
  OperationLogService,
  ParkedMessageService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { changed, OrderChanged } from '../core/dispatch/default-order/order-app.js';
import { Shipment } from '../core/inbox/inbox-app.js';
import { OrderNoted, OrderStep, step } from '../support/outbox-app.js';
import type { OutboxQueue } from '../support/outbox-queue.js';
import {
  CHANGE,
  DATABASES,
  RELEASES,
  releasedFile,
  releasedScript,
  restoreDatabase,
  sent,
  startOn,
} from './released-files.js';

// test/core/schema/released-catalog.spec.ts compares today's migrations with these scripts. That of 1187aa8 begins with that of 0.1.0.
describe.each(['outbox', 'inbox'] as const)('the recorded %s script', (component) => {
  it.each(RELEASES)('begins with the migrations of %s', (release) => {
    const { length, sha256 } = JSON.parse(releasedFile(release, 'migrations.json'))[component];
    const script = releasedScript(release === '0.1.0' ? '1187aa8' : release, component);
    expect(createHash('sha256').update(script.slice(0, length)).digest('hex')).toBe(sha256);
  });
});

// The data of 0.1.0/write-database.mjs.
describe.each(DATABASES)('$dump of $release, after migration', (released) => {
  const [memory, other] = [new MemoryTransport(), new MemoryTransport()];
  let app: OutboxQueue;
  beforeAll(async () => {
    app = await startOn(await restoreDatabase(released), {
      destinations: { memory: { transport: memory }, other: { transport: other } },
      routes: [{ events: [OrderNoted, OrderStep, OrderChanged], to: ['memory'] }],
    });
  });
  afterAll(() => app.close());

  it('keeps its audit log and its dead letter', async () => {
    const oldest = (await app.module.get(OperationLogService).list()).slice(-3);
    expect(oldest.map(({ action }) => action)).toEqual(['redrive', 'pause', 'discard']);
    const letters = await app.module.get(DeadLetterService).list({ destination: 'memory' });
    expect(letters).toMatchObject([{ aggregateId: 'dead' }]);
  });

  it('delivers each unfinished event once, unchanged and in order, and no finished one', async () => {
    await app.emit(step('pending', 3), step('dead', 3));
    expect(await app.module.get(DestinationService).resume('other', CHANGE), 'it was paused').toBe(true);
    await app.expireLeases();
    await app.makeDue();
    await app.dispatcher.drain();
    const pending = ['pending 1', 'pending 2', 'pending 3'];
    expect(sent(memory).sort()).toEqual(['deferred 1', 'leased 1', ...pending, 'redriven 1', 'retrying 1']);
    expect(sent(memory).filter((line) => line.startsWith('pending'))).toEqual(pending);

    await app.module.get(DeadLetterService).redrive({ aggregateId: 'dead' }, CHANGE);
    await app.dispatcher.drain();
    expect(sent(memory).slice(7)).toEqual(['dead 1', 'dead 2', 'dead 3']);
    expect(sent(other).sort()).toEqual(['paused -', 'unreachable -']);
    expect(memory.accepted[7]?.envelope).toMatchObject({
      payload: { orderId: 'dead', step: 1, note: 'Größe 😀' },
      headers: { tenant: 'a' },
    });
  });

  it('delivers new events without a sequence in commit order', async () => {
    const before = memory.accepted.length;
    const slow = app.dataSource.createQueryRunner();
    await slow.startTransaction();
    await app.outbox.emit(slow.manager, changed('new', 2));
    await app.emit(changed('new', 1));
    await slow.commitTransaction().finally(() => slow.release());
    await app.dispatcher.drain();
    expect(memory.accepted.slice(before).map(({ envelope }) => envelope)).toMatchObject([
      { payload: { step: 1 }, sequence: undefined, isOrdered: true },
      { payload: { step: 2 }, sequence: undefined, isOrdered: true },
    ]);
  });

  it('recognizes a processed event and returns its kept result', async () => {
    const event = { id: 'processed', type: 'order.placed', payload: { a: 'é', b: 1 } };
    const result = await app.module.get(InboxService).process({ consumer: 'shipping', event }, async () => 0);
    expect(result).toEqual({ outcome: 'duplicate', result: 42 });
  });

  it('redrives a parked message, and keeps the failure count of another', async () => {
    await app.module.get(ParkedMessageService).redrive({ consumer: 'shipping' });
    expect(await app.dataSource.manager.count(Shipment)).toBe(1);
    const failures = await app.database.query(
      `select message_id, attempts from processed_events_failed where consumer_name = 'shipping'`,
    );
    expect(failures).toEqual([{ message_id: 'failing', attempts: 1 }]);
  });
});
