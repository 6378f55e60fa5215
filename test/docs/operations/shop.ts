import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  createEvent,
  DestinationService,
  NonRetryableError,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { makeRetriesDue } from 'nestjs-transactional-outbox/testing';
import { expect, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';

@OutboxEvent('order.placed', { aggregate: 'order', aggregateId: 'orderId', ordered: true })
class OrderPlaced {
  orderId!: string;
}

@OutboxEvent('order.paid', { aggregate: 'order', aggregateId: 'orderId', ordered: true })
class OrderPaid {
  orderId!: string;
}

@OutboxEvent('user.signed-up', { aggregate: 'user', aggregateId: 'userId' })
class UserSignedUp {
  userId!: string;
}

@OutboxEvent('trial.ending', { aggregate: 'user', aggregateId: 'userId' })
class TrialEnding {
  userId!: string;
}

@OutboxEvent('product.changed', { aggregate: 'product', aggregateId: 'sku' })
class ProductChanged {
  sku!: string;
}

@Injectable()
class Listeners {
  isRepaired = false;

  @OnOutboxEvent('mail', UserSignedUp, TrialEnding, { transaction: false, timeoutMs: 60_000, ordered: false })
  async send(): Promise<void> {
    if (!this.isRepaired) throw new Error('Daily quota exceeded');
  }

  @OnOutboxEvent('shipping', OrderPlaced, OrderPaid, { timeoutMs: 30_000 })
  async ship({ orderId }: OrderPlaced | OrderPaid): Promise<void> {
    if (!this.isRepaired && orderId === 'A-1042') throw new NonRetryableError('The order has no address');
  }

  @OnOutboxEvent('search', ProductChanged, { timeoutMs: 30_000 })
  index(): Promise<void> {
    return Promise.resolve();
  }
}

export type Shop = Awaited<ReturnType<typeof startShop>>;

/** The application of the operator's pages: mails fail, a dead letter blocks an order, and `search` has a backlog. */
export async function startShop() {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  const app = await Test.createTestingModule({
    imports: [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }),
    ],
    providers: [Listeners],
  }).compile();
  onTestFinished(() => app.close());
  await app.init();
  const outbox = app.get(OutboxService);
  const emit = (events: object[], when = {}) => outbox.transaction(() => outbox.emit(events, when));
  const deliver = () => app.get(OutboxDispatcher).drain();
  const products = (length: number) =>
    Array.from({ length }, (_, sku) => createEvent(ProductChanged, { sku: `${sku}` }));

  const [, placed] = await emit(['A-1041', 'A-1042'].map((orderId) => createEvent(OrderPlaced, { orderId })));
  const [paid] = await emit([createEvent(OrderPaid, { orderId: 'A-1042' })]);
  const [signedUp] = await emit(['7', '8', '9'].map((userId) => createEvent(UserSignedUp, { userId })));
  const [reminder] = await emit([createEvent(TrialEnding, { userId: '7' })], { delayMs: 14 * 86_400_000 });
  await emit(products(20));
  for (let attempt = 1; attempt <= 5; attempt += 1) {
    await makeRetriesDue(app);
    await deliver();
  }
  // The dispatcher records its deliveries with a delay.
  await eventually(async () => {
    const destinations = await app.get(DestinationService).list();
    expect(destinations.reduce((sum, { delivered }) => sum + delivered, 0)).toBe(21);
  });
  await emit(products(240));
  await database.query(`
    update outbox_event set created_at = created_at - interval '1 minute' * case aggregatetype when 'product' then 12 else 3 end;
    update outbox_delivery d set created_at = e.created_at from outbox_event e where e.id = d.event_id`);

  return {
    database,
    /** The ids that the pages show, with those of this run. */
    ids: new Map([
      ['01a2d2e4-b6fd-70b5-a633-ec1d8c98aee5', placed],
      ['01a2d2e4-b713-72cd-9542-a7274bbef766', paid],
      ['01a2d2e4-b71b-758e-a087-33e207ee44c6', signedUp],
      ['01a31afd-bf23-7858-8a20-63bb21267b7a', reminder],
    ]),
    async repairAndDeliver() {
      app.get(Listeners).isRepaired = true;
      await deliver();
    },
  };
}
