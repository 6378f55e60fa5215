import { randomUUID } from 'node:crypto';
import { setTimeout as wait } from 'node:timers/promises';
import { SQS } from '@aws-sdk/client-sqs';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SQS_EMULATORS, type SqsEmulator } from '../../support/sqs-emulators.js';
import { describeConsumingContract, type QueueUnderTest, REDELIVERY_TIMEOUT_MS } from '../shared/consuming-contract.js';
import { closedAfterTest, consume, PATIENT, publishAll, SQS_ACCOUNT } from '../shared/server-harness.js';

const TIMES = { visibilitySeconds: REDELIVERY_TIMEOUT_MS / 1000, waitSeconds: 1 };

for (const { name, mayLack, start } of SQS_EMULATORS) {
  describe.skipIf(mayLack)(`SqsServer on ${name}`, () => {
    let broker: SqsEmulator;
    let client: SQS;
    beforeAll(async () => {
      broker = await start();
      client = new SQS({ ...SQS_ACCOUNT, endpoint: broker.url });
    });
    afterAll(async () => {
      client.destroy();
      await broker.stop();
    });

    const open = async (suffix: '' | '.fifo'): Promise<QueueUnderTest & { readonly QueueUrl: string }> => {
      const Attributes = suffix === '' ? {} : { FifoQueue: 'true' };
      const { QueueUrl = '' } = await client.createQueue({ QueueName: `${randomUUID()}${suffix}`, Attributes });
      return {
        QueueUrl,
        url: broker.url,
        transport: closedAfterTest(new SqsTransport({ queueUrl: QueueUrl, sqs: client })),
        server: (endpoint, options) =>
          new SqsServer({ queueUrl: QueueUrl, sqs: { ...SQS_ACCOUNT, endpoint }, ...TIMES, ...options }),
        publishRaw: (MessageBody) => client.sendMessage({ QueueUrl, MessageBody }),
        async unacknowledged() {
          const { Attributes: counts = {} } = await client.getQueueAttributes({ QueueUrl, AttributeNames: ['All'] });
          return Number(counts.ApproximateNumberOfMessages) + Number(counts.ApproximateNumberOfMessagesNotVisible);
        },
      };
    };

    describeConsumingContract(() => open(''));

    if (name !== 'ElasticMQ') return;

    describe('with several messages of a FIFO group', () => {
      const openGroup = async (): ReturnType<typeof open> => {
        const queue = await open('.fifo');
        await publishAll(queue.transport, [1, 2, 3], { aggregateId: 'a' });
        return queue;
      };

      it('receives all messages of the group in one response from the emulator', async () => {
        const { QueueUrl } = await openGroup();
        expect((await client.receiveMessage({ QueueUrl, MaxNumberOfMessages: 10 })).Messages).toHaveLength(3);
      });

      it("handles the group's messages serially, keeps waiting messages invisible, and does not delay other groups", async () => {
        const queue = await openGroup();
        await publishAll(queue.transport, ['other'], { aggregateId: 'b' });
        const finished: unknown[] = [];
        let visible: string | undefined;
        await consume(queue.server(queue.url, {}), async (payload) => {
          if (payload === 1) {
            await wait(1.5 * REDELIVERY_TIMEOUT_MS); // the duration of the work
            const state = await client.getQueueAttributes({ QueueUrl: queue.QueueUrl, AttributeNames: ['All'] });
            visible = state.Attributes?.ApproximateNumberOfMessages;
          }
          finished.push(payload);
        });
        await expect.poll(() => queue.unacknowledged(), PATIENT).toBe(0);
        expect([finished, visible]).toEqual([['other', 1, 2, 3], '0']);
      });

      it("returns the group's remaining messages to the queue after a failure, and then handles them in order", async () => {
        const queue = await openGroup();
        let failures = 0;
        const server = new SqsServer({ queueUrl: queue.QueueUrl, sqs: client, waitSeconds: 1 });
        const calls = await consume(server, async (payload, context) => {
          if (payload === 2 && failures++ === 0) await context.deliverAgain(1000);
        });
        await expect.poll(() => queue.unacknowledged(), PATIENT).toBe(0);
        expect(calls).toEqual([1, 2, 2, 3]);
      });
    });
  });
}
