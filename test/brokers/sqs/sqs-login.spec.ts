import { randomUUID } from 'node:crypto';
import { SQS, SQSClient } from '@aws-sdk/client-sqs';
import { findFreePort } from 'embedded-postgres-server';
import { SqsTransport } from 'nestjs-transactional-outbox/sqs';
import { SqsServer } from 'nestjs-transactional-outbox/sqs/server';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { sectionOf } from '../../docs/load-example.js';
import { loadWith, publishAndClose } from '../../docs/transport-page.js';
import { startLocalFauxqs } from '../../support/fauxqs.js';
import type { SqsEmulator } from '../../support/sqs-emulators.js';
import { consume } from '../shared/server-harness.js';

const KEYS = { accessKeyId: 'test', secretAccessKey: 's3cret' };

describe('the address and the login of an SQS queue', () => {
  let broker: SqsEmulator;
  let name: string;
  let queueUrl: string;
  const account = () => ({ region: 'eu-central-1', endpoint: broker.url, credentials: KEYS });
  beforeAll(async () => {
    broker = await startLocalFauxqs();
  });
  beforeEach(async () => {
    vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
    name = `${randomUUID()}.fifo`;
    const client = new SQS(account());
    queueUrl = (await client.createQueue({ QueueName: name, Attributes: { FifoQueue: 'true' } })).QueueUrl ?? '';
    client.destroy();
  });
  afterEach(() => void vi.unstubAllEnvs());
  afterAll(() => broker.stop());

  const urlOf = (form: string): string => form.replace('URL', queueUrl).replace('NAME', name);

  it("the page's example uses exactly the actions that the page lists", async () => {
    const send = vi.spyOn(SQSClient.prototype, 'send');
    onTestFinished(() => send.mockRestore());
    const used = () =>
      new Set(
        send.mock.calls.map(
          ([
            {
              constructor: { name },
            },
          ]) => `sqs:${name.replace(/(Batch)?Command$/, '')}`,
        ),
      );
    const rows = sectionOf('transports/sqs.md', 'Permissions').split('\n');
    const listed = (side: string) => new Set(rows.find((row) => row.startsWith(`| ${side}`))?.match(/sqs:\w+/g));
    const variables = { SQS_QUEUE_URL: queueUrl, SQS_ENDPOINT: broker.url, SQS_KEY_ID: 'test', SQS_SECRET: 's3cret' };
    const { transport, consumer } = await loadWith('sqs.md', 'TLS and login', variables);
    expect(await publishAndClose(transport)).toBe('delivered');
    expect(used()).toEqual(listed('Sender'));
    send.mockClear();
    await consume(
      Object(consumer).strategy,
      vi.fn().mockImplementationOnce((_, context) => context.deliverAgain(0)),
    );
    await expect.poll(used).toEqual(listed('Consumer'));
  });

  it.each([
    ['URL', 'keys', KEYS],
    ['URL', 'a session token', { ...KEYS, sessionToken: 's3cret' }],
    ['URL', 'a provider', async () => KEYS],
  ])('%j with %s reaches the FIFO queue at the endpoint', async (form, _, credentials) => {
    const options = { queueUrl: urlOf(form), sqs: { ...account(), credentials } };
    expect(await publishAndClose(new SqsTransport(options))).toBe('delivered');
    const received = await consume(new SqsServer({ ...options, waitSeconds: 1 }), undefined, name);
    await expect.poll(() => received).toHaveLength(1);
  });

  it.each([
    ['URL/', {}, /not exist/],
    ['URL\r\n', {}, /not exist/],
    ['URL-missing', {}, /not exist/],
    ['arn:aws:sqs:eu-central-1:000000000000:NAME', {}, /not exist/],
    ['URL', { credentials: { secretAccessKey: 's3cret' } }, /credential/],
  ])('%j with %j fails on both sides with the cause', async (form, config: object, cause) => {
    const options = { queueUrl: urlOf(form), sqs: { ...account(), ...config } };
    expect(await publishAndClose(new SqsTransport(options))).toMatch(cause);
    await expect(consume(new SqsServer(options))).rejects.toThrow(cause);
  });

  it.each(Object.entries({ SqsTransport, SqsServer }))("%s refuses a queue's name", (_, Side) => {
    expect(() => new Side({ queueUrl: name, sqs: account() })).toThrow('must be the URL of a queue');
  });

  it('a consumer fails to start while SQS is down', async () => {
    const sqs = { ...account(), endpoint: `http://127.0.0.1:${await findFreePort()}` };
    await expect(consume(new SqsServer({ queueUrl, sqs }))).rejects.toThrow('ECONNREFUSED');
  });
});
