import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { Controller } from '@nestjs/common';
import { EventPattern, ServerKafka } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import type { KafkaConfig } from 'kafkajs';
import { runJava } from 'local-servers';
import { Inbox } from 'nestjs-transactional-outbox';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { platformaticProducer } from 'nestjs-transactional-outbox/kafka/platformatic';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadWith, permissionCommands, publishAndClose } from '../../docs/transport-page.js';
import { type Certificate, createCertificate } from '../../support/certificate.js';
import { installedServer } from '../../support/installed-server.js';
import { KAFKA_TIMEOUT_MS, type KafkaCluster, mayLackKafka, startKafkaCluster } from '../../support/kafka-cluster.js';
import { Faults, startInboxMicroservice } from '../shared/inbox-service.js';
import { closedAfterTest } from '../shared/server-harness.js';

const PAGE = 'kafka.md';
const LOGIN = { mechanism: 'plain', username: 'orders', password: 's3cret' } as const;

@Controller()
class OrderHandlers {
  constructor(private readonly faults: Faults) {}

  @Inbox('shipping')
  @EventPattern<string>('outbox.event.order')
  onOrder(): void {
    this.faults.meet('shipping');
  }
}

// @platformatic/kafka needs this function, which Node 20 lacks.
beforeAll(() => {
  if (Reflect.has(Promise, 'withResolvers')) return undefined;
  Reflect.set(Promise, 'withResolvers', () => {
    const resolvers = {};
    const promise = new Promise((resolve, reject) => Object.assign(resolvers, { resolve, reject }));
    return { promise, ...resolvers };
  });
  return () => Reflect.deleteProperty(Promise, 'withResolvers');
});

