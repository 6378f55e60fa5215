import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { receivedIds, startDispatcherProcess } from '../../support/dispatcher-process.js';
import { eventually } from '../../support/eventually.js';
import { noted, step } from '../../support/outbox-app.js';
import { type OutboxQueue, startOutboxQueue } from '../../support/outbox-queue.js';
import { type RecordedAnswer, type RecordingServer, startRecordingServer } from '../../support/recording-server.js';

describe('two dispatcher processes side by side', () => {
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

  const queueIsEmpty = (): Promise<void> =>
    eventually(async () => expect(await queue.deliveries()).toEqual([]), { timeoutMs: 25_000 });

  it('deliver 200 events once each, and both take part', async () => {
    const settings = { BATCH_SIZE: 5 };
    const children = await Promise.all([
      startDispatcherProcess(queue.database, receiver, settings),
      startDispatcherProcess(queue.database, receiver, settings),
    ]);
    // Otherwise one process could deliver everything before a busy machine lets the other run.
    const bothPublish = Promise.all(children.map((child) => child.waitForLine(/^publishing/)));
    receiver.answerWith(() => bothPublish.then(() => ({ status: 204 })));
    const emitted = await queue.emitUnordered(200);
    await queueIsEmpty();
    await Promise.all(children.map((child) => child.kill('SIGTERM')));
    expect(receivedIds(receiver).toSorted()).toEqual(emitted.toSorted());
    for (const child of children) expect(child.lines.some((line) => line.startsWith('published'))).toBe(true);
  });

  it('a process that resumes from SIGSTOP after its lease expired finalizes nothing, keeps the order, and logs the lost lease', async () => {
    let hang: ((answer: RecordedAnswer) => void) | undefined;
    receiver.answerWith((_, index) =>
      index > 0 ? { status: 204 } : new Promise<RecordedAnswer>((resolve) => (hang = resolve)),
    );
    const stopped = await startDispatcherProcess(queue.database, receiver, { LEASE_MS: 5000 });
    // One claim: the two of an aggregate in their order, and three unordered events in any order.
    const emitted = await queue.emit(step('o', 1), step('o', 2), ...[1, 2, 3].map(() => noted(randomUUID())));
    await eventually(() => expect(receiver.requests).toHaveLength(1));
    const [sentTwice] = receivedIds(receiver);
    process.kill(stopped.pid, 'SIGSTOP');
    hang?.({ status: 204 });

    const successor = await startDispatcherProcess(queue.database, receiver);
    await queueIsEmpty();
    const [late] = await queue.emitOrdered(randomUUID(), 1);
    await queueIsEmpty();
    process.kill(stopped.pid, 'SIGCONT');
    await stopped.waitForLine(/lease lost/);
    // Its running request may succeed or time out, depending on where the process was stopped. No other may start.
    expect(stopped.lines.filter((line) => line.startsWith('publishing'))).toEqual([`publishing ${sentTwice}`]);
    await Promise.all([stopped.kill('SIGTERM'), successor.kill('SIGTERM')]);
    const received = receivedIds(receiver);
    expect(received.toSorted()).toEqual([sentTwice, ...emitted, late].toSorted());
    const steps = emitted.slice(0, 2);
    const again = sentTwice === steps[0] ? [sentTwice] : [];
    expect(received.filter((id) => steps.includes(id))).toEqual([...again, ...steps]);
  });
});
