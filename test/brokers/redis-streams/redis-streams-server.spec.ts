import { randomUUID } from 'node:crypto';
import { Cluster, Redis } from 'ioredis';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer, type RedisStreamsServerOptions } from 'nestjs-transactional-outbox/redis-streams/server';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { publishOne } from '../../core/transport/transport-events.js';
import type { BrokerServer } from '../../support/broker-server.js';
import { captureLog } from '../../support/capture-log.js';
import { startRedisCluster } from '../../support/redis-cluster.js';
import { mayLackRedis, REDIS_FLAVOURS, startRedisServer } from '../../support/redis-server.js';
import { describeConsumingContract, REDELIVERY_TIMEOUT_MS } from '../shared/consuming-contract.js';
import { closedAfterTest, consume, PATIENT, publishAll } from '../shared/server-harness.js';

const group = 'shipping';

for (const flavour of REDIS_FLAVOURS) {
  describe.skipIf(mayLackRedis(flavour))(`RedisStreamsServer on ${flavour}`, () => {
    let broker: BrokerServer;
    let client: Redis;
    let stream: string;
    let transport: RedisStreamsTransport;
    beforeAll(async () => {
      broker = await startRedisServer(flavour);
      client = new Redis(broker.url);
    });
    afterAll(async () => {
      client.disconnect();
      await broker.stop();
    });
    beforeEach(() => {
      stream = randomUUID();
      transport = closedAfterTest(new RedisStreamsTransport({ redis: broker.url, stream: () => stream }));
    });

    const create = (options: Partial<RedisStreamsServerOptions> = {}): RedisStreamsServer =>
      new RedisStreamsServer({ activeConsumer: false, redis: broker.url, streams: [stream], group, ...options });
    const unacknowledged = async (): Promise<number> => {
      const [info = []] = (await client.xinfo('GROUPS', stream)) as unknown[][];
      const field = (name: string): unknown => info[info.indexOf(name) + 1];
      return Number(field('pending')) + (await client.xrange(stream, `(${field('last-delivered-id')}`, '+')).length;
    };
    /** Leaves entries pending for a consumer that died an hour ago, and returns their ids. */
    const abandon = async (payloads: readonly number[]): Promise<string[]> => {
      await publishAll(transport, payloads);
      await client.xgroup('CREATE', stream, group, '0');
      await client.xreadgroup('GROUP', group, 'dead', 'STREAMS', stream, '>');
      const ids = (await client.xrange(stream, '-', '+')).map(([id]) => id);
      await client.call('XCLAIM', stream, group, 'dead', 0, ...ids, 'IDLE', 3_600_000);
      return ids;
    };

    describeConsumingContract(async () => ({
      url: broker.url,
      transport,
      server: (redis, options) => create({ redis, takeOverAfterMs: REDELIVERY_TIMEOUT_MS, ...options }),
      publishRaw: (body, type) => client.xadd(stream, '*', 'data', body, ...(type ? ['ce_type', type] : [])),
      unacknowledged,
    }));

    it('starts on a full Redis if its group exists, and trimming still works', async () => {
      const [id = ''] = await abandon([1]);
      await publishAll(transport, [2]);
      await client.config('SET', 'maxmemory', 1);
      onTestFinished(async () => void (await client.config('SET', 'maxmemory', 0)));
      await expect(consume(create({ group: 'missing' }))).rejects.toThrow('OOM');
      const payloads = await consume(create());
      await expect.poll(unacknowledged).toBe(0);
      expect(payloads.toSorted()).toEqual([1, 2]);
      expect(
        await client.xtrim(
          stream,
          'MINID',
          id.replace(/\d+$/, (last) => `${Number(last) + 1}`),
        ),
      ).toBe(1);
    });

    it('takes over 200 pending entries of a dead consumer in one scan, and skips the entries of a live consumer', async () => {
      const payloads = Array.from({ length: 220 }, (_, index) => index);
      const ids = await abandon(payloads);
      await client.xclaim(stream, group, 'alive', 0, ...ids.slice(0, 20));
      const calls = await consume(create());
      await expect.poll(() => calls, PATIENT).toEqual(payloads.slice(20));
    });

    it('reports a pending entry that was trimmed, and takes over the others', async () => {
      const log = captureLog('log', 'warn', 'error');
      const [trimmed] = await abandon([1, 2, 3]);
      await client.xtrim(stream, 'MAXLEN', 2);
      const calls = await consume(create({ takeOverAfterMs: REDELIVERY_TIMEOUT_MS }));
      await expect.poll(unacknowledged, PATIENT).toBe(0);
      expect(calls).toEqual([2, 3]);
      expect(log.join('\n')).toMatch(new RegExp(`trimmed or deleted.*"${trimmed}"`));
    });

    it('consumes with the same keyPrefix as the transport', async () => {
      const redis = { host: '127.0.0.1', port: Number(new URL(broker.url).port), keyPrefix: 'app:' };
      const name = stream;
      stream = `app:${name}`;
      await abandon([1]);
      const calls = await consume(create({ redis, streams: [name, `${name}-new`] }), undefined, name);
      await publishAll(closedAfterTest(new RedisStreamsTransport({ redis, stream: () => name })), [2]);
      await expect.poll(unacknowledged, PATIENT).toBe(0);
      expect(calls.sort()).toEqual([1, 2]);
    });

    it('recreates a lost group without skipping entries', async () => {
      const log = captureLog('log', 'warn', 'error');
      const calls = await consume(create({ startAt: '$' }));
      await client.multi().del(stream).xadd(stream, '*', 'ce_type', 'order.placed', 'data', '1').exec();
      await expect.poll(() => calls, PATIENT).toEqual([1]);
      expect(log.join('\n')).toContain('has been recreated');
    });
  });
}

it.skipIf(mayLackRedis('redis'))(
  'RedisStreamsServer consumes streams of different Redis Cluster slots, before and after every node is killed',
  { timeout: 90_000 },
  async () => {
    const cluster = await startRedisCluster();
    onTestFinished(() => cluster.stop());
    const redis = (): Cluster => new Cluster([cluster.url]);
    const transport = closedAfterTest(new RedisStreamsTransport({ redis }));
    const types = ['parcel', 'invoice', 'refund', 'customer'];
    const streams = types.map((type) => `outbox.event.${type}`);
    const server = new RedisStreamsServer({
      activeConsumer: false,
      redis,
      streams,
      group,
      takeOverAfterMs: REDELIVERY_TIMEOUT_MS,
    });
    const calls = await consume(server);
    for (const aggregateType of types) await publishAll(transport, [aggregateType], { aggregateType });
    await expect.poll(() => new Set(calls), PATIENT).toEqual(new Set(types));

    await cluster.restart();
    await expect.poll(() => publishOne(transport), PATIENT).toEqual({ kind: 'delivered' });
    for (const aggregateType of types) await publishAll(transport, [`${aggregateType} 2`], { aggregateType });
    await expect.poll(() => [new Set(calls).size, server.health().state], PATIENT).toEqual([8, 'up']);
  },
);
