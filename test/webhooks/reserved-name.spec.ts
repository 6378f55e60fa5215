import { Injectable } from '@nestjs/common';
import { OnOutboxEvent } from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { WebhooksModule } from 'nestjs-transactional-outbox/webhooks';
import { expect, it } from 'vitest';
import { useApplications } from '../core/listeners/listener-app.js';
import { events, InvoicePaid, KEY } from './webhook-app.js';

const { start } = useApplications();

it('a listener cannot have the name of the destination that sends webhooks', async () => {
  @Injectable()
  class Listener {
    @OnOutboxEvent('customer-webhooks', InvoicePaid)
    onPaid(): void {
      // never runs
    }
  }
  const starting = start({
    outbox: { listeners: { transport: new InProcessTransport() } },
    imports: [WebhooksModule.forRoot({ keys: [KEY], events, migrate: 'auto' })],
    providers: [Listener],
  });
  await expect(starting).rejects.toThrow(/listens as "customer-webhooks".*Rename one of them/);
});
