import { readFileSync } from 'node:fs';
import { ClientKafka, type ClientProxy, ClientRMQ, ClientTCP, ServerTCP } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { loadWith, publishAndClose } from '../../docs/transport-page.js';
import { createCertificate } from '../../support/certificate.js';
import { closedAfterTest } from '../shared/server-harness.js';

describe('a ClientRMQ that cannot connect', () => {
  // The transport uses a client with persistent messages itself, instead of a copy.
  const clientWith = async (password: string): Promise<ClientRMQ> =>
    closedAfterTest(
      new ClientRMQ({
        urls: [`amqp://app:${password}@127.0.0.1:${await findFreePort()}`],
        queue: 'shipping',
        persistent: true,
      }),
    );

  it.each([
    ['s3cret', /^unreachable.*ECONNREFUSED/],
    ['s3cret#1', /^unreachable.*Invalid URL/],
  ])('reports the cause without the password %j', async (password, outcome) => {
    expect(await publishAndClose(new ClientProxyTransport({ client: await clientWith(password) }))).toMatch(outcome);
  });

  it('also reports the cause if it connects again for an event', async () => {
    const client = await clientWith('s3cret');
    vi.spyOn(client, 'connect').mockResolvedValueOnce(undefined);
    expect(await publishAndClose(new ClientProxyTransport({ client }))).toMatch(/^retry.*ECONNREFUSED/);
  });
});

describe('a result of encode with a field that Kafka records do not have', () => {
  const event = outgoingEvent();
  const { id } = event.envelope;
  const record = { key: 'a', value: 'b', headers: { id }, partition: 1, timestamp: '1' };
  const extended = { ...record, schema: 7 };

  async function sentBy(client: ClientKafka, value: object): Promise<unknown> {
    const send = vi.fn().mockResolvedValue([]);
    Object.assign(client, { connect: async () => undefined, _producer: { send } });
    const transport = closedAfterTest(new ClientProxyTransport({ client, encode: () => value }));
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    return send.mock.lastCall?.[0].messages[0];
  }

  it('keeps its key and its headers', async () => {
    expect(await sentBy(new ClientKafka({}), extended)).toEqual(record);
  });

  it('reaches a custom serializer whole', async () => {
    expect(await sentBy(new ClientKafka({ serializer: { serialize: (value) => value } }), extended)).toEqual(extended);
  });

  it("reaches a custom partitioner whole if Nest's serializer accepts such a record", async () => {
    const client = Object.assign(new ClientKafka({}), { serializer: { serialize: (value: unknown) => value } });
    expect(await sentBy(client, extended)).toEqual(extended);
  });

  it('reaches a subclass whole', async () => {
    const client = new (class extends ClientKafka {})({});
    const emit = vi.spyOn(client, 'emit');
    await sentBy(client, extended);
    expect(emit).toHaveBeenCalledWith('order.placed', extended);
  });

  it.each([[['key']], [['value']], [['key', 'value']]])(
    'is sent as data if it has %j, but no headers',
    async (fields) => {
      const data = { ...Object.fromEntries(fields.map((field) => [field, id])), user: 'a' };
      expect(await sentBy(new ClientKafka({}), data)).toMatchObject({ value: JSON.stringify(data) });
    },
  );
});

it.each([
  ['Publishing', 'Consuming'],
  ['TLS and login', 'TLS and login'],
])("the page's client under %j delivers once its consumer is up", async (sender, receiver) => {
  const { certFile, keyFile, remove } = createCertificate();
  onTestFinished(remove);
  const port = await findFreePort();
  const variables = { SHIPPING_PORT: `${port}`, TLS_CA_FILE: certFile, TLS_CERT_FILE: certFile, TLS_KEY_FILE: keyFile };
  const { client } = await loadWith<{ client: ClientProxy }>('client-proxy.md', sender, variables);
  const { consumer } = await loadWith('client-proxy.md', receiver, variables);
  const publishWith = (client: ClientProxy | ClientTCP): Promise<string> =>
    publishAndClose(new ClientProxyTransport({ client, method: 'send' }));
  expect(await publishWith(client)).toMatch(/^unreachable/);

  const server = new ServerTCP(Object(consumer).options);
  const stranger = new ClientTCP({ host: '127.0.0.1', port, tlsOptions: { ca: readFileSync(certFile) } });
  onTestFinished(async () => {
    for (const side of [client, stranger, server]) await side.close();
  });
  server.addHandler('order.placed', async () => 'done');
  await new Promise((resolve) => server.listen(resolve));
  await expect.poll(() => publishWith(client)).toBe('delivered');
  if (sender === 'TLS and login') expect(await publishWith(stranger)).not.toBe('delivered');
});
