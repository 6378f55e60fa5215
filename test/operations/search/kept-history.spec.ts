import { DeadLetterService, EventLogService, RetentionService } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { expect, it, onTestFinished } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { startOutboxApp, step } from '../../support/outbox-app.js';

it.each([
  ['delete', 2],
  ['archive', 3],
  ['keep', 3],
] as const)(
  'with completion %s, a delivery that failed keeps its history until retention',
  async (completion, kept) => {
    let failing = ['redriven', 'discarded'];
    const memory = new MemoryTransport({
      respond: ({ envelope }) =>
        failing.includes(envelope.aggregateId) ? { kind: 'dead', error: 'HTTP 422' } : { kind: 'delivered' },
    });
    const app = await startOutboxApp({ memory, outbox: { completion } });
    onTestFinished(() => app.close());
    const events = [...failing, 'untroubled'].map((id) => step(id, 1));
    const [redriven = '', discarded = ''] = await app.outbox.transaction(() => app.outbox.emit(events));
    await app.dispatcher.drain();
    failing = [];
    await app.module.get(DeadLetterService).redrive({ aggregateId: 'redriven' }, byHand);
    await app.module.get(DeadLetterService).discard({ aggregateId: 'discarded' }, byHand);
    await app.dispatcher.drain();

    const stepsOf = async (id: string) => (await app.module.get(EventLogService).timeline(id))?.steps;
    const failed = [{ text: 'Emitted' }, { text: 'Attempt 1 failed', error: 'HTTP 422' }];
    expect(await stepsOf(redriven)).toMatchObject([
      ...failed,
      { text: `Redriven by ${byHand.by}: ${byHand.reason}` },
      { text: 'Delivered on attempt 1', at: expect.any(Date) },
    ]);
    expect(await stepsOf(discarded)).toMatchObject([
      ...failed,
      { text: `Discarded by ${byHand.by}: ${byHand.reason}` },
    ]);

    const rows = () =>
      app.database.query('select id from outbox_delivery union select id from outbox_delivery_archive');
    expect(await rows()).toHaveLength(kept);
    await app.database.query(`update outbox_event set created_at = '2020-01-01';
    update outbox_delivery set done_at = '2020-01-01'; update outbox_delivery_archive set done_at = '2020-01-01'`);
    const prune = () => app.module.get(RetentionService).prune({ olderThanMs: 86_400_000 });
    await prune();
    await prune(); // The record of a discard outlives its event by one run.
    expect(await rows()).toEqual([]);
  },
);
