import { Injectable, type Provider } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { DestinationUnavailableError, OnOutboxEvent, OutboxService } from 'nestjs-transactional-outbox';
import { OutboxTestingModule, RecordingOutbox, TestListeners } from 'nestjs-transactional-outbox/testing';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ItemSold } from './listener-app.js';
import { recordingListener } from './recording-listener.js';

const sold = Object.assign(new ItemSold(), { sku: 'lamp' });

async function compile(provider: Provider) {
  const module = await Test.createTestingModule({ imports: [OutboxTestingModule], providers: [provider] }).compile();
  onTestFinished(() => module.close());
  return { module, listeners: module.get(TestListeners), outbox: module.get(RecordingOutbox) };
}

describe('a listener without a transaction in OutboxTestingModule', () => {
  it('is called again for a repeated event, with the same idempotency key', async () => {
    const mail = recordingListener('mail', { transaction: false, concurrency: 4 });
    const { listeners } = await compile(mail.provider);
    for (const id of ['e1', 'e1', 'e2']) expect(await listeners.deliver(sold, { id })).toEqual({ mail: 'processed' });
    const [first, repeated, other] = mail.calls;
    expect(first).toMatchObject({ event: expect.any(ItemSold), number: 1, signal: expect.any(AbortSignal) });
    expect(repeated?.idempotencyKey).toBe(first?.idempotencyKey);
    expect(other?.idempotencyKey).not.toBe(first?.idempotencyKey);
  });

  it('passes its error to the test', async () => {
    const mail = recordingListener('mail', { transaction: false });
    const error = new DestinationUnavailableError('the mail service is down');
    mail.work = () => Promise.reject(error);
    const { listeners } = await compile(mail.provider);
    await expect(listeners.deliver(sold)).rejects.toBe(error);
  });

  it('fails if it returns an error', async () => {
    const mail = recordingListener('mail', { transaction: false });
    const error = new Error('mailbox full');
    const { listeners, module } = await compile(mail.provider);
    module.get(mail.provider).onEvent = () => error;
    await expect(listeners.deliver(sold)).rejects.toBe(error);
  });

  it('keeps the events that it committed before a failure', async () => {
    @Injectable()
    class Mail {
      constructor(private readonly outbox: OutboxService) {}

      @OnOutboxEvent('mail', ItemSold, { transaction: false })
      async onSold(event: ItemSold): Promise<void> {
        await this.outbox.transaction(() => this.outbox.emit(event));
        throw new Error('mailbox full');
      }
    }
    const { listeners, outbox } = await compile(Mail);
    await expect(listeners.deliver(sold, { id: 'e1' })).rejects.toThrow('mailbox full');
    expect(outbox.events).toMatchObject([{ headers: { 'causation-id': 'e1' } }]);
  });
});
