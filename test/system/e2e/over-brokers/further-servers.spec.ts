import { startRedisCluster } from '../../../support/redis-cluster.js';
import { mayLackRedisServer, REDIS_FLAVOURS } from '../../../support/redis-server.js';
import { describeOverRabbitmq } from './rabbitmq-servers.js';
import { describeOverRedis } from './redis-servers.js';
import { describeOver } from './scene.js';

describeOverRabbitmq('system');

for (const flavour of REDIS_FLAVOURS.filter((name) => name !== 'redis')) describeOverRedis(flavour);

describeOver('Redis Cluster', {
  fault: 'SIGKILL of each node',
  isSkipped: mayLackRedisServer,
  keepsOrder: false,
  async open() {
    const cluster = await startRedisCluster();
    return { env: { PAGE: 'redis-cluster', REDIS_URL: cluster.url }, interrupt: cluster.restart, close: cluster.stop };
  },
});
