import { Controller } from '@nestjs/common';
import { EventPattern, Payload } from '@nestjs/microservices';
import {
  DeadLetterService,
  EventLogService,
  Inbox,
  OnOutboxEvent,
  OutboxEvent,
  ParkedMessageService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { OrderNoted } from '../support/outbox-app.js';
import type { OutboxQueue } from '../support/outbox-queue.js';
import { CHANGE, DATABASES, releasesSince, useUpgraded } from './released-files.js';

const WRITTEN = DATABASES.filter(({ release }) => releasesSince('0.12.0').includes(release));
const CONSUMER = { consumer: 'installments' };
const DUE_AT = new Date('2030-01-31T10:00:00Z');
const charges = (...steps: number[]) => steps.map((step) => ({ step, text: 'Größe 😀' }));

@OutboxEvent('loan.granted', { aggregate: 'loan', aggregateId: 'id' })
class LoanGranted {
  id: string;
  dueAt: Date;
}

@Controller()
class Installments {
  readonly payloads: unknown[] = [];

  @EventPattern('loan.charged')
  @Inbox('installments')
  charge(@Payload() { data }: { data: unknown }) {
    this.payloads.push(data);
  }
}

class Reminders {
  readonly dates: Record<string, Date> = {};

  @OnOutboxEvent('loan-reminders', LoanGranted)
  plan({ id, dueAt }: LoanGranted) {
    this.dates[id] = dueAt;
  }
}

// The data of 0.12.0/write-database.mjs.
describe.each(WRITTEN)('in $dump of $release', (released) => {
  let app: OutboxQueue;
  let parked: ParkedMessageService;
  const start = useUpgraded(released);
  beforeEach(async () => {
    app = await start(
      {
        listeners: true,
        destinations: { memory: { transport: new MemoryTransport() } },
        routes: [{ events: [OrderNoted], to: ['memory'] }],
      },
      [{ module: class LoansModule {}, controllers: [Installments], providers: [Reminders] }],
    );
    parked = app.module.get(ParkedMessageService);
  });
  afterEach(() => app.close());

  it('a parked message still holds its followers, and its redrive applies all in order', async () => {
    const [holder] = await parked.list(CONSUMER);
    expect(holder).toMatchObject({ messageId: 'charge-1', followers: 2 });
    expect(await parked.list({ heldBy: String(holder?.id) })).toMatchObject([
      { messageId: 'charge-2' },
      { messageId: 'charge-3' },
    ]);
    await parked.redrive({ ids: [String(holder?.id)] }, CHANGE);
    expect(app.module.get(Installments).payloads).toEqual(charges(1, 2, 3));
    expect(await parked.list(CONSUMER)).toEqual([]);
  });

  it('discarding the failed message applies its followers', async () => {
    expect(await parked.discard(CONSUMER, CHANGE)).toBe(1);
    expect(app.module.get(Installments).payloads).toEqual(charges(2, 3));
  });

  it('an undeclared Date of a queued or scheduled event reaches its listener as a Date', async () => {
    await app.database.query(`update outbox_event_scheduled set due_at = now() where aggregatetype = 'loan'`);
    await app.dispatcher.drain();
    expect(app.module.get(Reminders).dates).toEqual({ dated: DUE_AT, 'dated-later': DUE_AT });
  });

  it('a delivered event stays delivered if its failed replay is discarded', async () => {
    const filter = { aggregateId: 'replay-dead' };
    expect(await app.module.get(DeadLetterService).discard(filter, CHANGE)).toBe(1);
    const { events } = await app.module.get(EventLogService).search({ ...filter, emittedAfter: new Date(0) });
    expect(events).toMatchObject([{ deliveries: [{ state: 'delivered' }] }]);
  });
});
