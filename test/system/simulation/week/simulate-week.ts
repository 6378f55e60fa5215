import { resolveOptions } from '../../../../libs/outbox/src/core/config/resolved-options.js';
import { delivered, type PublishOutcome } from '../../../../libs/outbox/src/core/transport/publish-outcome.js';
import type { Transport } from '../../../../libs/outbox/src/core/transport/transport.js';
import { classifyResponse } from '../../../../libs/outbox/src/http/transport/response-outcome.js';
import { InMemoryQueue } from '../../../support/in-memory/in-memory-queue.js';
import { SeededRandom } from '../seeded-random.js';
import { SimulatedDispatcher } from '../simulated-dispatcher.js';
import { Trace } from '../trace.js';
import { VirtualTime } from '../virtual-time.js';
import { DESTINATION, WeekStore } from './week-store.js';

export const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];
export const WEEK = 7 * DAY;
const CALL_MS = 20;
/** Every emit wakes the dispatcher, and it knows when its retries are due, so it needs few polls. */
const POLL_MS = HOUR;

/** For a listener, `error` is any exception, and `refusal` is DestinationUnavailableError. */
export type Response = 'success' | 'error' | 'timeout' | 'refusal';

export interface Fate {
  readonly isBad: boolean;
  readonly emittedAt: number;
  calls: number;
  deliveredAt?: number;
  diedAt?: number;
}

export interface Week {
  readonly receiver: 'listener' | 'endpoint';
  /** Three good events in a row then share an aggregate. */
  readonly isOrdered: boolean;
  /** Bad events come first. */
  readonly bad: number;
  readonly goodAt: readonly number[];
  /** When the simulation ends at the latest. Default: a week after the last event. */
  readonly endsAt?: number;
  /** When a new process replaces the running one. */
  readonly deploysAt?: readonly number[];
  /** When an operator retries all events of the destination. */
  readonly retriesAt?: readonly number[];
  /** Receives what the last process has logged. */
  readonly onLog?: (lines: readonly string[]) => void;
  readonly respond: (fate: Fate, now: number, random: SeededRandom) => Response;
}

/** Runs the real dispatcher at default settings until every event has ended. */
export async function simulateWeek(week: Week): Promise<Fate[]> {
  const [time, random] = [new VirtualTime(), new SeededRandom(1)];
  const queue = new InMemoryQueue(() => time.now);
  const store = new WeekStore(queue);
  const fates: Fate[] = [
    ...Array.from({ length: week.bad }, () => ({ isBad: true, emittedAt: 0, calls: 0 })),
    ...week.goodAt.map((emittedAt) => ({ isBad: false, emittedAt, calls: 0 })),
  ];
  const fateOf = (id: string) => fates[Number(id)] as Fate;
  let open = fates.length;
  const transport: Transport = {
    capabilities: { batch: false, keepsOrderPerKey: false, deduplicates: week.receiver === 'listener' },
    attach: () => undefined,
    locate: week.receiver === 'endpoint' ? async () => ({ label: 'a', host: 'a', maxCallsToHost: 32 }) : undefined,
    async publish([event], signal) {
      const fate = fateOf(event?.envelope.id ?? '');
      const response = week.respond(fate, time.now, random);
      if (response !== 'refusal') fate.calls += 1;
      if (response === 'timeout') await new Promise((resolve) => signal.addEventListener('abort', resolve));
      else await time.passed(CALL_MS);
      if (response === 'success') [fate.deliveredAt, open] = [time.now, open - 1];
      return [outcomeOf(response, week.receiver)];
    },
  };
  const options = resolveOptions({ destinations: { [DESTINATION]: { transport } }, routes: [] });
  const destination = options.destinations.get(DESTINATION);
  if (destination === undefined) throw new Error('the destination was not resolved');
  const finalize = store.finalize.bind(store);
  store.finalize = async (claim, outcomes) => {
    const missed = await finalize(claim, outcomes);
    for (const { id } of outcomes.dead) {
      [fateOf(queue.deliveries.get(id)?.envelope.id ?? '').diedAt, open] = [time.now, open - 1];
      queue.deliveries.delete(id);
    }
    return missed;
  };
  const faults: unknown[] = [];
  let trace = new Trace(time);
  const newProcess = () =>
    new SimulatedDispatcher({
      name: 'dispatcher',
      time,
      trace,
      retriesAtStartup: true,
      pollMs: POLL_MS,
      random: random.next,
      onDead: () => 'skip',
      onFault: (error) => faults.push(error),
      connect: () => ({ destination, store, receivers: store }),
    });
  let dispatcher = newProcess();
  for (const at of week.deploysAt ?? []) {
    time.after(at, () => {
      dispatcher.shutDown(10_000);
      trace = new Trace(time);
      dispatcher = newProcess();
      dispatcher.start();
    });
  }
  for (const at of week.retriesAt ?? []) {
    time.after(at, () => {
      store.retryNow();
      dispatcher.wake();
    });
  }
  for (const [index, { isBad, emittedAt }] of [...fates.entries()]) {
    const aggregateId = isBad ? `bad ${index}` : String(Math.floor((index - week.bad) / 3));
    const sequence = week.isOrdered ? BigInt(index + 1) : undefined;
    const content = { type: 'sent', payload: {}, headers: {}, version: 1, createdAt: new Date(emittedAt) };
    const envelope = { ...content, id: String(index), aggregateType: 'mail', aggregateId, sequence };
    time.after(emittedAt, () => {
      queue.put({ destination: DESTINATION, envelope, payloadBytes: 100 });
      dispatcher.wake();
    });
  }
  const uninstall = time.install();
  const { setTimeout } = globalThis;
  const slowed = (callback: () => void, ms: number) =>
    setTimeout(callback, isRoutineCheck(ms, time.now) ? 2 * MINUTE : ms);
  Object.assign(globalThis, { setTimeout: slowed });
  try {
    dispatcher.start();
    const endsAt = week.endsAt ?? (week.goodAt.at(-1) ?? 0) + WEEK;
    while (open > 0 && time.now < endsAt && faults.length === 0) await time.step();
  } finally {
    uninstall();
  }
  if (faults.length > 0) throw faults[0];
  week.onLog?.(trace.lines);
  return fates;
}

/** A paused dispatcher checks every second. In the middle of the first day it does so less often, which saves most steps. */
function isRoutineCheck(ms: number, now: number): boolean {
  return ms === 1000 && now > 10 * MINUTE && now < DAY - 10 * MINUTE;
}

function outcomeOf(response: Response, receiver: Week['receiver']): PublishOutcome {
  if (response === 'success') return delivered;
  if (response === 'refusal') return { kind: 'unreachable', error: 'no connection', scope: 'host' };
  if (response === 'error' && receiver === 'endpoint') return classifyResponse({ status: 500, headers: {} }, 'a', 0);
  return { kind: 'retry', error: response };
}

export const every = (stepMs: number, from: number, until: number) =>
  Array.from({ length: Math.ceil((until - from) / stepMs) }, (_, index) => from + index * stepMs);

export function inWords(ms: number) {
  if (!Number.isFinite(ms)) return 'over a week';
  if (ms < 2 * MINUTE) return `${Math.round(ms / 1000)} s`;
  return ms < 2 * HOUR ? `${Math.round(ms / MINUTE)} min` : `${Math.round(ms / HOUR)} h`;
}
