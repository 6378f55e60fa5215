import { mayLackRabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../../support/rabbitmq-server.js';
import { describeOver } from './scene.js';

for (const [version, isSkipped] of [
  ['4', rabbitmq4.mayLack],
  ['system', mayLackRabbitmqServer],
] as const) {
  describeOver(`RabbitMQ (${version})`, {
    fault: 'SIGKILL of the broker',
    isSkipped,
    keepsOrder: false,
    async open() {
      const server = await startRabbitmqServer(version);
      return { env: { PAGE: 'rabbitmq', RABBITMQ_URL: server.url }, interrupt: server.restart, close: server.stop };
    },
  });
}
