import { AsyncLocalStorage } from 'node:async_hooks';
import { expect, it } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();

it('the notice of a disabling has the context headers of the message that failed', async () => {
  const tenants = new AsyncLocalStorage<string>();
  const { acme, dispatch, query } = await start({}, { headers: () => ({ tenant: tenants.getStore() }) });
  const { url } = await startReceiver(() => ({ status: 410 }));
  const { id } = await acme.create({ url });
  await tenants.run('acme', () => acme.sendTest(id));
  await dispatch();
  expect(await query("select headers from outbox_event where type = 'webhook.endpoint-disabled'")).toEqual([
    { headers: { tenant: 'acme', 'correlation-id': id, 'outbox-sensitive': expect.stringContaining('url') } },
  ]);
});
