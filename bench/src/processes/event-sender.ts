import { createHmac, randomUUID } from 'node:crypto';
import { runWriters } from '../measure/run-writers.js';
import { NOTE, SECRET } from '../whole-job/job.js';
import { WRITERS } from '../whole-job/rounds.js';

// Posts a signed event for each order that it is sent, and responds when all of them are acknowledged.
const [, , url = ''] = process.argv;
const KEY = Buffer.from(SECRET.replace('whsec_', ''), 'base64');

async function post(order: number | undefined): Promise<void> {
  const id = randomUUID();
  const timestamp = String(Math.floor(Date.now() / 1000));
  const data = { id: `o${order}`, order, note: NOTE };
  const body = JSON.stringify({ specversion: '1.0', id, source: '/bench', type: 'order.placed', data });
  const headers = {
    'content-type': 'application/cloudevents+json',
    'webhook-id': id,
    'webhook-timestamp': timestamp,
    'webhook-signature': `v1,${createHmac('sha256', KEY).update(`${id}.${timestamp}.${body}`).digest('base64')}`,
  };
  const response = await fetch(url, { method: 'POST', headers, body });
  const text = await response.text();
  if (!response.ok) throw new Error(`the inbox route responded ${response.status}: ${text}`);
}

process.on('disconnect', () => process.exit(0));
process.on('message', async (orders: readonly number[]) => {
  await runWriters({ writers: WRITERS, calls: orders.length }, (index) => post(orders[index]));
  process.send?.('sent');
});
process.send?.('ready');
