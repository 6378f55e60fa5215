import { createRequire } from 'node:module';
import { Controller, Post } from '@nestjs/common';
import { Inbox, InboxEvent, InboxTransaction } from 'nestjs-transactional-outbox';
import { Observable } from 'rxjs';
import type { EntityManager } from 'typeorm';
import { expect, it, onTestFinished } from 'vitest';
import { OrderPlaced, orderPlaced, Shipment, startInboxApp } from '../inbox-app.js';

const secondCopy: typeof import('rxjs') = createRequire(import.meta.resolve('rxjs/package.json'))(
  './dist/bundles/rxjs.umd.js',
);

@Controller()
class ShippingController {
  @Post('events')
  @Inbox('shipping')
  ship(@InboxEvent(OrderPlaced) { orderId }: OrderPlaced, @InboxTransaction() manager: EntityManager): unknown {
    return secondCopy.defer(() => manager.insert(Shipment, { orderId, consumer: 'shipping' }));
  }
}

it('the inbox subscribes to an Observable that a handler creates with a second copy of rxjs', async () => {
  expect(secondCopy.Observable).not.toBe(Observable);
  const inbox = await startInboxApp({ platform: 'express', controllers: [ShippingController] });
  onTestFinished(() => inbox.close());
  expect((await inbox.deliver(orderPlaced())).status).toBe(201);
  expect(await inbox.database.query('select consumer from shipments')).toEqual([{ consumer: 'shipping' }]);
});
