import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { AggregateId, OutboxEvent } from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { type OutboxApp, startOutboxApp, step } from '../../../support/outbox-app.js';

@OutboxEvent('report.written', { aggregate: 'report' })
class ReportWritten {
  @AggregateId()
  id: string;

  text: string;
}

describe('a loop of emits in one transaction', () => {
  let app: OutboxApp;
  beforeEach(async () => {
    app = await startOutboxApp({ events: [ReportWritten] });
  });
  afterEach(() => app.close());

  const sequencesOf = async (id: string) =>
    (
      await app.database.query<{ sequence: number }>(
        'select sequence::int from outbox_event where aggregateid = $1 order by id',
        [id],
      )
    ).map(({ sequence }) => sequence);

  async function pagesRead(manager: EntityManager): Promise<number> {
    const [{ pages }] = await manager.query(
      `select pg_stat_get_xact_blocks_fetched('outbox_aggregate'::regclass)::int as pages`,
    );
    return pages;
  }

  it.each([
    ['one aggregate', ['a']],
    ['lists of two aggregates', ['b', 'a']],
  ])('reads no more pages of the counters at its end than at its start, with %s', async (_, ids) => {
    // The statistics of a small table favor a plan that reads all of it.
    await app.outbox.transaction(() => app.outbox.emit(step('other', 1)));
    await app.database.query('analyze outbox_aggregate');
    const pages: number[] = [];
    await app.dataSource.transaction(async (manager) => {
      for (let part = 0; part < 4; part += 1) {
        const before = await pagesRead(manager);
        for (let index = 0; index < 400; index += 1) {
          await app.outbox.emit(
            manager,
            ids.map((id) => step(id, index)),
          );
        }
        pages.push((await pagesRead(manager)) - before);
      }
    });
    expect(pages[3]).toBeLessThan(1.2 * Number(pages[0]));
    for (const id of ids) expect(await sequencesOf(id)).toEqual(Array.from({ length: 1600 }, (_, index) => index + 1));
  });

  it('numbers without a gap across rollbacks to savepoints and duplicates', async () => {
    await app.dataSource.transaction(async (manager) => {
      for (let index = 0; index < 3; index += 1) {
        await manager
          .transaction(async (nested) => {
            await app.outbox.emit(nested, [step('a', 0), step('b', 0)]);
            throw new Error('back');
          })
          .catch(() => undefined);
        await app.outbox.emit(manager, step('a', 0));
        await app.outbox.emit(manager, [step('b', 0), step('a', 0)], { dedupeKey: 'once' });
      }
    });
    expect(await sequencesOf('a')).toEqual([1, 2, 3, 4]);
    expect(await sequencesOf('b')).toEqual([1]);
  });

  it('does not keep the stored payloads in memory', async () => {
    setFlagsFromString('--expose-gc');
    const collect = runInNewContext('gc');
    const heapBytes = () => {
      collect();
      return process.memoryUsage().heapUsed;
    };
    const [count, bytes] = [100, 500_000];
    const growth = await app.outbox.transaction(async () => {
      const before = heapBytes();
      for (let index = 0; index < count; index += 1) {
        await app.outbox.emit(Object.assign(new ReportWritten(), { id: `r${index}`, text: 'x'.repeat(bytes) }));
      }
      return heapBytes() - before;
    });
    expect(growth).toBeLessThan((count * bytes) / 4);
  });
});
