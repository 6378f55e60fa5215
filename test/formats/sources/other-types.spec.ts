import { once } from 'node:events';
import { createConnection } from 'node:net';
import { Controller } from '@nestjs/common';
import { EventPattern, Transport } from '@nestjs/microservices';
import { sign } from '@octokit/webhooks-methods';
import { findFreePort } from 'embedded-postgres-server';
import {
  eventBridgeSource,
  Inbox,
  type InboxSource,
  nestClientSource,
  snsSource,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { describe, expect, it, onTestFinished } from 'vitest';
import { declaredTypeOf } from '../../../libs/outbox/src/core/inbox/inbox-source.js';
import type { RawMessage } from '../../../libs/outbox/src/formats/message.js';
import { readMessage } from '../../../libs/outbox/src/formats/read-message.js';
import { readWithSource } from '../../../libs/outbox/src/formats/read-with-source.js';
import { startInboxMicroservice } from '../../brokers/shared/inbox-service.js';
import { OTHER_SECRET, PLATFORMS, SECRET, signature } from '../../core/inbox/inbox-app.js';
import { useReceiver } from './receiver.js';

const DEEP = '['.repeat(1001) + ']'.repeat(1001);
const BINARY = Buffer.from([0xff, 0x00]);

const cloudEvent = (type: string, members: string): string =>
  `{"specversion":"1.0","id":"e1","source":"/a","type":"${type}",${members}}`;

describe.each(PLATFORMS)('an unreadable request on %s', (platform) => {
  const custom: InboxSource = {
    verify: () => true,
    read: ({ headers, json }) => ({ id: 'e1', type: headers.topic, payload: json }),
  };
  const receiver = useReceiver(
    {
      custom,
      events: undefined,
      github: githubSource({ secret: SECRET }),
      standard: standardWebhooksSource({ secret: SECRET, map: ({ id, version }) => ({ id, version }) }),
      renamed: standardWebhooksSource({ secret: SECRET, map: ({ data }) => ({ type: data.name }) }),
    },
    { platform },
  );
  const send = (path: string, body: string, secret = SECRET, headers = {}) =>
    receiver.post(path, body, { 'webhook-id': 'e1', ...signature('e1', body, secret), ...headers });

  it.each([
    ['a missing id', '"data":1'],
    ['a bad version', '"id":1,"version":"2024-01-01"'],
    ['excessive nesting', `"id":1,"data":${DEEP}`],
  ])('is ignored despite %s if it is verified and has an unsubscribed type', async (_, members) => {
    expect(await send('/standard', `{"type":"ping",${members}}`)).toBe('ignored');
    expect(await send('/standard', `{"type":"ping",${members}}`, OTHER_SECRET)).toBe(401);
    expect(await send('/standard', `{"type":"paid",${members}}`)).toBe(400);
    expect(await send('/standard', `{${members}}`)).toBe(400);
  });

  it('is ignored if its body is not JSON and a header has an unsubscribed type', async () => {
    const signed = { 'x-github-delivery': 'e1', 'x-hub-signature-256': await sign(SECRET, '<a/>') };
    expect(await receiver.post('/github', '<a/>', { ...signed, 'x-github-event': 'ping' })).toBe('ignored');
    expect(await receiver.post('/github', '<a/>', { ...signed, 'x-github-event': 'paid' })).toBe(400);
    expect(await receiver.post('/github', '<b/>', { ...signed, 'x-github-event': 'ping' })).toBe(401);
    expect(await receiver.post('/custom', BINARY, { topic: 'ping' })).toBe('ignored');
    expect(await receiver.post('/custom', BINARY, { topic: 'paid' })).toBe(400);
  });

  it('is rejected if map() throws, because map() may have chosen a type that the handler subscribes to', async () => {
    expect(await send('/renamed', '{"type":"ping"}')).toBe(400);
  });

  it('is still rejected by a route without a source', async () => {
    const structured = { 'content-type': 'application/cloudevents+json' };
    expect(await send('/events', cloudEvent('ping', '"data":1'), SECRET, structured)).toBe(503);
    expect(await send('/events', cloudEvent('ping', '"data_base64":"AA=="'), SECRET, structured)).toBe(422);
  });
});

describe('the type of an unreadable broker message', () => {
  const raw = (body: string | Buffer, headers: Record<string, string> = {}, contentType = ''): RawMessage => ({
    source: 'a queue',
    contentType,
    headers,
    body: Buffer.from(body),
  });
  const sns = (Message: string, MessageAttributes = {}): string =>
    JSON.stringify({ Type: 'Notification', TopicArn: 'arn', MessageId: 'e1', Message, MessageAttributes });
  const bridged = (detail: string): string => `{"id":"e1","detail-type":"ping","detail":${detail}}`;
  const inexact = cloudEvent('ping', '"data":1e999');

  function typeOf(message: RawMessage, source?: InboxSource): string | undefined {
    try {
      if (source === undefined) readMessage(message);
      else readWithSource(source, message);
    } catch (error) {
      return declaredTypeOf(error);
    }
    throw new Error('the message is readable');
  }

  it.each<[string, RawMessage, InboxSource?]>([
    ['binary data', raw(BINARY, { ce_specversion: '1.0', ce_id: 'e1', ce_type: 'ping' }, 'application/avro')],
    ['a quoted type and a malformed attribute', raw('1', { 'ce-type': '"p%69ng"', 'ce-source': '%' })],
    ['an old specversion', raw('1', { cloudEvents_specversion: '0.3', cloudEvents_type: 'ping' })],
    ['structured mode', raw(inexact, { ce_type: 'paid' }, 'application/cloudevents+json')],
    ['a Nest packet', raw(`{"pattern":"orders","data":${inexact}}`)],
    ['a Nest packet with a messageId', raw('{"pattern":"ping","data":1e999}', { 'amqp-message-id': 'e1' })],
    ['SNS and EventBridge envelopes', raw(sns(bridged(inexact)))],
    ['Debezium', raw(cloudEvent('paid', '"data":1e999'), { id: 'e1', eventType: 'ping', eventHeaders: '{}' })],
    ['snsSource and an attribute', raw(sns(DEEP, { type: { Value: 'ping' } })), snsSource()],
    ['snsSource and a payload', raw(sns(`{"type":"ping","a":${DEEP}}`)), snsSource()],
    ['eventBridgeSource', raw(bridged(DEEP)), eventBridgeSource()],
    ['eventBridgeSource through SNS', raw(sns(bridged(DEEP))), eventBridgeSource()],
    ['nestClientSource', { ...raw(BINARY), source: 'Kafka topic "ping"' }, nestClientSource()],
  ])('is found with %s', (_, message, source) => {
    expect(typeOf(message, source)).toBe('ping');
  });

  it.each<[string, RawMessage, InboxSource?]>([
    ['a batch', raw(`[${inexact}]`, {}, 'application/cloudevents-batch+json')],
    ['a malformed type header', raw('1', { 'ce-type': '%E0' })],
    ['a type that is not UTF-8', raw(Buffer.from(cloudEvent('pé', '"data":1'), 'latin1'))],
    ['a pattern that may be only a route', raw('{"pattern":"orders","data":1}')],
    ['Debezium without a type', raw('{', { id: 'e1' })],
    ['a default type', raw('{'), { read: ({ json }) => ({ id: 1, type: json?.type ?? 'ping', payload: 1 }) }],
    [
      'a source that wraps a built-in one',
      raw(sns(DEEP, { type: { Value: 'ping' } })),
      { read: (message) => ({ ...snsSource().read(message), type: 'paid' }) },
    ],
  ])('is not guessed for %s', (_, message, source) => {
    expect(typeOf(message, source)).toBeUndefined();
  });
});

it('an unreadable broker message is parked only for the consumer that subscribes to its type', async () => {
  @Controller()
  class Consumers {
    @EventPattern<string>('orders')
    @Inbox('billing', { events: ['paid'] })
    bill(): void {
      throw new Error('no message is readable');
    }

    @EventPattern<string>('orders')
    @Inbox('shipping', { events: ['placed'] })
    ship(): void {
      throw new Error('no message is readable');
    }
  }
  const port = await findFreePort();
  const service = await startInboxMicroservice({ transport: Transport.TCP, options: { port } }, {}, [Consumers]);
  onTestFinished(() => service.close());
  const packets = ['ping', 'placed'].map((type) => `{"pattern":"orders","data":${cloudEvent(type, '"data":1e999')}}`);
  const frames = packets.map((packet) => `${packet.length}#${packet}`).join('');
  await once(createConnection(port, 'localhost').end(frames).resume(), 'close');

  const parked = async (): Promise<string[][]> =>
    (await service.parked.list()).map(({ consumer, body }) => [consumer, JSON.parse(body.toString()).type]);
  await expect.poll(parked).toEqual([['shipping', 'placed']]);
});
