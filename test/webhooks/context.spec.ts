import { AsyncLocalStorage } from 'node:async_hooks';
import type { AroundHandler } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { startReceiver } from '../core/dispatch/retry/receiver-app.js';
import { useWebhookApps } from './webhook-app.js';

const start = useWebhookApps();

it.each(['returns no tenant', 'throws'])(
  'a notice has the headers of the message that failed, if the headers function %s outside a request',
  async (kind) => {
    const tenants = new AsyncLocalStorage<string>();
    const headers = () => {
      if (kind === 'throws' && tenants.getStore() === undefined) throw new Error('no request');
      return { tenant: tenants.getStore() };
    };
    const aroundHandler: AroundHandler = (event, next) => tenants.run(String(event.headers.tenant), next);
    const { acme, emit, dispatch, query } = await start({}, { headers }, { aroundHandler });
    const { url } = await startReceiver(() => ({ status: 410 }));
    const { id } = await acme.create({ url });
    await tenants.run('acme', emit);
    await dispatch();
    expect(await query("select headers from outbox_event where type = 'webhook.endpoint-disabled'")).toMatchObject([
      { headers: { tenant: 'acme', 'correlation-id': id, 'outbox-sensitive': expect.stringContaining('url') } },
    ]);
  },
);
