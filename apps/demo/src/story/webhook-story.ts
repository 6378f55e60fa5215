import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { Webhook } from 'standardwebhooks';
import type { Narrator } from '../narrator.js';
import { OrdersClient } from '../system/orders-client.js';
import type { SampleSystem } from '../system/sample-system.js';

const TIMEOUT_MS = 60_000;

/** Shows a customer's webhook. Throws if none arrives, or if its signature is wrong. */
export async function tellWebhook(system: SampleSystem, narrator: Narrator): Promise<void> {
  narrator.chapter('A customer registers a webhook endpoint, and places an order.');
  const { child, url } = await system.startWithWebhooks();
  const client = new OrdersClient(url);
  const endpoint = createServer().listen(0, '127.0.0.1');
  try {
    await once(endpoint, 'listening');
    const { port } = endpoint.address() as AddressInfo; // it listens on TCP
    const { secret } = await client.registerEndpoint('acme', `http://127.0.0.1:${port}/hooks`);
    const arrival = once(endpoint, 'request', { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const [[request, response]] = await Promise.all([arrival, client.place(1, 'acme')]);
    const body = await text(request);
    response.writeHead(204).end();

    new Webhook(secret).verify(body, request.headers);
    narrator.say(`received: ${body}`);
    narrator.say(`verified with the standardwebhooks package: ${request.headers['webhook-signature']}`);
  } finally {
    await child.stop();
    endpoint.close();
  }
}
