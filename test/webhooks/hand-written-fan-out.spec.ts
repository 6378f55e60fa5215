import { randomBytes } from 'node:crypto';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { DeadLetterService, InboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { Webhook } from 'standardwebhooks';
import { expect, it, onTestFinished, vi } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { createMigratedDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { InvoicePaid, WebhooksModule } from './hand-written-fan-out.js';

it("a hand-written fan-out sends one signed request to each of a customer's endpoints, although one is down", async () => {
  vi.stubEnv('INTERNAL_WEBHOOK_HOSTS', '127.0.0.1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const receiver = await startReceiver(({ url }) => ({ status: url === '/down' ? 503 : 204 }));
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table webhook_endpoint (id text primary key, customer_id text, url text, secret text)');
  const secrets = new Map<string, string>();
  for (const [id, customer] of Object.entries({ first: 'acme', second: 'acme', down: 'acme', foreign: 'other' })) {
    secrets.set(`/${id}`, randomBytes(32).toString('base64'));
    const values = [id, customer, `${receiver.url}/${id}`, secrets.get(`/${id}`)];
    await database.query('insert into webhook_endpoint values ($1, $2, $3, $4)', values);
  }
  const app = await Test.createTestingModule({
    imports: [TypeOrmModule.forRoot({ type: 'postgres', url: database.url }), InboxModule.forRoot({}), WebhooksModule],
  }).compile();
  await app.init();
  onTestFinished(() => app.close());

  const outbox = app.get(OutboxService);
  const paidBy = (customerId: string) => Object.assign(new InvoicePaid(), { invoiceId: '7', customerId });
  await outbox.transaction(() => outbox.emit([paidBy('acme'), paidBy('without endpoints')]));
  await eventually(async () => {
    expect(await database.query('select endpoint from outbox_delivery')).toEqual([{ endpoint: 'down' }]);
  });
  const delivered = receiver.requests.filter(({ url }) => url !== '/down');
  expect(delivered.map(({ url }) => url).toSorted()).toEqual(['/first', '/second']);
  for (const { url, body, headers } of delivered) {
    const verified = new Webhook(secrets.get(url) ?? '').verify(body, Object(headers));
    expect(verified).toEqual({ type: 'invoice.paid', data: { invoiceId: '7' } });
  }

  await database.query("delete from webhook_endpoint where id = 'down'");
  await eventually(async () => {
    expect(await app.get(DeadLetterService).list({ endpoint: 'down' })).toMatchObject([
      { error: expect.stringContaining('The endpoint was deleted.') },
    ]);
  });
});
