import { Controller, Injectable, Post, type Type } from '@nestjs/common';
import { EventsHandler } from '@nestjs/cqrs';
import { Test } from '@nestjs/testing';
import {
  AggregateId,
  createEvent,
  DeadLetterService,
  type EventClass,
  Inbox,
  type InboxConsumerOptions,
  InboxEvent,
  NonRetryableError,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxEvent,
  type OutboxEventOptions,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { DurableHandler } from 'nestjs-transactional-outbox/cqrs';
import { HttpTransport } from 'nestjs-transactional-outbox/http';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { drain, OutboxTestingModule, TestListeners } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';
import { OrderNoted, startOutboxApp } from '../../support/outbox-app.js';
import { handler, source, usePrograms } from '../inbox/discovery/handler-app.js';
import { SECRET } from '../inbox/inbox-app.js';
import { useApplications } from './listener-app.js';

type ClassOptions = Partial<Pick<OutboxEventOptions, 'aggregate' | 'ordered' | 'onDead'>>;

function eventClass(type: string, options: ClassOptions = {}) {
  @OutboxEvent(type, { aggregate: 'account', ...options })
  class AccountEvent {
    @AggregateId() accountId: string;
  }
  return AccountEvent;
}

const [Opened, Deposited] = [eventClass('account.opened'), eventClass('account.deposited')];
const WITHOUT_TRANSACTION = { transaction: false } as const;

type Method = readonly [consumer: string, events: readonly [EventClass, ...EventClass[]], OnOutboxEventOptions?];

/** A class with the listeners `on0`, `on1` and so on. */
function classWith(...methods: readonly Method[]): Type {
  class Accounts {}
  for (const [index, [consumer, events, options = {}]] of methods.entries()) {
    const descriptor = { value: () => undefined, writable: true, configurable: true };
    Object.defineProperty(Accounts.prototype, `on${index}`, descriptor);
    OnOutboxEvent(consumer, ...events, options)(Accounts.prototype, `on${index}`, descriptor);
  }
  return Accounts;
}

describe('listeners', () => {
  const { start } = useApplications();
  const startWith = (providers: Type[], outbox: Partial<OutboxRootOptions> = { listeners: true }) =>
    start({ providers, outbox });
  const manually = (settings: object = {}): OutboxRootOptions => ({
    destinations: { crm: { transport: new InProcessTransport(), ...settings } },
    routes: [{ events: ['account.opened'], to: ['crm'] }],
  });
  const emitOnly = (...classes: Type[]): OutboxRootOptions => ({
    listeners: { classes },
    dispatcher: { enabled: false },
  });

  describe('with "transaction: false"', () => {
    const Unstated = classWith(['crm', [Opened], WITHOUT_TRANSACTION]);
    const REFUSAL = /Accounts\.on0 has "transaction: false".*"account\.opened".*"ordered: true".*"ordered: false"/;

    it.each<[string, Type[], OutboxRootOptions]>([
      ['that the listeners option routes', [Unstated], { listeners: true }],
      ['with a destination of its own', [Unstated], manually()],
      ['that runs in another process', [], emitOnly(Unstated)],
    ])('a listener %s must state "ordered"', async (_, providers, outbox) => {
      await expect(startWith(providers, outbox)).rejects.toThrow(REFUSAL);
    });

    it('a durable handler must state "ordered"', async () => {
      @DurableHandler('crm', WITHOUT_TRANSACTION)
      @EventsHandler(Opened)
      class CreateContact {
        handle(): void {
          // The application does not start.
        }
      }
      await expect(startWith([CreateContact])).rejects.toThrow(/CreateContact\.\w+ has "transaction: false"/);
    });

    it('one error names every listener, and only the types whose class says nothing', async () => {
      const Closed = eventClass('account.closed', { onDead: 'skip' });
      const Both = classWith(['crm', [Opened, Closed], WITHOUT_TRANSACTION]);
      const Mail = classWith(['mail', [Deposited], WITHOUT_TRANSACTION]);
      const { message } = await startWith([Both, Mail]).catch((error) => error);
      expect(message.match(/"account\.\w+"/g)).toEqual(['"account.opened"', '"account.deposited"']);
    });

    it.each<[string, Type, OutboxRootOptions?]>([
      ['the listeners option', Unstated, { listeners: { ordered: false } }],
      ['its destination', Unstated, manually({ ordered: true })],
      [
        'another method of its name',
        classWith(['crm', [Opened], WITHOUT_TRANSACTION], ['crm', [Deposited], { transaction: false, ordered: true }]),
      ],
    ])('a listener starts if %s states "ordered"', async (_, provider, outbox) => {
      await expect(startWith([provider], outbox)).resolves.toBeDefined();
    });

    it('OutboxTestingModule, which does not know the options of OutboxModule, calls a listener that states nothing', async () => {
      const module = await Test.createTestingModule({
        imports: [OutboxTestingModule],
        providers: [Unstated],
      }).compile();
      const outcomes = await module.get(TestListeners).deliver(createEvent(Opened, { accountId: 'a' }));
      expect(outcomes).toEqual({ crm: 'processed' });
    });

    it('"ordered: true" holds an update behind a dead letter until its redrive, and numbers no event', async () => {
      const applied: string[] = [];
      let isRejecting = true;
      @Injectable()
      class Crm {
        @OnOutboxEvent('crm', Opened, Deposited, { transaction: false, ordered: true })
        on(@InboxEvent(Opened, Deposited) event: object): void {
          if (event instanceof Opened && isRejecting) throw new NonRetryableError('rejected');
          applied.push(event instanceof Opened ? 'opened' : 'deposited');
        }
      }
      const app = await startWith([Crm]);
      const outbox = app.get(OutboxService);
      await outbox.transaction(() =>
        outbox.emit([Opened, Deposited].map((one) => createEvent(one, { accountId: 'a' }))),
      );
      await drain(app);
      expect(applied).toEqual([]);

      isRejecting = false;
      await app.get(DeadLetterService).redrive({ destination: 'crm' }, { by: 'support', reason: 'fixed' });
      await drain(app);
      expect(applied).toEqual(['opened', 'deposited']);
      expect(await app.get(DataSource).query('select from outbox_event where sequence is not null')).toEqual([]);
    });

    it('a process that only lists the class queues events as its decorator says', async () => {
      const Numbered = eventClass('account.numbered', { ordered: true });
      const Mail = classWith(['mail', [Opened, Numbered], { transaction: false, ordered: false }]);
      const app = await startWith([], emitOnly(Mail));
      const outbox = app.get(OutboxService);
      await outbox.transaction(() =>
        outbox.emit([Opened, Numbered].map((one) => createEvent(one, { accountId: 'a' }))),
      );
      expect(await app.get(DataSource).query('select lane from outbox_delivery')).toEqual([
        { lane: null },
        { lane: null },
      ]);
    });
  });

  describe('of one class, with different names', () => {
    const Split = classWith(['insert', [Opened]], ['update', [Deposited]]);
    const REFUSAL = /Accounts\.on0 \("insert"\) and Accounts\.on1 \("update"\).*"account".*"ordered: true".*one name/;

    it.each<[string, Type]>([
      ['each takes another type of one aggregate', Split],
      [
        'only one of them states "ordered"',
        classWith(['insert', [Opened], { ordered: true }], ['update', [Deposited]]),
      ],
      ['one of them lacks a type of the other', classWith(['insert', [Opened, Deposited]], ['update', [Deposited]])],
      [
        'only their event classes state "ordered"',
        classWith(
          ['insert', [eventClass('account.first', { ordered: true })]],
          ['update', [eventClass('account.second', { ordered: true })]],
        ),
      ],
    ])('are refused if %s', async (_, provider) => {
      await expect(startWith([provider])).rejects.toThrow(REFUSAL);
    });

    it('are also refused by a process that only emits', async () => {
      await expect(startWith([], emitOnly(Split))).rejects.toThrow(REFUSAL);
    });

    it.each<[string, ...Method[]]>([
      ['each states "ordered"', ['insert', [Opened], { ordered: true }], ['update', [Deposited], { ordered: true }]],
      ['one of two is unordered', ['mail', [Opened], { ordered: false }], ['update', [Deposited]]],
      [
        'the class of one is unordered',
        ['insert', [Opened]],
        ['log', [eventClass('account.seen', { ordered: false })]],
      ],
      ['their aggregates differ', ['insert', [Opened]], ['users', [eventClass('user.joined', { aggregate: 'user' })]]],
      ['they take the same types', ['old', [Opened]], ['old', [Deposited]], ['new', [Deposited, Opened]]],
      ['they get one name', ['balances', [Opened]], ['balances', [Deposited]]],
    ])('start if %s', async (_, ...methods) => {
      await expect(startWith([classWith(...methods)])).resolves.toBeDefined();
    });

    it('start if they move to separate classes, even of the same class name', async () => {
      const classes = [classWith(['insert', [Opened]]), classWith(['update', [Deposited]])];
      await expect(startWith(classes)).resolves.toBeDefined();
    });
  });
});

describe('a background route with "transaction: false"', () => {
  const start = usePrograms();
  const background = WITHOUT_TRANSACTION;
  const startRoute = (options: InboxConsumerOptions, ...parameters: ParameterDecorator[]) =>
    start({ controllers: [handler('Crm', [Post('events'), Inbox('crm', options)], { parameters })] });

  it.each<[string, InboxConsumerOptions, ...ParameterDecorator[]]>([
    ['a class that says nothing', { background }, InboxEvent(Opened)],
    ['a type without a class', { background, events: [eventClass('a.b', { ordered: false }), 'account.opened'] }],
    ['every type', { background }],
  ])('must state "ordered" if it takes %s', async (_, options, ...parameters) => {
    await expect(startRoute(options, ...parameters)).rejects.toThrow(
      /Crm\.take has "transaction: false".*"background"/,
    );
  });

  it('starts without "ordered" if it has a source', async () => {
    await expect(startRoute({ background, source })).resolves.toBeDefined();
  });

  it.each<[ClassOptions, { ordered?: boolean }, string]>([
    [{}, { ordered: true }, 'waits'],
    [{}, { ordered: false }, 'passes'],
    [{ onDead: 'block' }, {}, 'waits'],
    [{ onDead: 'skip' }, {}, 'passes'],
    [{ onDead: 'skip' }, { ordered: true }, 'passes'],
    [{ ordered: true }, {}, 'waits'],
    [{ ordered: false }, {}, 'passes'],
  ])('with a class %j and the options %j, the event after a dead letter %s', async (ofClass, options, result) => {
    const Changed = eventClass('account.changed', ofClass);
    let calls = 0;
    @Controller()
    class Crm {
      @Post('events')
      @Inbox('crm', { background: { transaction: false, ...options } })
      take(@InboxEvent(Changed) _event: object): void {
        calls += 1;
        if (calls === 1) throw new NonRetryableError('rejected');
      }
    }
    const receiver = await start({ controllers: [Crm] });
    const transport = new HttpTransport({ url: `${receiver.url}/events`, secret: SECRET, requireInbox: true });
    const routes = [{ events: ['account.changed', OrderNoted], to: ['crm'] }];
    const sender = closedAfterTest(await startOutboxApp({ outbox: { destinations: { crm: { transport } }, routes } }));
    const Sent = eventClass('account.changed');
    await sender.outbox.transaction(() => sender.outbox.emit([1, 2].map(() => createEvent(Sent, { accountId: 'a' }))));
    await sender.dispatcher.drain();
    await receiver.drain();
    expect(calls).toBe(result === 'waits' ? 1 : 2);
  });
});
