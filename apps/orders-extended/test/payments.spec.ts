import { Test } from '@nestjs/testing';
import { enableInboxRoutes } from 'nestjs-transactional-outbox';
import { OrdersService } from 'orders-app/orders/orders.service.js';
import { expect, it, onTestFinished } from 'vitest';
import { OTHER_SECRET, SECRET, signature } from '../../../test/core/inbox/inbox-app.js';
import { createTestDatabase } from '../../../test/support/database.js';
import { appModule, Environment, outboxOptions } from '../src/index.js';

it('a signed payment webhook pays an order once', async () => {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  const environment = Object.assign(new Environment(), {
    DATABASE_URL: database.url,
    ROLE: 'api',
    WEBHOOK_SECRET: OTHER_SECRET,
    PAYMENT_WEBHOOK_SECRET: SECRET,
  });
  const module = await Test.createTestingModule({
    imports: [await appModule(environment, await outboxOptions(environment))],
  }).compile();
  const app = module.createNestApplication({ logger: false });
  onTestFinished(() => app.close());
  enableInboxRoutes(app);
  await app.listen(0, '127.0.0.1');
  const orders = app.get(OrdersService);
  const { id } = await orders.place({ sku: 'LAMP-1', quantity: 1, amountCents: 4200 });
  const body = JSON.stringify({ type: 'payment.succeeded', data: { orderId: id } });
  const send = async (secret: string): Promise<number> => {
    const headers = { 'content-type': 'application/json', 'webhook-id': 'm1', ...signature('m1', body, secret) };
    return (await fetch(`${await app.getUrl()}/webhooks/payments`, { method: 'POST', headers, body })).status;
  };

  expect([await send(OTHER_SECRET), (await orders.get(id)).status]).toEqual([401, 'placed']);
  expect(await Promise.all([send(SECRET), send(SECRET), send(SECRET)])).toEqual([200, 200, 200]);
  expect((await orders.get(id)).status).toBe('paid');
  expect(await database.query("select 1 from outbox_event where type = 'order.paid'")).toHaveLength(1);
});
