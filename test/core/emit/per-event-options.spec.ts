import { Injectable } from '@nestjs/common';
import {
  createEvent,
  EmitsEvent,
  InboxEnvelope,
  InvalidEventError,
  OnOutboxEvent,
  OutboxService,
  type ReceivedEvent,
  runForEvent,
} from 'nestjs-transactional-outbox';
import { drain, emittedEvents, RecordingOutbox } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { emit, ledgerWith, listening, Posted, posted } from '../listeners/batch-app.js';
import { ItemSold, Mail, useApplications } from '../listeners/listener-app.js';

it("an event's own headers override those of the call and of the module", async () => {
  const outbox = new RecordingOutbox({ headers: () => ({ a: 'module', b: 'module', c: 'module' }) });
  await outbox.emit(['a1', 'b1'].map(posted), {
    headers: { b: 'call', c: 'call' },
    each: [{ headers: { c: 'own' } }, {}],
  });
  expect(outbox.events.map(({ headers }) => headers)).toEqual([
    { a: 'module', b: 'call', c: 'own' },
    { a: 'module', b: 'call', c: 'call' },
  ]);
});

it('@EmitsEvent computes "each" from the result', async () => {
  class Entries {
    @EmitsEvent(Posted, (names: string[]) => names.map(posted), {
      each: (names) => names.map((name) => ({ headers: { name } })),
    })
    async add(): Promise<string[]> {
      return ['a1', 'b1'];
    }
  }
  const outbox = new RecordingOutbox();
  await outbox.attach(new Entries()).add();
  expect(outbox.events.map(({ headers }) => headers.name)).toEqual(['a1', 'b1']);
});

it.each([
  { each: [] },
  { each: () => ({}) },
  { each: [null] },
  { each: [{ tenant: 'north' }] },
  { each: [{ headers: 'north' }] },
  { each: [{ headers: { count: 1 } }] },
  { each: [{ cause: { id: 'an event instead of its envelope' } }] },
])('emit() rejects %j, and stores nothing', async (options) => {
  const outbox = new RecordingOutbox();
  await expect(outbox.emit(posted('a1'), options as never)).rejects.toThrow(InvalidEventError);
  expect(outbox.events).toEqual([]);
});

it.each([{ isolate: 'yes' }, { isolate: true, groupBy: () => 1 }])(
  'a listener rejects the batch options %j',
  (batch) => {
    expect(() => ledgerWith({ batch: batch as never })).toThrow('batch.isolate');
  },
);

describe('in a batch listener', () => {
  const { start } = useApplications();
  const sold = ({ aggregateId }: ReceivedEvent) => createEvent(ItemSold, { sku: `for ${aggregateId}` });

  it.each<[string, (outbox: OutboxService, causes: ReceivedEvent[]) => Promise<unknown>]>([
    ['"each"', (outbox, causes) => outbox.emit(causes.map(sold), { each: causes.map((cause) => ({ cause })) })],
    [
      'runForEvent()',
      (outbox, causes) => Promise.all(causes.map((cause) => runForEvent(cause, () => outbox.emit(sold(cause))))),
    ],
  ])('%s gives each event its cause ids, and an origin that an erasure follows', async (_name, emitFor) => {
    const sizes: number[] = [];
    @Injectable()
    class Seller {
      constructor(private readonly outbox: OutboxService) {}

      @OnOutboxEvent('seller', Posted, { batch: {} })
      async sell(@InboxEnvelope() causes: ReceivedEvent[]): Promise<void> {
        sizes.push(causes.length);
        await emitFor(this.outbox, causes);
      }
    }
    const app = await start({ outbox: listening(), providers: [Seller, Mail] });
    await emit(app, ['a1', 'b1'].map(posted), { each: [{ headers: { 'correlation-id': 'request' } }, {}] });
    await drain(app);
    const stored = async () =>
      Object.fromEntries((await emittedEvents(app.get(DataSource))).map((event) => [event.aggregateId, event]));
    const { a, b, ...caused } = await stored();
    expect(sizes).toEqual([2]);
    expect(caused).toMatchObject({
      'for a': { headers: { 'causation-id': a?.id, 'correlation-id': 'request' } },
      'for b': { headers: { 'causation-id': b?.id, 'correlation-id': b?.id } },
    });
    const request = { aggregateType: 'account', aggregateId: 'a', by: 'ada', reason: 'asked', includeCaused: true };
    expect(await app.get(OutboxService).erase(request)).not.toHaveProperty('untraced');
    expect(Object.keys(await stored())).toEqual(['b', 'for b']);
  });
});
