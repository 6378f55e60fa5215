import { readFileSync } from 'node:fs';
import { DiscardPolicy, jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { Worker } from 'bullmq';
import { findFreePort } from 'embedded-postgres-server';
import { Redis } from 'ioredis';
import type { OutboxRootOptions, Transport } from 'nestjs-transactional-outbox';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { MessageServer } from '../../libs/outbox/src/brokers/shared/message-server/message-server.js';
import { resolveOptions } from '../../libs/outbox/src/core/config/resolved-options.js';
import { closedAfterTest, consume, publishAll } from '../brokers/shared/server-harness.js';
import { outgoingEvent, publishOne } from '../core/transport/transport-events.js';
import type { BrokerServer } from '../support/broker-server.js';
import { type Certificate, createCertificate } from '../support/certificate.js';
import { mayLackNatsServer, startNatsServer } from '../support/nats-server.js';
import { mayLackRedisServer, startRedisServer } from '../support/redis-server.js';
import { startTcpProxy, type TcpProxy } from '../support/tcp-proxy.js';
import { exampleOf, importExample, loadExample, sectionOf } from './load-example.js';

const EVERYTHING = /^/;
const ACTIVE = 'activeConsumer: true,';
const COMPETING = 'activeConsumer: false,';

let certificate: Certificate;
let proxy: TcpProxy;
beforeAll(() => {
  certificate = createCertificate();
});
afterAll(() => certificate.remove());
afterEach(() => vi.unstubAllEnvs());

const permissionsOf = (page: string, heading = 'Permissions'): string =>
  /```text\n(.*?)\n```/s.exec(sectionOf(page, heading))?.[1] ?? '';

/** Lets a test interrupt the connections to a broker. */
async function useProxy(url: string): Promise<void> {
  proxy = closedAfterTest(await startTcpProxy(url));
}

function logIn(user: string): void {
  const authority = `${user}:${user}-password@127.0.0.1`;
  vi.stubEnv('NATS_URL', proxy.through(`tls://${authority}`)).stubEnv('NATS_CA', certificate.certFile);
  vi.stubEnv('REDIS_URL', proxy.through(`rediss://${authority}/2`)).stubEnv('REDIS_CA', certificate.certFile);
}

/** Loads an example with the connection of "TLS and login", and with further options. */
function loadWithTls<Exports>(page: string, heading: string, options = ''): Promise<Exports> {
  const code = exampleOf(page, heading)
    .replace(ACTIVE, '')
    .replace(/(nats|redis): process.*/, `$1, ${options}`);
  return importExample(exampleOf(page, 'TLS and login') + code);
}

async function loadSender(page: string, heading = 'Publishing'): Promise<Transport> {
  logIn('orders');
  const { transport } = await loadWithTls<{ transport: Transport }>(page, heading);
  const { outboxOptions } = await loadExample<{ outboxOptions(transport: Transport): OutboxRootOptions }>(
    'transports/README.md',
    'Transports',
  );
  expect(() => resolveOptions(outboxOptions(transport))).not.toThrow();
  return closedAfterTest(transport);
}

async function loadConsumer(page: string, options: string): Promise<MessageServer> {
  logIn('shipping');
  return (await loadWithTls<{ consumer: { strategy: MessageServer } }>(page, 'Consuming', options)).consumer.strategy;
}

async function expectDeliveryDespiteOutages(page: string, options: string): Promise<MessageServer> {
  const transport = await loadSender(page);
  proxy.refuse(EVERYTHING);
  expect(await publishOne(transport)).toMatchObject({ kind: 'unreachable' });
  await expect(consume(await loadConsumer(page, options))).rejects.toThrow();
  proxy.refuse(undefined);
  await transport.connect?.();
  const server = await loadConsumer(page, options);
  const payloads = await consume(server);
  proxy.refuse(EVERYTHING);
  await expect.poll(() => server.health().state).toBe('down');
  await expect.poll(() => publishOne(transport)).toMatchObject({ kind: 'unreachable' });
  proxy.refuse(undefined);
  await publishAll(transport, [1, 2]);
  await expect.poll(() => payloads.toSorted()).toEqual([1, 2]);
  return server;
}

describe.skipIf(mayLackNatsServer)('the NATS page', () => {
  const page = 'transports/nats.md';
  let broker: BrokerServer;
  beforeAll(async () => {
    const users = permissionsOf(page).replace('users: [', 'users: [{ user: admin, password: admin }');
    broker = await startNatsServer(
      `${users}\ntls { cert_file: "${certificate.certFile}", key_file: "${certificate.keyFile}", timeout: 30 }`,
    );
  });
  afterAll(() => broker.stop());

  it.each([COMPETING, `${ACTIVE} filterSubject: 'outbox.event.order',`])(
    'delivers with TLS and its permissions, despite outages: {%s}',
    async (options) => {
      const admin = closedAfterTest(
        await connect({ servers: broker.url, user: 'admin', pass: 'admin', tls: { caFile: certificate.certFile } }),
      );
      const { streams, consumers } = await jetstreamManager(admin);
      await streams.add({
        name: 'orders',
        subjects: ['outbox.event.>'],
        discard: DiscardPolicy.New,
        max_age: nanos(14 * 86_400_000),
      });
      onTestFinished(async () => void (await streams.delete('orders')));
      await useProxy(broker.url);
      await expectDeliveryDespiteOutages(page, options);
      await expect.poll(() => consumers.info('orders', 'shipping')).toMatchObject({ num_ack_pending: 0 });
    },
  );
});

describe.skipIf(mayLackRedisServer)('the Redis page', () => {
  let broker: BrokerServer;
  let admin: Redis;
  let tlsPort: number;
  beforeAll(async () => {
    tlsPort = await findFreePort();
    const files = ['--tls-cert-file', certificate.certFile, '--tls-key-file', certificate.keyFile];
    broker = await startRedisServer('redis', ['--tls-port', `${tlsPort}`, '--tls-auth-clients', 'no', ...files]);
    admin = new Redis(`${broker.url}/2`);
  });
  afterAll(async () => {
    admin.disconnect();
    await broker.stop();
  });

  const prepare = async (commands: readonly string[]): Promise<void> => {
    await admin.pipeline().flushall().acl('DELUSER', 'orders', 'shipping').acl('LOG', 'RESET').exec();
    for (const [name = '', ...args] of commands.map((line) => line.split(' '))) await admin.call(name, args);
    await useProxy(`rediss://127.0.0.1:${tlsPort}`);
  };
  /** ioredis also tries optional CLIENT commands, and ignores their refusal. */
  const denials = async (): Promise<unknown[]> =>
    ((await admin.acl('LOG')) as string[][])
      .map((entry) => entry[entry.indexOf('object') + 1])
      .filter((name) => !name?.startsWith('client|'));

  it.each([COMPETING, ACTIVE])(
    'Redis Streams delivers with TLS and its permissions, despite outages: {%s}',
    async (options) => {
      const page = 'transports/redis-streams.md';
      await prepare(
        permissionsOf(page)
          .split('\n')
          .slice(0, options === ACTIVE ? undefined : -1),
      );
      const server = await expectDeliveryDespiteOutages(page, options);
      await expect.poll(async () => (await admin.xpending('outbox.event.order', 'shipping'))[0]).toBe(0);
      expect(await denials()).toEqual([]);
      if (options !== ACTIVE) return;
      await admin.config('SET', 'maxmemory', 1);
      onTestFinished(async () => void (await admin.config('SET', 'maxmemory', 0)));
      await expect.poll(() => server.health().reason).toContain('OOM');
    },
  );

  it('BullMQ delivers with TLS and its permissions, despite outages', async () => {
    const page = 'transports/redis-streams.md';
    await prepare(permissionsOf(page, 'Login and permissions for BullMQ').split('\n'));
    const transport = await loadSender(page, 'BullMQ');
    logIn('mailer');
    const connection = { url: String(process.env.REDIS_URL), tls: { ca: readFileSync(certificate.certFile) } };
    const send = vi.fn();
    const worker = closedAfterTest(new Worker('emails', (job) => send(job.data.id, job.data.data), { connection }));
    // The outages below are expected.
    worker.on('error', () => undefined);
    for (const payload of [1, 2]) {
      proxy.refuse(EVERYTHING);
      await new Promise((resolve) => worker.once('error', resolve));
      await expect.poll(() => publishOne(transport)).toMatchObject({ kind: 'unreachable' });
      proxy.refuse(undefined);
      const event = outgoingEvent({ payload });
      expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
      await expect.poll(() => admin.zcard('bull:emails:completed')).toBe(payload);
      expect(send).toHaveBeenLastCalledWith(event.envelope.id, payload);
    }
    expect(await denials()).toEqual([]);
  });
});
