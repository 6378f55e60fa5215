import { SQS } from '@aws-sdk/client-sqs';
import { ACCOUNT } from '../../../processes/broker-choice.js';
import { IS_LONG_RUN } from '../../../support/shipping-effects.js';
import { mayLackElasticmq, startElasticmq } from '../../../support/sqs-emulators.js';
import { startTcpProxy } from '../../../support/tcp-proxy.js';
import { cutConnections } from './cut-connections.js';
import { describeOver, REDELIVERY_LIMIT } from './scene.js';

describeOver('an SQS FIFO queue (ElasticMQ)', {
  fault: 'all connections cut',
  isSkipped: mayLackElasticmq,
  keepsOrder: true,
  testsHolds: IS_LONG_RUN,
  async open() {
    const server = await startElasticmq();
    const proxy = await startTcpProxy(server.url);
    return {
      env: {
        PAGE: 'sqs',
        SQS_QUEUE_URL: proxy.through(await createQueue(server.url)),
        AWS_ENDPOINT_URL: proxy.through(server.url),
        AWS_REGION: ACCOUNT.region,
        AWS_ACCESS_KEY_ID: ACCOUNT.credentials.accessKeyId,
        AWS_SECRET_ACCESS_KEY: ACCOUNT.credentials.secretAccessKey,
        AWS_EC2_METADATA_DISABLED: 'true',
      },
      // ElasticMQ keeps its queues in memory, so it cannot be restarted.
      interrupt: () => cutConnections(proxy),
      async close() {
        await proxy.close();
        await server.stop();
      },
    };
  },
});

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
