import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { describe, expect, it } from 'vitest';
import { signature } from '../../core/inbox/inbox-app.js';
import { startChild } from '../../support/child-process.js';
import { findProgram } from '../../support/find-program.js';
import { ROOT } from '../../support/runner/needs.js';

const SAMPLE = join(ROOT, 'apps/orders');
const JSON_BODY = { 'content-type': 'application/json' };
const read = (path: string): string => readFileSync(join(SAMPLE, path), 'utf8');

describe('the orders sample', () => {
  it('starts alone without a warning, confirms an order, applies a repeated webhook once, and stops on Ctrl-C', async () => {
    const child = startChild(realpathSync(findProgram('npm') ?? 'npm'), {
      args: ['--prefix', ROOT, 'run', 'sample'],
      env: { PORT: '0', PAYMENT_WEBHOOK_SECRET: '', NO_COLOR: '1' },
    });
    const lastWord = async (pattern: RegExp): Promise<string> =>
      (await child.waitForLine(pattern, 180_000)).split(' ').at(-1) ?? '';
    const database = await lastWord(/^temporary database: /);
    const url = await lastWord(/listening on http:\/\/127\.0\.0\.1:\d+$/);
    const post = (path: string, body: string, headers: Record<string, string> = {}): Promise<Response> =>
      fetch(url + path, { method: 'POST', headers: { ...JSON_BODY, ...headers }, body });

    const placed = await post('/orders', JSON.stringify({ sku: 'LAMP-1', quantity: 2, amountCents: 4200 }));
    const { id } = (await placed.json()) as { id: string }; // the route returns an Order
    await child.waitForLine(new RegExp(`would send "Order ${id} is confirmed"`));

    const body = JSON.stringify({ type: 'payment.succeeded', data: { orderId: id } });
    const pay = async (key: string): Promise<number> => {
      const signed = signature('pay-1', body, `whsec_${Buffer.from(key).toString('base64')}`);
      return (await post('/webhooks/payments', body, { 'webhook-id': 'pay-1', ...signed })).status;
    };
    const key = /-hmac (\S+)/.exec(read('README.md'))?.[1] ?? '';
    expect([await pay(key), await pay(key)]).toEqual([200, 200]);
    await child.waitForLine(new RegExp(`would send "Order ${id} is paid"`));
    expect(await countPayments(database)).toBe(1);

    await post(`/orders/${id}/cancel`, JSON.stringify({ reason: 'changed my mind' }));
    await child.waitForLine(new RegExp(`would send "Order ${id} is canceled"`));

    // A terminal signals the whole process group.
    process.kill(-child.pid, 'SIGINT');
    await child.exited;
    expect(child.lines.filter((line) => /warn|error/i.test(line))).toEqual([]);
    await expect
      .poll(() => countPayments(database).catch((error: unknown) => error))
      .toMatchObject({ code: 'ECONNREFUSED' });
  }, 300_000);

  it('imports only its own files and the published packages that it lists', () => {
    const { dependencies, devDependencies } = JSON.parse(read('package.json'));
    const listed = Object.keys({ ...dependencies, ...devDependencies });
    const root = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    expect({ ...root.devDependencies, [root.name]: '*' }).toMatchObject({ ...dependencies, ...devDependencies });

    const files = ['src', 'test'].flatMap((folder) =>
      readdirSync(join(SAMPLE, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
    );
    const isAvailable = (file: string, name: string): boolean =>
      name.startsWith('.')
        ? !join(file, '..', name).startsWith('..')
        : name.startsWith('node:') || listed.some((one) => `${name}/`.startsWith(`${one}/`));
    const missing = files
      .filter((file) => file.endsWith('.ts'))
      .flatMap((file) =>
        [...read(file).matchAll(/from '([^']+)'/g)].flatMap(([, name = '']) =>
          isAvailable(file, name) ? [] : `${file}: ${name}`,
        ),
      );
    expect(missing).toEqual([]);
  });
});

async function countPayments(url: string): Promise<number> {
  const client = new pg.Client(url);
  await client.connect();
  try {
    return (await client.query("select 1 from outbox_event where type = 'order.paid'")).rows.length;
  } finally {
    await client.end();
  }
}
