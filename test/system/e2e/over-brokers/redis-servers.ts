import { mayLackRedis, type RedisFlavour, startRedisServer } from '../../../support/redis-server.js';
import { describeOver } from './scene.js';

export function describeOverRedis(flavour: RedisFlavour): void {
  describeOver(`Redis Streams (${flavour})`, {
    fault: 'SIGKILL of the broker',
    isSkipped: mayLackRedis(flavour),
    keepsOrder: false,
    testsHolds: flavour === 'redis',
    relay: flavour === 'redis' ? 'wal' : 'poll',
    async open() {
      const server = await startRedisServer(flavour);
      return { env: { PAGE: 'redis-streams', REDIS_URL: server.url }, interrupt: server.restart, close: server.stop };
    },
  });
}
