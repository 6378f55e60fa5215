import { Logger } from '@nestjs/common';
import type { Cluster, Redis } from 'ioredis';
import type { ResolvedRedisStreamsOptions } from './redis-streams-transport-options.js';

/** Logs the options under which Redis can drop an entry that it has acknowledged. Never rejects. */
export async function warnAboutLoss(client: Redis | Cluster, options: ResolvedRedisStreamsOptions): Promise<void> {
  const logger = new Logger('RedisStreamsTransport');
  if (options.maxLength > 0) {
    logger.warn(
      `"maxLength" trims unread entries: a consumer that is ${options.maxLength} entries behind loses events.`,
    );
  }
  if (options.minReplicas > 0) return;
  const replication = await client.info('replication').catch(() => ''); // The user may lack the permission for INFO.
  if (/^connected_slaves:[1-9]/m.test(replication)) {
    logger.warn('Redis has replicas, and a failover can lose acknowledged events. Set "minReplicas" to their number.');
  }
}
