import { Controller, Injectable, Post } from '@nestjs/common';
import {
  BackfillService,
  DeadLetterService,
  Inbox,
  type InboxConsumerOptions,
  InboxEvent,
  InboxModule,
  InboxService,
  NonRetryableError,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxModule,
} from 'nestjs-transactional-outbox';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { clearOutbox } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../../brokers/shared/server-harness.js';
import { outboxHere } from '../../../cli/outbox-cli.js';
import {
  OrderNoted,
  OrderStep,
  type OutboxApp,
  SkippableStep,
  skippable,
  startOutboxApp,
  step,
} from '../../../support/outbox-app.js';
import { SECRET, startInboxApp } from '../inbox-app.js';

const OPERATOR = { by: 'support', reason: 'test' };
const ALLOW = '--allow-out-of-order';

/** Fails the first call for step 1. */
function openLedger() {
  const applied: number[] = [];
  let hasFailed = false;
  const apply = ({ step }: OrderStep | SkippableStep): void => {
    const fails = step === 1 && !hasFailed;
    hasFailed ||= fails;
    if (fails) throw new NonRetryableError('no address');
    applied.push(step);
  };
  return { applied, apply };
}

async function emitSteps({ outbox, dispatcher }: OutboxApp, ...steps: number[]): Promise<void> {
  for (const step of steps) await outbox.transaction(() => outbox.emit(skippable('a', step)));
  await dispatcher.drain();
}

async function run({ database, dispatcher }: OutboxApp, ...words: string[]): Promise<void> {
  const result = await outboxHere([...words, '--reason', 'test', '--yes'], { env: { DATABASE_URL: database.url } });
  await dispatcher.drain();
  if (result.code !== 0) throw new Error(result.out + result.err);
}

async function withListener(options: OnOutboxEventOptions = {}, database?: OutboxApp['database']) {
  const { applied, apply } = openLedger();
  @Injectable()
  class Ledger {
    @OnOutboxEvent('ledger', OrderStep, SkippableStep, options)
    async book(event: OrderStep | SkippableStep): Promise<void> {
      apply(event);
    }
  }
  const setup = { imports: [InboxModule.forRoot({ migrate: 'auto' })], providers: [Ledger], database };
  const sender = closedAfterTest(await startOutboxApp({ ...setup, outbox: { listeners: true } }));
  return { applied, sender, receiver: sender };
}

async function startRoute(options: InboxConsumerOptions = {}) {
  const { applied, apply } = openLedger();
  @Controller()
  class Ledger {
    @Post('events')
    @Inbox('ledger', options)
    async book(@InboxEvent(OrderStep, SkippableStep) event: OrderStep | SkippableStep): Promise<void> {
      apply(event);
    }
  }
  const outbox = OutboxModule.forRoot({ listeners: true, migrate: 'auto', dispatcher: { schedule: false } });
  const imports = options.background ? [outbox] : [];
  const receiver = closedAfterTest(await startInboxApp({ controllers: [Ledger], imports }));
  const transport = new HttpTransport({ url: `${receiver.url}/events`, secret: SECRET, requireInbox: true });
  const routing = {
    destinations: { ledger: { transport } },
    routes: [{ events: [OrderStep, SkippableStep, OrderNoted], to: ['ledger'] }],
  };
  return { applied, receiver, sender: closedAfterTest(await startOutboxApp({ outbox: routing })) };
}

describe.each([
  ['a listener', withListener],
  ['an HTTP route', startRoute],
])('a dead letter of %s that a later event has passed', (_, start) => {
  it('is left out, and is applied when the redrive allows it', async () => {
    const { applied, sender } = await start();
    await emitSteps(sender, 1, 2);
    await expect(run(sender, 'dead-letters', 'redrive', '--all')).rejects.toThrow('Left out: 1 event');
    expect(applied).toEqual([2]);
    await run(sender, 'dead-letters', 'redrive', '--all', ALLOW);
    expect(applied).toEqual([2, 1]);
  });

  it('is applied by a replay that allows it', async () => {
    const { applied, sender } = await start();
    await emitSteps(sender, 1, 2);
    const replay = ['replay', '--destination', 'ledger', '--include-discarded'];
    await run(sender, 'dead-letters', 'discard', '--all');
    await expect(run(sender, ...replay)).rejects.toThrow('Left out: 1 event');
    expect(applied).toEqual([2]);
    await run(sender, ...replay, ALLOW);
    expect(applied).toEqual([2, 1]);
  });

  it('holds back no new event, and one redrive applies all stale events in order', async () => {
    const { applied, sender, receiver } = await start();
    const emit = async (number: number): Promise<void> => {
      await sender.outbox.transaction(() => sender.outbox.emit(step('a', number)));
      await sender.dispatcher.drain();
    };
    for (const number of [2, 3, 4, 5]) await emit(number);
    await receiver.database.query('delete from processed_events'); // as retention does
    await run(sender, 'replay', '--destination', 'ledger');
    await emit(6);
    expect(applied.splice(0)).toEqual([2, 3, 4, 5, 5, 6]);
    const { out } = await outboxHere(['failures'], { env: { DATABASE_URL: sender.database.url } });
    expect(out).toMatch(/add --allow-out-of-order to that command. To drop them:\n {2}outbox dead-letters discard/);
    await run(sender, 'dead-letters', 'redrive', '--all', ALLOW);
    expect(applied).toEqual([2, 3, 4]);
  });
});