describe.skipIf(mayLackKafka)('Kafka with TLS, SASL and ACLs', () => {
  let cluster: KafkaCluster;
  let certificate: Certificate;
  let address: string;
  let ca: string;
  beforeAll(async () => {
    certificate = createCertificate();
    ca = readFileSync(certificate.certFile, 'utf8');
    address = `127.0.0.1:${await findFreePort()}`;
    const keystore = join(dirname(certificate.certFile), 'keystore.pem');
    const adminFile = join(dirname(certificate.certFile), 'admin.properties');
    writeFileSync(keystore, readFileSync(certificate.keyFile, 'utf8') + ca);
    writeFileSync(adminFile, '');
    cluster = await startKafkaCluster({
      listeners: [`SASL_SSL://${address}`],
      properties: {
        'listener.security.protocol.map': 'PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL',
        'ssl.keystore.type': 'PEM',
        'ssl.keystore.location': keystore,
        'sasl.enabled.mechanisms': 'PLAIN',
        'listener.name.sasl_ssl.plain.sasl.jaas.config':
          'org.apache.kafka.common.security.plain.PlainLoginModule required user_orders="s3cret" user_shipping="s3cret";',
        'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
        'super.users': 'User:ANONYMOUS',
      },
    });
    const values: Record<string, string> = { $KAFKA_BROKERS: cluster.brokers.join(), 'admin.properties': adminFile };
    const grant = (args: string[]): Promise<void> =>
      runJava(installedServer('kafka').folder(), [
        'org.apache.kafka.tools.AclCommand',
        ...args.map((word) => values[word] ?? word),
      ]);
    await Promise.all(permissionCommands(PAGE).map(grant));
  }, KAFKA_TIMEOUT_MS);
  afterAll(async () => {
    await cluster.close();
    certificate.remove();
  });

  const withKafkaJs = (config: object): Promise<string> =>
    publishAndClose(
      new KafkaTransport({
        kafka: { brokers: [address], ssl: { ca }, sasl: LOGIN, connectionTimeout: 20_000, ...config },
      }),
    );
  const withPlatformatic = (config: object): Promise<string> =>
    publishAndClose(
      new KafkaTransport({
        kafka: platformaticProducer({
          clientId: 'orders',
          bootstrapBrokers: [address],
          tls: { ca },
          sasl: { ...LOGIN, mechanism: 'PLAIN' },
          ...config,
        }),
      }),
    );

  it("the page's example delivers and commits with its ACLs", async () => {
    const variables = { KAFKA_BROKERS: address, KAFKA_CA_FILE: certificate.certFile, KAFKA_PASSWORD: 's3cret' };
    const { transport } = await loadWith(PAGE, 'TLS and login', { ...variables, KAFKA_USER: 'orders' });
    const { consumer } = await loadWith(PAGE, 'TLS and login', { ...variables, KAFKA_USER: 'shipping' });
    Object(consumer).options.consumer.maxWaitTimeInMs = 100; // closing waits for the running fetch
    expect(await publishAndClose(transport)).toBe('delivered');
    const service = closedAfterTest(await startInboxMicroservice(consumer, {}, [OrderHandlers]));
    await expect.poll(() => service.faults.calls.size).toBeGreaterThan(0);
    await expect
      .poll(async () => {
        const [topic] = await cluster.administer((admin) => admin.fetchOffsets({ groupId: 'shipping-server' }));
        return topic?.partitions.some(({ offset }) => Number(offset) > 0);
      })
      .toBe(true);
  });

  describe.each([
    ['KafkaJS', (brokers: string[]) => withKafkaJs({ brokers })],
    ['platformatic', (bootstrapBrokers: string[]) => withPlatformatic({ bootstrapBrokers })],
  ])('the brokers of %s', (_, publishTo) => {
    it.each([
      [['HOST'], /^delivered/],
      [['HOST,HOST'], /^delivered/],
      [[' HOST\r\n', ''], /^delivered/],
      [['SASL_SSL://HOST', 'HOST'], /^delivered/],
      [['SASL_SSL://HOST'], /^unreachable.*host:port/],
      [['orders:s3cret@HOST'], /^unreachable.*host:port/],
      [['orders:a,s3cret,b@HOST'], /^unreachable.*host:port/],
    ])('%j: %s', async (forms, outcome) => {
      expect(await publishTo(forms.map((form) => form.replaceAll('HOST', address)))).toMatch(outcome);
    });
  });

  it.each([
    [{ brokers: ['127.0.0.1'] }, /^unreachable.*host:port/],
    [{ brokers: ['[::1]:1'] }, /^unreachable.*IPv6/],
    [{ sasl: { ...LOGIN, mechanism: 'PLAIN' } }, /^delivered/],
    [{ sasl: { ...LOGIN, password: 'not-s3cret' } }, /^unreachable.*Invalid username or password/],
    [{ sasl: { ...LOGIN, mechanism: 'scram-sha-512' } }, /^unreachable.*mechanism/],
    [{ sasl: { ...LOGIN, username: 'shipping' } }, /^retry.*authoriz/],
    [{ sasl: undefined }, /SASL/],
    [{ ssl: true }, /^unreachable.*self.signed/],
    [{ ssl: false }, /^unreachable.*TLS/],
  ])('KafkaJS with %o: %s', async (config, outcome) => {
    expect(await withKafkaJs(config)).toMatch(outcome);
  });

  it.each([
    [{ sasl: { ...LOGIN, mechanism: 'PLAIN', password: 'not-s3cret' } }, /^unreachable.*authentication failed/i],
    [{ sasl: undefined }, /^unreachable.*SASL/],
    [{ tls: {} }, /^unreachable.*self.signed/],
    [{ tls: undefined }, /^unreachable.*TLS/],
  ])('platformatic with %o: %s', async (config, outcome) => {
    expect(await withPlatformatic(config)).toMatch(outcome);
  });

  it('KafkaJS takes brokers from a function, and any name if it has a socket factory', async () => {
    expect(await withKafkaJs({ brokers: async () => [address] })).toBe('delivered');
    const port = Number(cluster.brokers[0]?.split(':')[1]);
    const kafka: KafkaConfig = {
      brokers: ['tunnel'],
      socketFactory: ({ onConnect }) => connect(port, '127.0.0.1', onConnect),
    };
    expect(await publishAndClose(new KafkaTransport({ kafka }))).toBe('delivered');
  });

  it('a consumer fails to start while Kafka is down', async () => {
    const client = { brokers: [`127.0.0.1:${await findFreePort()}`], retry: { retries: 0 } };
    const server = closedAfterTest(
      new ServerKafka({ client, consumer: { groupId: 'shipping', retry: { retries: 0 } } }),
    );
    expect(String(await new Promise((resolve) => server.listen(resolve)))).toContain('ECONNREFUSED');
  });
});
