import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type BrokerServer, findBroker, startBrokerServer } from './broker-server.js';
import { installedServer } from './installed-server.js';

const system = findBroker('Redis', 'redis-server');
const redis6 = installedServer('redis-6');
const valkey = installedServer('valkey');

/** `redis` is the one on the path. */
const FLAVOURS = {
  redis: { mayLack: system.mayLack, program: () => system.program },
  'redis-6': { mayLack: redis6.mayLack, program: () => join(redis6.folder(), 'bin/redis-server') },
  valkey: { mayLack: valkey.mayLack, program: () => join(valkey.folder(), 'bin/valkey-server') },
};

export type RedisFlavour = keyof typeof FLAVOURS;

export const REDIS_FLAVOURS: readonly RedisFlavour[] = ['redis', 'redis-6', 'valkey'];

export const mayLackRedisServer = system.mayLack;

export function mayLackRedis(flavour: RedisFlavour): boolean {
  return FLAVOURS[flavour].mayLack;
}

/** Runs with `appendfsync always`, as the documentation recommends, so acknowledged entries survive a crash. */
export function startRedisServer(flavour: RedisFlavour = 'redis', args: readonly string[] = []): Promise<BrokerServer> {
  return startBrokerServer('redis', FLAVOURS[flavour].program(), (port, directory) => ({
    args: [
      ...['--bind', '127.0.0.1', '--port', `${port}`, '--dir', directory, '--save', ''],
      ...['--appendonly', 'yes', '--appendfsync', 'always', '--repl-diskless-sync-delay', '0', ...args],
    ],
  }));
}

/** A single Sentinel that monitors `primary` under `name`. */
export function startRedisSentinel(name: string, primary: BrokerServer): Promise<BrokerServer> {
  return startBrokerServer('redis', system.program, (port, directory) => {
    const file = join(directory, 'sentinel.conf');
    writeFileSync(file, `sentinel monitor ${name} 127.0.0.1 ${new URL(primary.url).port} 1\n`);
    return { args: [file, '--sentinel', '--bind', '127.0.0.1', '--port', `${port}`, '--dir', directory] };
  });
}
