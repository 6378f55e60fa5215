import type { Relay } from 'nestjs-transactional-outbox';
import type { BenchDatabase } from '../measure/bench-server.js';
import { runWriters } from '../measure/run-writers.js';
import { until } from '../measure/until.js';
import { ArrivalTransport } from '../sides/arrival-transport.js';
import { expectDrained } from '../sides/backlog.js';
import { CountingTransport } from '../sides/counting-transport.js';
import { EmittingService } from '../sides/emitting-service.js';
import { startLibrary } from '../sides/library.js';
import { startRelaying, WRITING } from './relaying.js';

const WRITERS = 8;

/** Commits orders with an event each while no relay or dispatcher runs, then closes the emitter. */
export async function leaveBacklog(database: BenchDatabase, relay: Relay, events: number): Promise<void> {
  const transport = new CountingTransport();
  await (await startRelaying(database, relay, transport)).close();
  const { app, close } = await startLibrary(database, {
    ...WRITING,
    destination: { transport },
    dispatcher: { enabled: false, wakeUp: false },
  });
  await runWriters({ writers: WRITERS, calls: events }, (call) => app.get(EmittingService).placeWithEvent(call));
  await close();
}

/**
 * Relays and dispatches what was left.
 *
 * @returns events per second, from the first delivery to the last: the time that a process takes to start does not count.
 */
export async function workOff(database: BenchDatabase, relay: Relay, events: number): Promise<number> {
  const transport = new ArrivalTransport();
  const { close } = await startRelaying(database, relay, transport);
  const arrivedAtMs: number[] = [];
  const haveArrived = (): boolean => {
    for (const [, atMs] of transport.collect()) arrivedAtMs.push(atMs);
    return arrivedAtMs.length >= events;
  };
  await until(haveArrived, { failure: 'the backlog was not drained', withinMs: 300_000 });
  await close();
  await expectDrained(database);
  return events / (((arrivedAtMs.at(-1) ?? Number.NaN) - (arrivedAtMs[0] ?? Number.NaN)) / 1000);
}
