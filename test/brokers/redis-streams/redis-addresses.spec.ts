import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { Cluster, Redis, type RedisOptions } from 'ioredis';
import { BullmqTransport } from 'nestjs-transactional-outbox/bullmq';
import { RedisStreamsTransport, type RedisStreamsTransportOptions } from 'nestjs-transactional-outbox/redis-streams';
import { RedisStreamsServer } from 'nestjs-transactional-outbox/redis-streams/server';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { resolveBullmqOptions } from '../../../libs/outbox/src/brokers/bullmq/bullmq-transport.js';
import { publishOne } from '../../core/transport/transport-events.js';
import type { BrokerServer } from '../../support/broker-server.js';
import { captureLog } from '../../support/capture-log.js';
import { mayLackRedisServer, startRedisServer } from '../../support/redis-server.js';
import { closedAfterTest, consume, publishAll } from '../shared/server-harness.js';

type Connection = RedisStreamsTransportOptions['redis'];

const PUNCTUATED = 'hunter/,@:#%';

describe.skipIf(mayLackRedisServer)('the addresses of the Redis transports and RedisStreamsServer', () => {
  const path = join(tmpdir(), `${randomUUID()}.sock`);
  const host = '127.0.0.1';
  const password = 'hunter';
  let port: number;
  let broker: BrokerServer;
  let admin: Redis;
  let name: string;
  let errorLog: string[];

  beforeAll(async () => {
    broker = await startRedisServer('redis', ['--requirepass', password, '--unixsocket', path, '--appendonly', 'no']);
    port = Number(new URL(broker.url).port);
    admin = new Redis(broker.url, { password });
    await admin.acl('SETUSER', 'orders', 'on', '>hunter', `>${PUNCTUATED}`, '~*', '+@all');
    await admin.acl('SETUSER', 'limited', 'on', '>hunter', '~*', '+@all', '-select');
  });
  afterAll(async () => {
    admin.disconnect();
    await broker.stop();
    rmSync(path, { force: true });
  });
  beforeEach(() => {
    name = randomUUID();
    errorLog = captureLog('error');
  });

  const address = (text: string): string => text.replace('HOST', `${host}:${port}`);
  const errors = (): string[] => errorLog.filter((line) => /redis|database 0/i.test(line));
  const transports = (redis: Connection) =>
    [new RedisStreamsTransport({ redis, stream: () => name }), new BullmqTransport({ redis, queue: name })].map(
      closedAfterTest,
    );
  const start = (redis: Connection) =>
    consume(new RedisStreamsServer({ activeConsumer: false, redis, streams: [name], group: 'shipping' }));
  const expectToUse = async (redis: Connection, database: number) => {
    const senders = transports(redis);
    for (const transport of senders) await publishAll(transport, [1]);
    const payloads = await start(redis);
    await expect.poll(() => payloads).toEqual([1]);
    await admin.select(database);
    expect(await admin.exists(name, `bull:${name}:wait`)).toBe(2);
    return senders;
  };
  const expectRefusal = async (redis: Connection, cause: string): Promise<void> => {
    for (const result of await Promise.allSettled([...transports(redis).map((one) => one.connect()), start(redis)])) {
      expect(inspect(result, { depth: null, showHidden: true })).not.toContain('hunter');
      expect(result).toMatchObject({ reason: { message: expect.stringContaining(cause) } });
    }
    expect(errors()).toEqual([]);
  };

  it.each([
    ['redis://:hunter@HOST', 0],
    ['redis://default:hunter@HOST/', 0],
    ['redis://limited:hunter@HOST/0', 0],
    ['redis://orders:hunter@HOST/2\n', 2],
    [`redis://orders:${encodeURIComponent(PUNCTUATED)}@HOST/2`, 2],
    ['redis://HOST?password=hunter&db=2', 2],
  ])('%j uses database %d', async (text, database) => {
    await expectToUse(address(text), database);
    expect(errors()).toEqual([]);
  });

  it.each<[string, () => RedisOptions]>([
    ['a host and a user', () => ({ host, port, username: 'orders' })],
    ['a socket', () => ({ path })],
    ["replyMapping: 'resp3'", () => ({ host, port, replyMapping: 'resp3' })],
  ])('options with %s work', async (_, options) => {
    await expectToUse({ ...options(), password, db: 2 }, 2);
  });

  it.each([
    ['redis://HOST/2', 'NOAUTH'],
    ['redis://orders:hunter2@HOST/2', 'WRONGPASS'],
    ['redis://hunter@HOST', 'WRONGPASS'],
    [`redis://orders:${PUNCTUATED}@HOST`, '"redis" is not a valid URL'],
    ['redis://orders:hunter%@HOST', '"redis" is not a valid URL'],
    ['redis://orders:hunter@HOST,127.0.0.1:port', '"redis" is not a valid URL'],
  ])('%j is refused with "%s", and without the password', (text, cause) => expectRefusal(address(text), cause));

  it('the error of a cluster does not have the password', () => {
    const options = { lazyConnect: true, redisOptions: { password: 'hunter2' } };
    return expectRefusal(() => new Cluster([{ host, port }], options), 'slots cache');
  });

  it.each(['HOST', 'valkey://:hunter@HOST', 'unix:///redis.sock'])('%j is refused with the valid forms', (text) => {
    expect(() => transports(address(text))).toThrow('must be a URL (redis:// or rediss://)');
  });

  it.each<[string, () => Connection]>([
    ['no permission', () => address('redis://limited:hunter@HOST/2')],
    ['no such database', () => address('redis://orders:hunter@HOST/99')],
    [
      'a client without a ready check',
      () => () => new Redis(address('redis://limited:hunter@HOST/2'), { enableReadyCheck: false }),
    ],
  ])('if SELECT fails, none of them uses database 0: %s', async (_, redis) => {
    await expectRefusal(redis(), 'Remove the database number');
    for (const transport of transports(redis()))
      expect(await publishOne(transport)).toMatchObject({ kind: 'unreachable' });
  });

  it('a user without SELECT can name database 0', () => expectToUse(address('redis://limited:hunter@HOST/0'), 0));

  it('BullmqTransport combines "url" with the other options', async () => {
    const options = { redis: { url: address('redis://HOST/2'), password }, queue: name };
    expect(resolveBullmqOptions(options).createClient().options).toMatchObject({ port, db: 2 });
    await publishAll(closedAfterTest(new BullmqTransport(options)), [1]);
  });

  it('a "url" that repeats the other options is accepted', async () => {
    const redis = { url: address('redis://HOST/2'), host, port, password, db: 2 };
    await expectToUse(redis, 2);
  });

  it.each<[string, () => object]>([
    ['another database', () => ({ host, port })],
    ['another port', () => ({ port: port + 1, db: 2 })],
    ['a socket', () => ({ host, port, db: 2, path: '/run/redis.sock' })],
    ['Sentinel', () => ({ host, port, db: 2, sentinels: [{ host, port }], name: 'primary' })],
  ])('a "url" beside %s is refused, without its password', (_, other) => {
    const redis = { url: address('redis://orders:hunter@HOST/2'), password, ...other() };
    for (const create of [
      () => new BullmqTransport({ redis, queue: name }),
      () => new RedisStreamsTransport({ redis }),
      () => new RedisStreamsServer({ activeConsumer: false, redis, streams: [name], group: name }),
    ]) {
      expect(create).toThrow(/^(?!.*hunter).*Give one address/);
    }
  });

  it('Redis Streams refuses a "url" alone, which ioredis would replace with localhost', () => {
    const redis = { url: address('redis://HOST/2'), password };
    expect(() => new RedisStreamsTransport({ redis })).toThrow('pass the URL itself as "redis"');
  });
});
