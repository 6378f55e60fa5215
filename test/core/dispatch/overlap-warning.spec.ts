import { Injectable } from '@nestjs/common';
import {
  AggregateId,
  createEvent,
  type EventClass,
  OnOutboxEvent,
  OutboxEvent,
  type OutboxEventOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { gate } from '../../support/gate.js';
import { startRecordingServer } from '../../support/recording-server.js';
import { type Setup, useApplications } from '../listeners/listener-app.js';

const { start, logs } = useApplications();
const warnings = () => logs.filter((line) => line.includes('overtake'));

function eventClass(type: string, options: Partial<OutboxEventOptions> = {}) {
  @OutboxEvent(type, { aggregate: 'order', ...options })
  class Event {
    @AggregateId() id: string;
  }
  return Event;
}

const [Placed, Paid] = [eventClass('order.placed'), eventClass('order.paid')];
const of = (type: typeof Placed, id = 'A') => createEvent(type, { id });

/** Returns a function whose calls all wait until it has been called `count` times. */
function meeting(count: number): () => Promise<void> {
  const { opened, open } = gate();
  let arrived = 0;
  return () => {
    arrived += 1;
    if (arrived === count) open();
    return opened;
  };
}

async function deliver(setup: Setup, ...transactions: object[][]): Promise<void> {
  const app = await start(setup);
  const outbox = app.get(OutboxService);
  for (const events of transactions) {
    await outbox.transaction(() => outbox.emit(events));
    expect(await drain(app)).toMatchObject({ left: [] });
  }
}

function listening(classes: [EventClass, ...EventClass[]], work: () => unknown, options = {}): Setup {
  @Injectable()
  class Shipping {
    @OnOutboxEvent('shipping', ...classes, options)
    async onEvent(): Promise<void> {
      await work();
    }
  }
  return { outbox: { listeners: true }, providers: [Shipping] };
}

async function overHttp(events: (EventClass | string)[], ...to: string[]): Promise<Setup> {
  const meet = meeting(2 * to.length);
  const server = await startRecordingServer(() => meet().then(() => ({ status: 204 })));
  onTestFinished(() => server.close());
  const destinations = Object.fromEntries(
    to.map((name) => [name, { transport: new HttpTransport({ url: server.url }) }]),
  );
  return { outbox: { destinations, routes: [{ events, to }] } };
}

describe('events of one aggregate that run at the same time', () => {
  it('are still delivered concurrently, with one warning that names the types and both choices', async () => {
    await deliver(
      listening([Placed, Paid], meeting(4)),
      [of(Placed), of(Paid), of(Placed, 'B'), of(Paid, 'B')],
      [of(Placed), of(Paid)],
    );
    expect(warnings()).toEqual([
      expect.stringMatching(
        /destination="shipping" types="order.placed, order.paid".*"ordered: true".*sender's classes.*only to new events.*dead letter.*"ordered: false"/,
      ),
    ]);
  });

  it('get the warning if they have the same type', async () => {
    await deliver(listening([Paid], meeting(2)), [of(Paid), of(Paid)]);
    expect(warnings()).toEqual([expect.stringContaining('types="order.paid"')]);
  });

  it("get a warning that names the listener's own class, if only the sender's has confirmed", async () => {
    const Sent = eventClass('order.paid', { ordered: false });
    @OutboxEvent('order.paid', { aggregate: 'order' })
    class Received {
      @AggregateId() id: string;
    }
    await deliver(listening([Received], meeting(2)), [of(Sent), of(Sent)]);
    expect(warnings()).toEqual([expect.stringContaining('"ordered: false" on Received.')]);
  });

  it.each([
    [undefined, false, 0],
    [false, undefined, 1],
  ])(
    'of version 2, if version 1 has ordered: %s and version 2 has %s, get %i warnings',
    async (first, second, count) => {
      const [One, Two] = [eventClass('paid', { ordered: first }), eventClass('paid', { ordered: second, version: 2 })];
      await deliver(await overHttp([One, Two], 'shipping'), [of(Two), of(Two)]);
      expect(warnings()).toHaveLength(count);
    },
  );

  it('get a warning for each destination', async () => {
    await deliver(await overHttp([Placed, Paid], 'billing', 'shipping'), [of(Placed), of(Paid)]);
    expect(
      warnings()
        .map((line) => line.match(/destination="(\w+)"/)?.[1])
        .sort(),
    ).toEqual(['billing', 'shipping']);
  });

  it.each([
    [true, undefined, 1],
    [undefined, true, 1],
    [false, undefined, 1],
    [undefined, false, 1],
    [false, false, 0],
    [true, false, 0],
  ])('with ordered: %s and ordered: %s get %i warnings', async (first, second, count) => {
    const [One, Other] = [eventClass('one', { ordered: first }), eventClass('other', { ordered: second })];
    await deliver(listening([One, Other], meeting(2)), [of(One), of(Other)]);
    expect(warnings()).toHaveLength(count);
  });
});

describe('there is no warning about order for', () => {
  it('ordered events', async () => {
    const Step = eventClass('order.step', { ordered: true });
    await deliver(
      listening([Step], () => undefined),
      [of(Step), of(Step)],
    );
    expect(warnings()).toEqual([]);
  });

  it('events of different aggregates', async () => {
    const Invoiced = eventClass('invoice.sent', { aggregate: 'invoice' });
    await deliver(listening([Paid, Invoiced], meeting(3)), [of(Paid), of(Paid, 'B'), of(Invoiced)]);
    expect(warnings()).toEqual([]);
  });

  it('an event that starts after the previous one has ended', async () => {
    await deliver(
      listening([Placed, Paid], () => undefined),
      [of(Placed)],
      [of(Paid)],
    );
    expect(warnings()).toEqual([]);
  });

  it('types whose classes the dispatcher does not have', async () => {
    await deliver(await overHttp(['order.placed', 'order.paid'], 'shipping'), [of(Placed), of(Paid)]);
    expect(warnings()).toEqual([]);
  });

  it('a batch listener', async () => {
    const options = { batch: { size: 1 }, batchesInFlight: 2 };
    await deliver(listening([Placed, Paid], meeting(2), options), [of(Placed), of(Paid)]);
    expect(warnings()).toEqual([]);
  });

  it('a transport that takes batches', async () => {
    const [transport, meet] = [new MemoryTransport(), meeting(2)];
    const publish = transport.publish.bind(transport);
    transport.publish = (...args) => meet().then(() => publish(...args));
    const destinations = { broker: { transport, batchSize: 1, batchesInFlight: 2 } };
    await deliver({ outbox: { destinations, routes: [{ events: [Paid], to: ['broker'] }] } }, [of(Paid), of(Paid)]);
    expect(warnings()).toEqual([]);
  });
});
