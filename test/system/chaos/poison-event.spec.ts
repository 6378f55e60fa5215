import { DeadLetterService } from 'nestjs-transactional-outbox';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { byHand } from '../../support/by-hand.js';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { dispatcherProgram, environmentOf } from '../../support/dispatcher-process.js';
import { eventually } from '../../support/eventually.js';
import { type OutboxQueue, startOutboxQueue } from '../../support/outbox-queue.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

describe('an event that kills the process', { timeout: 180_000 }, () => {
  let queue: OutboxQueue;
  let receiver: RecordingServer;
  let child: ChildProgram | undefined;
  beforeEach(async () => {
    queue = await startOutboxQueue();
    receiver = await startRecordingServer();
  });
  afterEach(async () => {
    await child?.kill('SIGKILL');
    await receiver.close();
    await queue.close();
  });

  /** Restarts the dispatcher after each of three crashes. */
  const supervise = async (POISON = '') => {
    const settings = environmentOf(queue.database, receiver, {
      LEASE_MS: 60_000,
      CONCURRENCY: 16,
      BATCHES_IN_FLIGHT: 2,
    });
    const start = () => startChild(dispatcherProgram, { env: { ...settings, POISON, MAX_ATTEMPTS: '3' } });
    for (let crashes = 0; crashes < 3; crashes += 1) {
      expect(await start().exited).toBeUndefined();
      const sessions =
        "select from pg_stat_activity where datname = current_database() and application_name like 'dispatcher%'";
      await eventually(async () => expect(await queue.database.query(sessions)).toEqual([]));
      await queue.expireLeases();
    }
    child = start();
  };
  const untilLeft = (rows: object[]) =>
    eventually(async () => expect(await queue.deliveries()).toMatchObject(rows), { timeoutMs: 40_000 });

  it('is the only event that becomes a dead letter', async () => {
    const eventId = (await queue.emitUnordered(100))[7];
    await supervise(eventId);
    await untilLeft([{ eventId, status: 1, attempts: 3 }]);
  });

  it('blocks its aggregate as the only dead letter, and redriving it delivers all events in order', async () => {
    const ids = await queue.emitOrdered('o', 8);
    await supervise(ids[0]);
    await untilLeft(ids.map((_, index) => (index === 0 ? { status: 1 } : { status: 0, attempts: 0, hasLease: false })));
    await child?.kill('SIGTERM');
    expect(await queue.module.get(DeadLetterService).redrive({ destination: 'memory' }, byHand)).toBe(1);
    await queue.dispatcher.drain();
    expect(queue.memory.received.map(({ envelope }) => envelope.id)).toEqual(ids);
  });
});
