import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import type { OutgoingEvent, PublishOutcome } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { delivered } from '../../../../libs/outbox/src/core/transport/publish-outcome.js';
import { BareDispatcher } from '../../../support/bare-dispatcher.js';
import { dispatcherProgram, environmentOf } from '../../../support/dispatcher-process.js';
import { type OutboxQueue, startOutboxQueue } from '../../../support/outbox-queue.js';
import { type RecordingServer, startRecordingServer } from '../../../support/recording-server.js';

const LATE: readonly [string, PublishOutcome][] = [
  ['a success', delivered],
  ['a permanent failure', { kind: 'dead', error: 'late' }],
  ['a retryable failure', { kind: 'retry', error: 'late' }],
  ['a deferral', { kind: 'defer', reason: 'late', delayMs: 1 }],
];

describe('a dispatcher whose event loop was blocked past its lease, while another process took over', () => {
  let queue: OutboxQueue;
  let receiver: RecordingServer;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    receiver = await startRecordingServer();
  });
  afterEach(async () => {
    await receiver.close();
    await queue.close();
  });

  /** Blocks this process until another one has claimed everything, and has died in the middle of its first publish. */
  const blockUntilTakenOver = (): void => {
    const settings = environmentOf(queue.database, receiver, { LEASE_MS: 3_600_000, CONCURRENCY: 4, DIE_BEFORE: 1 });
    const { signal, stderr } = spawnSync(process.execPath, [fileURLToPath(dispatcherProgram)], {
      env: { ...process.env, ...settings },
      encoding: 'utf8',
    });
    expect(stderr).toBe('');
    expect(signal).toBe('SIGKILL');
  };

  it.each(LATE)(
    'changes no row when it later finalizes %s, logs the lost lease, and does not send the rest of the batch',
    async (_, late) => {
      await queue.emitUnordered(2);
      await queue.emitOrdered('o', 2);
      const allRows = (): Promise<unknown> => queue.database.query('select * from outbox_delivery order by id');
      let takenOver: unknown;
      const sent: string[] = [];
      const dispatcher = new BareDispatcher({
        store: queue.openStore(),
        leaseMs: 3000,
        publishTimeoutMs: 2999,
        concurrency: 1,
        transport: {
          capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
          publish: async (batch: readonly OutgoingEvent[]) => {
            sent.push(...batch.map(({ envelope }) => envelope.id));
            if (sent.length === 1) {
              blockUntilTakenOver();
              takenOver = await allRows();
            }
            return batch.map(() => late);
          },
        },
      });
      expect(await dispatcher.dispatchOnce()).toMatchObject({ claimed: 4, leaseLost: 4 });
      expect(sent).toHaveLength(1);
      expect(await allRows()).toEqual(takenOver);
      expect((await queue.deliveries()).every(({ isLeased, attempts }) => isLeased && attempts === 2)).toBe(true);
      expect(dispatcher.logger.countLostLeases()).toBe(4);
    },
  );

  it('says with its first lost lease how long it was blocked, and which settings to change', async () => {
    let blockedMs = 0;
    const dispatcher = new BareDispatcher({
      store: queue.openStore(),
      leaseMs: 3000,
      publishTimeoutMs: 2999,
      transport: {
        capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
        publish: async () => {
          const startMs = performance.now();
          blockUntilTakenOver();
          blockedMs ||= performance.now() - startMs;
          return [delivered];
        },
      },
    });
    for (let round = 0; round < 2; round += 1) {
      await queue.emitUnordered(1);
      expect(await dispatcher.dispatchOnce()).toMatchObject({ leaseLost: 1 });
    }
    const [first, second] = dispatcher.logger.lines.filter((line) => line.includes('lease lost'));
    expect(first).toMatch(/count=1\. The event loop was blocked .*"leaseMs".*"concurrency"/);
    expect(Number(/blocked for (\d+) ms/.exec(first ?? '')?.[1])).toBeGreaterThanOrEqual(Math.floor(blockedMs));
    expect(second).toMatch(/count=1$/);
  });

  it('counts a block between a claim and its answer', async () => {
    await queue.emitUnordered(1);
    const store = queue.openStore();
    const claim = store.claim.bind(store);
    store.claim = (request) => claim(request).finally(blockUntilTakenOver);
    const dispatcher = new BareDispatcher({
      store,
      leaseMs: 3000,
      publishTimeoutMs: 2999,
      transport: new MemoryTransport(),
    });
    await dispatcher.dispatchOnce();
    expect(dispatcher.logger.lines).toEqual([expect.stringMatching(/lease lost .* The event loop was blocked for/)]);
  });

  it('does not blame the event loop for a delivery that was removed during its call', async () => {
    await queue.emitUnordered(1);
    const dispatcher = new BareDispatcher({
      store: queue.openStore(),
      transport: {
        capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: false },
        publish: () => queue.database.query('delete from outbox_delivery').then(() => [delivered]),
      },
    });
    await dispatcher.dispatchOnce();
    expect(dispatcher.logger.lines).toEqual([expect.stringMatching(/lease lost .* count=1$/)]);
  });
});
