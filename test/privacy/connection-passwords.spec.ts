import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { inspect } from 'node:util';
import { OutboxDispatcher, OutboxHealthService, type Transport } from 'nestjs-transactional-outbox';
import { BullmqTransport } from 'nestjs-transactional-outbox/bullmq';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { RabbitmqTransport } from 'nestjs-transactional-outbox/rabbitmq';
import { RedisStreamsTransport } from 'nestjs-transactional-outbox/redis-streams';
import { DataSource } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { ItemSold, sell, useApplications } from '../core/listeners/listener-app.js';

const PASSWORD = 'zzpassword';

/** The address of a server that closes every connection. */
async function brokenServer(): Promise<string> {
  const server = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

describe.each([
  ['a server that closes the connection', (host: string) => `user:${PASSWORD}@${host}`],
  ['a password that is not valid in a URL', (host: string) => `user:${PASSWORD}%zz@${host}`],
])('with %s, the password', (_, loginAt) => {
  const applications = useApplications();

  it.each<[string, (login: string) => Transport]>([
    ['RabbitMQ', (login) => new RabbitmqTransport({ url: `amqp://${login}`, exchange: 'a', format: 'nest' })],
    ['NATS', (login) => new NatsTransport({ nats: `nats://${login}`, source: '/a' })],
    ['Redis', (login) => new RedisStreamsTransport({ redis: `redis://${login}`, source: '/a' })],
    ['BullMQ', (login) => new BullmqTransport({ redis: `redis://${login}`, queue: 'a' })],
    [
      'a proxy',
      (login) =>
        new HttpTransport({ url: `http://${login.split('@')[1]}`, proxy: `http://${login}`, requireInbox: false }),
    ],
  ])('of %s is in no log, table or health report', async (_, transportFor) => {
    const login = loginAt(await brokenServer());
    const destinations = { broker: { transport: transportFor(login), publishTimeoutMs: 5000 } };
    const app = await applications.start({
      outbox: { destinations, routes: [{ events: [ItemSold], to: ['broker'] }] },
    });
    await sell(app);
    await app.get(OutboxDispatcher).drain();
    const rows = await app.get(DataSource).query('select * from outbox_delivery');
    const written = inspect([rows, await app.get(OutboxHealthService).check(), applications.logs], { depth: null });
    expect(written).toContain('error="');
    expect(written).not.toContain(PASSWORD);
  });

  it('of the database is not printed, even with --verbose', async () => {
    const url = `postgres://${loginAt(await brokenServer())}/orders`;
    const { out, err } = await outboxHere(['status', '--verbose', '--url', url]);
    expect(err).toContain('    at ');
    expect(out + err).not.toContain(PASSWORD);
  });
});
