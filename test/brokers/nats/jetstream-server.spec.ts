import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { type ConsumerConfig, type JetStreamManager, jetstreamManager } from '@nats-io/jetstream';
import { connect, headers, type NatsConnection, nanos } from '@nats-io/transport-node';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { JetStreamServer, type JetStreamServerOptions } from 'nestjs-transactional-outbox/nats/server';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { BrokerServer } from '../../support/broker-server.js';
import { captureLog } from '../../support/capture-log.js';
import { mayLackNatsServer, startNatsServer } from '../../support/nats-server.js';
import { describeConsumingContract, REDELIVERY_TIMEOUT_MS } from '../shared/consuming-contract.js';
import { closedAfterTest, consume, PATIENT, publishAll } from '../shared/server-harness.js';

const durable = 'shipping';

describe.skipIf(mayLackNatsServer)('JetStreamServer', () => {
  let broker: BrokerServer;
  let connection: NatsConnection;
  let manager: JetStreamManager;
  let stream: string;
  let transport: NatsTransport;
  beforeAll(async () => {
    broker = await startNatsServer();
    connection = await connect({ servers: broker.url });
    manager = await jetstreamManager(connection);
  });
  afterAll(async () => {
    await connection.close();
    await broker.stop();
  });
  beforeEach(async () => {
    stream = randomUUID();
    await manager.streams.add({ name: stream, subjects: [`${stream}.>`] });
    transport = closedAfterTest(new NatsTransport({ nats: broker.url, subject: () => `${stream}.order` }));
  });

  const create = (options: Partial<JetStreamServerOptions> = {}): JetStreamServer =>
    new JetStreamServer({ activeConsumer: false, nats: broker.url, stream, durable, ...options });
  const addDurable = (config: Partial<ConsumerConfig>) =>
    manager.consumers.add(stream, { durable_name: durable, ack_policy: 'explicit', ...config });
  const info = () => manager.consumers.info(stream, durable);
  const unacknowledged = (): Promise<number> => info().then((state) => state.num_pending + state.num_ack_pending);

  describeConsumingContract(async () => ({
    url: broker.url,
    transport,
    server: (nats, options) => create({ nats, ackWaitMs: REDELIVERY_TIMEOUT_MS, ...options }),
    publishRaw(body, type) {
      const fields = headers();
      if (type !== undefined) fields.set('ce-type', encodeURIComponent(type));
      return manager.jetstream().publish(`${stream}.order`, body, { headers: fields });
    },
    unacknowledged,
  }));

  it('keeps the configuration of an existing durable consumer, and pulls within its limits', async () => {
    const log = captureLog('log', 'warn', 'error');
    const limits = { max_ack_pending: 1, max_batch: 2, max_expires: nanos(2000) };
    const { config } = await addDurable({ ...limits, filter_subject: `${stream}.order` });
    const calls = await consume(create({ concurrency: 10, ackWaitMs: 5000 }));
    await publishAll(transport, [1, 2, 3]);
    await expect.poll(() => calls, PATIENT).toEqual([1, 2, 3]);
    expect((await info()).config).toEqual(config);
    expect(log.join('\n')).toMatch(/option not applied.*ackWaitMs/);
  });

  it("a handler that outlasts the consumer's ack_wait causes no redelivery that counts toward max_deliver", async () => {
    await addDurable({ ack_wait: nanos(REDELIVERY_TIMEOUT_MS), max_deliver: 2 });
    await publishAll(transport, [1, 2, 3]);
    await consume(create({ concurrency: 2 }), (payload) => payload === 1 && wait(1.5 * REDELIVERY_TIMEOUT_MS));
    await expect.poll(unacknowledged, PATIENT).toBe(0);
    expect((await info()).delivered.consumer_seq).toBe(3);
  });

  it.each(['all', 'new'] as const)('recreates a deleted durable consumer with deliver policy %s', async (policy) => {
    const log = captureLog('log', 'warn', 'error');
    await addDurable({ max_ack_pending: 1, deliver_policy: policy });
    const calls = await consume(create());
    await manager.consumers.delete(stream, durable);
    await publishAll(transport, [1]);
    await expect.poll(() => calls, PATIENT).toEqual([1]);
    expect((await info()).config.max_ack_pending).toBe(1);
    expect(log.join('\n')).toContain('has been recreated');
  });

  it('receives payloads through a durable consumer that was set to headers only', async () => {
    await addDurable({ headers_only: true });
    const calls = await consume(create());
    await publishAll(transport, [1]);
    await expect.poll(() => calls, PATIENT).toEqual([1]);
  });

  it('does not start on a durable consumer without explicit acknowledgements', async () => {
    await addDurable({ ack_policy: 'all' });
    await expect(consume(create())).rejects.toThrow(/ack policy/);
  });
});
