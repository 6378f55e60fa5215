import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { setTimeout } from 'node:timers/promises';
import { findFreePort } from '../../../support/embedded-postgres/dist/free-port.js';
import { query } from './servers.mjs';

const TIMEOUT_MS = 90_000;
const countsSql = (shipments) => `select split_part(current_setting('server_version'), ' ', 1) as postgres,
  (select count(*)::int from outbox_event) as emitted,
  (select count(*)::int from processed_events) as processed,
  (select count(*)::int from ${shipments}) as shipped`;

/** Starts the application, places an order and waits for its shipment. @returns the row counts. */
export async function placeOrder(node, program, databaseUrl, { shipments = 'shipments' }) {
  const port = await findFreePort();
  const url = `http://127.0.0.1:${port}`;
  const env = {
    DATABASE_URL: databaseUrl,
    PORT: String(port),
    SHIPPING_URL: `${url}/events/shipping`,
    WEBHOOK_SECRET: `whsec_${randomBytes(32).toString('base64')}`,
  };
  const child = spawn(node, [program], { env, timeout: TIMEOUT_MS, killSignal: 'SIGKILL' });
  const closed = once(child, 'close');
  const output = [];
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => output.push(chunk));
  const until = async (what, read) => {
    while (child.exitCode === null && child.signalCode === null) {
      const result = await read();
      if (result) return result;
      await setTimeout(100);
    }
    throw new Error(`The application did not ${what}:\n${output.join('')}`);
  };
  try {
    await until('start', () => fetch(url).catch(() => undefined));
    await fetch(`${url}/orders`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '{"amountCents": 1200}',
    });
    return await until('ship the order', async () =>
      (await query(databaseUrl, countsSql(shipments))).find(({ shipped }) => shipped > 0),
    );
  } finally {
    child.kill('SIGTERM');
    await closed;
  }
}
