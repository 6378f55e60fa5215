import type { DispatchSummary, PublishOutcome } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { eventually } from '../../../support/eventually.js';
import { gate } from '../../../support/gate.js';
import { type OutboxQueue, type QueueStore, startOutboxQueue } from '../../../support/outbox-queue.js';

/** What comes of the first claim that finds the destination no longer paused. */
async function whenDue(dispatcher: BareDispatcher): Promise<DispatchSummary> {
  for (;;) {
    const summary = await dispatcher.dispatchOnce();
    if (summary !== undefined) return summary;
  }
}

describe('a late database response that reports an open circuit breaker', () => {
  let queue: OutboxQueue;
  let store: QueueStore;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    store = queue.openStore();
  });
  afterEach(() => queue.close());

  it('does not suspend delivery if a probe has succeeded in the meantime', async () => {
    const probed = gate();
    const answers: (() => PublishOutcome | Promise<PublishOutcome>)[] = [
      () => ({ kind: 'unreachable', error: 'nobody there' }),
      () => probed.opened.then(() => ({ kind: 'delivered' })),
    ];
    const transport = new MemoryTransport({ respond: () => answers.shift()?.() ?? { kind: 'delivered' } });
    const dispatcher = new BareDispatcher({ store, transport, batchSize: 1, pauseBaseMs: 1, pauseCapMs: 1 });
    await queue.emitUnordered(3);
    expect(await dispatcher.dispatchOnce()).toMatchObject({ claimed: 1, delivered: 0 });

    const probe = whenDue(dispatcher);
    await eventually(() => expect(answers).toEqual([]));
    const asked = gate();
    const answered = gate();
    const claim = store.claim.bind(store);
    const kinds: string[] = [];
    vi.spyOn(store, 'claim').mockImplementationOnce(async (request) => {
      const answer = await claim(request);
      kinds.push(answer.kind);
      asked.open();
      await answered.opened;
      return answer;
    });
    const late = dispatcher.dispatchOnce();
    await asked.opened;
    expect(kinds).toEqual(['breaker-open']);
    probed.open();
    expect(await probe).toMatchObject({ delivered: 1 });
    answered.open();

    expect(await late).toMatchObject({ delivered: 1 });
    expect(dispatcher.dueInMs()).toBeUndefined();
  });
});
