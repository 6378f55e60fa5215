import { jetstreamManager } from '@nats-io/jetstream';
import { connect as connectNats } from '@nats-io/transport-node';
import { Redis } from 'ioredis';
import { describe, expect, it } from 'vitest';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { mayLackKafka } from '../../support/kafka-cluster.js';
import { leftBehind, start } from './demo-command.js';

/** Starts faster, and so do the applications that it starts. It needs `--delivery-only`. */
const bundledDemo = new URL('../../processes/bundled/apps/demo/dist/main.js', import.meta.url);

/** Second copies are dropped by these two; the others bring them, and the inbox drops them. */
const OVER: readonly { transport: string; received: number; isSkipped: boolean }[] = [
  { transport: 'redis', received: 8, isSkipped: redis.mayLack },
  { transport: 'rabbitmq', received: 8, isSkipped: rabbitmq.mayLack },
  { transport: 'kafka', received: 8, isSkipped: mayLackKafka },
  { transport: 'nats', received: 5, isSkipped: nats.mayLack },
  { transport: 'sqs', received: 5, isSkipped: false },
  { transport: 'in-process', received: 8, isSkipped: false },
];

describe('the demo', () => {
  for (const { transport, received, isSkipped } of OVER) {
    it.skipIf(isSkipped)(
      `shows the crash scenario over ${transport}: ${received} received, 5 distinct and 5 shipped`,
      async () => {
        const child = start(bundledDemo, ['--once', '--json', '--delivery-only', '--transport', transport]);
        expect(await child.exited, child.lines.join('\n')).toBe(0);
        expect(child.lines.join('\n')).toMatch(
          /process \d+ ended by SIGKILL\n.*received by shipping: 3; marked as delivered: 0;/,
        );
        expect(JSON.parse(child.lines.at(-1) ?? '')).toEqual({
          transport,
          orders: 5,
          received,
          distinct: 5,
          shipments: 5,
          doubleShipments: 0,
          lost: 0,
          outOfOrder: 0,
          inventory: { received: 5, distinct: 5, reservations: 5 },
          confirmations: 5,
        });
        expect([...(await leftBehind()), ...(await leftInBroker(transport))]).toEqual([]);
      },
      400_000,
    );
  }

  it('runs with the WAL relay and in-process delivery, and switches the relay under load without losing or reordering events', async () => {
    const child = start(bundledDemo, [
      '--once',
      '--json',
      '--delivery-only',
      '--relay',
      'wal',
      '--transport',
      'in-process',
    ]);
    expect(await child.exited, child.lines.join('\n')).toBe(0);
    const { relay, ...delivery } = JSON.parse(child.lines.at(-1) ?? '');
    expect(delivery).toMatchObject({ received: 8, distinct: 5, shipments: 5, lost: 0, outOfOrder: 0 });
    const { orders, atTheEnd } = relay;
    // Before: 5 placed to three consumers, 3 paid and 1 cancelled. Each order since was placed and paid: four deliveries.
    const committed = 5 * 3 + 3 + 1 * 2 + 4 * orders;
    expect(atTheEnd).toEqual({ committed, delivered: committed, pending: 0, dead: 0 });
    expect(relay).toMatchObject({
      switches: [
        { from: 'wal', to: 'poll' },
        { from: 'poll', to: 'wal' },
        { from: 'wal', to: 'poll' },
      ],
      lost: 0,
      outOfOrder: 0,
      doubleShipments: 0,
    });
    for (const tally of relay.switches) expect(tally.delivered + tally.pending + tally.dead).toBe(tally.committed);
    expect(orders).toBeGreaterThan(0);
    expect(await leftBehind()).toEqual([]);
  }, 400_000);
});

/** What a demo has made and not removed, where the broker can be asked for it. */
async function leftInBroker(transport: string): Promise<string[]> {
  if (transport === 'redis') {
    const client = new Redis(redis.url);
    const keys = await client.keys('outbox-demo-*');
    client.disconnect();
    return keys;
  }
  if (transport === 'nats') {
    const connection = await connectNats({ servers: nats.url });
    const names = await (await jetstreamManager(connection)).streams.names().next();
    await connection.close();
    return names.filter((name) => name.startsWith('outbox-demo-'));
  }
  return [];
}
