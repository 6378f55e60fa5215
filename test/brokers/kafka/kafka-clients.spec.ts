import { ClientKafka } from '@nestjs/microservices';
import { ClientProxyTransport } from 'nestjs-transactional-outbox/client-proxy';
import { type KafkaProducer, KafkaTransport } from 'nestjs-transactional-outbox/kafka';
import { platformaticProducer } from 'nestjs-transactional-outbox/kafka/platformatic';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';

const idle: KafkaProducer = {
  connect: async () => undefined,
  disconnect: async () => undefined,
  sendBatch: async () => undefined,
};

afterEach(() => {
  vi.useRealTimers();
});

describe("a producer that behaves as Confluent's", () => {
  /** Rejects send options, modifies its messages, and stores or rejects each record individually. */
  function confluent(stored: unknown[], acks = -1): KafkaTransport {
    const sendBatch: KafkaProducer['sendBatch'] = async (batch) => {
      if ('acks' in batch || 'timeout' in batch) throw Object.assign(new Error('unsupported option'), { code: -186 });
      const { topicMessages }: Parameters<typeof sendBatch>[0] = batch;
      const reports = topicMessages
        .flatMap(({ messages }) => messages)
        .map(async (message) => {
          expect(message.headers).toHaveProperty('ce_id');
          Object.assign(message, { headers: [] });
          if (message.value.includes('large')) throw Object.assign(new Error('Message size too large'), { code: 10 });
          stored.push(JSON.parse(String(message.value)));
        });
      await Promise.all(reports);
    };
    return new KafkaTransport({
      kafka: () => ({ ...idle, sendBatch, _getInternalClient: () => ({ globalConfig: { acks } }) }),
    });
  }

  it('delivers the events of an aggregate up to a rejected event, and stores none of the later ones', async () => {
    const stored: unknown[] = [];
    const batch = ['first', 'large', 'third'].map((payload, index) =>
      outgoingEvent({ aggregateId: 'a', sequence: BigInt(index + 1), payload }),
    );
    const outcomes = await confluent(stored).publish(batch, AbortSignal.timeout(10_000));
    expect(outcomes.map(({ kind }) => kind)).toEqual(['delivered', 'dead', 'held']);
    expect(new Set(stored)).toEqual(new Set(['first']));
  });

  it.each([0, 1])('gets no event while it has acks=%i', async (acks) => {
    const stored: unknown[] = [];
    const outcome = await publishOne(confluent(stored, acks));
    expect([outcome, stored]).toEqual([
      { kind: 'unreachable', error: expect.stringContaining('Set "acks" to -1') },
      [],
    ]);
  });
});

describe.each(['', '..', 'with space', 'größe', 'x'.repeat(250)])('an invalid topic name (case %#)', (topic) => {
  const dead = { kind: 'dead', error: expect.stringContaining('is not a valid Kafka topic') };

  it('fails only its own event', async () => {
    const transport = new KafkaTransport({
      kafka: () => idle,
      topic: ({ envelope }) => (envelope.payload === 'bad' ? topic : 'orders'),
    });
    const batch = [outgoingEvent({ payload: 'bad' }), outgoingEvent()];
    expect(await transport.publish(batch, AbortSignal.timeout(10_000))).toEqual([dead, { kind: 'delivered' }]);
  });

  it('makes ClientProxyTransport dead-letter the event instead of passing it to ClientKafka', async () => {
    const client = Object.assign(new ClientKafka({}), { connect: idle.connect });
    expect(await publishOne(new ClientProxyTransport({ client, pattern: () => topic }))).toEqual(dead);
  });
});

it.each([
  ['__consumer_offsets', 'dead'],
  ['__transaction_state', 'dead'],
  ['__share_group_state', 'dead'],
  ['__cluster_metadata', 'dead'],
  ['__orders', 'delivered'],
])('only the internal topics of Kafka are reserved: an event for %s is %s', async (topic, kind) => {
  expect(await publishOne(new KafkaTransport({ kafka: () => idle, topic: () => topic }))).toMatchObject({ kind });
});

it('a producer that hangs in connect() is replaced, and one that hangs in disconnect() does not block close()', async () => {
  vi.useFakeTimers();
  const hang = (): Promise<void> => new Promise(() => undefined);
  const producers = [
    { ...idle, connect: hang },
    { ...idle, disconnect: hang },
  ];
  const transport = new KafkaTransport({ kafka: () => producers.shift() ?? idle });
  const afterAMinute = (work: Promise<unknown>): Promise<unknown> =>
    vi.advanceTimersByTimeAsync(60_000).then(() => Promise.race([work, 'pending']));
  expect(await afterAMinute(publishOne(transport))).toMatchObject({ kind: 'unreachable' });
  expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
  expect(await afterAMinute(transport.close())).toBeUndefined();
});

it('a subclass of ClientKafka with unsafe settings is refused', () => {
  class CustomClient extends ClientKafka {}
  expect(() => new ClientProxyTransport({ client: new CustomClient({ send: { acks: 0 } }) })).toThrow(
    'can lose events',
  );
});

it('platformaticProducer() names the options that it needs', () => {
  expect(() => platformaticProducer({ clientId: 'orders', bootstrapBrokers: [] })).toThrow(/"bootstrapBrokers"/);
});
