import { afterAll, beforeAll, describe, it } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { type RabbitmqServer, rabbitmq4, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { expectOrderedHandover, openSingleActiveQueue, RABBITMQ_CONSUMERS } from './deployment.js';

describe('after SIGTERM, the standby continues a backlog in order', { timeout: 180_000 }, () => {
  it.skipIf(rabbitmq.mayLack).each(RABBITMQ_CONSUMERS)('on a classic queue with $name', async ({ kind, options }) => {
    await expectOrderedHandover({ kind, ...(await openSingleActiveQueue(rabbitmq.url, 'classic', options)) });
  });

  describe.skipIf(rabbitmq4.mayLack).each(['classic', 'quorum'] as const)('on a %s queue of RabbitMQ 4', (type) => {
    let server: RabbitmqServer;
    beforeAll(async () => {
      server = await startRabbitmqServer('4');
    }, 180_000);
    afterAll(() => server.stop());

    it.each(RABBITMQ_CONSUMERS)('with $name', async ({ kind, options }) => {
      await expectOrderedHandover({ kind, ...(await openSingleActiveQueue(server.url, type, options)) });
    });
  });
});
