import { Cluster, Redis } from 'ioredis';
import { BullmqTransport } from 'nestjs-transactional-outbox/bullmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import type { BrokerServer } from '../../support/broker-server.js';
import { startRedisCluster } from '../../support/redis-cluster.js';
import {
  mayLackRedis,
  REDIS_FLAVOURS,
  type RedisFlavour,
  startRedisSentinel,
  startRedisServer,
} from '../../support/redis-server.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';
import { closedAfterTest, consume, PATIENT, publishAll } from '../shared/server-harness.js';

const STREAM = 'outbox.event.order';
const GROUP = { streams: [STREAM], group: 'shipping', takeOverAfterMs: 1000 };
const UNCONFIRMED = { kind: 'unreachable', error: expect.stringContaining('"minReplicas: 0"') };

interface RedisNode extends BrokerServer {
  readonly client: Redis;
  readonly port: number;
}

function attach(server: BrokerServer): RedisNode {
  const client = new Redis(server.url);
  onTestFinished(async () => {
    client.disconnect();
    await server.stop();
  });
  return { ...server, client, port: Number(new URL(server.url).port) };
}

async function startPair(flavour: RedisFlavour): Promise<{ primary: RedisNode; replica: RedisNode }> {
  const primary = attach(await startRedisServer(flavour));
  const replica = attach(await startRedisServer(flavour, ['--replicaof', '127.0.0.1', `${primary.port}`]));
  await primary.client.set('replicated', 1);
  await expect.poll(() => primary.client.wait(1, 100), PATIENT).toBe(1);
  return { primary, replica };
}

function openBoth(redis: string, minReplicas: number): (RedisStreamsTransport | BullmqTransport)[] {
  return [
    closedAfterTest(new RedisStreamsTransport({ redis, minReplicas })),
    closedAfterTest(new BullmqTransport({ redis, queue: 'emails', minReplicas })),
  ];
}

for (const flavour of REDIS_FLAVOURS) {
  it.skipIf(mayLackRedis(flavour))(
    `publisher and consumer reconnect to the new ${flavour} primary after a failover`,
    async () => {
      const { primary, replica } = await startPair(flavour);
      let address = primary.url; // stands for a DNS name
      const redis = (): Redis => new Redis(address);
      const transport = closedAfterTest(new RedisStreamsTransport({ redis, minReplicas: 0 }));
      const calls = await consume(new RedisStreamsServer({ activeConsumer: false, redis, ...GROUP }));
      await publishAll(transport, [1]);

      await primary.client.call('FAILOVER');
      await expect.poll(() => primary.client.info('replication'), PATIENT).toMatch(/role:slave.*no-failover/s);
      address = replica.url;
      expect(await publishOne(transport)).toEqual({ kind: 'unreachable', error: expect.stringContaining('READONLY') });
      await publishAll(transport, [2]);
      await expect.poll(() => new Set(calls), PATIENT).toEqual(new Set([1, 2]));
    },
  );
}

