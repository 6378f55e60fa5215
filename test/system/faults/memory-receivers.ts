import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { text } from 'node:stream/consumers';
import { SQS } from '@aws-sdk/client-sqs';
import { findFreePort } from 'embedded-postgres-server';
import { onTestFinished } from 'vitest';
import { ACCOUNT } from '../../processes/broker-choice.js';
import { nats, rabbitmq, redis } from '../../support/brokers.js';
import { createCertificate } from '../../support/certificate.js';
import { listenDuringTest, startConnectProxy } from '../../support/connect-proxy.js';
import { startLocalFauxqs } from '../../support/fauxqs.js';
import { openRabbitmqQueue } from '../../support/rabbitmq-queue.js';
import { temporaryNatsStream, temporaryRedisName } from '../../support/temporary-brokers.js';

/** The variables that tell test/processes/memory-paths.ts where to send. What they name is removed after the test. */
export type Receiver = Readonly<Record<string, string>>;

/** Closes most connections after one request. It ignores a few requests, cuts off some, and responds to others with errors. */
function respondUnreliably(): RequestListener {
  let count = 0;
  return async (request, response) => {
    count += 1;
    const number = count;
    const body = await text(request).catch(() => ''); // the sender resets its connections
    if (number % 500 === 40) return;
    if (number % 100 === 20) return void request.socket.destroy();
    const usualStatus = number % 100 === 60 ? 500 : 204;
    const headers = number % 4 === 0 ? {} : { connection: 'close' };
    response.writeHead(body.includes('is refused') ? 400 : usualStatus, headers).end();
  };
}

export async function httpReceiver(): Promise<Receiver> {
  // A name, so that each connection also makes a lookup.
  return { URL: `http://localhost:${await listenDuringTest(createServer(respondUnreliably()))}` };
}

export async function httpsReceiverBehindProxy(): Promise<Receiver> {
  const { certFile, keyFile, remove } = createCertificate();
  onTestFinished(remove);
  const identity = { cert: readFileSync(certFile), key: readFileSync(keyFile) };
  const port = await listenDuringTest(createHttpsServer(identity, respondUnreliably()));
  const proxy = await startConnectProxy(port);
  return { URL: `https://127.0.0.1:${port}`, PROXY: `http://127.0.0.1:${proxy.port}`, CA_FILE: certFile };
}

export async function ownPort(): Promise<Receiver> {
  return { URL: `http://127.0.0.1:${await findFreePort()}` };
}

export async function rabbitmqQueue(): Promise<Receiver> {
  const queue = await openRabbitmqQueue({ durable: true });
  onTestFinished(() => queue.close());
  return { URL: rabbitmq.url, PLACE: queue.name };
}

export async function natsStream(): Promise<Receiver> {
  return { URL: nats.url, PLACE: await temporaryNatsStream() };
}

export async function redisKey(): Promise<Receiver> {
  return { URL: redis.url, PLACE: temporaryRedisName() };
}

export async function sqsQueue(): Promise<Receiver> {
  const { url, stop } = await startLocalFauxqs();
  onTestFinished(stop);
  const sqs = new SQS({ ...ACCOUNT, endpoint: url });
  const { QueueUrl = '' } = await sqs.createQueue({ QueueName: 'shipping.fifo', Attributes: { FifoQueue: 'true' } });
  sqs.destroy();
  return { URL: url, PLACE: QueueUrl };
}
