import { createHash, randomUUID } from 'node:crypto';
import { Test, type TestingModule } from '@nestjs/testing';
import { InboxService, NonRetryableError, ParkedMessageService } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { describe, expect, it } from 'vitest';
import { closedAfterTest, PATIENT } from '../../../brokers/shared/server-harness.js';
import { captureLog } from '../../../support/capture-log.js';
import { outgoingEvent, publishOne } from '../../transport/transport-events.js';
import { REDIS } from './brokers.js';
import { openLedger } from './ledger.js';
import { STORES } from './stores.js';

/** The sequence of an event, and when it was created in ms. */
type Step = readonly [sequence: number, createdAtMs?: number];
type Outcome = 'applied' | 'skipped' | 'parked';

const BEFORE_RESTORE: Step[] = [1, 2, 3, 4].map((sequence) => [sequence, sequence * 10]);

async function start(store: keyof typeof STORES): Promise<TestingModule> {
  return closedAfterTest(await Test.createTestingModule({ imports: await STORES[store]() }).compile()).init();
}

async function deliver(app: TestingModule, onStale: 'skip' | 'park', ...steps: Step[]): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  for (const [sequence, createdAtMs] of steps) {
    const place = { source: '/orders', aggregateType: 'order', aggregateId: 'a', sequence };
    const createdAt = createdAtMs === undefined ? undefined : new Date(createdAtMs);
    const event = { id: randomUUID(), type: 'order.changed', payload: {}, createdAt, ...place };
    try {
      const result = await app.get(InboxService).process({ consumer: 'ledger', event, onStale }, async () => undefined);
      outcomes.push(result.outcome === 'processed' ? 'applied' : 'skipped');
    } catch (error) {
      if (!(error instanceof NonRetryableError)) throw error;
      outcomes.push('parked');
    }
  }
  return outcomes;
}

const reuseWarnings = (log: string[]) => log.filter((line) => line.includes('producer reused a sequence'));

describe.each(['PostgreSQL', 'SQLite', 'memory'] as const)(
  "after the producer's database is restored from a backup, with an inbox on %s",
  (store) => {
    it('if only the last sequence number was reused, late events from before the restore are parked and new events applied', async () => {
      const app = await start(store);
      await deliver(app, 'skip', [1, 10], [2, 20], [2, 100]);
      expect(await deliver(app, 'skip', [3, 30], [4, 40], [3, 100])).toEqual(['parked', 'parked', 'applied']);
    });

    it('new events are applied, even within one millisecond, and the restore is reported once', async () => {
      const [app, log] = [await start(store), captureLog('warn')];
      await deliver(app, 'skip', ...BEFORE_RESTORE);
      expect(await deliver(app, 'skip', [2, 100], [3, 100], [4, 110], [5, 120])).toEqual(Array(4).fill('applied'));
      expect(reuseWarnings(log)).toHaveLength(1);
      expect(await deliver(app, 'skip', [4, 110])).toEqual(['skipped']);
    });

    it('the restore is reported even if only the last sequence is reused', async () => {
      const [app, log] = [await start(store), captureLog('warn')];
      expect(await deliver(app, 'park', [1, 10], [1, 10], [1, 100])).toEqual(Array(3).fill('applied'));
      expect(reuseWarnings(log)).toHaveLength(1);
    });

    it('late events from before the restore do not overwrite new events', async () => {
      const app = await start(store);
      await deliver(app, 'skip', [1, 10], [4, 40], [2, 100]);
      expect(await deliver(app, 'skip', [2, 20], [3, 30], [5, 50], [3, 110])).toEqual([
        'skipped',
        'skipped',
        'parked',
        'applied',
      ]);
    });

    it("onStale: 'park' parks new events whose sequence goes backwards, and logs warnings", async () => {
      const [app, log] = [await start(store), captureLog('warn')];
      await deliver(app, 'park', ...BEFORE_RESTORE);
      expect(await deliver(app, 'park', [2, 100], [3, 110], [4, 120], [5, 130])).toEqual([
        'parked',
        'parked',
        'applied',
        'applied',
      ]);
      expect(reuseWarnings(log)).toHaveLength(3);
    });

    it('no restore is reported when only the timestamps are out of order or missing', async () => {
      const [app, log] = [await start(store), captureLog('warn')];
      expect(await deliver(app, 'skip', [2, 50], [3, 10], [1, 30], [1])).toEqual([
        'applied',
        'applied',
        'skipped',
        'skipped',
      ]);
      expect(reuseWarnings(log)).toEqual([]);
    });
  },
);

describe.each(['PostgreSQL', 'SQLite'] as const)(
  'a sequence that an earlier library version recorded, on %s',
  (store) => {
    const digest = createHash('sha256').update('["/orders","order","a"]').digest('hex');
    const bytes = store === 'SQLite' ? `x'${digest}'` : `'\\x${digest}'`;
    const recordAsEarlierVersion = (app: TestingModule, sequence: number): Promise<unknown[]> =>
      app.get(DataSource).query(`insert into processed_events_sequence as s values ('ledger', ${bytes}, '${sequence}')
on conflict (consumer_name, aggregate_digest) do update set sequence = excluded.sequence
where (length(s.sequence), s.sequence) <= (length(excluded.sequence), excluded.sequence) returning 1`);

    it('makes the inbox skip events with an older time, and park or apply events with a newer time', async () => {
      const app = await start(store);
      await recordAsEarlierVersion(app, 4);
      const now = Date.now() + 1000;
      expect(await deliver(app, 'skip', [3, 30], [2, now], [5, now], [2, now + 1])).toEqual([
        'skipped',
        'parked',
        'applied',
        'applied',
      ]);
    });

    it('is compared and advanced by both the earlier and the current version', async () => {
      const app = await start(store);
      await deliver(app, 'skip', [2, 20]);
      expect(await recordAsEarlierVersion(app, 1)).toHaveLength(0);
      expect(await recordAsEarlierVersion(app, 4)).toHaveLength(1);
      expect(await deliver(app, 'skip', [3, 30])).toEqual(['skipped']);
    });
  },
);

it.skipIf(REDIS.mayLack).each([
  ['skip', ['4@40', '2@100', '5@110'], []],
  ['park', ['4@40'], [{ error: expect.stringContaining('restored'), followers: 1 }]],
] as const)('%s: a broker message with a reused sequence is not dropped', async (onStale, effects, parked) => {
  const [queue, ledger] = [await REDIS.open(), await openLedger()];
  for (const step of ['4@40', '2@100', '5@110']) {
    const [sequence = 0, ms = 0] = step.split('@').map(Number);
    const envelope = { aggregateId: 'a', sequence: BigInt(sequence), createdAt: new Date(ms), payload: { step } };
    await publishOne(queue.transport, outgoingEvent(envelope));
  }
  const service = await ledger.start(queue.consumer(), { consumer: { onStale } });
  await expect.poll(() => service.get(ParkedMessageService).list(), PATIENT).toMatchObject(parked);
  await expect.poll(ledger.effects, PATIENT).toEqual(effects);
});
