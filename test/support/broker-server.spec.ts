import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect as connectNats } from '@nats-io/transport-node';
import { Redis } from 'ioredis';
import { afterEach, expect, it } from 'vitest';
import type { BrokerServer } from './broker-server.js';
import { mayLackNatsServer, startNatsServer } from './nats-server.js';
import { mayLackRedisServer, startRedisServer } from './redis-server.js';

let server: BrokerServer | undefined;

afterEach(() => server?.stop());

it.skipIf(mayLackRedisServer)('Redis keeps acknowledged writes after it is killed and restarted', async () => {
  server = await startRedisServer();
  const { url, restart } = server;
  const append = (client: Redis) => client.xadd('stream', '*', 'a', '1');
  await using(new Redis(url), append);
  await restart();
  expect(await using(new Redis(url), (client) => client.xlen('stream'))).toBe(1);
});

it.skipIf(mayLackNatsServer)('NATS keeps acknowledged stream messages after it is killed and restarted', async () => {
  server = await startNatsServer();
  const { url, restart } = server;
  const before = await connectNats({ servers: url, reconnect: false });
  await (await jetstreamManager(before)).streams.add({ name: 'stream', subjects: ['a'], storage: 'file' });
  await jetstream(before).publish('a', 'one');
  await restart();
  const after = await connectNats({ servers: url });
  const { state } = await (await jetstreamManager(after)).streams.info('stream');
  await after.close();
  expect(state.messages).toBe(1);
});

async function using<T>(client: Redis, work: (client: Redis) => Promise<T>): Promise<T> {
  try {
    return await work(client);
  } finally {
    client.disconnect();
  }
}
