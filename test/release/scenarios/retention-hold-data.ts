import {
  BackfillService,
  createEvent,
  OutboxEvent,
  ReplayService,
  RetentionService,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { OrderNoted } from '../../support/outbox-app.js';
import type { OutboxQueue } from '../../support/outbox-queue.js';
import { CHANGE, type ReleasedDatabase, sent, useUpgraded } from '../released-files.js';

const TYPES = ['held-by-backfill', 'held-by-replay', 'hold-released'];

@OutboxEvent('pruned.changed', { aggregate: 'pruned', aggregateId: 'id', ordered: true })
class PrunedChanged {
  id: string;
}

/** Tests the data of 0.6.0/write-database.mjs. */
export function testRetentionHoldData(released: ReleasedDatabase): void {
  let app: OutboxQueue;
  let registry: MemoryTransport;
  let mirror: MemoryTransport;
  const start = useUpgraded(released);
  beforeEach(async () => {
    [registry, mirror] = [new MemoryTransport(), new MemoryTransport()];
    app = await start({
      destinations: { registry: { transport: registry }, mirror: { transport: mirror } },
      routes: [{ events: [OrderNoted, PrunedChanged], to: ['registry', 'mirror'] }],
    });
  });
  afterEach(() => app.close());

  /** Moves the stored end of each hold, as if its command had started this many minutes ago, and runs retention. */
  async function pruneAfter(minutes: number) {
    await app.database.query(
      `update outbox_delivery_operation set details = jsonb_set(details, '{hold,until}',
        to_jsonb(now() - interval '${minutes} minutes' + ((details #>> '{hold,until}')::timestamptz - at)))
      where details ? 'hold'`,
    );
    const aggregateTypes = Object.fromEntries(TYPES.map((type) => [type, { deliveredForMs: 0 }]));
    await app.module.get(RetentionService).prune({ olderThanMs: Infinity, aggregateTypes });
  }

  const remaining = () =>
    app.database.query(
      'select aggregatetype as type, count(*)::int from outbox_event where aggregatetype = any ($1) group by 1 order by 1',
      [TYPES],
    );

  it('retention keeps the events of an interrupted replay or backfill, but not those of a finished replay', async () => {
    await pruneAfter(50);
    expect(await remaining()).toEqual([
      { type: 'held-by-backfill', count: 3 },
      { type: 'held-by-replay', count: 3 },
    ]);
  });

  it('the holds end after an hour', async () => {
    await pruneAfter(70);
    expect(await remaining()).toEqual([]);
  });

  it('the repeated commands send the rest of their aggregates in order', async () => {
    await pruneAfter(50);
    await app.module
      .get(ReplayService)
      .replay({ destination: 'registry', aggregateId: 'held-by-replay' }, CHANGE, { allowRepeats: true });
    await app.module
      .get(BackfillService)
      .backfill({ destination: 'mirror', types: ['held-by-backfill.changed'] }, CHANGE);
    await app.dispatcher.drain();
    expect(sent(registry)).toEqual(['held-by-replay 1', 'held-by-replay 2', 'held-by-replay 3']);
    expect(sent(mirror)).toEqual(['held-by-backfill 2', 'held-by-backfill 3']);
  });

  it('an aggregate whose events were deleted continues its sequence', async () => {
    await app.outbox.transaction(() => app.outbox.emit(createEvent(PrunedChanged, { id: 'pruned' })));
    await app.dispatcher.drain();
    expect(sent(registry)).toEqual(['pruned 4']);
  });
}
