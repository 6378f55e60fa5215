import { SQS } from '@aws-sdk/client-sqs';
import { ACCOUNT } from '../../processes/broker-choice.js';
import { SQS_EMULATORS } from '../../support/sqs-emulators.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';
import { cutConnections } from './cut-connections.js';
import { describeOver, REDELIVERY_LIMIT } from './scene.js';

for (const { name, mayLack, start } of SQS_EMULATORS) {
  describeOver(`an SQS FIFO queue (${name})`, {
    fault: 'all connections cut',
    isSkipped: mayLack,
    keepsOrder: true,
    async open() {
      const server = await start();
      const proxy = await startTcpProxy(server.url);
      return {
        env: {
          PAGE: 'sqs',
          SQS_QUEUE_URL: await createQueue(proxy.through(server.url)),
          AWS_ENDPOINT_URL: proxy.through(server.url),
          AWS_REGION: ACCOUNT.region,
          AWS_ACCESS_KEY_ID: ACCOUNT.credentials.accessKeyId,
          AWS_SECRET_ACCESS_KEY: ACCOUNT.credentials.secretAccessKey,
          AWS_EC2_METADATA_DISABLED: 'true',
        },
        // The emulators keep their queues in memory, so they cannot be restarted.
        interrupt: () => cutConnections(proxy),
        async close() {
          await proxy.close();
          await server.stop();
        },
      };
    },
  });
}

async function createQueue(endpoint: string): Promise<string> {
  const sqs = new SQS({ ...ACCOUNT, endpoint, useQueueUrlAsEndpoint: false });
  const dead = await sqs.createQueue({ QueueName: 'dead.fifo', Attributes: { FifoQueue: 'true' } });
  const { Attributes } = await sqs.getQueueAttributes({ QueueUrl: dead.QueueUrl, AttributeNames: ['QueueArn'] });
  const policy = { deadLetterTargetArn: Attributes?.QueueArn, maxReceiveCount: REDELIVERY_LIMIT };
  const queue = await sqs.createQueue({
    QueueName: 'shipping.fifo',
    Attributes: { FifoQueue: 'true', RedrivePolicy: JSON.stringify(policy) },
  });
  sqs.destroy();
  return queue.QueueUrl ?? '';
}
