import { randomUUID } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { InboxConflictError, OnOutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it } from 'vitest';
import { Posted, posted } from './batch-app.js';
import { ItemSold } from './listener-app.js';

@Injectable()
class Sales {
  readonly calls: Posted[][] = [];
  rejected: string | undefined;

  constructor(private readonly outbox: OutboxService) {}

  @OnOutboxEvent('sales', Posted, { batch: { size: 3, waitMs: 60_000 } })
  async post(events: Posted[]): Promise<void> {
    this.calls.push(events);
    await this.outbox.emit(events.map(({ name }) => Object.assign(new ItemSold(), { sku: name })));
    if (events.some(({ name }) => name === this.rejected)) throw new Error('rejected');
  }
}

async function compile() {
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [Sales] }).compile();
  return { listeners: module.get(TestListeners), sales: module.get(Sales), outbox: module.get(RecordingOutbox) };
}

async function recorded(...names: string[]) {
  const sender = new RecordingOutbox();
  await sender.emit(names.map(posted));
  return sender.events;
}

describe('a batch listener in OutboxTestingModule', () => {
  it('is called by deliver() with a one-element array, and is not called again for the same event id', async () => {
    const { listeners, sales } = await compile();
    const id = randomUUID();
    expect(await listeners.deliver(posted('a1'), { id })).toEqual({ sales: 'processed' });
    expect(await listeners.deliver(posted('a1'), { id })).toEqual({ sales: 'duplicate' });
    await expect(listeners.deliver(posted('b1'), { id })).rejects.toThrow(InboxConflictError);
    expect(sales.calls).toStrictEqual([[posted('a1')]]);
  });

  it('gets batches of at most `size` from deliverAll(), without waiting', async () => {
    const { listeners, sales } = await compile();
    const events = ['a1', 'b1', 'a2', 'c1'].map(posted);
    expect(await listeners.deliverAll(events)).toEqual({ sales: Array(4).fill('processed') });
    expect(sales.calls).toStrictEqual([events.slice(0, 3), events.slice(3)]);
  });

  it('gets an event only once if it is in the batch twice', async () => {
    const { listeners, sales } = await compile();
    const events = await recorded('a1');
    expect(await listeners.deliverAll([...events, ...events])).toEqual({ sales: ['processed', 'duplicate'] });
    expect(sales.calls).toEqual([[posted('a1')]]);
  });

  it('makes deliverAll() reject if one event fails, while the other events stay processed and keep what they emitted', async () => {
    const { listeners, sales, outbox } = await compile();
    const events = await recorded('a1', 'b1', 'c1');
    sales.rejected = 'b1';
    await expect(listeners.deliverAll(events)).rejects.toThrow('rejected');
    expect(outbox.events.map(({ aggregateId }) => aggregateId)).toEqual(['a1', 'c1']);
    sales.rejected = undefined;
    expect(await listeners.deliverAll(events)).toEqual({ sales: ['duplicate', 'processed', 'duplicate'] });
  });
});
