import { CloudEventDeserializer } from 'nestjs-transactional-outbox';
import { describe, expect, it, vi } from 'vitest';
import { JsonOutline } from '../../../libs/outbox/src/brokers/rabbitmq/consumer/json-outline.js';
import { rabbitmq } from '../../support/brokers.js';
import { controller, inboxController, on, publish, startConsumer } from './consumer.js';
import { openRabbitmq } from './queues.js';

type Json = ReturnType<typeof JSON.parse>;

const text = 'x'.repeat(3000);
const lines = Array.from({ length: 200 }, () => ({ type: 'order.refunded' }));
/** Has the pattern of another inbox handler, and characters that look like JSON. */
const data = { type: 'order.refunded', note: '"}],\\', lines, text };
const event = (type: string) => ({ data, specversion: '1.0', id: '1', source: '/orders', type });
const reading = (patternOf: (json: Json) => unknown) => ({
  deserialize: (json: Json) => ({ pattern: patternOf(json), data: json }),
});

async function start(deserializer: object | undefined, shippingOptions = {}) {
  const queue = await openRabbitmq();
  const source = { read: () => ({ id: '1', type: 'order.placed', payload: {} }) };
  const consumer = await startConsumer(queue.consumer({ maxMessageSize: 2000, prefetchCount: 1, deserializer }), [
    inboxController('refunds', on('order.refunded'), { source }),
    inboxController('shipping', on('order.placed', 'order.amended'), { source, ...shippingOptions }),
    controller('Photos', on('photo.added')),
  ]);
  const send = (body: unknown, properties = {}) =>
    queue.channel.sendToQueue(
      queue.place,
      Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)),
      properties,
    );
  return { ...consumer, queue, send };
}

