import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { Redis } from 'ioredis';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itKeepsTheContract, throughSilenceableProxy } from '../../core/transport/contract.js';
import { binaryEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { itSendsTheResultOfEncode } from '../../formats/encoded-events.js';
import type { BrokerServer } from '../../support/broker-server.js';
import { mayLackRedis, REDIS_FLAVOURS, type RedisFlavour, startRedisServer } from '../../support/redis-server.js';

const NOWHERE = 'redis://127.0.0.1:1';
const open = new AbortController().signal;

it('the tests load the ioredis that their project names', () => {
  expect(Redis).toBe(createRequire(import.meta.url)(process.env.IOREDIS_PACKAGE ?? 'ioredis').Redis);
});

for (const flavour of REDIS_FLAVOURS) {
  describe.skipIf(mayLackRedis(flavour))(`RedisStreamsTransport on ${flavour}`, () => declareTests(flavour));
}

function declareTests(flavour: RedisFlavour): void {
  const prefix = `test-${randomUUID()}:`;
  const options = { redis: { ...addressOf(NOWHERE), keyPrefix: prefix } };
  const stream = `${prefix}outbox.event.order`;
  let client: Redis;
  let server: BrokerServer;
  beforeAll(async () => {
    server = await startRedisServer(flavour);
    Object.assign(options.redis, addressOf(server.url));
    client = new Redis(server.url);
  });
  afterAll(async () => {
    client.disconnect();
    await server.stop();
  });

  const take = async (count: number): Promise<HeldEvent[]> => {
    const entries = await client.xrange(stream, '-', '+');
    await client.del(stream);
    expect(entries.length).toBeGreaterThanOrEqual(count);
    return entries.map(([, fields]) => toHeldEvent(fields));
  };

  itKeepsTheContract(
    {
      open: () => new RedisStreamsTransport(options),
      openUnreachable: () => new RedisStreamsTransport({ redis: NOWHERE }),
      openRouted: (route) => new RedisStreamsTransport({ redis: server.url, stream: (event) => route(event, stream) }),
      withSilenceable: throughSilenceableProxy(
        () => server.url,
        (redis) => new RedisStreamsTransport({ redis, stream: () => stream }),
      ),
      async duringOutage(work) {
        await client.config('SET', 'maxmemory', 1);
        await work().finally(() => client.config('SET', 'maxmemory', 0));
      },
    },
    take,
  );

  it('an event that Redis rejects holds back only the later events of its aggregate', async () => {
    await client.set(`${prefix}outbox.event.broken`, 'no stream');
    const transport = new RedisStreamsTransport(options);
    const broken = { aggregateType: 'broken', aggregateId: 'a' };
    const outcomes = await transport.publish(
      [
        outgoingEvent({ ...broken, sequence: 1n }),
        outgoingEvent({ aggregateId: 'a', sequence: 1n }),
        outgoingEvent({ ...broken, sequence: 2n }),
        outgoingEvent({ ...broken, aggregateId: 'b', sequence: 1n }),
        outgoingEvent(broken),
      ],
      open,
    );
    await transport.close();
    expect(outcomes.map(({ kind }) => kind)).toEqual(['retry', 'delivered', 'held', 'retry', 'retry']);
    expect(outcomes[0]).toMatchObject({ error: expect.stringContaining('WRONGTYPE') });
    expect(await take(1)).toHaveLength(1);
  });

  itSendsTheResultOfEncode({
    idHeader: 'ce_id',
    invalid: [{ headers: { data: 'a' } }],
    open: (encode) => new RedisStreamsTransport({ redis: server.url, stream: () => 'custom', encode }),
    async read() {
      const fields = (await client.xrangeBuffer('custom', '-', '+')).flatMap(([, values]) => values);
      const names = fields.filter((_, index) => index % 2 === 0).map(String);
      expect(names).toEqual(['content-type', 'tenant', 'ce_id', 'data']);
      const headers = Object.fromEntries(names.map((name, index) => [name, String(fields[2 * index + 1])]));
      return [{ body: fields.at(-1), headers }];
    },
  });

  it('a stream is trimmed to approximately maxLength entries', async () => {
    const transport = new RedisStreamsTransport({ ...options, maxLength: 100 });
    for (let round = 0; round < 5; round += 1) {
      await transport.publish(
        Array.from({ length: 200 }, () => outgoingEvent()),
        open,
      );
    }
    await transport.close();
    const length = await client.xlen(stream);
    expect(length).toBeGreaterThanOrEqual(100);
    expect(length).toBeLessThan(400);
    await client.del(stream);
  });

  it('an account without write permission makes the destination unreachable until the permission is granted', async () => {
    const username = prefix.slice(0, -1);
    await client.call('ACL', 'SETUSER', username, 'on', '>secret', '~*', '+@all', '-@scripting');
    const transport = new RedisStreamsTransport({ redis: { ...options.redis, username, password: 'secret' } });
    const refused = await publishOne(transport);
    expect(refused).toMatchObject({ kind: 'unreachable', error: expect.stringContaining('NOPERM') });
    expect(JSON.stringify(refused)).not.toContain('secret');
    await client.call('ACL', 'SETUSER', username, '+@scripting');
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    await transport.close();
    await client.call('ACL', 'DELUSER', username);
    await client.del(stream);
  });

  it('an account that may run scripts but not XADD makes the destination unreachable', async () => {
    await client.call('ACL', 'SETUSER', 'no-xadd', 'on', '>secret', '~*', '+@all', '-xadd');
    const transport = new RedisStreamsTransport({
      redis: { ...options.redis, username: 'no-xadd', password: 'secret' },
    });
    expect(await publishOne(transport).finally(() => transport.close())).toEqual({
      kind: 'unreachable',
      error: expect.any(String),
    });
  });

  it('a wrong password makes the destination unreachable', async () => {
    const username = `${prefix.slice(0, -1)}-other`;
    await client.call('ACL', 'SETUSER', username, 'on', '>secret', '~*', '+@all');
    const transport = new RedisStreamsTransport({ redis: { ...options.redis, username, password: 'wrong' } });
    expect(await publishOne(transport)).toMatchObject({
      kind: 'unreachable',
      error: expect.stringContaining('WRONGPASS'),
    });
    await transport.close();
    await client.call('ACL', 'DELUSER', username);
  });

  it('delivers again after a lost connection', async () => {
    const transport = new RedisStreamsTransport({ redis: { ...options.redis, connectionName: prefix } });
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    const clients = (await client.client('LIST')) as string;
    const [, id] = new RegExp(`id=(\\d+) .*name=${prefix}`).exec(clients) ?? [];
    await client.client('KILL', 'ID', Number(id));
    await expect.poll(async () => (await publishOne(transport)).kind).toBe('delivered');
    await transport.close();
    await client.del(stream);
  });
}

describe('the options of RedisStreamsTransport', () => {
  it.each([
    [{ redis: 'localhost' }, /redis:\/\//],
    [{ redis: undefined }, /"redis" must be/],
    [{ redis: NOWHERE, maxLength: 0 }, /"maxLength" is 0/],
    [{ redis: NOWHERE, source: ' ' }, /"source"/],
  ])('the constructor rejects %j', (options, message) => {
    expect(() => new RedisStreamsTransport(options as never)).toThrow(message);
  });
});

function addressOf(url: string): { host: string; port: number; password?: string } {
  const { hostname, port, password } = new URL(url);
  return { host: hostname, port: Number(port), ...(password === '' ? {} : { password }) };
}

function toHeldEvent(fields: readonly string[]): HeldEvent {
  const entry = new Map<string, string>();
  for (let index = 0; index < fields.length; index += 2) entry.set(fields[index] ?? '', fields[index + 1] ?? '');
  return binaryEvent(entry, 'ce_', entry.get('content-type'), entry.get('data') ?? '');
}
