import { describe, expect, it } from 'vitest';
import { InboxRefusedError } from '../../libs/outbox/src/core/support/errors.js';
import { readMessage } from '../../libs/outbox/src/formats/read-message.js';

const EVENT = { specversion: '1.0', id: 'e1', source: '/orders', type: 'order.placed', data: { amountCents: 1 } };
const raw = (body: unknown, headers: Record<string, string> = {}, contentType = 'application/json') => ({
  source: 'a topic',
  contentType,
  headers,
  body: Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)),
});
const attributes = (prefix: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(EVENT).flatMap(([name, value]) => (name === 'data' ? [] : [[`${prefix}${name}`, String(value)]])),
  );

describe('a broker message', () => {
  it.each(['ce_', 'ce-', 'cloudEvents_', 'cloudEvents:'])(
    'is read as an event in binary mode with the prefix %s',
    (prefix) => {
      const event = readMessage(raw(EVENT.data, attributes(prefix)));
      expect(event).toMatchObject({ id: 'e1', type: 'order.placed', payload: EVENT.data });
    },
  );

  it.each([
    ['in structured mode', raw(EVENT, {}, 'application/cloudevents+json; charset=UTF-8')],
    ['as a CloudEvent without a content type', raw(EVENT, {}, '')],
    ['as the data of a Nest client', raw({ pattern: 'order.placed', data: EVENT })],
  ])('is read %s', (_, message) => {
    expect(readMessage(message)).toMatchObject({ id: 'e1', type: 'order.placed', payload: EVENT.data });
  });

  it('is read as a Debezium record by its "id" header, with the type from a header if there is one', () => {
    expect(readMessage(raw(EVENT.data, { id: 'e1', eventType: 'order.placed' }))).toMatchObject({
      id: 'e1',
      type: 'order.placed',
      payload: EVENT.data,
    });
    expect(readMessage(raw(EVENT.data, { id: 'e1' })).type).toBe('debezium.outbox');
  });

  const PACKET = { pattern: 'order.placed', data: EVENT.data };

  const IDS = { cloudEvents_id: 'e1', 'amqp-message-id': 'e1' };

  it('with only the ids that RabbitmqTransport adds is read as a Nest packet', () => {
    expect(readMessage(raw(PACKET, IDS))).toMatchObject({ id: 'e1', type: 'order.placed', payload: EVENT.data });
  });

  it('keeps a payload that looks like a Nest packet if it is a CloudEvent', () => {
    const payload = { pattern: '*.csv', data: 1 };
    const event = readMessage(raw(payload, { ...attributes('cloudEvents_'), 'amqp-message-id': 'e1' }));
    expect(event).toMatchObject({ type: 'order.placed', payload });
  });

  it.each([
    ['another format', raw(EVENT.data, IDS)],
    ['two different ids', raw(PACKET, { ...IDS, cloudEvents_id: 'e2' })],
    ['the "id" header of a Debezium record', raw(PACKET, { ...IDS, id: 'e1' })],
    ['a type but no version', raw(PACKET, { ...IDS, cloudEvents_type: 'a' })],
  ])('with an id header is rejected if it has %s', (_, message) => {
    expect(() => readMessage(message)).toThrow(/"specversion"/);
  });

  it.each([
    ['no event', raw({ amountCents: 1 }), 400],
    ['a Debezium header and a body that is not JSON', raw('{', { id: 'e1' }), 400],
    ['an attribute that is not percent-encoded', raw(EVENT.data, { ...attributes('ce-'), 'ce-type': '%E0%A4%A' }), 400],
    ['a batch', raw([EVENT], {}, 'application/cloudevents-batch+json'), 422],
    ['binary data', raw('\u0001', attributes('ce_'), 'application/octet-stream'), 422],
  ])('is rejected if it contains %s', (_, message, status) => {
    expect(() => readMessage(message)).toThrow(InboxRefusedError);
    expect(() => readMessage(message)).toThrow(expect.objectContaining({ status }));
  });
});
