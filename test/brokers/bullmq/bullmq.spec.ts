import { type Job, Queue, Worker } from 'bullmq';
import { findFreePort } from 'embedded-postgres-server';
import { Redis } from 'ioredis';
import { BullmqTransport, type BullmqTransportOptions } from 'nestjs-transactional-outbox/bullmq';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { itKeepsTheContract, throughSilenceableProxy } from '../../core/transport/contract.js';
import { structuredEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { loadExample } from '../../docs/load-example.js';
import type { BrokerServer } from '../../support/broker-server.js';
import { eventually } from '../../support/eventually.js';
import { mayLackRedisServer, startRedisServer } from '../../support/redis-server.js';
import { STEPS, sendSteps } from '../shared/step-sender.js';

const NOWHERE = `redis://127.0.0.1:${await findFreePort()}`;

describe.skipIf(mayLackRedisServer)('BullmqTransport', () => {
  let server: BrokerServer;
  let client: Redis;
  let queue: Queue;
  beforeAll(async () => {
    server = await startRedisServer('redis', ['--repl-diskless-sync-delay', '0']);
    client = new Redis(server.url, { maxRetriesPerRequest: null });
    queue = new Queue('orders', { connection: client });
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await queue.close();
    client.disconnect();
    await server.stop();
  });

  const create = (options: Partial<BullmqTransportOptions> = {}): BullmqTransport =>
    new BullmqTransport({ redis: server?.url ?? NOWHERE, queue: 'orders', ...options });
  const open: typeof create = (options) => {
    const transport = create(options);
    onTestFinished(() => transport.close());
    return transport;
  };
  const take = (): Promise<Job[]> => queue.getWaiting().finally(() => queue.drain());

  itKeepsTheContract(
    {
      open: create,
      openUnreachable: () => create({ redis: NOWHERE }),
      openRouted: (route) => create({ jobName: (event) => route(event, 'send') }),
      withSilenceable: throughSilenceableProxy(
        () => server.url,
        (redis) => create({ redis }),
      ),
      async duringOutage(work) {
        await client.config('SET', 'maxmemory', 1);
        await work().finally(() => client.config('SET', 'maxmemory', 0));
      },
    },
    async () => (await take()).map(({ data }) => structuredEvent(JSON.stringify(data))),
  );

  it('adds the events of an aggregate in order by default, also when the first publish fails', async () => {
    await sendSteps(open());
    const done: string[] = [];
    const worker = new Worker('orders', async ({ data }) => done.push(data.data.step), { connection: client });
    onTestFinished(() => worker.close());
    await eventually(() => expect(done).toEqual(STEPS));
  });

  it('with the documented options, a retry after the job has completed does not run it again', async () => {
    vi.stubEnv('REDIS_URL', server.url);
    const { transport: emails } = await loadExample<{ transport: BullmqTransport }>(
      'transports/redis-streams.md',
      'BullMQ',
    );
    const done: string[] = [];
    const worker = new Worker('emails', async () => undefined, { connection: client });
    worker.on('completed', (job) => done.push(job.data.id));
    onTestFinished(() => worker.close().finally(() => emails.close()));
    const [first, second] = [outgoingEvent(), outgoingEvent()];
    await publishOne(emails, first);
    await eventually(() => expect(done).toHaveLength(1));
    for (const event of [first, second]) await publishOne(emails, event);
    await eventually(() => expect(done).toEqual([first.envelope.id, second.envelope.id]));
  });

  it('sends the result of encode as job data, and an invalid job does not fail the rest of the batch', async () => {
    const transport = open({
      encode: ({ envelope }) => envelope.payload ?? undefined,
      jobOptions: () => ({ sizeLimit: 50 }),
    });
    const batch = [{ kind: 'dead' }, 'x'.repeat(100), null].map((payload) => outgoingEvent({ payload }));
    expect(await transport.publish(batch, new AbortController().signal)).toMatchObject([
      { kind: 'delivered' },
      { kind: 'retry', error: expect.stringContaining('exceeds the limit') },
      { kind: 'dead', error: expect.stringContaining('a JSON value') },
    ]);
    expect((await take()).map(({ id, name, data }) => [id?.slice(0, 36), name, data])).toEqual([
      [batch[0]?.envelope.id, 'order.placed', { kind: 'dead' }],
    ]);
  });

  it('with minReplicas, delivers on a new connection once a replica has the job', async () => {
    const transport = open({ minReplicas: 1 });
    const event = outgoingEvent();
    expect(await publishOne(transport, event)).toMatchObject({ kind: 'unreachable' });
    const replica = await startRedisServer('redis', ['--replicaof', '127.0.0.1', new URL(server.url).port]);
    onTestFinished(() => replica.stop());
    await eventually(async () => expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' }));
    expect(await take()).toHaveLength(1);
  });

  it.each([{ jobName: 'mail' as never }, { queue: '' }, { queue: 'a:b' }, { redis: { keyPrefix: 'a' } }])(
    'rejects %j',
    (options) => {
      expect(() => create(options)).toThrow(/^BullmqTransport: /);
    },
  );
});
