import { setTimeout as sleep } from 'node:timers/promises';
import { type Comparison, compare, type Figure, figure } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { percentile } from '../measure/statistics.js';
import { until } from '../measure/until.js';
import { packageLabel } from '../sides/package-label.js';
import { type Instance, SLOTS, type StartInstance, startGraphile, startOurs } from '../sides/receiving-system.js';
import type { Bench, Target } from './target.js';

const KINDS = ['unordered', 'ordered'] as const;
const SPACING_MS = 10;

interface Workload {
  readonly kind: (typeof KINDS)[number];
  readonly instances: number;
  readonly takesMs: (number: number) => number;
}

const withTail =
  (slowMs: number): Workload['takesMs'] =>
  (number) =>
    number % 100 === 37 ? slowMs : 20;

export const slowReceiverLatency: Target = {
  id: 'slow-receiver-latency',
  title: 'Latency from emit to publish with a slow receiver',
  async run(bench) {
    const events = bench.size(300, 40);
    const comparisons: Comparison[] = [];
    for (const instances of [1, 3]) {
      for (const [receiver, takesMs] of Object.entries({ '100 ms': () => 100, '20 ms, 1% take 3 s': withTail(3000) })) {
        for (const kind of KINDS) {
          const name = `${receiver}, ${kind}, ${instances} ${instances === 1 ? 'dispatcher' : 'dispatchers'}`;
          comparisons.push(...(await compareLatency(bench, name, { kind, instances, takesMs }, events)));
        }
      }
    }
    const notes = [
      `${events} events per round at 100 per second, timed from the start of the emit to the start of the publish.`,
      `Default settings against ${packageLabel('graphile-worker')} with ${SLOTS} workers. Its emit is one statement; ours is a transaction.`,
      'Three dispatchers are three application instances in one process, which emit in turn.',
    ];
    return { comparisons, notes };
  },
};

export const slowReceiverBacklog: Target = {
  id: 'slow-receiver-backlog',
  title: 'Backlog throughput when the receiver takes 20 ms, and 1 s for 1% of the events',
  async run(bench) {
    const numbers = Array.from({ length: bench.size(3000, 100) }, (_, number) => number);
    const takesMs = withTail(1000);
    const slots = Array<number>(SLOTS).fill(0);
    for (const number of numbers) slots[slots.indexOf(Math.min(...slots))] = Math.min(...slots) + takesMs(number);
    const ideal = figure('ideal', 'events/s', Array(bench.repeats).fill((numbers.length / Math.max(...slots)) * 1000));
    const side = (kind: Workload['kind']): Side => ({
      name: kind,
      measure: () =>
        withSystem(bench, startOurs, { kind, instances: 1, takesMs }, async ({ instances, startedAt, endedAt }) => {
          await instances[0]?.emit(numbers, kind);
          await until(() => endedAt.size === numbers.length, { failure: 'the backlog was not delivered' });
          return (numbers.length / (Math.max(...endedAt.values()) - Math.min(...startedAt.values()))) * 1000;
        }),
    });
    const figures = await interleave(
      { unordered: side('unordered'), ordered: side('ordered') },
      { ...bench, unit: 'events/s', warmUp: false },
    );
    return {
      comparisons: KINDS.map((kind) => compare(kind, figures[kind], ideal, { atLeast: 0.9 })),
      notes: [
        `The ideal rate is computed: each of ${SLOTS} slots takes the next of ${numbers.length} events as soon as it is free.`,
      ],
    };
  },
};

function compareLatency(bench: Bench, name: string, workload: Workload, events: number): Promise<Comparison[]> {
  return withSystem(bench, startOurs, workload, (ours) =>
    withSystem(bench, startGraphile, workload, async (theirs) => {
      const tails = new Map<string, number[]>();
      const side = (label: string, system: System): Side => ({
        name: label,
        async measure() {
          const waits = await measureWaits(system, workload, events);
          tails.set(label, [...(tails.get(label) ?? []), percentile(waits, 0.99)]);
          return percentile(waits, 0.5);
        },
      });
      for (const system of [ours, theirs]) await measureWaits(system, workload, 30);
      const sides = { ours: side('ours', ours), theirs: side('graphile-worker', theirs) };
      const p50 = await interleave(sides, { ...bench, unit: 'ms', warmUp: false });
      const p99 = ({ side: label }: Figure): Figure => figure(label, 'ms', tails.get(label) ?? []);
      return [
        compare(`${name}, p50`, p50.ours, p50.theirs, { atMost: 1 }),
        compare(`${name}, p99`, p99(p50.ours), p99(p50.theirs), { atMost: 1.5 }),
      ];
    }),
  );
}

async function measureWaits({ instances, startedAt }: System, { kind }: Workload, events: number): Promise<number[]> {
  const first = startedAt.size;
  const emittedAt = await Promise.all(
    Array.from({ length: events }, async (_, index) => {
      await sleep(index * SPACING_MS);
      const at = performance.now();
      await instances[index % instances.length]?.emit([first + index], kind);
      return at;
    }),
  );
  await until(() => startedAt.size === first + events, { failure: 'not every event was published' });
  return emittedAt.map((at, index) => (startedAt.get(first + index) ?? Number.NaN) - at);
}

interface System {
  readonly instances: Instance[];
  readonly startedAt: Map<number, number>;
  readonly endedAt: Map<number, number>;
}

function withSystem<T>(
  { server }: Bench,
  start: StartInstance,
  workload: Workload,
  work: (system: System) => Promise<T>,
): Promise<T> {
  return server.withDatabase(async (database) => {
    const system: System = { instances: [], startedAt: new Map(), endedAt: new Map() };
    const receive = async (number: number): Promise<void> => {
      system.startedAt.set(number, performance.now());
      await sleep(workload.takesMs(number));
      system.endedAt.set(number, performance.now());
    };
    try {
      while (system.instances.length < workload.instances) system.instances.push(await start(database, receive));
      return await work(system);
    } finally {
      await Promise.all(system.instances.map((instance) => instance.close()));
    }
  });
}
