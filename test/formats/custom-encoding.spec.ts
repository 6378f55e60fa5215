import { headers } from '@nats-io/transport-node';
import { NatsRecordBuilder, RmqRecordBuilder } from '@nestjs/microservices';
import { expect, it, vi } from 'vitest';
import { toCustomPacket } from '../../libs/outbox/src/brokers/client-proxy/client-proxy-transport.js';
import { delivered } from '../../libs/outbox/src/core/transport/publish-outcome.js';
import { toCustomMessage } from '../../libs/outbox/src/formats/custom-message.js';
import { resolveEncoding } from '../../libs/outbox/src/formats/encode-batch.js';
import { outgoingEvent } from '../core/transport/transport-events.js';
import { BINARY } from './encoded-events.js';

it.each([
  ['"body"', { body: {} }],
  ['"contentType"', { contentType: undefined }],
  ['plain object', { headers: new Map() }],
  ['header names', { headers: { 'a b': 'c' } }],
  ['header "count"', { headers: { count: 1 } }],
  ['header "note"', { headers: { note: 'a\nb' } }],
  ['not as a header', { headers: { 'Content-Type': 'text/plain' } }],
])('the error for an invalid result of encode names the problem: %s', (text, change) => {
  expect(toCustomMessage({ ...BINARY, ...change })).toEqual({ kind: 'dead', error: expect.stringContaining(text) });
});

it('a failing encoder holds back only the later events of its aggregate', async () => {
  const encode = vi.fn().mockRejectedValueOnce(new Error('no schema')).mockReturnValue(BINARY);
  const batch = [...[1n, 2n].map((sequence) => outgoingEvent({ aggregateId: 'a', sequence })), outgoingEvent()];
  const publish = vi.fn().mockResolvedValue([delivered]);
  const outcomes = await resolveEncoding('Test', encode, toCustomMessage)(batch, new AbortController().signal, publish);
  expect(outcomes).toMatchObject([
    { kind: 'retry', error: expect.stringContaining('no schema') },
    { kind: 'held' },
    delivered,
  ]);
  expect(publish.mock.calls).toEqual([[[{ ...batch[2], custom: BINARY }]]]);
});

it('an encoder that hangs costs only its own event an attempt', async () => {
  const encode = vi
    .fn()
    .mockReturnValueOnce(new Promise(() => undefined))
    .mockReturnValue(BINARY);
  const encoding = resolveEncoding('Test', encode, toCustomMessage);
  const outcomes = await encoding([outgoingEvent(), outgoingEvent()], AbortSignal.timeout(1), () =>
    expect.unreachable(),
  );
  expect(outcomes).toMatchObject([{ kind: 'retry' }, { kind: 'held' }]);
});

it('toCustomPacket() accepts an event id in the metadata of a Nest record, but not in a field that ClientKafka drops', () => {
  const id = 'event-id';
  const natsHeaders = headers();
  natsHeaders.set('id', id);
  const records = [
    new NatsRecordBuilder(1).setHeaders(natsHeaders).build(),
    new RmqRecordBuilder(1).setOptions({ messageId: id }).build(),
  ];
  for (const value of records) expect(toCustomPacket(value, id, {})).toEqual({ value });
  const kafka = { subscribeToResponseOf: vi.fn() };
  expect(toCustomPacket({ value: 1, headers: { id } }, id, kafka)).toHaveProperty('value');
  expect(toCustomPacket({ value: 1, id }, id, kafka)).toMatchObject({ kind: 'dead' });
});
