import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { Type } from 'class-transformer';
import { IsDate, IsInt, ValidateNested } from 'class-validator';
import { AggregateId, type EventClass, InboxEvent, OnOutboxEvent, OutboxEvent } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { closedAfterTest } from '../../brokers/shared/server-harness.js';

class Money {
  @IsInt()
  readonly cents: number;

  constructor(cents: number) {
    if (!Number.isInteger(cents)) throw new RangeError('not an amount');
    this.cents = cents;
  }
}

@OutboxEvent('invoice.issued', { aggregate: 'invoice' })
class InvoiceIssued {
  @AggregateId()
  readonly key: string;

  @IsDate()
  readonly at: Date;

  @ValidateNested()
  @Type(() => Money)
  readonly lines: Money[];

  readonly currency: string = 'EUR';

  constructor({ key, at, lines }: { key: string; at: Date; lines: Money[] }) {
    this.key = key;
    this.at = at;
    this.lines = lines;
  }
}

@OutboxEvent('invoice.closed', { aggregate: 'invoice' })
class InvoiceClosed {
  @AggregateId()
  readonly key: string;

  constructor({ key }: { key: string }) {
    this.key = key;
    Object.freeze(this);
  }
}

const issued = (lines = [new Money(5)]): InvoiceIssued => new InvoiceIssued({ key: 'k', at: new Date(1000), lines });

async function listenTo(eventClass: EventClass): Promise<{ listeners: TestListeners; received: object[] }> {
  const received: object[] = [];
  @Injectable()
  class Listener {
    @OnOutboxEvent('books', eventClass)
    on(@InboxEvent(eventClass) event: object): void {
      received.push(event);
    }
  }
  const module = Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Listener] });
  return { listeners: closedAfterTest(await module.compile()).get(TestListeners), received };
}

describe('an event class whose constructor requires arguments', () => {
  it.each([issued(), new InvoiceClosed({ key: 'k' })])('arrives as an equal instance: %o', async (event) => {
    const { listeners, received } = await listenTo(event.constructor as EventClass);
    await listeners.deliver(event);
    expect(received).toStrictEqual([event]);
  });

  it('keeps the defaults of its fields, and is validated', async () => {
    const { listeners, received } = await listenTo(InvoiceIssued);
    const sender = new RecordingOutbox();
    await sender.emit([issued(), issued()]);
    const [first, second] = sender.events;
    const payload = { key: 'k', at: new Date(1000).toISOString(), lines: [{ cents: 5 }] };
    await listeners.deliver({ ...first, payload });
    expect(received).toStrictEqual([issued()]);
    await expect(listeners.deliver({ ...second, payload: { ...payload, lines: [{ cents: 'five' }] } })).rejects.toThrow(
      'is not valid',
    );
  });

  it('is rejected by emit() for an invalid nested plain object only if a listener takes the class', async () => {
    const { listeners } = await listenTo(InvoiceIssued);
    await expect(listeners.deliver(issued([{ cents: 0.5 }]))).rejects.toThrow('an integer number. Nothing was stored');
    await expect(new RecordingOutbox().emit([issued([{ cents: 0.5 }])])).resolves.toHaveLength(1);
  });
});

it('an event class is constructed once for each received event', async () => {
  let constructions = 0;
  @OutboxEvent('invoice.sent', { aggregate: 'invoice' })
  class InvoiceSent {
    @AggregateId()
    readonly key: string = 'k';

    constructor() {
      constructions += 1;
    }
  }
  const { listeners } = await listenTo(InvoiceSent);
  const event = new InvoiceSent();
  await listeners.deliver(event);
  constructions = 0;
  await listeners.deliver(event);
  expect(constructions).toBe(1);
});
