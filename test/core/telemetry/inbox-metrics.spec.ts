import { trace } from '@opentelemetry/api';
import { InboxService } from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { rabbitmq } from '../../support/brokers.js';
import { Telemetry } from '../../support/telemetry.js';
import { orderPlaced } from '../inbox/inbox-app.js';
import { outgoingEvent, publishOne } from '../transport/transport-events.js';
import { type HttpReceiver, openHttpReceiver, openRabbitmqReceiver, REFUSED_CENTS } from './scene.js';

const shipping = { 'messaging.consumer.group.name': 'shipping' };

describe('inbox telemetry', () => {
  let telemetry: Telemetry;
  let receiver: HttpReceiver;
  beforeAll(async () => {
    telemetry = new Telemetry().start();
    receiver = await openHttpReceiver();
  });
  afterAll(async () => {
    await receiver.close();
    await telemetry.stop();
  });

  const messages = async (outcome: string): Promise<number | undefined> =>
    telemetry.value('inbox.messages', { ...shipping, 'inbox.outcome': outcome });

  it('counters start at zero for every consumer, so the first failure shows as an increase', async () => {
    for (const outcome of ['processed', 'duplicate', 'conflict', 'refused', 'unavailable', 'failed'])
      expect(await messages(outcome), outcome).toBe(0);
    expect(await telemetry.value('inbox.parked.messages', shipping)).toBe(0);
    expect(await telemetry.value('inbox.reused.sequences', shipping)).toBe(0);
  });

  it('each message is counted once, by outcome', async () => {
    const message = orderPlaced(100);
    await receiver.app.deliver(message);
    await receiver.app.deliver(message);
    await receiver.app.deliver(orderPlaced(200, message.id));
    await receiver.app.deliver(orderPlaced(REFUSED_CENTS));
    await receiver.app.deliver(orderPlaced(-1));
    await receiver.app.deliver(orderPlaced(100), { secret: null });
    expect(await messages('processed')).toBe(1);
    expect(await messages('duplicate')).toBe(1);
    expect(await messages('conflict')).toBe(1);
    expect(await messages('failed')).toBe(1);
    expect(await messages('refused'), 'one whose fields are wrong, one without a signature').toBe(2);
  });

  it('messaging.process.duration is recorded by outcome, except for requests that the guard rejects', async () => {
    const points = await telemetry.points('messaging.process.duration');
    expect(Object.fromEntries(points.map(({ attributes, value }) => [attributes['inbox.outcome'], value]))).toEqual({
      processed: 1,
      duplicate: 1,
      conflict: 1,
      failed: 1,
      refused: 1,
    });
    expect((await telemetry.points('messaging.client.consumed.messages')).map(({ value }) => value)).toEqual(
      expect.arrayContaining([2, 1]),
    );
  });

  it('a new event that reuses a sequence is counted', async () => {
    const inbox = receiver.app.app.get(InboxService);
    for (const [sequence, ms] of [
      [2, 10],
      [1, 20],
    ] as const) {
      const event = {
        ...orderPlacedEvent(),
        aggregateType: 'order',
        aggregateId: 'a',
        sequence,
        createdAt: new Date(ms),
      };
      await inbox.process({ consumer: 'shipping', event, onStale: 'skip' }, async () => undefined);
    }
    expect(await telemetry.value('inbox.reused.sequences', shipping)).toBe(1);
  });

  it('the handler runs in an active span', async () => {
    telemetry.forgetSpans();
    const active = await receiver.app.app
      .get(InboxService)
      .process(
        { consumer: 'asking', event: orderPlacedEvent() },
        async () => trace.getActiveSpan()?.spanContext().spanId,
      );
    expect(active.result).toBe(telemetry.span('process asking').spanContext().spanId);
  });
});

describe.skipIf(rabbitmq.mayLack)('inbox metrics for broker messages', () => {
  it('parked and ignored messages are counted', async () => {
    const telemetry = new Telemetry().start();
    const receiver = await openRabbitmqReceiver();
    await publishOne(receiver.transport, outgoingEvent({ payload: { amountCents: 'no number' } }));
    const parked = (consumer: string): Promise<number | undefined> =>
      telemetry.value('inbox.parked.messages', { 'messaging.consumer.group.name': consumer });
    await expect.poll(() => parked('shipping')).toBe(1);
    await expect.poll(() => parked('inventory')).toBe(1);
    await publishOne(receiver.transport, outgoingEvent({ type: 'order.archived' }));
    await expect.poll(() => telemetry.value('inbox.ignored.messages', {})).toBe(1);
    await receiver.transport.close?.();
    await receiver.close();
    await telemetry.stop();
  });
});

function orderPlacedEvent(): { id: string; type: string; payload: unknown } {
  const { id, type, data } = orderPlaced();
  return { id, type, payload: data };
}
