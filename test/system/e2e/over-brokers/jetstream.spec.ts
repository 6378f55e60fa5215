import { jetstreamManager } from '@nats-io/jetstream';
import { connect, nanos } from '@nats-io/transport-node';
import { mayLackNatsServer, startNatsServer } from '../../../support/nats-server.js';
import { IS_LONG_RUN } from '../../../support/shipping-effects.js';
import { describeOver, REDELIVERY_LIMIT } from './scene.js';

const PLACE = 'orders';

describeOver('JetStream', {
  fault: 'SIGKILL of the broker',
  isSkipped: mayLackNatsServer,
  keepsOrder: false,
  testsHolds: IS_LONG_RUN,
  async open() {
    const server = await startNatsServer();
    const connection = await connect({ servers: server.url });
    const manager = await jetstreamManager(connection);
    await manager.streams.add({ name: PLACE, subjects: ['outbox.event.>'], storage: 'file', discard: 'new' });
    await manager.consumers.add(PLACE, {
      durable_name: 'shipping',
      ack_policy: 'explicit',
      ack_wait: nanos(15_000),
      max_deliver: REDELIVERY_LIMIT,
    });
    await connection.close();
    return {
      env: { PAGE: 'nats', NATS_URL: server.url },
      interrupt: () => server.restart(),
      close: () => server.stop(),
    };
  },
});
