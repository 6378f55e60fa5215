import { randomUUID } from 'node:crypto';
import { Controller, type INestMicroservice, Module, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import {
  type ClientOptions,
  type ClientProxy,
  ClientProxyFactory,
  EventPattern,
  MessagePattern,
  type MicroserviceOptions,
  Transport as NestTransport,
  Payload,
} from '@nestjs/microservices';
import { findFreePort } from 'embedded-postgres-server';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itKeepsTheContract } from '../../core/transport/contract.js';
import { Arrivals, structuredEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { STEPS, sendSteps } from '../shared/step-sender.js';

const arrivals = new Arrivals<HeldEvent>();
const custom = new Arrivals<object>();

@Controller()
class Receiver {
  @EventPattern<string>('order.placed')
  onPlaced(@Payload() event: object): void {
    arrivals.add(structuredEvent(JSON.stringify(event)));
  }

  @EventPattern<string>('custom')
  onCustom(@Payload() value: object): void {
    custom.add(value);
  }

  @MessagePattern('order.asked')
  onAsked(@Payload() event: { data?: { fails?: boolean } }): void {
    if (event.data?.fails) throw new Error('the handler failed');
    arrivals.add(structuredEvent(JSON.stringify(event)));
  }
}

@Module({ controllers: [Receiver] })
class ReceiverModule {}

describe('ClientProxyTransport', () => {
  let port: number;
  let service: INestMicroservice;
  const clients: ClientProxy[] = [];
  const clientTo = (options: ClientOptions): ClientProxy => {
    const client = ClientProxyFactory.create(options);
    clients.push(client);
    return client;
  };
  const tcp = (to: number): ClientProxy => clientTo({ transport: NestTransport.TCP, options: { port: to } });
  beforeAll(async () => {
    port = await findFreePort();
    service = await startReceiver(ReceiverModule, { transport: NestTransport.TCP, options: { port } });
  });
  afterEach(() => {
    for (const client of clients.splice(0)) client.close();
  });
  afterAll(() => service.close());

  itKeepsTheContract(
    {
      open: () => new ClientProxyTransport({ client: tcp(port), method: 'emit' }),
      openUnreachable: () => new ClientProxyTransport({ client: tcp(1), method: 'emit' }),
    },
    (count) => arrivals.take(count),
  );

  it('sends the events of an aggregate in order by default, also when the first publish fails', async () => {
    await sendSteps(new ClientProxyTransport({ client: tcp(port), method: 'emit' }));
    expect(await arrivals.take(STEPS.length)).toMatchObject(STEPS.map((step) => ({ payload: { step } })));
  });

  it('with "send", an event is delivered when its handler replies, but not when the handler fails', async () => {
    const transport = new ClientProxyTransport({ client: tcp(port), method: 'send' });
    const event = outgoingEvent({ type: 'order.asked' });
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    expect((await arrivals.take(1)).map(({ id }) => id)).toEqual([event.envelope.id]);
    expect(await publishOne(transport, outgoingEvent({ type: 'order.asked', payload: { fails: true } }))).toMatchObject(
      {
        kind: 'retry',
      },
    );
    expect(await publishOne(transport, outgoingEvent({ type: 'nobody.listens' }))).toMatchObject({ kind: 'retry' });
    await transport.close();
  });

  it('sends the result of encode only if it contains the event id', async () => {
    const event = outgoingEvent({ type: 'custom' });
    const value = { eventId: event.envelope.id };
    const transport = new ClientProxyTransport({ client: tcp(port), encode: () => value, method: 'emit' });
    expect(await publishOne(transport, outgoingEvent({ type: 'custom' }))).toMatchObject({ kind: 'dead' });
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    expect(await custom.take(1)).toEqual([value]);
    await transport.close();
  });

  it('delivers again after the receiver restarts', async () => {
    const transport = new ClientProxyTransport({ client: tcp(port), method: 'send' });
    const event = outgoingEvent({ type: 'order.asked' });
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    await service.close();
    await expect.poll(async () => (await publishOne(transport, event)).kind).toBe('unreachable');
    service = await startReceiver(ReceiverModule, { transport: NestTransport.TCP, options: { port } });
    await expect.poll(async () => (await publishOne(transport, event)).kind).toBe('delivered');
    await arrivals.take(1);
    await transport.close();
  });

  describe('with "emit" and no consumer', () => {
    const name = `test-${randomUUID()}`;
    it.skipIf(redis.mayLack)(
      'an event counts as delivered on Redis, although only current subscribers receive it',
      () => expectProvesNothing({ transport: NestTransport.REDIS, options: { host: new URL(redis.url).hostname } }),
    );
    it.skipIf(nats.mayLack)('an event counts as delivered on NATS, although only current subscribers receive it', () =>
      expectProvesNothing({ transport: NestTransport.NATS, options: { servers: [nats.url] } }),
    );
    it.skipIf(rabbitmq.mayLack)('an event counts as delivered on RabbitMQ, although no consumer reads the queue', () =>
      expectProvesNothing({
        transport: NestTransport.RMQ,
        options: {
          urls: [rabbitmq.url],
          queue: name,
          queueOptions: { durable: false, autoDelete: true, expires: 5000 },
        },
      }),
    );
  });

  async function expectProvesNothing(options: ClientOptions): Promise<void> {
    const transport = new ClientProxyTransport({ client: clientTo(options), method: 'emit' });
    expect(await publishOne(transport, outgoingEvent({ type: `nobody-${randomUUID()}` }))).toEqual({
      kind: 'delivered',
    });
    await transport.close();
  }
});

describe('the options of ClientProxyTransport', () => {
  it.each([
    [{}, /"client" is not a ClientProxy/],
    [{ client: { connect: () => undefined, emit: () => undefined }, method: 'post' }, /"method" is "post"/],
  ])('the constructor rejects %j', (options, message) => {
    expect(() => new ClientProxyTransport(options as never)).toThrow(message);
  });
});

async function startReceiver(module: Type, options: MicroserviceOptions): Promise<INestMicroservice> {
  const service = await NestFactory.createMicroservice<MicroserviceOptions>(module, { ...options, logger: false });
  await service.listen();
  return service;
}
