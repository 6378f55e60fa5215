import { randomUUID } from 'node:crypto';
import { type JetStreamManager, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, type NatsConnection } from '@nats-io/transport-node';
import { NatsTransport } from 'nestjs-transactional-outbox/nats';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { decodeHeaderValue } from '../../../libs/outbox/src/formats/message.js';
import type { HeldEvent } from '../../../libs/outbox/src/testing/transport-contract/index.js';
import { itGoesOnAfterACut, itKeepsTheContract, throughSilenceableProxy } from '../../core/transport/contract.js';
import { Arrivals, binaryEvent } from '../../core/transport/held-events.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { itSendsTheResultOfEncode } from '../../formats/encoded-events.js';
import { nats } from '../../support/brokers.js';
import { startTcpProxy } from '../../support/tcp-proxy.js';

const NOWHERE = 'nats://127.0.0.1:1';
const MAX_MESSAGE_BYTES = 100_000;

describe.skipIf(nats.mayLack)('NatsTransport', () => {
  const name = `test-${randomUUID()}`;
  const options = { nats: nats.url, subject: () => `${name}.order`, ackTimeoutMs: 3000 };
  const arrivals = new Arrivals<HeldEvent>();
  let connection: NatsConnection;
  let manager: JetStreamManager;
  beforeAll(async () => {
    connection = await connect({ servers: nats.url });
    manager = await jetstreamManager(connection);
    await manager.streams.add({
      name,
      subjects: [`${name}.>`],
      storage: 'memory',
      duplicate_window: 60_000_000_000,
      max_msg_size: MAX_MESSAGE_BYTES,
    });
    const consumer = await jetstream(connection).consumers.get(name);
    void consumer.consume({
      callback: ({ headers, data }) => {
        const entries = [...(headers?.keys() ?? [])].map(
          (key) => [key, decodeHeaderValue(key, headers?.get(key) ?? '')] as const,
        );
        arrivals.add(binaryEvent(entries, 'ce-', headers?.get('content-type'), Buffer.from(data).toString()));
      },
    });
  });
  afterAll(async () => {
    await manager.streams.delete(name);
    await connection.close();
  });

  itKeepsTheContract(
    {
      open: () =>
        new NatsTransport({
          ...options,
          subject: ({ envelope }) => (envelope.type === 'nobody.listens' ? `nobody-${name}` : `${name}.order`),
        }),
      openUnreachable: () => new NatsTransport({ nats: NOWHERE }),
      openRouted: (route) => new NatsTransport({ ...options, subject: (event) => route(event, `${name}.order`) }),
      withSilenceable: throughSilenceableProxy(
        () => nats.url,
        (url) => new NatsTransport({ ...options, nats: url }),
      ),
      async duringOutage(work) {
        await manager.streams.update(name, { discard: 'new', max_bytes: 1 });
        await work().finally(() => manager.streams.update(name, { max_bytes: -1 }));
      },
      misroute: (event) => ({ ...event, envelope: { ...event.envelope, type: 'nobody.listens' } }),
      spoil: (event) => ({ ...event, envelope: { ...event.envelope, payload: 'x'.repeat(MAX_MESSAGE_BYTES) } }),
    },
    (count) => arrivals.take(count),
  );

  itSendsTheResultOfEncode({
    idHeader: 'ce-id',
    invalid: [{ body: Buffer.alloc(2_000_000) }],
    async open(encode) {
      const custom = `custom-${name}`;
      await manager.streams.add({ name: custom, subjects: [custom], storage: 'memory' });
      onTestFinished(async () => void (await manager.streams.delete(custom)));
      return new NatsTransport({ ...options, subject: () => custom, encode });
    },
    async read() {
      const stored = await manager.streams.getMessage(`custom-${name}`, { seq: 1 });
      if (!stored) return [];
      const headers = Object.fromEntries(stored.header.keys().map((key) => [key, stored.header.get(key)]));
      return [{ body: Buffer.from(stored.data), headers }];
    },
  });

  it('a repeated event counts as delivered and is marked as a duplicate', async () => {
    const transport = new NatsTransport(options);
    const event = outgoingEvent();
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    expect(await publishOne(transport, { ...event, attempt: 2 })).toEqual({ kind: 'delivered', duplicate: true });
    expect(await publishOne(transport, { ...event, redrives: 1 })).toEqual({ kind: 'delivered' });
    expect(await publishOne(transport, { ...event, redrives: 1, attempt: 2 })).toEqual({
      kind: 'delivered',
      duplicate: true,
    });
    await transport.close();
    expect((await arrivals.take(2)).map(({ id }) => id)).toEqual([event.envelope.id, event.envelope.id]);
  });

  it("an event that exceeds the server's size limit or has an invalid subject becomes a dead letter", async () => {
    const transport = new NatsTransport({ ...options, subject: ({ envelope }) => envelope.type });
    const large = outgoingEvent({ payload: 'x'.repeat(2_000_000) });
    expect(await publishOne(transport, large)).toMatchObject({ kind: 'dead' });
    expect(await publishOne(transport, outgoingEvent({ type: 'with space' }))).toMatchObject({ kind: 'dead' });
    await transport.close();
  });

  it.each(['{}', '{"stream":"orders","seq":0,"duplicate":true}'])(
    'the response %s is not an acknowledgement',
    async (response) => {
      const subject = `responder-${name}`;
      connection.subscribe(subject, { max: 1, callback: (_, message) => void message.respond(response) });
      await connection.flush();
      const transport = new NatsTransport({ ...options, subject: () => subject });
      expect(await publishOne(transport).finally(() => transport.close())).toMatchObject({ kind: 'retry' });
    },
  );

  it('an overlong subject, or one with an empty token, fails only its own event', async () => {
    const transport = new NatsTransport({ ...options, subject: ({ envelope }) => `${name}.${envelope.payload}` });
    const batch = ['x'.repeat(5000), 'a..b', 'order'].map((payload) => outgoingEvent({ payload }));
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    await transport.close();
    expect(outcomes.map(({ kind }) => kind)).toEqual(['dead', 'dead', 'delivered']);
    await arrivals.take(1);
  });

  it('a subject with a wildcard makes the event a dead letter, but "*" and ">" within a token are ordinary characters', async () => {
    const transport = new NatsTransport({ ...options, subject: ({ envelope }) => `${name}.${envelope.payload}` });
    const batch = ['own.*', '*.own', 'own.>', 'a*b>'].map((payload) => outgoingEvent({ payload }));
    const outcomes = await transport.publish(batch, AbortSignal.timeout(10_000));
    await transport.close();
    const dead = { kind: 'dead', error: expect.stringContaining('wildcard') };
    expect(outcomes).toEqual([dead, dead, dead, { kind: 'delivered' }]);
    await arrivals.take(1);
  });

  it.each(['$OUTBOX.active', '$JS.API', '$JS.ACK', '$SYS'])(
    'a subject under %s makes the event a dead letter',
    async (prefix) => {
      const transport = new NatsTransport({ ...options, subject: () => `${prefix}.${name}` });
      const outcome = await publishOne(transport).finally(() => transport.close());
      expect(outcome).toEqual({ kind: 'dead', error: expect.stringContaining('reserved') });
    },
  );

  it('opens a new connection after an acknowledgement times out', async () => {
    const proxy = await startTcpProxy(nats.url);
    const transport = new NatsTransport({ ...options, nats: proxy.through(nats.url), ackTimeoutMs: 200 });
    expect(await publishOne(transport)).toEqual({ kind: 'delivered' });
    proxy.swallow(/^/);
    const event = outgoingEvent();
    expect(await publishOne(transport, event)).toMatchObject({
      kind: 'retry',
      error: expect.stringContaining('may have'),
    });
    expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
    await arrivals.take(2);
    await transport.close();
    await proxy.close();
  });

  itGoesOnAfterACut(
    nats.url,
    (url) => new NatsTransport({ ...options, nats: url }),
    (count) => arrivals.take(count),
  );
});

describe('the options of NatsTransport', () => {
  it.each([
    [{ nats: undefined }, /"nats" must be/],
    [{ nats: NOWHERE, ackTimeoutMs: 0 }, /"ackTimeoutMs" is 0/],
  ])('the constructor rejects %j', (options, message) => {
    expect(() => new NatsTransport(options as never)).toThrow(message);
  });
});
