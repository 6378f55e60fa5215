import { readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { startChild } from '../support/child-process.js';
import { dispatcherProgram, environmentOf } from '../support/dispatcher-process.js';
import { eventually } from '../support/eventually.js';
import { gate } from '../support/gate.js';
import { step } from '../support/outbox-app.js';
import { startOutboxQueue } from '../support/outbox-queue.js';
import { startRecordingServer } from '../support/recording-server.js';
import { LAST_RELEASE } from './versions.js';

const AGGREGATES = Array.from({ length: 40 }, (_, index) => `o${index}`);
const PATIENT = { timeoutMs: 90_000 };

it('dispatchers of the last release and current ones keep order side by side, in an upgrade and a downgrade', {
  timeout: 300_000,
}, async () => {
  const releasedProgram = new URL('released-dispatcher.mjs', dispatcherProgram);
  writeFileSync(
    releasedProgram,
    gunzipSync(readFileSync(new URL(`${LAST_RELEASE}/dispatcher.mjs.gz`, import.meta.url))),
  );
  const queue = await startOutboxQueue();
  const applied = new Map(AGGREGATES.map((id) => [id, [] as number[]]));
  const busy = new Set<string>();
  const overlaps: string[] = [];
  const requests = { '/released': 0, '/current': 0 };
  let slow: ReturnType<typeof gate> | undefined;
  const receiver = await startRecordingServer(async ({ body, url }, index, closed) => {
    const { orderId, step: number } = JSON.parse(body.toString()).data;
    if (busy.has(orderId)) overlaps.push(`${orderId} ${number}`);
    busy.add(orderId);
    requests[url as keyof typeof requests] += 1;
    // On a busy machine, a held request can reach the transport's timeout. It then has no effect, and is repeated.
    const end = await Promise.race([url === '/released' && slow ? slow.opened : wait(index % 7), closed]);
    busy.delete(orderId);
    if (end === 'closed' || index % 50 === 49) return { status: 500 };
    applied.get(orderId)?.push(number);
    return { status: 204 };
  });
  onTestFinished(async () => {
    await receiver.close();
    await queue.close();
  });
  const start = async (program: URL, path: string) => {
    const settings = { LEASE_MS: 120_000, GRACE_MS: 60_000, CONCURRENCY: 4, BATCHES_IN_FLIGHT: 4, BATCH_SIZE: 4 };
    const child = startChild(program, {
      env: { ...environmentOf(queue.database, receiver, settings), RECEIVER: receiver.url + path },
    });
    await child.waitForLine(/^ready$/, PATIENT.timeoutMs);
    return child;
  };
  let steps = 0;
  const emit = async (count: number) => {
    for (const last = steps + count; steps < last; steps += 1)
      await queue.emit(...AGGREGATES.map((id) => step(id, steps)));
  };

  // The released dispatcher holds some aggregates while the current one starts on the others.
  slow = gate();
  await emit(10);
  const released = await start(releasedProgram, '/released');
  await eventually(() => expect(busy.size).toBeGreaterThan(0), PATIENT);
  const current = await start(dispatcherProgram, '/current');
  await eventually(() => expect(requests['/current']).toBeGreaterThan(50), PATIENT);
  slow.open();
  slow = undefined;
  await emit(10);
  await eventually(() => expect(requests['/current']).toBeGreaterThan(300), PATIENT);

  await current.kill('SIGTERM');
  await emit(2);
  await eventually(async () => expect(await queue.deliveries()).toEqual([]), PATIENT);
  await released.kill('SIGTERM');
  expect(overlaps).toEqual([]);
  expect([...applied.values()]).toEqual(AGGREGATES.map(() => Array.from({ length: steps }, (_, index) => index)));
});
