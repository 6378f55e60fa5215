import { once } from 'node:events';
import { createConnection } from 'node:net';
import { connect } from '@nats-io/transport-node';
import { type ClientProxy, ClientProxyFactory, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import { Redis } from 'ioredis';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { publishOne } from '../../core/transport/transport-events.js';
import { nats, redis } from '../../support/brokers.js';
import { type BrokerUnderTest, describeInboxOver } from './inbox-over-brokers.js';

const address = new URL(redis.url);

describeInboxOver(
  'TCP',
  forgetful(async () => ({ transport: Transport.TCP, options: { port: await findFreePort() } })),
  false,
);
describeInboxOver(
  'NATS (subjects)',
  forgetful(async () => ({ transport: Transport.NATS, options: { servers: [nats.url] } })),
  nats.mayLack,
);
describeInboxOver(
  'Redis (channels)',
  forgetful(async () => ({
    transport: Transport.REDIS,
    options: { host: address.hostname, port: Number(address.port) },
  })),
  redis.mayLack,
);

/** Only current subscribers receive a message, and it is never redelivered. */
function forgetful(optionsOf: () => Promise<MicroserviceOptions>): BrokerUnderTest {
  let options: MicroserviceOptions;
  let client: ClientProxy;
  let transport: ClientProxyTransport;
  return {
    redelivers: false,
    async open() {
      options = await optionsOf();
      client = ClientProxyFactory.create(options as Parameters<typeof ClientProxyFactory.create>[0]);
      transport = new ClientProxyTransport({ client, method: 'emit' });
      return options;
    },
    async publish(event) {
      const outcome = await publishOne(transport, event);
      if (outcome.kind !== 'delivered') throw new Error(JSON.stringify(outcome));
    },
    publishRaw: (body) => sendBytes(options, body),
    async close() {
      await transport.close();
      client.close();
    },
  };
}

/** Without Nest's client, which would serialize the packet again. */
async function sendBytes(options: MicroserviceOptions, body: Buffer): Promise<void> {
  const { pattern } = JSON.parse(body.toString());
  const { port, host, servers } = Object(options.options);
  if (servers !== undefined) {
    const connection = await connect({ servers });
    connection.publish(pattern, body);
    await connection.drain();
  } else if (host !== undefined) {
    const connection = new Redis({ host, port });
    await connection.publish(pattern, body).finally(() => connection.disconnect());
  } else await once(createConnection(port, 'localhost').end(`${body.toString().length}#${body}`).resume(), 'close');
}
