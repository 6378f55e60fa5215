import { mayLackRabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../../support/rabbitmq-server.js';
import { describeOver } from './scene.js';

export function describeOverRabbitmq(version: '4' | 'system'): void {
  describeOver(`RabbitMQ (${version})`, {
    fault: 'SIGKILL of the broker',
    isSkipped: version === '4' ? rabbitmq4.mayLack : mayLackRabbitmqServer,
    keepsOrder: false,
    testsHolds: version === '4',
    async open() {
      const server = await startRabbitmqServer(version);
      return { env: { PAGE: 'rabbitmq', RABBITMQ_URL: server.url }, interrupt: server.restart, close: server.stop };
    },
  });
}
