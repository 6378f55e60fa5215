import { startRedisCluster } from '../../../support/redis-cluster.js';
import { mayLackRedis, mayLackRedisServer, REDIS_FLAVOURS, startRedisServer } from '../../../support/redis-server.js';
import { describeOver } from './scene.js';

for (const flavour of REDIS_FLAVOURS) {
  describeOver(`Redis Streams (${flavour})`, {
    fault: 'SIGKILL of the broker',
    isSkipped: mayLackRedis(flavour),
    keepsOrder: false,
    relay: flavour === 'redis' ? 'wal' : 'poll',
    async open() {
      const server = await startRedisServer(flavour);
      return { env: { PAGE: 'redis-streams', REDIS_URL: server.url }, interrupt: server.restart, close: server.stop };
    },
  });
}

describeOver('Redis Cluster', {
  fault: 'SIGKILL of each node',
  isSkipped: mayLackRedisServer,
  keepsOrder: false,
  async open() {
    const cluster = await startRedisCluster();
    return { env: { PAGE: 'redis-cluster', REDIS_URL: cluster.url }, interrupt: cluster.restart, close: cluster.stop };
  },
});
