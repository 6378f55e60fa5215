import { randomUUID } from 'node:crypto';
import { Test } from '@nestjs/testing';
import { getRepositoryToken } from '@nestjs/typeorm';
import {
  expectEmitted,
  expectNothingEmitted,
  OutboxTestingModule,
  RecordingOutbox,
} from 'nestjs-transactional-outbox/testing';
import type { Repository } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { Order } from '../src/orders/order.entity.js';
import { OrderPlaced } from '../src/orders/orders.events.js';
import { OrdersService } from '../src/orders/orders.service.js';

const id = randomUUID();
// Only the methods that the service calls.
const repository = {
  create: (order: object) => order,
  save: async (order: object) => ({ id, ...order }),
  findOne: async () => ({ id, status: 'cancelled' }),
} as unknown as Repository<Order>;

describe('OrdersService without a database', () => {
  it('emits OrderPlaced', async () => {
    const module = await Test.createTestingModule({
      imports: [OutboxTestingModule],
      providers: [OrdersService, { provide: getRepositoryToken(Order), useValue: repository }],
    }).compile();

    await module.get(OrdersService).place({ sku: 'LAMP-1', quantity: 2, amountCents: 4200 });

    await expectEmitted(module.get(RecordingOutbox), OrderPlaced, { orderId: id, quantity: 2 }, { times: 1 });
  });

  it('emits nothing when a cancelled order is paid', async () => {
    const outbox = new RecordingOutbox();
    const orders = outbox.attach(new OrdersService(repository, outbox));

    await expect(orders.pay(id)).rejects.toThrow('already cancelled');

    await expectNothingEmitted(outbox);
  });
});
