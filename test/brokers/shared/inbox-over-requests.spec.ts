import { type ClientProxy, ClientProxyFactory, type MicroserviceOptions, Transport } from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { type InboxMicroservice, startInboxMicroservice } from './inbox-service.js';

describe('a @MessagePattern handler of the inbox', () => {
  let service: InboxMicroservice;
  let client: ClientProxy;
  let transport: ClientProxyTransport;
  beforeAll(async () => {
    const options: MicroserviceOptions = { transport: Transport.TCP, options: { port: await findFreePort() } };
    service = await startInboxMicroservice(options);
    client = ClientProxyFactory.create(options as Parameters<typeof ClientProxyFactory.create>[0]);
    transport = new ClientProxyTransport({ client, method: 'send' });
  });
  afterAll(async () => {
    client.close();
    await service.close();
  });
  beforeEach(() => service.faults.left.clear());

  const asked = () => outgoingEvent({ type: 'order.asked' });

  it('replies after its transaction commits, and returns the first result for a duplicate', async () => {
    const event = asked();
    const before = await service.effects('asked');
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    expect(await service.effects('asked')).toBe(before + 1);
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    expect(await service.effects('asked')).toBe(before + 1);
  });

  it('returns its error to the caller for a retry, and records and parks nothing', async () => {
    const event = asked();
    const before = await service.effects('asked');
    service.faults.left.set('asked', 1);
    expect(await publishOne(transport, event)).toMatchObject({ kind: 'retry' });
    expect(await service.effects('asked')).toBe(before);
    expect(await service.parked.list()).toEqual([]);
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    expect(await service.effects('asked')).toBe(before + 1);
  });
});

describe('a server that acknowledges before the work is done', () => {
  it.each([
    ['RabbitMQ with the default noAck', { transport: Transport.RMQ, options: { queue: 'q' } }, /"noAck: false"/],
    [
      'Kafka with the default autoCommit',
      { transport: Transport.KAFKA, options: { client: { brokers: ['127.0.0.1:1'] } } },
      /autoCommit: false/,
    ],
  ] as const)('fails at startup: %s', async (_, options, message) => {
    await expect(startInboxMicroservice(options as unknown as MicroserviceOptions)).rejects.toThrow(message);
  });
});
