import { CreateTopicCommand, PublishCommand, SNSClient, SubscribeCommand } from '@aws-sdk/client-sns';
import {
  CreateQueueCommand,
  GetQueueAttributesCommand,
  ReceiveMessageCommand,
  SendMessageCommand,
  SQSClient,
} from '@aws-sdk/client-sqs';
import { Controller } from '@nestjs/common';
import {
  type ClientOptions,
  ClientProxyFactory,
  EventPattern,
  type MicroserviceOptions,
  RmqRecordBuilder,
  Transport,
} from '@nestjs/microservices';
import {
  eventBridgeSource,
  Inbox,
  InboxEnvelope,
  type InboxSource,
  nestClientSource,
  type ReceivedEvent,
  snsSource,
} from 'nestjs-transactional-outbox';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { lastValueFrom } from 'rxjs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { Faults, startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { rabbitmq, redis } from '../../support/brokers.js';
import { startLocalFauxqs } from '../../support/fauxqs.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';

const PATIENT = { timeout: 20_000 };

async function consume(options: MicroserviceOptions, pattern: string, source?: InboxSource) {
  const seen: ReceivedEvent[] = [];
  @Controller()
  class Receiver {
    constructor(private readonly faults: Faults) {}

    @EventPattern<string>(pattern)
    @Inbox('billing', { source, ordered: 'arrival-per-process' })
    receive(@InboxEnvelope() event: ReceivedEvent): void {
      this.faults.meet('billing');
      seen.push(event);
    }
  }
  const service = await startInboxMicroservice(options, { parkAfter: 1, waitMs: 20_000 }, [Receiver]);
  onTestFinished(() => service.close());
  const reasons = async (): Promise<string> => (await service.parked.list()).map(({ error }) => error).join();
  return { ...service, seen, expectParked: (reason: string) => expect.poll(reasons, PATIENT).toContain(reason) };
}

describe('over SQS', () => {
  const payload = { type: 'paid', name: 'original' };
  const cloudEvent = { specversion: '1.0', id: 'e1', source: '/a', type: 'paid', data: payload };
  const bridged = (detail: object) => ({ version: '0', id: 'b1', 'detail-type': 'paid', source: 'shop', detail });

  it.each([
    ['an SNS notification', snsSource(), payload, 'sns'],
    ['an EventBridge event', eventBridgeSource(), bridged(payload), 'direct'],
    ['an EventBridge event through SNS', eventBridgeSource(), bridged(payload), 'sns'],
    ['a CloudEvent through SNS', undefined, cloudEvent, 'sns'],
    ['a CloudEvent through EventBridge', undefined, bridged(cloudEvent), 'direct'],
  ])('%s is processed once, and an altered copy is parked', async (_, source, message, route) => {
    const server = await startLocalFauxqs();
    const account = {
      endpoint: server.url,
      region: 'us-east-1',
      credentials: { accessKeyId: 'a', secretAccessKey: 'a' },
    };
    const [sqs, sns] = [new SQSClient(account), new SNSClient(account)];
    onTestFinished(async () => {
      sqs.destroy();
      sns.destroy();
      await server.stop();
    });
    const { QueueUrl = '' } = await sqs.send(new CreateQueueCommand({ QueueName: 'billing' }));
    let body = JSON.stringify(message);
    if (route === 'sns') {
      const { TopicArn } = await sns.send(new CreateTopicCommand({ Name: 'payments' }));
      const { Attributes } = await sqs.send(new GetQueueAttributesCommand({ QueueUrl, AttributeNames: ['QueueArn'] }));
      await sns.send(new SubscribeCommand({ TopicArn, Protocol: 'sqs', Endpoint: Attributes?.QueueArn }));
      await sns.send(new PublishCommand({ TopicArn, Message: body }));
      const { Messages } = await sqs.send(new ReceiveMessageCommand({ QueueUrl, VisibilityTimeout: 600 }));
      body = Messages?.[0]?.Body ?? '';
    }
    for (const MessageBody of [body, body, body.replace('original', 'altered')]) {
      await sqs.send(new SendMessageCommand({ QueueUrl, MessageBody }));
    }
    const strategy = new SqsServer({ queueUrl: QueueUrl, sqs: account, waitSeconds: 1, concurrency: 1 });
    const { seen, expectParked } = await consume({ strategy }, source ? 'billing' : 'paid', source);
    await expectParked('different content');
    expect(seen).toMatchObject([{ type: 'paid', payload }]);
  });
});

describe('a message from a plain client.emit()', () => {
  async function check(
    options: ClientOptions & MicroserviceOptions,
    source: InboxSource | undefined,
    wrap: (data: { id?: string }) => unknown,
  ) {
    const pattern = `paid.${crypto.randomUUID()}`;
    const { seen, expectParked, faults, parked } = await consume(options, pattern, source);
    const client = ClientProxyFactory.create({
      ...options,
      options: { ...options.options, noAck: true },
    } as ClientOptions);
    onTestFinished(() => client.close());
    const emit = (data: object) => lastValueFrom(client.emit(pattern, wrap(data)), { defaultValue: undefined });
    const payload = { id: 'e1', cents: 1 };
    faults.left.set('billing', 1);
    await emit(payload);
    await expectParked('the handler failed');
    expect((await parked.redrive()).processed).toHaveLength(1);
    for (const data of [payload, { ...payload, cents: 2 }, {}]) await emit(data);
    await expectParked('different content');
    await expectParked(source ? 'id is missing' : 'not an event');
    expect(seen).toMatchObject([{ id: 'e1', type: pattern, payload }]);
  }

  it.skipIf(rabbitmq.mayLack)('is processed once by its AMQP messageId, even after it was parked', async () => {
    const queue = await openRabbitmqQueue();
    onTestFinished(() => queue.close());
    const options = { urls: [rabbitmq.url], queue: queue.name, queueOptions: { durable: false }, noAck: false };
    await check({ transport: Transport.RMQ, options }, undefined, (data) =>
      new RmqRecordBuilder(data).setOptions({ messageId: data.id }).build(),
    );
  });

  it.skipIf(redis.mayLack)('is processed once by the id in its data, even after it was parked', async () => {
    const { hostname: host, port } = new URL(redis.url);
    const source = nestClientSource({ map: ({ id }) => ({ id }) });
    await check({ transport: Transport.REDIS, options: { host, port: Number(port || 6379) } }, source, (data) => data);
  });
});
