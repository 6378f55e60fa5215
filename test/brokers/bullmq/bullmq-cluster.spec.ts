import { Cluster } from 'ioredis';
import { BullmqTransport, type BullmqTransportOptions } from 'nestjs-transactional-outbox/bullmq';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { PublishOutcome } from '../../../libs/outbox/src/core/transport/publish-outcome.js';
import { publishOne } from '../../core/transport/transport-events.js';
import type { BrokerServer } from '../../support/broker-server.js';
import { startRedisCluster } from '../../support/redis-cluster.js';
import { mayLackRedisServer } from '../../support/redis-server.js';

describe.skipIf(mayLackRedisServer)('BullmqTransport on Redis Cluster', () => {
  let cluster: BrokerServer;
  beforeAll(async () => {
    cluster = await startRedisCluster();
  });
  afterAll(() => cluster.stop());

  function publish(options: Partial<BullmqTransportOptions>): Promise<PublishOutcome> {
    const transport = new BullmqTransport({ redis: () => new Cluster([cluster.url]), queue: 'emails', ...options });
    return publishOne(transport).finally(() => transport.close());
  }

  it.each<[string, () => Partial<BullmqTransportOptions>]>([
    ['a cluster client', () => ({})],
    ['automatic pipelining', () => ({ redis: () => new Cluster([cluster.url], { enableAutoPipelining: true }) })],
    ['a client for a single server', () => ({ redis: cluster.url })],
    ['empty braces', () => ({ prefix: '{}bull' })],
  ])('a queue without a hash tag spends no attempt, and the error names the fix: %s', async (_, options) => {
    expect(await publish(options())).toMatchObject({
      kind: 'unreachable',
      error: expect.stringMatching(/hash tag.*prefix: '\{emails\}'/),
    });
  });

  it.each([{ prefix: '{emails}' }, { queue: '{emails}' }])('delivers with %j', async (options) => {
    expect(await publish(options)).toEqual({ kind: 'delivered' });
  });

  it('a job whose parent is in another hash slot fails only its own event', async () => {
    const jobOptions = { parent: { id: '1', queue: '{orders}:orders' } };

    expect(await publish({ prefix: '{emails}', jobOptions })).toMatchObject({ kind: 'retry' });
  });
});
