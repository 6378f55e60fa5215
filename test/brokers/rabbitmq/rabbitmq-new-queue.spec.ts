import { afterAll, beforeAll, describe, it } from 'vitest';
import { mayLackRabbitmqServer, type RabbitmqServer, startRabbitmqServer } from '../../support/rabbitmq-server.js';
import { expectMoveToNewQueue, SENDERS } from './new-queue.js';

describe.skipIf(mayLackRabbitmqServer)("the page's steps for a new RabbitMQ queue", { timeout: 120_000 }, () => {
  let server: RabbitmqServer;
  beforeAll(async () => {
    server = await startRabbitmqServer();
  }, 120_000);
  afterAll(() => server.stop());

  it.each(SENDERS)('lose, repeat and reorder nothing under traffic, with the sender %s', (sender) =>
    expectMoveToNewQueue(server, sender),
  );
});
