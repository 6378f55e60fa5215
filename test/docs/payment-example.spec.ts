import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished, vi } from 'vitest';
import { loadExample } from './load-example.js';

interface Example {
  Payments: new () => { charge(event: object, attempt: object): Promise<void> };
}

it('the payment example ends its request when the call is given up', async () => {
  const attempt = new AbortController();
  const service = createServer((_request, response) => {
    attempt.abort(); // as the dispatcher does at timeoutMs
    response.end();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => {
    service.close();
    vi.unstubAllEnvs();
  });
  await once(service, 'listening');
  vi.stubEnv('PAYMENTS_URL', `http://127.0.0.1:${(service.address() as AddressInfo).port}`);
  const { Payments } = await loadExample<Example>('guides/failures.md', 'Effects outside the database');

  const charged = new Payments().charge({}, { number: 1, idempotencyKey: 'key', signal: attempt.signal });

  await expect(charged).rejects.toMatchObject({ name: 'AbortError' });
});
