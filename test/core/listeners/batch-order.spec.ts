import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { IsString } from 'class-validator';
import {
  AggregateId,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxDispatcher,
  OutboxEvent,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { drain, OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { byAccount, emit, listening } from './batch-app.js';
import { useApplications } from './listener-app.js';

const { start } = useApplications();

const NAMES = ['a1', 'b1', 'a2', 'a3'];
/** Puts `a2` into another group than the other events of its account. */
const groupBy = ({ payload }: ReceivedEvent): string => String(Object(payload).name === 'a2');

/** A batch listener that rejects each call with `a1` until `recover()`. */
function ledgerOf(ordered: boolean | undefined, options: OnOutboxEventOptions) {
  @OutboxEvent('entry.posted', { aggregate: 'account', ordered })
  class Posted {
    @AggregateId()
    account: string;

    @IsString()
    name: string;
  }
  const done: string[] = [];
  let isFailing = true;
  @Injectable()
  class Ledger {
    @OnOutboxEvent('ledger', Posted, { backoff: () => 60_000, ...options })
    async post(events: Posted[]): Promise<void> {
      const names = events.map(({ name }) => name);
      if (isFailing && names.includes('a1')) throw new Error('rejected');
      done.push(...names);
    }
  }
  const recover = (): void => {
    isFailing = false;
  };
  const events = NAMES.map((name) => Object.assign(new Posted(), { account: name.charAt(0), name }));
  return { providers: [Ledger], events, done, recover };
}

describe.each([
  ['a batch listener', {}],
  ['a batch listener with isolate', { isolate: true }],
  ['a batch listener with groupBy', { groupBy }],
])('%s', (_, batch) => {
  it.each([undefined, true])(
    'keeps the order of a class with ordered: %s when the first event fails',
    async (ordered) => {
      const { providers, events, done, recover } = ledgerOf(ordered, { batch });
      const app = await start({ outbox: listening(), providers });
      await emit(app, events);
      await app.get(OutboxDispatcher).drain();
      expect(done).toEqual(['b1']);
      recover();
      await drain(app, { retries: 'now' });
      expect(done).toEqual(['b1', 'a1', 'a2', 'a3']);
    },
  );

  it('lets numbered events pass a failing one if it has ordered: false', async () => {
    const { providers, events, done } = ledgerOf(true, { batch, ordered: false });
    const app = await start({ outbox: listening(), providers });
    await emit(app, events);
    await app.get(OutboxDispatcher).drain();
    expect(done.sort()).toEqual(['a2', 'a3', 'b1']);
  });
});

describe.each(['instances', 'recorded events'])('deliverAll() with %s', (form) => {
  it.each([
    [undefined, undefined, ['b1']],
    [true, undefined, ['b1']],
    [false, undefined, ['a2', 'a3', 'b1']],
    [undefined, false, ['a2', 'a3', 'b1']],
    [true, false, ['a2', 'a3', 'b1']],
  ])(
    'of a class with ordered: %s, to a listener with %s, applies %j beside a failure',
    async (ofClass, ordered, names) => {
      const { providers, events, done } = ledgerOf(ofClass, { batch: {}, ordered });
      const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers }).compile();
      const sender = new RecordingOutbox();
      await sender.emit(events);
      const delivering = module.get(TestListeners).deliverAll(form === 'instances' ? events : sender.events);
      await expect(delivering).rejects.toThrow('rejected');
      expect(byAccount(done)).toEqual(names);
    },
  );
});