describe.skipIf(mayLackRedis('redis'))('RedisStreamsTransport', { timeout: 60_000 }, () => {
  it('with minReplicas, loses nothing while the old primary still accepts writes after a Sentinel failover', async () => {
    const { primary, replica } = await startPair('redis');
    const sentinel = attach(await startRedisSentinel('outbox', primary));
    const redis = { name: 'outbox', sentinels: [{ host: '127.0.0.1', port: sentinel.port }] };
    const transport = closedAfterTest(new RedisStreamsTransport({ redis, minReplicas: 1 }));
    await publishAll(transport, [1]);

    await expect.poll(() => sentinel.client.call('SENTINEL', 'FAILOVER', 'outbox'), PATIENT).toBe('OK');
    await expect.poll(() => replica.client.info('replication'), PATIENT).toContain('role:master');
    const event = outgoingEvent();
    expect(await publishOne(transport, event)).toMatchObject({ kind: 'unreachable' });
    await primary.client.replicaof('127.0.0.1', replica.port); // as Sentinel would, ten seconds later
    await expect.poll(() => publishOne(transport, event), PATIENT).toEqual({ kind: 'delivered' });
    expect((await replica.client.xrange(STREAM, '-', '+')).flat(2)).toContain(event.envelope.id);
  });

  it('with a replica, events wait until minReplicas is stated', async () => {
    const { primary } = await startPair('redis');
    const open = (options: { minReplicas?: number }) => [
      closedAfterTest(new RedisStreamsTransport({ redis: primary.url, ...options })),
      closedAfterTest(new BullmqTransport({ redis: primary.url, queue: 'emails', ...options })),
    ];
    const waits = { kind: 'unreachable', error: expect.stringContaining('Set "minReplicas" to 1') };
    for (const transport of open({})) expect(await publishOne(transport)).toEqual(waits);
    expect(await primary.client.keys('*')).toEqual(['replicated']);
    for (const transport of open({ minReplicas: 0 })) await publishAll(transport, [1]);
  });

  it.each<[string, string[], RegExp]>([
    ['has no WAIT', ['--rename-command', 'WAIT', ''], /unknown command/],
    ['denies WAIT', ['--user', 'default', 'on', 'nopass', '~*', '+@all', '-wait'], /NOPERM/],
    ['has no replica', [], /0 responded/],
  ])('with minReplicas, nothing is written to a Redis that %s', async (_, args, cause) => {
    const { url, client } = attach(await startRedisServer('redis', args));
    for (const transport of openBoth(url, 1)) {
      await expect(transport.connect()).rejects.toThrow(cause);
      expect(await publishOne(transport)).toMatchObject(UNCONFIRMED);
    }
    expect(await client.keys('*')).toEqual([]);
    for (const transport of openBoth(url, 0)) await publishAll(transport, [1]);
  });

  it('with minReplicas, an event is written only once while the replica is gone', async () => {
    const { primary, replica } = await startPair('redis');
    const transports = openBoth(primary.url, 1);
    for (const transport of transports) await publishAll(transport, [1]);
    await replica.client.replicaof('NO', 'ONE');
    const probeAll = () => Promise.all(transports.map(async (transport) => (await publishOne(transport)).kind));
    expect(await probeAll()).toEqual(['unreachable', 'unreachable']);
    await primary.client.flushall();
    expect(await probeAll()).toEqual(['unreachable', 'unreachable']);
    expect(await primary.client.keys('*')).toEqual([]);
  });

  it('does not take a failed search for replicas as proof that there are none', async () => {
    const { primary } = await startPair('redis');
    const info = () => Promise.reject(new Error('Command timed out'));
    const redis = (): Redis => Object.assign(new Redis(primary.url, { enableReadyCheck: false }), { info });
    const transport = closedAfterTest(new RedisStreamsTransport({ redis }));
    expect(await publishOne(transport)).toEqual({ kind: 'unreachable', error: expect.stringContaining('timed out') });
  });

  it('sends for a user who may not look for replicas', async () => {
    const { primary } = await startPair('redis');
    await primary.client.call('ACL', 'SETUSER', 'orders', 'on', '>secret', '~*', '+@all', '-info');
    const redis = (): Redis =>
      new Redis(primary.url, { username: 'orders', password: 'secret', enableReadyCheck: false });
    await publishAll(closedAfterTest(new RedisStreamsTransport({ redis })), [1]);
  });

  it('with minReplicas in a cluster, writes only to a node that has those replicas', async () => {
    const seed = attach(await startRedisCluster());
    // A replication client is a replica as far as WAIT is concerned. Only the seed node gets one.
    attach(await startRedisServer('redis', ['--replicaof', '127.0.0.1', `${seed.port}`]));
    const transport = closedAfterTest(
      new RedisStreamsTransport({ redis: () => new Cluster([seed.url]), minReplicas: 1 }),
    );
    const [onSeed, elsewhere] = [{ aggregateType: '{b}' }, { aggregateType: '{a}' }]; // slots 3300 and 15495
    await expect.poll(() => publishOne(transport, outgoingEvent(onSeed)), PATIENT).toEqual({ kind: 'delivered' });
    await publishAll(transport, [1, 2, 3, 4, 5, 6, 7, 8], onSeed);
    const toQueue = (queue: string) =>
      publishOne(closedAfterTest(new BullmqTransport({ redis: () => new Cluster([seed.url]), queue, minReplicas: 1 })));
    expect(await toQueue('{b}')).toEqual({ kind: 'delivered' });

    const outcomes = await Promise.all([publishOne(transport, outgoingEvent(elsewhere)), toQueue('{a}')]);
    const cluster = new Cluster([seed.url]);
    onTestFinished(() => cluster.disconnect());
    expect(await cluster.exists('outbox.event.{a}', 'bull:{a}:id')).toBe(0);
    expect(outcomes).toMatchObject([UNCONFIRMED, UNCONFIRMED]);
  });

  it('does not let a supplied client reconnect and resend on its own', async () => {
    const { url } = attach(await startRedisServer());
    const proxy = closedAfterTest(await startTcpProxy(url));
    const client = new Redis(proxy.through(url));
    onTestFinished(() => client.disconnect());
    await publishAll(closedAfterTest(new RedisStreamsTransport({ redis: () => client })), [1]);
    proxy.refuse(/^/);
    proxy.refuse(undefined);
    await expect.poll(() => client.status, PATIENT).toBe('end');
  });

  it('does not let a node of a supplied cluster reconnect, but those of its duplicate', async () => {
    const seed = attach(await startRedisCluster());
    // ioredis would give up after a stall of one second, and the transport does not let the cluster try again.
    const cluster = new Cluster([seed.url], { clusterNodeRetryStrategy: () => 1, slotsRefreshTimeout: 60_000 });
    await publishAll(closedAfterTest(new RedisStreamsTransport({ redis: () => cluster })), [1]);
    const duplicate = cluster.duplicate();
    onTestFinished(() => duplicate.disconnect());
    await duplicate.ping();

    const eventAfterLoss = async (client: Cluster): Promise<string> => {
      const nodeOfSeed = () => client.nodes().find(({ options }) => options.port === seed.port);
      await client.get('{b}'); // slot 3300, which the seed serves
      const node = nodeOfSeed() ?? expect.unreachable();
      const next = new Promise<string>((resolve) => {
        for (const name of ['end', 'reconnecting']) node.once(name, () => resolve(name));
      });
      await seed.client.client('KILL', 'ID', await node.client('ID'));
      return next;
    };
    expect(await eventAfterLoss(cluster)).toBe('end');
    // The cluster has created this node after the transport connected.
    expect(await eventAfterLoss(cluster)).toBe('end');
    expect(await eventAfterLoss(duplicate)).toBe('reconnecting');
  });
});
