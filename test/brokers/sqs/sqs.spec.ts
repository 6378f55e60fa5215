import { CreateQueueCommand, DeleteMessageBatchCommand, ReceiveMessageCommand, SQSClient } from '@aws-sdk/client-sqs';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itKeepsTheContract, throughSilenceableProxy } from '../../core/transport/contract.js';
import { structuredEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { BINARY, itSendsTheResultOfEncode } from '../../formats/encoded-events.js';
import { SQS_EMULATORS, type SqsEmulator } from '../../support/sqs-emulators.js';

const ACCOUNT = { region: 'eu-central-1', credentials: { accessKeyId: 'test', secretAccessKey: 'test' } };

for (const emulator of SQS_EMULATORS) {
  describe.skipIf(emulator.mayLack)(`SqsTransport on ${emulator.name}`, () => declareTests(emulator));
}

function declareTests({ start }: (typeof SQS_EMULATORS)[number]): void {
  let server: SqsEmulator;
  let client: SQSClient;
  const urls = new Map<string, string>();
  beforeAll(async () => {
    server = await start();
    client = new SQSClient({ ...ACCOUNT, endpoint: server.url });
    for (const [name, attributes] of [
      ['plain', undefined],
      ['ordered.fifo', { FifoQueue: 'true' }],
    ] as const) {
      const { QueueUrl } = await client.send(new CreateQueueCommand({ QueueName: name, Attributes: attributes }));
      urls.set(name, QueueUrl ?? '');
    }
  });
  afterAll(async () => {
    client.destroy();
    await server.stop();
  });

  const open = (queue: string): SqsTransport =>
    new SqsTransport({
      queueUrl: urls.get(queue) ?? `http://127.0.0.1:1/000000000000/${queue}`,
      sqs: { ...ACCOUNT, endpoint: server === undefined ? 'http://127.0.0.1:1' : server.url },
    });
  const take = async (queue: string, count: number): Promise<HeldEvent[]> => {
    const events: HeldEvent[] = [];
    const deadline = performance.now() + 10_000;
    for (let isEmpty = false; !isEmpty || events.length < count;) {
      if (performance.now() > deadline) throw new Error(`${events.length} of ${count} events came`);
      const received = await client.send(
        new ReceiveMessageCommand({ QueueUrl: urls.get(queue), MaxNumberOfMessages: 10, WaitTimeSeconds: 0 }),
      );
      const messages = received.Messages ?? [];
      isEmpty = messages.length === 0;
      events.push(...messages.map(({ Body }) => structuredEvent(Body ?? '')));
      if (isEmpty) continue;
      const Entries = messages.map(({ ReceiptHandle }, index) => ({ Id: String(index), ReceiptHandle }));
      await client.send(new DeleteMessageBatchCommand({ QueueUrl: urls.get(queue), Entries }));
    }
    return events;
  };

  describe.each(['plain', 'ordered.fifo'])('with the queue %s', (queue) => {
    itKeepsTheContract(
      {
        open: () => open(queue),
        openUnreachable: () =>
          new SqsTransport({
            queueUrl: `http://127.0.0.1:1/000000000000/${queue}`,
            sqs: { ...ACCOUNT, endpoint: 'http://127.0.0.1:1', maxAttempts: 1 },
          }),
        openRouted: queue.endsWith('.fifo')
          ? (route) =>
              new SqsTransport({ queueUrl: urls.get(queue) ?? '', sqs: client, groupId: (event) => route(event, 'a') })
          : undefined,
        withSilenceable: throughSilenceableProxy(
          () => server.url,
          (endpoint) => new SqsTransport({ queueUrl: urls.get(queue) ?? '', sqs: { ...ACCOUNT, endpoint } }),
        ),
        spoil: (event) => ({ ...event, envelope: { ...event.envelope, payload: 'x'.repeat(1_048_576) } }),
      },
      (count) => take(queue, count),
    );
  });

  let customUrl: string;
  itSendsTheResultOfEncode({
    idHeader: 'ce_id',
    valid: { body: '<a>€</a>' },
    invalid: [BINARY, { body: '' }, { headers: Object.fromEntries([...'abcdefghi'].map((name) => [name, name])) }],
    async open(encode) {
      const { QueueUrl = '' } = await client.send(new CreateQueueCommand({ QueueName: 'custom' }));
      customUrl = QueueUrl;
      return new SqsTransport({ queueUrl: customUrl, sqs: client, encode });
    },
    async read() {
      const { Messages = [] } = await client.send(
        new ReceiveMessageCommand({ QueueUrl: customUrl, MessageAttributeNames: ['All'] }),
      );
      return Messages.map(({ Body, MessageAttributes = {} }) => ({
        body: Body,
        headers: Object.fromEntries(
          Object.entries(MessageAttributes).map(([name, value]) => [name, value.StringValue]),
        ),
      }));
    },
  });

  it('delivers a batch that exceeds ten events and the size limit of one request', async () => {
    const transport = open('plain');
    const batch = Array.from({ length: 25 }, () => outgoingEvent({ payload: 'x'.repeat(200_000) }));
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    await transport.close();
    expect(outcomes).toEqual(batch.map(() => ({ kind: 'delivered' })));
    expect(await take('plain', 25)).toHaveLength(25);
  });

  it('escapes the characters that SQS forbids, so the payload arrives unchanged', async () => {
    const transport = open('plain');
    const payload = { '\uFFFF': '\\\uFFFE \u0001 \uD800' };
    expect(await publishOne(transport, outgoingEvent({ payload }))).toEqual({ kind: 'delivered' });
    await transport.close();
    expect(await take('plain', 1)).toMatchObject([{ payload }]);
  });

  it('a missing queue makes the destination unreachable', async () => {
    const transport = new SqsTransport({
      queueUrl: `${server.url}/000000000000/missing`,
      sqs: { ...ACCOUNT, endpoint: server.url },
    });
    expect(await publishOne(transport)).toMatchObject({
      kind: 'unreachable',
      error: expect.stringContaining('QueueDoesNotExist'),
    });
    await transport.close();
  });

  it('events of an aggregate whose id is not a valid message group id stay in order', async () => {
    const transport = open('ordered.fifo');
    const aggregateId = 'Müller & Söhne '.repeat(15);
    for (const sequence of [1n, 2n, 3n]) {
      expect(await publishOne(transport, outgoingEvent({ aggregateId, sequence }))).toEqual({ kind: 'delivered' });
    }
    await transport.close();
    expect((await take('ordered.fifo', 3)).map(({ sequence }) => sequence)).toEqual([1n, 2n, 3n]);
  });
}

describe('the options of SqsTransport', () => {
  it.each([[{ queueUrl: 'orders' }], [{}]])('the constructor rejects %j', (options) => {
    expect(() => new SqsTransport(options as never)).toThrow(/"queueUrl" must be the URL/);
  });
});
