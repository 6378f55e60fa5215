import assert from 'node:assert/strict';
import { findFreePort } from 'embedded-postgres-server';
import { Redis } from 'ioredis';
import type { BrokerServer } from './broker-server.js';
import { eventually } from './eventually.js';
import { startRedisServer } from './redis-server.js';

const SLOT_RANGES = [
  [0, 5460],
  [5461, 10_922],
  [10_923, 16_383],
] as const;

/** Three primaries of Redis 7 or later. `url` is a seed node; `restart()` kills and restarts each node in turn. */
export async function startRedisCluster(): Promise<BrokerServer> {
  const nodes: BrokerServer[] = [];
  for (const slots of SLOT_RANGES) {
    const busPort = await findFreePort();
    const node = await startRedisServer('redis', ['--cluster-enabled', 'yes', '--cluster-port', `${busPort}`]);
    await clusterCommand(node, 'ADDSLOTSRANGE', ...slots);
    for (const peer of nodes) await clusterCommand(peer, 'MEET', '127.0.0.1', new URL(node.url).port, busPort);
    nodes.push(node);
  }
  await untilFormed(nodes);
  return {
    url: nodes[0]?.url ?? '',
    async restart() {
      for (const node of nodes) await node.restart();
      await untilFormed(nodes);
    },
    async stop() {
      await Promise.all(nodes.map((node) => node.stop()));
    },
  };
}

async function untilFormed(nodes: readonly BrokerServer[]): Promise<void> {
  for (const node of nodes) {
    const isFormed = async (): Promise<void> => assert.match(await clusterCommand(node, 'INFO'), /cluster_state:ok/);
    await eventually(isFormed, { timeoutMs: 30_000, intervalMs: 100 });
  }
}

async function clusterCommand({ url }: BrokerServer, ...args: (string | number)[]): Promise<string> {
  const client = new Redis(url);
  return String(await client.call('CLUSTER', ...args).finally(() => client.disconnect()));
}