describe.skipIf(rabbitmq.mayLack)('an oversized RabbitMQ message without type headers', () => {
  it.each<[string, (type: string) => unknown, object | undefined]>([
    ['a CloudEvent', event, new CloudEventDeserializer()],
    ['a CloudEvent with spaces', (type) => JSON.stringify(event(type), null, 2).replaceAll('":', '" :'), undefined],
    ['a packet whose pattern comes last', (pattern) => ({ data, pattern }), undefined],
    ['a packet with text', (pattern) => ({ pattern, data: text }), undefined],
    ['a member with another name', (kind) => ({ text, kind }), reading((json) => json.kind)],
    ['a small nested member', (name) => ({ lines, meta: { name } }), reading((json) => json.meta.name)],
    ['a composed pattern', (type) => ({ lines, parts: type.split('.') }), reading((json) => json.parts.join('.'))],
    [
      'a type inside the large member',
      (type) => ({ type: 'photo.added', event: { lines, type } }),
      reading((json) => json.event?.type ?? json.type),
    ],
  ])('is parked and redriven only for its own consumer: %s', async (_, bodyOf, deserializer) => {
    const { send, parked, committed, logged, health } = await start(deserializer);
    for (const type of ['photo.added', 'order.archived', 'order.placed']) send(bodyOf(type));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
    expect(logged(/Message skipped/)).toHaveLength(2);
    expect(await health()).toMatchObject({ ignored: 1 });
    await parked.redrive();
    expect(await committed()).toEqual(['shipping']);
  });

  it.each<[string, unknown, (json: Json) => unknown]>([
    ['reads an omitted array', { lines }, (json) => json.lines[0]?.type ?? 'photo.added'],
    ['tests for an array', { lines }, (json) => (Array.isArray(json.lines) ? json.lines[0]?.type : 'photo.added')],
    ['looks for a key in it', { lines }, (json) => (0 in json.lines ? 'order.placed' : 'photo.added')],
    ['lists its keys', { lines }, (json) => (Object.keys(json.lines).length > 0 ? 'order.placed' : 'photo.added')],
    ['searches an omitted string', { text }, (json) => (json.text.includes('x') ? 'order.placed' : 'photo.added')],
    [
      'searches a text that looks like an array',
      `[${text}]`,
      (json) => (typeof json === 'string' && json.includes('x') ? 'order.placed' : 'other'),
    ],
    [
      'gets several lines of JSON',
      `{"type":"photo.added"}\n${JSON.stringify(data)}`,
      (json) => json.type ?? 'order.placed',
    ],
    [
      'falls back to the pattern of a packet',
      { pattern: 'batch', data },
      (json) => json.data.lines[0]?.type ?? json.pattern,
    ],
    ['falls back to the type of a CloudEvent', event('photo.added'), (json) => json.data.lines[0]?.type ?? json.type],
    [
      'adds a pattern to the body',
      { lines },
      (json) => Object.assign(json, { pattern: json.lines[0]?.type ?? 'other' }).pattern,
    ],
    [
      'gets text because of a byte order mark',
      `\uFEFF${JSON.stringify(event('other'))}`,
      (json) => json.type ?? 'order.placed',
    ],
    [
      'prefers a name in an omitted array to the type',
      { type: 'photo.added', items: [{ name: 'order.placed', text }] },
      (json) => json.items[0]?.name ?? json.type,
    ],
    [
      "prefers a name in an omitted string to another consumer's type",
      { type: 'order.refunded', text: JSON.stringify({ name: 'order.placed', text }) },
      (json) => (json.text ? JSON.parse(json.text).name : json.type),
    ],
    ['throws', { text }, (json) => JSON.parse(json.text).type],
    ['reads a body that is not JSON', `{${text}`, (json) => (json[0] === '{' ? 'order.placed' : 'photo.added')],
  ])('is parked for the handlers that name types if the deserializer %s', async (_, body, patternOf) => {
    const { send, parked } = await start(reading(patternOf), { events: ['order.placed'] });
    send(body);
    await expect.poll(() => parked.list({ consumer: 'shipping' })).toHaveLength(1);
  });

  it.each<[string, unknown, (json: Json) => unknown]>([
    ['the body is an array', [{ type: 'order.placed', text }], (json) => json[0]?.type],
    [
      'the deserializer checks the large part',
      { meta: { type: 'order.placed' }, items: [text] },
      (json) => (json.items.length > 0 ? json.meta.type : JSON.parse('')),
    ],
  ])('is parked for the handler of a nested type if %s', async (_, body, patternOf) => {
    const { send, parked, committed } = await start(reading(patternOf));
    send(body);
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
    await parked.redrive();
    expect(await committed()).toEqual(['shipping']);
  });

  it('is parked for the handler of a nested type although its outer type has a handler too', async () => {
    const { send, parked } = await start(reading((json) => json.items[0]?.type ?? json.type));
    send({ type: 'order.refunded', items: [{ type: 'order.placed', text }] });
    await expect.poll(() => parked.list({ consumer: 'shipping' })).toHaveLength(1);
  });

  it.each<[string, unknown, (json: Json, properties: Json) => unknown]>([
    ['a property', { lines, text }, (json, { type }) => ({ pattern: type, data: { ...json } })],
    ['a constant', { type: 'order.refunded', text }, (json) => ({ pattern: 'order.placed', data: { ...json } })],
    [
      'a property, and cannot parse the omitted text',
      { text: JSON.stringify(text) },
      (json, { type }) => ({ pattern: type, data: JSON.parse(json.text ?? '{}') }),
    ],
    [
      'the type, with a default for the same handler',
      { type: 'order.amended', lines },
      (json) => ({ pattern: json.type ?? 'order.placed', data: json.lines?.map(String) }),
    ],
    [
      'whether an omitted array is empty',
      { lines },
      (json) => ({ pattern: json.lines?.length === 0 ? 'order.refunded' : 'order.placed', data: json }),
    ],
    [
      "a part of the packet's pattern",
      { pattern: 'v1.order.placed', data: { lines } },
      (json) => ({ pattern: json.pattern.slice(3), data: json.data.lines?.map(String) }),
    ],
  ])('is redriven for no other type in its body if the deserializer selects by %s', async (_, body, deserialize) => {
    const { send, parked, committed } = await start({ deserialize });
    send(body, { type: 'order.placed' });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
    await parked.redrive();
    expect(await committed()).toEqual(['shipping']);
  });

  it('is not redriven for a handler that names its type if a property selects another handler', async () => {
    const deserialize = (json: Json, { type }: Json) => ({ pattern: type, data: { ...json } });
    const { send, parked, committed } = await start({ deserialize }, { events: ['order.placed'] });
    send({ text }, { type: 'order.refunded' });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'refunds' }]);
    await parked.redrive();
    expect(await committed()).toEqual(['refunds']);
  });

  it.each<[string, (json: Json) => unknown]>([
    ['passes its text on', (json) => ({ pattern: json.type, data: json.text })],
    ['copies its members', ({ type, ...rest }) => ({ pattern: type, data: rest })],
    ['logs it', (json) => ({ pattern: json.type, data: json, logged: JSON.stringify(json) })],
  ])('is left to Nest if its type is for another handler, and the deserializer %s', async (_, deserialize) => {
    const { send, parked, logged } = await start({ deserialize });
    for (const type of ['photo.added', 'order.refunded']) send({ type, text });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'refunds' }]);
    expect(logged(/Message skipped/)).toHaveLength(1);
  });

  it.each(['type', 'pattern'])('is parked for the handler of its %s if its data cannot be decoded', async (name) => {
    const { send, parked } = await start(reading((json) => JSON.parse(json.text) && json[name]));
    send({ text: JSON.stringify(text), [name]: 'order.placed' });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it('with a reply address is parked if it is an event whose text the deserializer passes on', async () => {
    const { send, parked } = await start({ deserialize: (json: Json) => ({ pattern: json.type, data: json.text }) });
    send({ type: 'order.placed', text }, { replyTo: 'nobody' });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it('with a reply address is left to Nest if it is a request, and parked if it is an event', async () => {
    const { send, parked } = await start(undefined);
    send({ pattern: 'order.refunded', data, id: '1' }, { replyTo: 'nobody' });
    send(event('order.placed'), { replyTo: 'nobody' });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it('is parked for the handler of its routing key if the body gives no hint', async () => {
    const { queue, parked } = await start(reading((json) => json.lines[0].type));
    await queue.publishRaw(JSON.stringify({ lines: [{ text }] }));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it('is parked for a handler that names its type but has another pattern', async () => {
    const { send, parked } = await start(undefined, { events: ['order.paid'] });
    send(event('order.paid'));
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'shipping' }]);
  });

  it('is not parsed whole, even if it has only small members', async () => {
    const sizeOf = vi.fn((json: Json) => JSON.stringify(json).length);
    const { send, parked } = await start(reading(sizeOf));
    send(Object.fromEntries(Array.from({ length: 100_000 }, (_, index) => [`line${index}`, {}])));
    await expect.poll(() => parked.list()).toHaveLength(1);
    expect(sizeOf).toHaveLastReturnedWith(2);
  });
});

it.skipIf(rabbitmq.mayLack)(
  'an oversized message that no handler names is parked for one that takes any type',
  async () => {
    const queue = await openRabbitmq();
    const deserializer = reading((json) => json.lines[0]?.type);
    const { parked } = await startConsumer(queue.consumer({ maxMessageSize: 2000, deserializer }), [
      inboxController('shipping', on('order.placed')),
      inboxController('refunds', on('order.refunded'), {}),
    ]);
    await publish(queue, { type: 'batch', payload: { lines } });
    await expect.poll(() => parked.list()).toMatchObject([{ consumer: 'refunds' }]);
  },
);

it.skipIf(rabbitmq.mayLack)(
  'the body of an oversized message gives no hint if a handler names the type in its header',
  async () => {
    const { send, parked, committed } = await start(
      reading((json) => JSON.parse(json.text).type),
      { events: ['order.placed'] },
    );
    const body = { lines, text: JSON.stringify({ type: 'order.placed', text }) };
    send(body, { headers: { cloudEvents_type: 'order.placed' } });
    await expect.poll(() => parked.list({ consumer: 'shipping' })).toHaveLength(1);
    await parked.redrive();
    expect(await committed()).toEqual(['shipping']);
  },
);

it.skipIf(rabbitmq.mayLack).each<[string, (json: Json, properties: Json) => unknown]>([
  ['a property', (json, { type }) => ({ pattern: type, data: { ...json } })],
  ['the body', (json) => ({ pattern: json.type ?? 'unknown', data: { ...json } })],
])(
  'an oversized message is parked for the handler that %s selects, and for one that names the type in its header',
  async (_, deserialize) => {
    const { send, parked } = await start({ deserialize }, { events: ['order.placed'] });
    send({ type: 'order.refunded', text }, { type: 'order.refunded', headers: { cloudEvents_type: 'order.placed' } });
    const consumers = async () => (await parked.list()).map(({ consumer }) => consumer).sort();
    await expect.poll(consumers).toEqual(['refunds', 'shipping']);
  },
);

it('the event loop runs while an oversized body is examined, so heartbeats continue', async () => {
  const heartbeat = vi.fn();
  setImmediate(heartbeat);
  const body = Buffer.from(JSON.stringify({ text: text.repeat(1000), type: 'order.placed' }));
  expect(await new JsonOutline().read(body)).toEqual({ text: '', type: 'order.placed' });
  expect(heartbeat).toHaveBeenCalled();
});
