import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { receivedIds, startDispatcherProcess } from '../../support/dispatcher-process.js';
import { eventually } from '../../support/eventually.js';
import { type OutboxQueue, startOutboxQueue } from '../../support/outbox-queue.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

describe('when a dispatcher process is killed with SIGKILL', () => {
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

  const killBeforePublish = async (nth: number): Promise<void> => {
    const doomed = await startDispatcherProcess(queue.database, receiver, {
      TAKES_BATCHES: true,
      PAUSE_BEFORE: nth,
    });
    await doomed.waitForLine(/^pausing$/);
    await doomed.kill('SIGKILL');
    await queue.expireLeases();
  };
  const queueIsEmpty = (): Promise<void> => eventually(async () => expect(await queue.deliveries()).toEqual([]));

  it('the 3 of 5 events that were published but not finalized are sent again with the same ids', async () => {
    const emitted = await queue.emitUnordered(5);
    await killBeforePublish(4);
    const before = receivedIds(receiver);
    expect(before).toHaveLength(3);
    expect(await queue.deliveries()).toHaveLength(5);

    const successor = await startDispatcherProcess(queue.database, receiver);
    await queueIsEmpty();
    expect(receivedIds(receiver)).toHaveLength(8);
    expect(new Set(receivedIds(receiver))).toEqual(new Set(emitted));
    expect(receivedIds(receiver).slice(3).toSorted()).toEqual(emitted.toSorted());
    await successor.kill('SIGTERM');
  });

  it('the next dispatcher continues an aggregate in order, from the first event that was not finalized', async () => {
    const emitted = await queue.emitOrdered(randomUUID(), 5);
    await killBeforePublish(3);
    const successor = await startDispatcherProcess(queue.database, receiver);
    await queueIsEmpty();
    expect(receivedIds(receiver)).toEqual([...emitted.slice(0, 2), ...emitted]);
    await successor.kill('SIGTERM');
  });

  it('events that were claimed but not published are delivered once', async () => {
    const emitted = await queue.emitUnordered(5);
    await killBeforePublish(1);
    expect(receiver.requests).toEqual([]);

    const successor = await startDispatcherProcess(queue.database, receiver);
    await queueIsEmpty();
    expect(receivedIds(receiver).toSorted()).toEqual(emitted.toSorted());
    await successor.kill('SIGTERM');
  });
});
