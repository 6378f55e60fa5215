import { ReplayService, RetentionService } from 'nestjs-transactional-outbox';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { byHand } from '../../support/by-hand.js';
import { type OutboxApp, step } from '../../support/outbox-app.js';
import { note, startLate } from '../backfill/late-destination.js';

const AT_ONCE = {
  deliveredForMs: Infinity,
  aggregateTypes: { address: { deliveredForMs: 0 }, phone: { deliveredForMs: 0 } },
};

describe.each(['backfill', 'replay'])('a paced %s', (kind) => {
  /** Queues two unordered events, and an ordered one of each of two aggregate types. `afterBatch` runs between them. */
  async function queue(afterBatch: (app: OutboxApp, batch: number) => Promise<unknown>) {
    const app = await startLate();
    for (const event of [note(), note(), step('address', 1), step('phone', 1)]) await app.emit(event);
    await app.dispatcher.drain();
    await app.database.query('update outbox_event set aggregatetype = aggregateid where sequence is not null');
    let [batches, isQueuing] = [0, false];
    app.dataSource.subscribers.push({
      afterQuery({ query }) {
        isQueuing ||= query.includes('as queued');
      },
      async afterTransactionCommit() {
        if (!isQueuing) return;
        isQueuing = false;
        await afterBatch(app, ++batches);
      },
    });
    const options = { perSecond: 1 };
    const queued =
      kind === 'backfill'
        ? (await app.backfill({ destination: 'late', types: ['order.noted', 'order.step'] }, options)).queued
        : await app.module.get(ReplayService).replay({ destination: 'memory' }, byHand, options);
    await app.dispatcher.drain();
    return { queued, batches, deletedAfterwards: (await app.module.get(RetentionService).enforce(AT_ONCE)).events };
  }

  it('holds every selected aggregate type from its start to its end', async () => {
    const result = await queue((app) => app.module.get(RetentionService).enforce(AT_ONCE));
    expect(result).toEqual({ queued: 4, batches: 4, deletedAfterwards: 2 });
  });

  it('renews the hold while it queues unordered events', async () => {
    const now = performance.now.bind(performance);
    const result = await queue(async (app, batch) => {
      if (batch > 1) return app.module.get(RetentionService).enforce(AT_ONCE);
      await app.database.query(
        `update outbox_delivery_operation set details = jsonb_set(details, '{hold,until}', to_jsonb(now()))`,
      );
      const clock = vi.spyOn(performance, 'now').mockImplementation(() => now() + 61_000);
      onTestFinished(() => clock.mockRestore());
    });
    expect(result).toEqual({ queued: 4, batches: 4, deletedAfterwards: 2 });
  });
});

it.each([
  ['backfill', ['late', '--type', 'order.noted']],
  ['replay', ['--destination', 'memory']],
])('%s warns if a selected event is deleted before it is queued', async (command, selection) => {
  const app = await startLate();
  const [id] = await app.emit(note(), note());
  await app.dispatcher.drain();
  const result = await outboxHere([command, ...selection, '--reason', 'test', '--url', app.database.url], {
    answers: true,
    whileAsking: () => app.database.query('delete from outbox_event where id = $1', [id]),
  });
  expect(result).toEqual({
    code: 0,
    out: '1 queued.\n',
    err: expect.stringContaining('1 selected event could not be queued'),
  });
});
