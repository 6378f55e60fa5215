import { ClientKafka } from '@nestjs/microservices';
import { MultipleErrors, ResponseError } from '@platformatic/kafka';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { throwError } from 'rxjs';
import { describe, expect, it } from 'vitest';
import { publishOne } from '../../core/transport/transport-events.js';
import { createErrorFromCode, createRetry } from '../../support/kafkajs-internals.js';

const POLICY_VIOLATION = 44;
const THROTTLING_QUOTA_EXCEEDED = 89;
const LOCAL_QUEUE_FULL = -184;
const PRODUCE = 0;

const idle = async (): Promise<void> => undefined;

/** KafkaJS's own code creates and wraps the error. */
function fromKafkaJs(code: number): Promise<never> {
  return createRetry({ retries: 0, initialRetryTime: 1 })(() => Promise.reject(createErrorFromCode(code)));
}

function fromPlatformatic(code: number): Promise<never> {
  const response = new ResponseError(PRODUCE, 11, { '/responses/0/partition_responses/0': [code, null] }, {});
  return Promise.reject(new MultipleErrors('Producing messages failed.', [response]));
}

/** Confluent's client is not installed. Its errors carry librdkafka's number as `code`. */
function fromConfluent(code: number): Promise<never> {
  return Promise.reject(Object.assign(new Error('rejected'), { name: 'KafkaJSError', code }));
}

describe('a stand-in for a broker that throttles, such as Azure Event Hubs,', () => {
  it.each([
    ['KafkaJS', POLICY_VIOLATION, fromKafkaJs],
    ['Platformatic', POLICY_VIOLATION, fromPlatformatic],
    ['Platformatic', THROTTLING_QUOTA_EXCEEDED, fromPlatformatic],
    ['Confluent', POLICY_VIOLATION, fromConfluent],
    ['Confluent', THROTTLING_QUOTA_EXCEEDED, fromConfluent],
    ['Confluent', LOCAL_QUEUE_FULL, fromConfluent],
  ])('is unreachable when %s reports error %i', async (_, code, reject) => {
    const transport = new KafkaTransport({
      kafka: () => ({ connect: idle, disconnect: idle, sendBatch: () => reject(code) }),
    });

    const outcome = await publishOne(transport).finally(() => transport.close());

    expect(outcome).toMatchObject({ kind: 'unreachable', error: expect.stringContaining('throttling') });
  });

  class CustomClient extends ClientKafka {}

  it.each([
    { Client: ClientKafka, method: 'emit' },
    { Client: ClientKafka, method: 'send' },
    { Client: CustomClient, method: 'emit' },
  ] as const)('is unreachable for $method of $Client.name', async ({ Client, method }) => {
    const client = Object.assign(new Client({}), {
      connect: idle,
      _producer: { send: () => fromKafkaJs(POLICY_VIOLATION) },
      consumerAssignments: { 'order.placed.reply': 0 },
    });

    const outcome = await publishOne(new ClientProxyTransport({ client, method }));

    expect(outcome).toMatchObject({ kind: 'unreachable', error: expect.stringContaining('throttling') });
  });
});

it("the code in a handler's error reply is not mistaken for an error of Kafka", async () => {
  const reply = { status: 'error', code: POLICY_VIOLATION, message: 'out of stock' };
  const client = Object.assign(new ClientKafka({}), { connect: idle, send: () => throwError(() => reply) });

  expect(await publishOne(new ClientProxyTransport({ client, method: 'send' }))).toMatchObject({ kind: 'retry' });
});
