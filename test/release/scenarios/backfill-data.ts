import {
  BackfillService,
  DeadLetterService,
  DestinationService,
  OperationLogService,
  ReplayService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { OrderNoted } from '../../support/outbox-app.js';
import type { OutboxQueue } from '../../support/outbox-queue.js';
import { CHANGE, type ReleasedDatabase, useUpgraded } from '../released-files.js';

const DESTINATIONS = ['site', 'index', 'counter', 'history', 'loyalty', 'unserved'] as const;
const CENTURY_MS = 100 * 365 * 86_400_000;

type Destination = (typeof DESTINATIONS)[number];

/** Tests the data of 0.5.0/write-database.mjs. */
export function testBackfillData(released: ReleasedDatabase): void {
  let app: OutboxQueue;
  let transports: Map<Destination, MemoryTransport>;
  const start = useUpgraded(released);
  beforeEach(async () => {
    transports = new Map(DESTINATIONS.map((name) => [name, new MemoryTransport()]));
    app = await start({
      destinations: Object.fromEntries([...transports].map(([name, transport]) => [name, { transport }])),
      routes: [{ events: [OrderNoted], to: [...DESTINATIONS] }],
    });
  });
  afterEach(() => app.close());

  const backfill = (destination: Destination, type: string) =>
    app.module.get(BackfillService).backfill({ destination, types: [type] }, CHANGE);

  /** Delivers what is queued, and returns the aggregate id and the step of each event that the destination accepted. */
  async function received(destination: Destination): Promise<string[]> {
    await app.dispatcher.drain();
    const accepted = transports.get(destination)?.accepted ?? [];
    return accepted.map(({ envelope }) => `${envelope.aggregateId} ${Object(envelope.payload).step}`);
  }

  it('a finished backfill queues nothing again, whatever became of its deliveries', async () => {
    expect(await backfill('index', 'article.published')).toEqual({ queued: 0, outOfOrder: 0, unsettled: 0 });
    expect(await received('index')).toEqual(['backfill-replayed 1']);
  });

  // The writer has delivered step 1 and queued step 2.
  it('an interrupted backfill resumes without repeating or losing an event', async () => {
    expect(await backfill('counter', 'article.liked')).toEqual({ queued: 2, outOfOrder: 0, unsettled: 0 });
    expect((await received('counter')).sort()).toEqual(['interrupted 2', 'interrupted 3', 'interrupted 4']);
    expect(await backfill('counter', 'article.liked')).toMatchObject({ queued: 0 });
    expect(await received('site')).toEqual([]);
  });

  it('a backfill that was interrupted within an aggregate resumes in order, with unchanged events', async () => {
    expect(await backfill('history', 'article.edited')).toEqual({ queued: 2, outOfOrder: 0, unsettled: 0 });
    await app.dispatcher.drain();
    const edits = transports.get('history')?.accepted.filter(({ envelope }) => envelope.type === 'article.edited');
    expect(edits?.map(({ envelope }) => envelope)).toMatchObject(
      [2, 3, 4].map((step) => ({
        sequence: BigInt(step),
        payload: { step, note: 'Größe 😀' },
        headers: { tenant: 'a' },
      })),
    );
  });

  it('an event that was backfilled out of order is delivered once', async () => {
    expect(await backfill('history', 'article.moved')).toEqual({ queued: 0, outOfOrder: 0, unsettled: 0 });
    expect((await received('history')).sort()).toEqual(['interrupted-ordered 2', 'overtaken 1']);
  });

  it('a replay and a redrive send backfilled events, but not the discarded one', async () => {
    expect(await app.module.get(ReplayService).replay({ destination: 'index' }, CHANGE, { allowRepeats: true })).toBe(
      1,
    );
    await app.module.get(DeadLetterService).redrive({ destination: 'index' }, CHANGE);
    expect((await received('index')).sort()).toEqual(['backfill-dead 1', 'backfill-replayed 1', 'backfilled 1']);
  });

  it('erasure deletes the records of a backfill with their events', async () => {
    const records = () =>
      app.database.query(`select from outbox_delivery_archive where destination = 'counter' and attempts = -1`);
    expect(await records()).toHaveLength(2);
    await app.outbox.erase({ aggregateType: 'article', aggregateId: 'interrupted', ...CHANGE });
    expect(await records()).toEqual([]);
    expect(await received('counter')).toEqual([]);
  });

  it('the audit log has each backfill and the retirement, with their counts', async () => {
    const operations = (await app.module.get(OperationLogService).list()).toReversed();
    const entriesOf = (name: string) =>
      operations.filter(({ action, reason }) => action === name && reason === 'fixture');
    expect(entriesOf('backfill').map(({ affected }) => affected)).toEqual([4, 1, 1, 1, 1, 1]);
    expect(entriesOf('backfill').at(-1)?.details).toMatchObject({ destination: 'history', allowOutOfOrder: true });
    expect(entriesOf('retire')).toMatchObject([
      { details: { destination: 'loyalty' }, reason: 'fixture', affected: 4 },
    ]);
  });

  it('a retired destination gets nothing until a replay, and a scheduled event that it shared is delivered', async () => {
    await advanceSchedule(app.module, CENTURY_MS);
    expect(await received('site')).toEqual(['retired-shared 1']);
    expect(await received('loyalty')).toEqual([]);

    await app.module.get(ReplayService).replay({ destination: 'loyalty', includeDiscarded: true }, CHANGE, {
      allowRepeats: true,
      allowOutOfOrder: true,
    });
    expect((await received('loyalty')).sort()).toEqual(['retired-dead 1', 'retired-pending 1']);
  });

  it('a destination that was paused before its first dispatcher stays paused', async () => {
    expect(await received('unserved')).toEqual([]);
    await app.module.get(DestinationService).resume('unserved', CHANGE);
    expect(await received('unserved')).toEqual(['unserved 1']);
  });
}
