import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { expect, it, onTestFinished } from 'vitest';
import { outgoingEvent } from '../../core/transport/transport-events.js';
import { mayLackNatsServer, startNatsServer } from '../../support/nats-server.js';
import { closedAfterTest } from '../shared/server-harness.js';

it.skipIf(mayLackNatsServer).each(['publish', 'subscribe'])(
  'NatsTransport spends no attempt while its user has no permission to %s',
  async (operation) => {
    const users = [{ user: 'orders', password: 'test', permissions: { [operation]: { deny: '>' } } }];
    const server = await startNatsServer({ authorization: { users } });
    onTestFinished(() => server.stop());
    const transport = closedAfterTest(
      new NatsTransport({ nats: { servers: server.url, user: 'orders', pass: 'test' } }),
    );
    const denied = { kind: 'unreachable', error: expect.stringContaining('Permissions Violation') };
    for (const _ of [1, 2]) {
      const outcomes = await transport.publish([outgoingEvent(), outgoingEvent()], AbortSignal.timeout(10_000));
      expect(outcomes).toEqual([denied, denied]);
    }
  },
);
