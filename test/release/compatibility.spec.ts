import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import {
  DeadLetterService,
  DestinationService,
  InboxModule,
  InboxService,
  OperationLogService,
  ParkedMessageService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Faults, ShippingHandlers } from '../inbox/brokers/inbox-service.js';
import { Shipment } from '../inbox/inbox-app.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { step } from '../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../support/outbox-queue.js';
import { readPublicSurface } from './public-surface.js';

// The files in 0.1.0/ were written by that release (commit e96790f). Never regenerate them with later code.
const released = (name: string) => readFileSync(new URL(`0.1.0/${name}`, import.meta.url), 'utf8');
const CHANGE = { by: 'operator', reason: 'upgrade' };

it('every public name, member, CLI flag and dashboard route of 0.1.0 still exists', { timeout: 90_000 }, async () => {
  const entriesOf = (line: string) => {
    const [owner, names = ''] = line.split(': ');
    return names.split(' ').map((name) => `${owner}: ${name}`);
  };
  const current = new Set((await readPublicSurface()).flatMap(entriesOf));
  const expected = released('surface.txt').trim().split('\n').flatMap(entriesOf);
  expect(expected.filter((entry) => !current.has(entry))).toEqual([]);
});

// test/migrations/released-catalog.spec.ts compares today's migrations with these scripts.
it.each(['outbox', 'inbox'])('the recorded %s script begins with the migrations of 0.1.0', (component) => {
  const { length, sha256 } = JSON.parse(released('migrations.json'))[component];
  const script = released(`../1187aa8/${component}.sql`);
  expect(createHash('sha256').update(script.slice(0, length)).digest('hex')).toBe(sha256);
});

describe('a database written by 0.1.0, after migration', () => {
  const [memory, other] = [new MemoryTransport(), new MemoryTransport()];
  let database: TestDatabase;
  let app: OutboxQueue;
  beforeAll(async () => {
    database = await createTestDatabase();
    await database.query(released('database.sql'));
    app = await startOutboxQueue({
      database,
      entities: [Shipment],
      outbox: { destinations: { memory: { transport: memory }, other: { transport: other } } },
      imports: [
        InboxModule.forRoot({ migrate: 'auto' }),
        { module: class Shipping {}, controllers: [ShippingHandlers], providers: [Faults] },
      ],
    });
    await app.dataSource.synchronize();
  });
  afterAll(async () => {
    await app.close();
    await database.drop();
  });

  it('keeps its audit log and its dead letter', async () => {
    const operations = await app.module.get(OperationLogService).list();
    expect(operations.map(({ action }) => action).sort()).toEqual(['discard', 'pause', 'redrive']);
    expect(await app.module.get(DeadLetterService).list()).toMatchObject([{ aggregateId: 'dead' }]);
  });

  it('delivers each unfinished event once, unchanged and in order, and no finished one', async () => {
    const sent = ({ accepted }: MemoryTransport) =>
      accepted.map(({ envelope: one }) => `${one.aggregateId} ${one.sequence ?? '-'}`);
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

  it('recognizes a processed event and returns its kept result', async () => {
    const event = { id: 'processed', type: 'order.placed', payload: { a: 'é', b: 1 } };
    const result = await app.module.get(InboxService).process({ consumer: 'shipping', event }, async () => 0);
    expect(result).toEqual({ outcome: 'duplicate', result: 42 });
  });

  it('redrives a parked message, and keeps the failure count of another', async () => {
    await app.module.get(ParkedMessageService).redrive();
    expect(await app.dataSource.manager.count(Shipment)).toBe(1);
    const failures = await database.query('select message_id, attempts from processed_events_failed');
    expect(failures).toEqual([{ message_id: 'failing', attempts: 1 }]);
  });
});
