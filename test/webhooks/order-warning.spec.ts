import { createEvent } from 'nestjs-transactional-outbox';
import { WebhookEndpointFailing, WebhookEndpointRecovered } from 'nestjs-transactional-outbox/webhooks';
import { expect, it } from 'vitest';
import { useEndpoint } from './webhook-app.js';

const start = useEndpoint();

it('the destinations and event classes of WebhooksModule cause no warning about order', async () => {
  const { emit, dispatch, outbox, receiver, incidents, logs } = await start(204);
  const endpoint = { endpointId: '1', tenant: 'acme', url: receiver.url };
  await outbox.transaction(() =>
    outbox.emit([
      createEvent(WebhookEndpointFailing, { ...endpoint, failingSince: new Date().toISOString() }),
      createEvent(WebhookEndpointRecovered, endpoint),
    ]),
  );
  await emit('1');
  await emit('1');
  await dispatch();
  expect([receiver.requests.length, incidents.length]).toEqual([2, 2]);
  expect(logs.filter((line) => line.includes('overtake'))).toEqual([]);
});
