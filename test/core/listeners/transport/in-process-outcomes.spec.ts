import { setImmediate } from 'node:timers/promises';
import {
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  type PublishOutcome,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { describe, expect, it } from 'vitest';
import { outgoingEvent, publishOne } from '../../transport/transport-events.js';

/** A transport of an application whose inbox gives this result, and its number of calls. */
function answeredWith(answer: () => Promise<'processed' | 'duplicate'>): {
  readonly transport: InProcessTransport;
  asked: number;
} {
  const started = { transport: new InProcessTransport(), asked: 0 };
  started.transport.attach({
    destination: 'shipping',
    types: ['order.placed'],
    findAll: <T>() => [
      // The one thing that it looks for.
      {
        typesOf: () => new Set(['order.placed']),
        takesBatches: () => false,
        requireCallable: () => undefined,
        handle: () => {
          started.asked += 1;
          return answer();
        },
      } as T,
    ],
  });
  return started;
}

describe('the outcomes of InProcessTransport', () => {
  it.each<[string, () => Promise<'processed' | 'duplicate'>, PublishOutcome]>([
    ['a processed event is delivered', async () => 'processed', { kind: 'delivered' }],
    [
      'an event that was already processed is delivered and marked as a duplicate',
      async () => 'duplicate',
      { kind: 'delivered', duplicate: true },
    ],
    [
      'an event spends no attempt while it is being processed elsewhere or the database is down',
      () => Promise.reject(new InboxUnavailableError('busy', 7)),
      { kind: 'defer', reason: expect.stringContaining('busy'), delayMs: 7000 },
    ],
    [
      'a rejected event becomes a dead letter',
      () => Promise.reject(new InboxRefusedError('no such field', 422)),
      { kind: 'dead', error: expect.stringContaining('no such field') },
    ],
    [
      'an event that reuses the id of another event becomes a dead letter',
      () => Promise.reject(new InboxConflictError('shipping', 'e1')),
      { kind: 'dead', error: expect.stringContaining('different content') },
    ],
    [
      'an event whose handler fails is retried',
      () => Promise.reject(new Error('no paper')),
      { kind: 'retry', error: expect.stringContaining('no paper') },
    ],
  ])('%s', async (_, answer, outcome) => {
    expect(await publishOne(answeredWith(answer).transport)).toEqual(outcome);
  });

  it('no handler is called if the signal is already aborted', async () => {
    const started = answeredWith(async () => 'processed');
    expect(await publishOne(started.transport, outgoingEvent(), AbortSignal.abort())).toEqual({ kind: 'held' });
    expect(started.asked).toBe(0);
  });

  it.each([
    ['succeeds', () => Promise.resolve('processed' as const), 'delivered'],
    ['reports an outage', () => Promise.reject(new InboxUnavailableError('down', 5)), 'retry'],
  ])('after an abort, publish() waits for a running handler that then %s', async (_, end, kind) => {
    const abort = new AbortController();
    const started = answeredWith(async () => {
      await setImmediate();
      abort.abort();
      await setImmediate();
      return end();
    });
    expect(await publishOne(started.transport, outgoingEvent(), abort.signal)).toMatchObject({ kind });
  });
});
