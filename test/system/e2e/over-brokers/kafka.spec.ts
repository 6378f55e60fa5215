import { startKafka } from 'local-servers';
import { installedServer } from '../../../support/installed-server.js';
import { describeOver } from './scene.js';

describeOver('Kafka', {
  fault: 'SIGKILL of the only broker',
  isSkipped: installedServer('kafka').mayLack,
  keepsOrder: true,
  testsHolds: true,
  async open() {
    const cluster = await startKafka();
    await cluster.createTopics(['outbox.event.order', 'order.step', 'order.changed']);
    return {
      env: { PAGE: 'kafka', KAFKA_BROKERS: cluster.brokers.join() },
      async interrupt() {
        for (const node of cluster.nodes) await node.kill().then(() => node.start());
      },
      close: () => cluster.close(),
    };
  },
});
