import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer } from 'nestjs-transactional-outbox/nats/server';
import { expect, it, onTestFinished } from 'vitest';
import { mayLackNatsServer, startNatsServer } from '../../support/nats-server.js';
import { inboxController, on, publish, startConsumer } from '../settlement/consumer.js';
import { closedAfterTest } from '../shared/server-harness.js';

it.skipIf(mayLackNatsServer)(
  "a consumer that may not read its stream's settings works, and logs its skips",
  async () => {
    const permissions = { publish: { deny: ['$JS.API.STREAM.INFO.>'] } };
    const broker = await startNatsServer({
      authorization: { users: [{ user: 'shop', password: 'shop', permissions }] },
    });
    onTestFinished(() => broker.stop());
    const nats = { servers: broker.url, user: 'shop', pass: 'shop' };
    const { streams } = await jetstreamManager(closedAfterTest(await connect(nats)));
    await streams.add({ name: 'orders', subjects: ['outbox.event.>'] });
    const strategy = new JetStreamServer({ activeConsumer: false, nats, stream: 'orders', durable: 'shipping' });
    const shipping = inboxController('shipping', on('order.placed'), { events: ['order.placed', 'order.paid'] });
    const { committed, logged, health } = await startConsumer({ strategy }, [shipping]);
    const transport = closedAfterTest(new NatsTransport({ nats }));

    await publish({ transport }, { type: 'order.paid' });
    await expect.poll(() => logged(/^log: skipping/)).toHaveLength(1);
    await publish({ transport });
    await expect.poll(committed).toEqual(['shipping']);
    expect([health().status, logged(/^(warn|error)/)]).toEqual(['up', []]);
  },
);
