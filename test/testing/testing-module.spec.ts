import { Controller, Injectable, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { Min } from 'class-validator';
import {
  AggregateId,
  EmitsEvent,
  enableInboxRoutes,
  Inbox,
  InboxEvent,
  InvalidEventError,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outsideTransaction,
  TransactionEndedError,
} from 'nestjs-transactional-outbox';
import {
  expectEmitted,
  expectNothingEmitted,
  OutboxTestingModule,
  RecordingOutbox,
  TestListeners,
} from 'nestjs-transactional-outbox/testing';
import type { EntityManager } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { gate } from '../support/gate.js';

@OutboxEvent('seats.booked', { aggregate: 'show', ordered: true })
class SeatsBooked {
  @AggregateId()
  show = 'hamlet';

  @Min(1)
  seats = 1;
}

@Injectable()
class Bookings {
  @EmitsEvent(SeatsBooked)
  async book(seats: number, work?: () => Promise<unknown>): Promise<SeatsBooked> {
    await work?.();
    return { show: 'hamlet', seats };
  }
}

@Controller()
class Upgrades {
  constructor(private readonly outbox: OutboxService) {}

  @OnOutboxEvent('upgrades', SeatsBooked)
  async onBooked(@InboxEvent(SeatsBooked) event: SeatsBooked): Promise<void> {
    await this.outbox.emit(event);
    if (event.seats > 9) throw new Error('sold out');
  }

  @Post()
  @Inbox('partners')
  async onPartnerBooking(@InboxEvent(SeatsBooked) event: SeatsBooked): Promise<void> {
    await this.outbox.emit(event);
  }
}

const booked = (seats: number): SeatsBooked => Object.assign(new SeatsBooked(), { seats });

async function compile() {
  const module = await Test.createTestingModule({
    imports: [OutboxTestingModule, OutboxModule.forFeature({ routes: [{ events: [SeatsBooked], to: ['crm'] }] })],
    providers: [Bookings],
    controllers: [Upgrades],
  }).compile();
  return { module, bookings: module.get(Bookings), outbox: module.get(RecordingOutbox) };
}

describe('OutboxTestingModule', () => {
  it('is suggested by the error when a test module has an @EmitsEvent provider but no outbox', async () => {
    await expect(Test.createTestingModule({ providers: [Bookings] }).compile()).rejects.toThrow('OutboxTestingModule');
    await expect(new Bookings().book(1)).rejects.toThrow('RecordingOutbox');
  });

  it('records valid events and rejects invalid ones', async () => {
    const { bookings, outbox } = await compile();
    await expect(bookings.book(0)).rejects.toThrow(InvalidEventError);
    await bookings.book(2);
    expect(await expectEmitted(outbox, SeatsBooked, { seats: 2 })).toMatchObject([
      { aggregateId: 'hamlet', sequence: 1n },
    ]);
    outbox.clear();
    await expectNothingEmitted(outbox);
  });

  it('drops the events of a method that throws, but not those of its caller or of a concurrent call', async () => {
    const { bookings, outbox } = await compile();
    const failing = () => bookings.book(7, () => bookings.book(8).then(() => Promise.reject(new Error('declined'))));
    await Promise.allSettled([failing(), bookings.book(1, () => failing().catch(String))]);
    expect(outbox.events).toMatchObject([{ payload: { seats: 1 } }]);
  });

  it('delivers instances and recorded events in any order, although each has its own numbering', async () => {
    const { module, bookings, outbox } = await compile();
    for (const seats of [1, 2]) await bookings.book(seats);
    const [first, second] = outbox.events;
    // The instance is numbered 1, and must be newer than the recorded events.
    await expect.poll(() => Date.now()).toBeGreaterThan(Number(second?.createdAt));
    for (const event of [first, booked(3), second]) {
      expect(await module.get(TestListeners).deliver(Object(event))).toEqual({ upgrades: 'processed' });
    }
  });

  it('calls listeners directly or in a transaction, once per event id', async () => {
    const { module, outbox } = await compile();
    const listeners = module.get(TestListeners);
    await module.get(Upgrades).onBooked(booked(1));
    await expect(listeners.deliver(booked(10), { id: 'a' })).rejects.toThrow('sold out');
    expect(await listeners.deliver(booked(2), { id: 'a' })).toEqual({ upgrades: 'processed' });
    expect(await listeners.deliver(booked(2), { id: 'a' })).toEqual({ upgrades: 'duplicate' });
    expect(outbox.events).toMatchObject([{ payload: { seats: 1 } }, { payload: { seats: 2 } }]);
  });

  it('delivers a recorded event under its own id', async () => {
    const { module, outbox } = await compile();
    await outbox.emit(booked(2));
    const [recorded = {}] = outbox.events;
    expect(await module.get(TestListeners).deliver(recorded)).toEqual({ upgrades: 'processed' });
    expect(await module.get(TestListeners).deliver(recorded)).toEqual({ upgrades: 'duplicate' });
  });

  it('serves a guarded route, with validation and deduplication', async () => {
    const { module, outbox } = await compile();
    const app = module.createNestApplication();
    enableInboxRoutes(app);
    onTestFinished(() => app.close());
    await app.listen(0, '127.0.0.1');
    const post = async (id: string, seats: number): Promise<number> => {
      const headers = {
        'content-type': 'application/json',
        'ce-specversion': '1.0',
        'ce-id': id,
        'ce-source': '/shop',
        'ce-type': 'seats.booked',
      };
      return (await fetch(await app.getUrl(), { method: 'POST', headers, body: JSON.stringify(booked(seats)) })).status;
    };
    expect([await post('a', 1), await post('a', 1), await post('b', 0)]).toEqual([201, 200, 422]);
    expect(outbox.events).toHaveLength(1);
  });

  it('supports named DataSources and a mock manager', async () => {
    class Archive {
      @EmitsEvent(SeatsBooked, undefined, { dataSource: 'archive' })
      @Inbox('archive', { dataSource: 'archive' })
      async store(): Promise<SeatsBooked> {
        return booked(3);
      }
    }
    const manager = { query: async () => 'mocked' };
    const module = await Test.createTestingModule({
      imports: [OutboxTestingModule.forRoot({ dataSources: ['archive'], manager })],
      providers: [Archive],
    }).compile();
    await (await module.init()).get(Archive).store();
    await expectEmitted(module.get(RecordingOutbox), SeatsBooked, { seats: 3 });
    expect(await module.get(OutboxService).transaction((given) => given.query('select 1'))).toBe('mocked');
  });
});

describe('RecordingOutbox', () => {
  it('attaches to an instance created with new', async () => {
    const outbox = new RecordingOutbox();
    await outbox.attach(new Bookings()).book(4);
    await expectEmitted(outbox, SeatsBooked, { seats: 4 });
  });

  it('accepts a mock as the manager of emit()', async () => {
    const outbox = new RecordingOutbox();
    await outbox.emit({} as EntityManager, booked(1), { headers: { tenant: 'a' } });
    expect(outbox.events).toMatchObject([{ headers: { tenant: 'a' } }]);
  });

  it('throws an error that names the "manager" option if a transaction runs a query and that option is not set', async () => {
    await expect(new RecordingOutbox().transaction((manager) => manager.query('select 1'))).rejects.toThrow(
      '"manager"',
    );
  });

  it('records an unawaited emit, and rejects an emit that starts after its transaction has ended', async () => {
    const outbox = new RecordingOutbox();
    const over = gate();
    const { started, late } = await outbox.transaction(async () => ({
      started: outbox.emit(booked(1)),
      late: over.opened.then(() => outbox.emit(booked(2))),
    }));
    over.open();
    await expect(late).rejects.toThrow(TransactionEndedError);
    expect(await started).toHaveLength(1);
  });

  it('rejects a call that starts after its transaction was rolled back', async () => {
    const outbox = new RecordingOutbox();
    const over = gate();
    let late: Promise<unknown> | undefined;
    const failed = outbox.transaction(async () => {
      late = over.opened.then(() => outbox.transaction(() => outbox.emit(booked(1))));
      throw new Error('rolled back');
    });
    await expect(failed).rejects.toThrow('rolled back');
    over.open();
    await expect(late).rejects.toThrow('outsideTransaction()');
  });

  it('records an event from outsideTransaction() although the transaction around it rolls back', async () => {
    const outbox = new RecordingOutbox();
    const failed = outbox.transaction(async () => {
      await outsideTransaction(() => outbox.transaction(() => outbox.emit(booked(1))));
      throw new Error('rolled back');
    });
    await expect(failed).rejects.toThrow('rolled back');
    expect(outbox.events).toHaveLength(1);
  });
});
