import { randomUUID } from 'node:crypto';
import {
  BacklogService,
  DeadLetterService,
  DestinationService,
  EventLogService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { describe, expect, it, onTestFinished } from 'vitest';
import { OUTBOX_NAMES, type OutboxNames } from '../../../libs/outbox/src/core/database/table-names.js';
import { readBacklogSql } from '../../../libs/outbox/src/operations/health/health.sql.js';
import { byHand } from '../../support/by-hand.js';
import { noted, skippable, startOutboxApp } from '../../support/outbox-app.js';
import { explain } from '../../support/query-plan.js';

const ALL = { destination: 'memory' };

async function startWith(kind: 'dead' | 'delivered', events: object[]) {
  const memory = new MemoryTransport({ respond: () => ({ kind, error: 'rejected' }) });
  const app = await startOutboxApp({ memory });
  onTestFinished(() => app.close());
  await app.outbox.transaction(() => app.outbox.emit(events));
  await app.dispatcher.drain();
  const destinations = app.module.get(DestinationService);
  return {
    ...app,
    /** Lets an hour pass in a pause, and returns the gaps between the due times of the queue after it, in ms. */
    async gapsAfterPause(queue: () => Promise<unknown>): Promise<number[]> {
      await destinations.pause('memory', byHand);
      await queue();
      await app.database.query("update outbox_delivery set available_at = available_at - interval '1 hour'");
      await destinations.resume('memory', byHand);
      const rows = await app.database.query<{ ms: number }>(
        `select date_part('epoch', available_at) * 1000 as ms from outbox_delivery
        where available_at > now() - interval '30 minutes' and (holds_key or lane is null) order by id`,
      );
      return rows.slice(1).map(({ ms }, index) => Math.round((ms - Number(rows[index]?.ms)) / 100) * 100);
    },
  };
}

const times = <T>(count: number, create: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => create(i));

describe.each<{ kind: string; event: (index: number) => object }>([
  { kind: 'unordered', event: () => noted(randomUUID()) },
  { kind: 'ordered', event: (index: number) => skippable('a', index) },
])('$kind events that are queued at a rate', ({ event }) => {
  it('count as retrying only if the search lists them so', async () => {
    const { module } = await startWith('dead', times(12, event));
    await module.get(DeadLetterService).redrive(ALL, byHand, { perSecond: 1 });
    const [backlog] = await module.get(BacklogService).read();
    const { events } = await module.get(EventLogService).search({ state: 'retrying' });
    expect({ pending: backlog?.pending, retrying: backlog?.retrying ?? 0, events }).toEqual({
      pending: 12,
      retrying: 0,
      events: [],
    });
  });

  it('are counted in one pass over the queue, which every health check repeats', async () => {
    const { module, database } = await startWith('dead', times(12, event));
    await module.get(DeadLetterService).redrive(ALL, byHand, { perSecond: 1 });
    const { reads } = await explain(database.url, readBacklogSql(module.get<OutboxNames>(OUTBOX_NAMES)), []);
    expect(reads.filter((read) => /outbox_delivery\b/.test(read))).toHaveLength(1);
  });

  it('keep the rate of a redrive after a pause', async () => {
    const { module, gapsAfterPause } = await startWith('dead', times(6, event));
    const gaps = await gapsAfterPause(() => module.get(DeadLetterService).redrive(ALL, byHand, { perSecond: 1 }));
    expect(gaps).toEqual(times(4, () => 1000));
  });

  it('are due at once after a redrive with a negative delay', async () => {
    const { module, database } = await startWith('dead', times(2, event));
    expect(await module.get(DeadLetterService).redrive(ALL, byHand, { delayMs: -1000 })).toBe(2);
    expect(await database.query('select from outbox_delivery where status = 0 and available_at > now()')).toEqual([]);
  });

  it('keep the rate of a replay after a pause', async () => {
    const { module, gapsAfterPause } = await startWith('delivered', times(5, event));
    const gaps = await gapsAfterPause(() => module.get(ReplayService).replay(ALL, byHand, { perSecond: 5 }));
    expect(gaps).toEqual(times(3, () => 200));
  });
});

it('a resume does not delay a redrive that had no rate', async () => {
  const app = await startWith(
    'dead',
    times(3, () => noted(randomUUID())),
  );
  expect(await app.gapsAfterPause(() => app.module.get(DeadLetterService).redrive(ALL, byHand))).toEqual([]);
});
