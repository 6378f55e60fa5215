import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { ClientRMQ } from '@nestjs/microservices';
import { credentials } from 'amqplib';
import { findFreePort } from 'embedded-postgres-server';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { RabbitmqTransport, type RabbitmqTransportOptions } from 'nestjs-transactional-outbox/rabbitmq';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { loadWith, permissionCommands, publishAndClose } from '../../docs/transport-page.js';
import { type Certificate, createCertificate } from '../../support/certificate.js';
import { type RabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';
import { startInboxMicroservice } from '../shared/inbox-service.js';
import { closedAfterTest } from '../shared/server-harness.js';

const PAGE = 'rabbitmq.md';
const SENDERS = { app: 's3cret', 'a@b': 's3cret/#?@:%', umlaut: 's3cretä' };
const VHOSTS = ['/', 'a/b', 'a@b'];
const DEFINITIONS = {
  users: Object.entries({ ...SENDERS, orders: 's3cret', shipping: 's3cret' }).map(([name, password]) => ({
    name,
    password,
    tags: [],
  })),
  vhosts: [...VHOSTS, 'shop'].map((name) => ({ name })),
  permissions: VHOSTS.flatMap((vhost) =>
    Object.keys(SENDERS).map((user) => ({ user, vhost, configure: '^outbox$', write: '^outbox$', read: '^amq' })),
  ),
  exchanges: VHOSTS.map((vhost) => ({ vhost, name: 'outbox', type: 'topic', durable: true })),
  queues: VHOSTS.map((vhost) => ({ vhost, name: 'all', durable: true })),
  bindings: VHOSTS.map((vhost) => ({
    vhost,
    source: 'outbox',
    destination: 'all',
    destination_type: 'queue',
    routing_key: 'order.*',
    arguments: {},
  })),
};

describe.skipIf(rabbitmq4.mayLack)('RabbitMQ with TLS, accounts and a lowered size limit', () => {
  let server: RabbitmqServer;
  let certificate: Certificate;
  let tlsPort: number;
  beforeAll(async () => {
    certificate = createCertificate();
    tlsPort = await findFreePort();
    server = await startRabbitmqServer('4', (directory) => ({
      'definitions.json': JSON.stringify(DEFINITIONS),
      'rabbitmq.conf': [
        `load_definitions = ${directory}/definitions.json`,
        `listeners.ssl.1 = 127.0.0.1:${tlsPort}`,
        `ssl_options.certfile = ${certificate.certFile}`,
        `ssl_options.keyfile = ${certificate.keyFile}`,
        'max_message_size = 8192\n',
      ].join('\n'),
    }));
    await Promise.all(permissionCommands(PAGE).map((args) => server.ctl(...args)));
  });
  afterAll(async () => {
    await server.stop();
    certificate.remove();
  });

  const urlOf = (form: string): string =>
    form.replaceAll('HOST', new URL(server.url).host).replace('TLS', `127.0.0.1:${tlsPort}`);
  const open = (form = 'amqp://app:s3cret@HOST', options: Partial<RabbitmqTransportOptions> = {}): RabbitmqTransport =>
    closedAfterTest(new RabbitmqTransport({ url: urlOf(form), format: 'cloudevents', ...options }));
  const load = (heading: string, form: string) =>
    loadWith(PAGE, heading, { RABBITMQ_URL: urlOf(form), RABBITMQ_CA_FILE: certificate.certFile });

  it("the page's examples deliver with its permissions, and the consumer waits for the broker", async () => {
    const { transport } = await load('Publishing', 'amqp://orders:s3cret@HOST/shop');
    expect(await publishAndClose(transport)).toBe('delivered');
    const proxy = closedAfterTest(await startTcpProxy(server.url));
    const { consumer } = await load('Consuming', proxy.through(urlOf('amqp://shipping:s3cret@HOST/shop')));
    Object.assign(Object(consumer).options, { socketOptions: { reconnectTimeInSeconds: 0.1 } });
    proxy.refuse(/^/);
    const starting = startInboxMicroservice(consumer);
    await expect.poll(() => proxy.knocks(/AMQP/).length).toBeGreaterThan(1);
    proxy.refuse(undefined);
    const service = closedAfterTest(await starting);
    await expect.poll(() => service.effects('shipping')).toBe(1);
    proxy.refuse(/^/);
    await expect.poll(() => service.health().status).toBe('down');
    proxy.refuse(undefined);
    await expect.poll(() => service.health().status).toBe('up');
  });

  it("the page's example for the default exchange delivers with its permissions", async () => {
    await closedAfterTest((await load('Publishing', 'amqp://orders:s3cret@HOST/shop')).transport).connect?.();
    const { transport } = await load('Services that use plain Nest messages', 'amqp://orders:s3cret@HOST/shop');
    expect(await publishAndClose(transport)).toBe('delivered');
  });

  it("the page's TLS example delivers with its permissions", async () => {
    await closedAfterTest((await load('Publishing', 'amqp://orders:s3cret@HOST/shop')).transport).connect?.();
    const { transport } = await load('TLS and login', 'amqps://orders:s3cret@TLS/shop');
    const { consumer } = await load('TLS and login', 'amqps://shipping:s3cret@TLS/shop');
    const service = closedAfterTest(await startInboxMicroservice(consumer));
    expect(await publishAndClose(transport)).toBe('delivered');
    await expect.poll(() => service.effects('shipping')).toBeGreaterThan(0);
  });

  it.each([
    'amqp://app:s3cret@HOST',
    'amqp://app:s3cret@HOST/',
    'amqp://app:s3cret@HOST\r\n',
    'amqp://app:s3cret@HOST/%2f',
    'amqp://app:s3cret@HOST/a%2Fb',
    'amqp://app:s3cret@HOST/a@b',
    'amqp://a%40b:s3cret%2F%23%3F%40%3A%25@HOST',
    'amqp://umlaut:s3cret%C3%A4@HOST',
    'amqp://app:s3cret@HOST?heartbeat=5&connection_timeout=10000&channel_max=8&auth_mechanism=plain',
  ])('%j delivers', async (form) => {
    expect(await publishAndClose(open(form))).toBe('delivered');
  });

  it.each([
    ['amqp://app:not-s3cret@HOST', /ACCESS.REFUSED/],
    ['amqp://HOST', /ACCESS.REFUSED/],
    ['amqp://app:s3cret@HOST/missing', /virtual host|vhost/],
    ['amqp://app:s3cret@HOST/shop', /virtual host|vhost/],
    ['amqp://app:s3cret#1@HOST', /percent-encode/],
    ['amqp://app:s3cret/1@HOST', /percent-encode/],
    ['amqp://app:s3cret@HOST,HOST', /one address/],
    ['amqp://app:s3cret@HOST/,amqp://app:s3cret@HOST/', /one address/],
    ['amqp://umlaut:s3cret%C3%B6@HOST', /ACCESS.REFUSED.*ASCII/],
    ['amqp://HOST?auth_mechanism=external', /ignores "auth_mechanism"/],
    ['amqps://app:s3cret@TLS', /self.signed/],
    ['amqps://app:s3cret@TLS?cacertfile=ca.pem&password=s3cret', /SELF_SIGNED.*ignores "cacertfile"/],
    ['amqps://app:s3cret@HOST', /SSL|TLS/],
    ['amqp://app:s3cret@TLS', /amqps:/],
  ])('%j is unreachable, with the cause and without the password', async (form, cause) => {
    expect(await publishAndClose(open(form))).toMatch(new RegExp(`^unreachable: .*(${cause.source})`, 's'));
  });

  it('takes a login from fields, or from the socket options', async () => {
    const ca = [readFileSync(certificate.certFile)];
    const url = { protocol: 'amqps', hostname: '127.0.0.1', port: tlsPort, username: 'umlaut', password: 's3cretä' };
    expect(await publishAndClose(new RabbitmqTransport({ url, socketOptions: { ca }, format: 'cloudevents' }))).toBe(
      'delivered',
    );
    const socketOptions = { ca, credentials: credentials.amqplain('app', 's3cret') };
    expect(await publishAndClose(open('amqps://TLS', { socketOptions }))).toBe('delivered');
  });

  it.each([
    [{}, true],
    [{ keepAlive: true }, true],
    [{ noDelay: false }, false],
  ])('with the socket options %j, noDelay is %s', async (socketOptions, expected) => {
    const setNoDelay = vi.spyOn(Socket.prototype, 'setNoDelay');
    onTestFinished(() => setNoDelay.mockRestore());
    await open(undefined, { socketOptions }).connect();
    const isToBroker = (socket: unknown): boolean => server.url.endsWith(`:${Object(socket).remotePort}`);
    expect(setNoDelay.mock.calls[setNoDelay.mock.contexts.findLastIndex(isToBroker)]).toEqual([expected]);
  });

  it("the error of an event above the broker's limit names the setting that protects other events", async () => {
    const large = outgoingEvent({ payload: 'x'.repeat(8191) });
    expect(await publishOne(open(), large)).toMatchObject({
      kind: 'retry',
      error: expect.stringMatching(/max_message_size.*"maxMessageBytes" to 8192/),
    });
    const batch = [large, outgoingEvent({ payload: 'x'.repeat(8190) })];
    const outcomes = await open(undefined, { maxMessageBytes: 8192 }).publish(batch, new AbortController().signal);
    expect(outcomes).toMatchObject([{ kind: 'dead' }, { kind: 'delivered' }]);
  });

  it('with wildcards, a ClientRMQ reports an event that reaches no queue as delivered', async () => {
    const client = closedAfterTest(
      new ClientRMQ({ urls: [urlOf('amqp://app:s3cret@HOST')], exchange: 'outbox', wildcards: true }),
    );
    expect(await publishAndClose(new ClientProxyTransport({ client, pattern: () => 'unbound', method: 'emit' }))).toBe(
      'delivered',
    );
  });
});
