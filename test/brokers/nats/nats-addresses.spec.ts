import { randomUUID } from 'node:crypto';
import { inspect } from 'node:util';
import { jetstreamManager } from '@nats-io/jetstream';
import { connect, nkeyAuthenticator, nkeys } from '@nats-io/transport-node';
import { findFreePort } from 'embedded-postgres-server';
import { NatsTransport, type NatsTransportOptions } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { BrokerServer } from '../../support/broker-server.js';
import { type Certificate, createCertificate } from '../../support/certificate.js';
import { mayLackNatsServer, startNatsServer } from '../../support/nats-server.js';
import { closedAfterTest, consume, publishAll } from '../shared/server-harness.js';

type Nats = NatsTransportOptions['nats'];

const LOGIN = { user: 'orders', pass: 'hunter' };
const PUNCTUATED = 'hunter/,@:#%';

describe.skipIf(mayLackNatsServer)('the addresses of NatsTransport and JetStreamServer', () => {
  const brokers: BrokerServer[] = [];
  const ports: Record<string, string> = {};
  const key = nkeys.createUser();
  let certificate: Certificate;
  const tls = () => ({ caFile: certificate.certFile });

  beforeAll(async () => {
    certificate = createCertificate();
    const users = [
      { user: 'orders', password: 'hunter' },
      { user: 'odd', password: PUNCTUATED },
      { nkey: key.getPublicKey() },
    ];
    const files = { cert_file: certificate.certFile, key_file: certificate.keyFile };
    for (const [name, configuration, login] of [
      ['OPEN', {}, {}],
      ['USERS', { authorization: { users } }, LOGIN],
      ['GUESTS', { authorization: { users }, no_auth_user: 'orders' }, {}],
      ['TOKEN', { authorization: { token: 'hunter' } }, { token: 'hunter' }],
      ['SECURE', { authorization: { users }, tls: { ...files, timeout: 30 } }, { ...LOGIN, tls: tls() }],
    ] as const) {
      const broker = await startNatsServer(configuration);
      brokers.push(broker);
      ports[name] = new URL(broker.url).port;
      const connection = await connect({ servers: broker.url, ...login });
      await (await jetstreamManager(connection)).streams.add({ name: 'orders', subjects: ['outbox.event.>'] });
      await connection.close();
    }
    ports.DOWN = String(await findFreePort());
  });
  afterAll(async () => {
    await Promise.all(brokers.map((broker) => broker.stop()));
    certificate.remove();
  });

  const address = (text: string): string =>
    text.replace(
      /(localhost:)?(OPEN|GUESTS|USERS|TOKEN|SECURE|DOWN)/g,
      (_, host = '127.0.0.1:', name) => host + ports[name],
    );
  const formsOf = (text: string): Nats[] => [text, [text], { servers: text }, { servers: [text] }];
  const start = (nats: Nats) =>
    consume(new JetStreamServer({ activeConsumer: false, nats, stream: 'orders', durable: randomUUID() }));
  const expectToWork = async (nats: Nats): Promise<void> => {
    await publishAll(closedAfterTest(new NatsTransport({ nats })), [1]);
    await start(nats);
  };

  it.each([
    'OPEN',
    'nats://OPEN/',
    ' nats://OPEN\n',
    'nats://orders:unused@OPEN',
    'nats://orders:100%,unused@OPEN',
    'nats://orders:hunter@USERS',
    'nats://orders:hunter@localhost:USERS',
    'orders:hunter@USERS',
    `nats://odd:${encodeURIComponent(PUNCTUATED)}@USERS`,
    `nats://odd:${PUNCTUATED}@USERS`,
    'nats://hunter@TOKEN',
    'nats://OPEN,nats://DOWN',
    'nats://DOWN, nats://OPEN,',
    'OPEN,DOWN',
    'orders:hunter@USERS,orders:hunter@DOWN',
    'nats://orders:hunter@DOWN,nats://USERS',
    'nats://orders:other@DOWN,nats://hunter@TOKEN',
    'tls://DOWN,nats://OPEN',
  ])('%j works as a string, in an array and as "servers"', async (text) => {
    for (const nats of formsOf(address(text))) await expectToWork(nats);
  });

  it('a refused login is not replaced by a guest, who may be in another account', async () => {
    await expectToWork(address('nats://orders:hunter@GUESTS'));
    const transport = closedAfterTest(new NatsTransport({ nats: address('nats://orders:outdated@GUESTS') }));
    await expect(transport.connect()).rejects.toThrow(/Authorization Violation/i);
  });

  it.each<[string, string, () => object]>([
    ['tls://orders:hunter@SECURE', 'a CA', () => ({ tls: tls() })],
    ['nats://SECURE', 'a CA and a login', () => ({ tls: tls(), ...LOGIN })],
    ['tls://OPEN', 'tls: null', () => ({ tls: null })],
    ['nats://odd:wrong@USERS', 'a login', () => LOGIN],
    ['nats://orders@USERS', 'a password', () => ({ pass: 'hunter' })],
    ['nats://odd:wrong@TOKEN', 'a token', () => ({ token: 'hunter' })],
    ['nats://odd:wrong@USERS', 'an NKey', () => ({ authenticator: nkeyAuthenticator(key.getSeed()) })],
    ['nats://orders:hunter@USERS', 'an unset login', () => ({ user: undefined, pass: '' })],
    ['', 'a port', () => ({ port: Number(ports.OPEN) })],
  ])('%j works with %s in the options', (text, _, options) => expectToWork({ servers: address(text), ...options() }));

  it.each([
    ['tls://OPEN', "does not support 'tls'"],
    ['TLS://orders:hunter@USERS', "does not support 'tls'"],
    ['tls://orders:hunter@SECURE', 'self-signed certificate'],
    ['nats://odd:hunter@localhost:USERS', 'Authorization Violation'],
    ['nats://orders:hunter@localhost:DOWN', 'refused'],
    ['nats://orders:hunter@localhost:port', '"nats" is not a valid URL'],
    ['nats://orders:hunter', '"nats" is not a valid URL'],
    ['ws://orders:hunter@USERS', 'wsconnect'],
  ])('%j is refused with "%s", and without the password', async (text, cause) => {
    for (const nats of formsOf(address(text))) {
      for (const result of await Promise.allSettled([
        closedAfterTest(new NatsTransport({ nats })).connect(),
        start(nats),
      ])) {
        expect(inspect(result, { depth: null, showHidden: true })).not.toContain('hunter');
        expect(result).toMatchObject({ reason: { message: expect.stringContaining(cause) } });
      }
    }
  });
});
