import { KafkaParser } from '@nestjs/microservices';
import { type InboxSource, nestClientSource, standardWebhooksSource } from 'nestjs-transactional-outbox';
import { githubSource } from 'nestjs-transactional-outbox/github';
import { request } from 'undici';
import { describe, expect, it } from 'vitest';
import { contentOf, keepOriginalRecords } from '../../../libs/outbox/src/brokers/kafka/consumer/kafka-server.js';
import { toRawMessage } from '../../../libs/outbox/src/formats/message.js';
import { readMessage } from '../../../libs/outbox/src/formats/read-message.js';
import { readWithSource } from '../../../libs/outbox/src/formats/read-with-source.js';
import { PLATFORMS, SECRET, signature } from '../../core/inbox/inbox-app.js';
import { useReceiver } from './receiver.js';

const BODY = '{"type":"paid"}';
const BINARY = { 'content-type': 'application/json', 'ce-specversion': '1.0', 'ce-source': '/a', 'ce-type': 'paid' };

const custom: InboxSource = {
  read: ({ headers, json }) => ({ id: json.id ?? headers['x-id'], type: 'paid', payload: 1 }),
};
const github: InboxSource = { read: githubSource({ secret: SECRET }).read };
const standard = standardWebhooksSource({ secret: SECRET });

describe.each(PLATFORMS)('a repeated id header on %s', (platform) => {
  const receiver = useReceiver(
    { events: undefined, custom, github, standard },
    { platform, inbox: { requireSignature: false } },
  );
  const ids = (): string[] => receiver.events.map(({ id }) => id);
  const signed = (id: string): Record<string, string> => ({ 'webhook-id': id, ...signature(id, BODY) });

  it.each([
    ['/events', ['ce-id']],
    ['/events', ['ce-id', 'webhook-id']],
    ['/custom', ['x-id']],
    ['/github', ['x-github-delivery']],
  ])('is read as one id, whether joined or on separate lines: %s with %s', async (path, names) => {
    const outcomes: unknown[] = [];
    for (const id of ['Z', 'Z, Z', 'Z, Z, Z', ['Z', 'Z']]) {
      const headers = { ...BINARY, 'x-github-event': 'paid', ...Object.fromEntries(names.map((name) => [name, id])) };
      const response = await request(receiver.app.url + path, { method: 'POST', headers, body: BODY, reset: true });
      await response.body.dump();
      outcomes.push(response.headers['inbox-outcome'] ?? response.statusCode);
    }
    expect([outcomes, ids()]).toEqual([[201, 'duplicate', 'duplicate', 'duplicate'], ['Z']]);
  });

  it('an id that contains a comma is not treated as a repeated header', async () => {
    for (const id of ['a,b', 'a, b', '1,1', '2,%202', '"3, 3"', 'x, y, x, y']) {
      await receiver.post('/events', BODY, { ...BINARY, 'ce-id': id });
    }
    await receiver.post('/custom', '{"id":"4, 4"}');
    expect(ids()).toEqual(['a,b', 'a, b', '1,1', '2, 2', '3, 3', 'x, y', '4, 4']);
  });

  it('a signed webhook-id such as "Z, Z" is verified and used verbatim, and is not collapsed to "Z"', async () => {
    expect(await receiver.post('/events', BODY, { ...BINARY, ...signed('Z, Z'), 'ce-id': 'Z' })).toBe(400);
    expect(await receiver.post('/standard', BODY, { ...signed('Z'), 'webhook-id': 'Z, Z' })).toBe(401);
    await receiver.post('/events', BODY, { ...BINARY, ...signed('Z, Z'), 'ce-id': 'Z, Z' });
    await receiver.post('/standard', BODY, signed('Z, Z'));
    await receiver.post('/events', BODY, { ...BINARY, ...signed('Z'), 'ce-id': 'Z, Z' });
    expect(ids()).toEqual(['Z, Z', 'Z, Z', 'Z']);
  });
});

describe('a repeated id header of a broker message', () => {
  const message = (headers: Record<string, unknown>, messageId?: string) =>
    toRawMessage({ content: Buffer.from(BODY), fields: {}, properties: { headers, messageId } });
  const attributes = (prefix: string, id: unknown): Record<string, unknown> => ({
    [`${prefix}specversion`]: '1.0',
    [`${prefix}source`]: '/a',
    [`${prefix}type`]: 'paid',
    [`${prefix}id`]: id,
  });

  it.each([
    ['Z, Z', 'Z'],
    [['Z', 'Z'], 'Z'],
    [[Buffer.from('Z'), Buffer.from('Z')], 'Z'],
    ['a, b', 'a, b'],
    ['1,1', '1,1'],
  ])('%j is read as the id %j', (sent, id) => {
    for (const prefix of ['ce-', 'ce_', 'cloudEvents_', 'cloudEvents:', '']) {
      expect(readMessage(message(attributes(prefix, sent))).id).toBe(id);
    }
    expect(readWithSource(nestClientSource(), message({ 'message-id': sent }))).toMatchObject({ id });
  });

  it("is read as a single id after Nest's KafkaParser has parsed the record", () => {
    const parser = new KafkaParser({});
    keepOriginalRecords(parser);
    const headers = attributes('ce_', [Buffer.from('Z'), Buffer.from('Z')]);
    const content = contentOf(parser.parse({ value: Buffer.from(BODY), headers }));
    expect(readMessage({ source: 'Kafka', contentType: 'application/json', ...content }).id).toBe('Z');
  });

  it('an AMQP messageId is never treated as a repeated header', () => {
    expect(readWithSource(nestClientSource(), message({}, '1, 1'))).toMatchObject({ id: '1, 1' });
  });
});
