import { Injectable, ValidationPipe } from '@nestjs/common';
import { APP_INTERCEPTOR, APP_PIPE } from '@nestjs/core';
import { Payload } from '@nestjs/microservices';
import type { TestingModule } from '@nestjs/testing';
import { IsInt } from 'class-validator';
import {
  AggregateId,
  InboxEnvelope,
  InboxEvent,
  OnOutboxEvent,
  OutboxEvent,
  OutboxService,
  type ReceivedEvent,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { drain } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { byHand } from '../../../support/by-hand.js';
import {
  applied,
  byAccount,
  deliveries,
  emit,
  entriesOf,
  ledgerStarter,
  listening,
  Posted,
  post,
  posted,
  query,
} from '../batch-app.js';
import { ItemSold, Mail, useApplications } from '../listener-app.js';

const { start } = useApplications();
const startLedger = ledgerStarter(start);

@OutboxEvent('fee.charged', {
  aggregate: 'account',
  ordered: true,
  version: 2,
  upcast: { 1: ({ account, euros }: { account: string; euros: number }) => ({ account, cents: euros * 100 }) },
})
class Charged {
  @AggregateId()
  account = 'a';

  @IsInt()
  cents = 1;
}

@OutboxEvent('fee.charged', { aggregate: 'account', ordered: true })
class ChargedInEuros {
  @AggregateId()
  account = 'a';
  euros = 3;
}

@Injectable()
class Undecorated {
  readonly calls: object[][] = [];

  @OnOutboxEvent('ledger', Posted, Charged, { batch: {} })
  async post(events: (Posted | Charged)[]): Promise<void> {
    this.calls.push(events);
  }
}

@Injectable()
class Decorated {
  readonly calls: object[] = [];
  work: (payloads: Posted[]) => void = () => undefined;

  @OnOutboxEvent('ledger', Posted, { batch: {} })
  async post(
    @InboxEnvelope() envelopes: ReceivedEvent[],
    @InboxEvent(Posted) events: Posted[],
    @Payload() payloads: Posted[],
  ): Promise<void> {
    this.calls.push({ envelopes, events, payloads });
    this.work(payloads);
  }
}

function callWith(...names: string[]): object {
  const payloads = names.map((name) => ({ ...posted(name) }));
  const envelopes = payloads.map((payload) => expect.objectContaining({ type: 'entry.posted', payload }));
  return { envelopes, events: names.map(posted), payloads };
}

function replay(app: TestingModule): Promise<number> {
  return app.get(ReplayService).replay({ destination: 'ledger', type: 'entry.posted' }, byHand);
}

describe.each([
  ['without enhancers', []],
  [
    'with a global ValidationPipe and interceptor',
    [
      {
        provide: APP_PIPE,
        useValue: new ValidationPipe({ transform: true, whitelist: true, validateCustomDecorators: true }),
      },
      { provide: APP_INTERCEPTOR, useValue: { intercept: (_: unknown, next: { handle(): unknown }) => next.handle() } },
    ],
  ],
])('the parameters of a batch listener, %s', (_, enhancers) => {
  it('an undecorated parameter is an array of instances of the event classes, after their upcast', async () => {
    const app = await start({ outbox: listening(), providers: [Undecorated, ...enhancers] });
    await emit(app, [posted('a1'), new ChargedInEuros(), new Charged()]);
    await drain(app);
    expect(app.get(Undecorated).calls).toStrictEqual([
      [posted('a1'), Object.assign(new Charged(), { cents: 300 }), new Charged()],
    ]);
  });

  it('@InboxEvent, @InboxEnvelope and @Payload are arrays of the new events only', async () => {
    const app = await start({ outbox: listening(), providers: [Decorated, ...enhancers] });
    await post(app, ['a1', 'b1']);
    await drain(app);
    await replay(app);
    await post(app, ['c1', 'd1']);
    expect(await drain(app)).toMatchObject({ delivered: 4, left: [] });
    expect(app.get(Decorated).calls).toStrictEqual([callWith('a1', 'b1'), callWith('c1', 'd1')]);
  });
});

describe('a call of a batch listener', () => {
  it('records its events with one statement, in the one transaction that has its writes', async () => {
    const { app, ledger } = await startLedger();
    await query(
      app,
      `create function note_record() returns trigger language plpgsql as
         $$ begin insert into entries (name) values ('record'); return null; end $$;
       create trigger note_record after insert on processed_events for each statement execute function note_record()`,
    );
    const names = entriesOf('abc', 3);
    await post(app, names);
    await drain(app);
    expect(ledger.calls).toEqual([names]);
    expect(await applied(app)).toEqual(['record', ...names]);
    expect(await query(app, 'select distinct transaction_id from entries')).toHaveLength(1);
    expect(await query(app, 'select from processed_events')).toHaveLength(9);
  });

  it('does not happen if all events are duplicates', async () => {
    const { app, ledger } = await startLedger();
    await post(app, ['a1', 'a2', 'b1']);
    await drain(app);
    await replay(app);
    expect(await drain(app)).toMatchObject({ delivered: 3, left: [] });
    expect(ledger.calls).toEqual([['a1', 'a2', 'b1']]);
  });

  it('leaves out an event whose id was processed with other content, which becomes a dead letter', async () => {
    const { app } = await startLedger();
    await post(app, ['a1', 'b1', 'c1']);
    await query(
      app,
      `insert into processed_events (consumer_name, event_id, event_type, content_digest)
       select 'ledger', id, type, sha256('other') from outbox_event where aggregateid = 'b'`,
    );
    await drain(app);
    expect(await applied(app)).toEqual(['a1', 'c1']);
    expect(await deliveries(app)).toEqual({ a1: 'done 1', b1: 'dead 1', c1: 'done 1' });
  });

  it('receives the original payloads after a failed call has mutated them', async () => {
    const app = await start({ outbox: listening(), providers: [Decorated] });
    const listener = app.get(Decorated);
    listener.work = (payloads) => {
      if (payloads.length === 1) return;
      for (const payload of payloads) payload.name = 'changed';
      throw new Error('too many');
    };
    await post(app, ['a1', 'b1']);
    await drain(app);
    expect(listener.calls.slice(1)).toStrictEqual([callWith('a1'), callWith('b1')]);
    await replay(app);
    expect(await drain(app)).toMatchObject({ delivered: 2, left: [] });
  });

  it('has at most `size` events, in the order of each aggregate', async () => {
    const { app, ledger } = await startLedger({ batch: { size: 4 } });
    const names = [...entriesOf('a', 15), ...entriesOf('bcdefg', 3)];
    await post(app, names);
    await drain(app);
    expect(Math.max(...ledger.calls.map(({ length }) => length))).toBe(4);
    expect(byAccount(await applied(app))).toEqual(byAccount(names));
  });

  it('emits in its transaction, so a call that is rolled back emits nothing', async () => {
    const { app, ledger } = await startLedger({ maxAttempts: 1 }, { providers: [Mail] });
    ledger.work = async (names) => {
      await app.get(OutboxService).emit(names.map((sku) => Object.assign(new ItemSold(), { sku })));
      if (names.includes('c1')) throw new Error('rejected');
    };
    await post(app, ['a1', 'b1', 'c1', 'd1']);
    await drain(app);
    await drain(app);
    expect(app.get(Mail).seen.sort()).toEqual(['a1', 'b1', 'd1']);
  });
});