it("a background route's stale dead letter is applied when the receiver's redrive allows it", async () => {
  const { applied, sender, receiver } = await startRoute({ background: true });
  const [dispatcher, deadLetters] = [receiver.app.get(OutboxDispatcher), receiver.app.get(DeadLetterService)];
  await emitSteps(sender, 1, 2);
  await dispatcher.drain();
  for (const allowOutOfOrder of [false, true]) {
    expect(applied).toEqual([2]);
    await deadLetters.redrive({ destination: 'ledger' }, OPERATOR, { allowOutOfOrder });
    await dispatcher.drain();
  }
  expect(applied).toEqual([2, 1]);
});

it("a backfill's permission also holds when its event has to be redriven", async () => {
  const before = closedAfterTest(await startOutboxApp());
  await emitSteps(before, 1);
  const { applied, sender } = await withListener({}, before.database);
  await emitSteps(sender, 2);
  await sender.module
    .get(BackfillService)
    .backfill({ destination: 'ledger', types: ['order.skippable'] }, OPERATOR, { allowOutOfOrder: true });
  await sender.dispatcher.drain();
  await run(sender, 'dead-letters', 'redrive', '--all');
  expect(applied).toEqual([2, 1]);
});

it.each([{ ordered: false }, { onStale: 'apply' }, { onStale: 'apply', transaction: false }] as const)(
  'a listener with %j gets a redriven event after a later one',
  async (options) => {
    const { applied, sender } = await withListener(options);
    await emitSteps(sender, 1, 2);
    await run(sender, 'dead-letters', 'redrive', '--all', ...('ordered' in options ? [] : [ALLOW]));
    expect(applied).toEqual([2, 1]);
  },
);

it("a restored producer's event that is kept for an operator holds back the later ones", async () => {
  const { applied, sender } = await withListener({ onStale: 'park' });
  await emitSteps(sender, 2, 3);
  await sender.database.query('delete from outbox_aggregate');
  await sender.outbox.transaction(() => sender.outbox.emit([step('a', 4), step('a', 5), step('a', 6)]));
  await sender.dispatcher.drain();
  expect(applied).toEqual([2, 3]);
});

describe('an event whose handler passes a stale event to process()', () => {
  async function book(inbox: InboxService, { step }: OrderStep): Promise<void> {
    const position = { aggregateType: 'product', aggregateId: 'p', sequence: step };
    const event = { id: `price-${step}`, type: 'price.set', payload: {}, ...position };
    await inbox.process({ consumer: 'prices', event }, async () => undefined);
  }

  @Injectable()
  class Listener {
    constructor(private readonly inbox: InboxService) {}

    @OnOutboxEvent('ledger', OrderStep)
    on(event: OrderStep): Promise<void> {
      return book(this.inbox, event);
    }
  }

  @Controller()
  class Route {
    constructor(private readonly inbox: InboxService) {}

    @Post('events')
    @Inbox('ledger')
    on(@InboxEvent(OrderStep) event: OrderStep): Promise<void> {
      return book(this.inbox, event);
    }
  }

  it.each(['listener', 'route'])('is not stale itself, and holds back the later events of a %s', async (kind) => {
    const route = kind === 'route' ? closedAfterTest(await startInboxApp({ controllers: [Route] })) : undefined;
    const transport = route && new HttpTransport({ url: `${route.url}/events`, secret: SECRET, requireInbox: true });
    const sender = closedAfterTest(
      await startOutboxApp(
        transport
          ? {
              outbox: {
                destinations: { ledger: { transport } },
                routes: [{ events: [OrderStep, SkippableStep, OrderNoted], to: ['ledger'] }],
              },
            }
          : { imports: [InboxModule.forRoot({ migrate: 'auto' })], providers: [Listener], outbox: { listeners: true } },
      ),
    );
    await sender.outbox.transaction(() => sender.outbox.emit([step('a', 2), step('a', 1), step('a', 3)]));
    await sender.dispatcher.drain();
    const { database } = route ?? sender;
    expect(await database.query("select event_id from processed_events where consumer_name = 'prices'")).toEqual([
      { event_id: 'price-2' },
    ]);
  });
});

it('clearOutbox() lets the next test number an aggregate from 1 again', async () => {
  const { applied, sender } = await withListener({ onStale: 'park' });
  await emitSteps(sender, 2, 3, 4);
  await clearOutbox(sender.module);
  await emitSteps(sender, 5);
  expect(applied).toEqual([2, 3, 4, 5]);
});
