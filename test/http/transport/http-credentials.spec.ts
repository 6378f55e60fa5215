import { randomBytes, randomUUID } from 'node:crypto';
import { inspect } from 'node:util';
import { type EventEncoder, OutboxDispatcher, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { HttpTransport, type HttpTransportOptions } from 'nestjs-transactional-outbox/http';
import { Webhook } from 'standardwebhooks';
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { loadExample } from '../../docs/load-example.js';
import { itSendsTheResultOfEncode } from '../../formats/encoded-events.js';
import { captureLogWithArguments } from '../../support/capture-log.js';
import { eventually } from '../../support/eventually.js';
import { ModuleHarness, outboxOptions } from '../../support/module-harness.js';
import { noted } from '../../support/outbox-app.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

type Example<Name extends string> = Record<Name, (...args: unknown[]) => HttpTransport>;

const secrets = { a: randomBytes(32).toString('base64'), b: randomBytes(32).toString('base64') };
let server: RecordingServer;
beforeEach(async () => {
  server = await startRecordingServer();
  return () => server.close();
});

function open(options: Partial<HttpTransportOptions>): HttpTransport {
  const transport = new HttpTransport({ url: server.url, ssrfGuard: false, requireInbox: false, ...options });
  onTestFinished(() => transport.close());
  return transport;
}

function verify(path: string, secret: string): unknown {
  const request = server.requests.find(({ url }) => url === path);
  return new Webhook(secret).verify(request?.body ?? '', Object(request?.headers));
}

it('with the documented per-tenant secrets, each tenant can verify only its own events', async () => {
  const { toTenants } = await loadExample<Example<'toTenants'>>('transports/http.md', 'A receiver per tenant');
  const transport = toTenants(
    async (tenant: 'a' | 'b') => ({ url: `${server.url}/${tenant}`, secret: secrets[tenant] }),
    ['127.0.0.1'],
  );
  onTestFinished(() => transport.close());
  for (const [tenant, secret] of Object.entries(secrets)) {
    await publishOne(transport, outgoingEvent({ headers: { tenant }, payload: { tenant } }));
    expect(verify(`/${tenant}`, secret)).toMatchObject({ data: { tenant } });
  }
  expect(() => verify('/a', secrets.b)).toThrow('No matching signature');
});

it('an event with maxAttempts 1 is delivered after repeated OAuth token failures, and no secret is stored or logged', async () => {
  const { withOAuth } = await loadExample<Example<'withOAuth'>>('transports/http.md', 'OAuth tokens');
  const getToken = vi.fn().mockRejectedValue(new TypeError('invalid client_secret hunter2'));
  const log = captureLogWithArguments('log', 'warn', 'error', 'debug');
  const harness = new ModuleHarness();
  onTestFinished(() => harness.end());
  const database = await harness.database();
  const memory = { transport: withOAuth(server.url, getToken), maxAttempts: 1, pauseBaseMs: 10, pauseCapMs: 10 };
  const app = await harness.start({
    imports: [
      await harness.typeOrm(database),
      OutboxModule.forRoot(outboxOptions(undefined, { destinations: { memory } })),
    ],
  });
  const outbox = app.get(OutboxService);
  const dispatchUntil = (check: () => void): Promise<void> =>
    eventually(() => app.get(OutboxDispatcher).dispatchOnce().then(check));
  await outbox.transaction(() => outbox.emit(noted(randomUUID())));
  await dispatchUntil(() => expect(getToken.mock.calls.length).toBeGreaterThan(5));
  const stored = JSON.stringify(await database.query(`select schema_to_xml('public', true, false, '')`));
  getToken.mockResolvedValue('hunter2');
  await dispatchUntil(() => expect(server.requests).toMatchObject([{ headers: { authorization: 'Bearer hunter2' } }]));
  for (const text of [stored, log.join()]) {
    expect(text).toContain('function failed (TypeError)');
    expect(text).not.toContain('hunter2');
  }
});

it('a secret function that throws gives the outcome "unreachable" with mayBeEvent', async () => {
  const transport = open({ secret: () => JSON.parse('{') });
  expect(await publishOne(transport)).toMatchObject({ kind: 'unreachable', mayBeEvent: true });
});

it('the original error of a credential function is available to hooks, but is not serialized with the outcome', async () => {
  const error = new Error('hunter2');
  const outcome = await publishOne(open({ headers: () => Promise.reject(error) }));
  expect(outcome).toHaveProperty('cause', error);
  expect(inspect(outcome)).not.toContain('hunter2');
});

it('a credential function that hangs is aborted, and nothing is sent', async () => {
  const hang = vi.fn().mockReturnValue(new Promise(() => undefined));
  expect(await publishOne(open({ headers: hang, timeoutMs: 5 }))).toMatchObject({ kind: 'unreachable' });
  expect(hang.mock.calls[0]?.[1].aborted).toBe(true);
  expect(await publishOne(open({ secret: hang, timeoutMs: 5, url: () => server.url }))).toMatchObject({
    kind: 'defer',
  });
  expect(await publishOne(open({ url: hang }), undefined, AbortSignal.timeout(5))).toMatchObject({ kind: 'retry' });
  const closing = open({ headers: hang });
  expect((await Promise.all([publishOne(closing), closing.close()]))[0]).toEqual({ kind: 'held' });
  expect(server.requests).toEqual([]);
});

it.each([
  ['secret', undefined],
  ['secret', [null]],
  ['secret', []],
  ['secret', 'hunter2!'],
  ['headers', 'hunter2'],
  ['headers', new Headers()],
  ['headers', { token: 'hunter2\n' }],
  ['headers', { 'Webhook-Id': 'hunter2' }],
])('the attempt fails if the %s function returns %j', async (option, value) => {
  expect(await publishOne(open({ [option]: async () => value }))).toEqual({
    kind: 'retry',
    error: expect.stringMatching(/^HttpTransport: (?!.*hunter2)/),
  });
  expect(server.requests).toEqual([]);
});

itSendsTheResultOfEncode({
  idHeader: 'webhook-id',
  invalid: [{ headers: { 'Webhook-Id': 'other' } }],
  open: (encode) => open({ encode }),
  read: async () => server.requests,
});

it('signs the bytes of the documented encoder', async () => {
  const { encode } = await loadExample<{ encode: EventEncoder }>('transports/README.md', 'Custom wire formats');
  await publishOne(open({ encode, secret: secrets.a }), outgoingEvent({ payload: { total: '5 €' } }));
  expect(verify('/', secrets.a)).toEqual({ name: 'order.placed', attributes: { total: '5 €' } });
});
