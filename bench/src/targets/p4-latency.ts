import pg from 'pg';
import type { BenchDatabase } from '../measure/bench-server.js';
import { type Comparison, compare, figure } from '../measure/comparison.js';
import { interleave, type Side } from '../measure/interleave.js';
import { cumulativeShares, monotonicNowMs } from '../measure/latencies.js';
import { percentile } from '../measure/statistics.js';
import { ArrivalTransport } from '../sides/arrival-transport.js';
import { BenchOrderEntity } from '../sides/business.js';
import { startWorkerWithLatency } from '../sides/graphile-worker-latency.js';
import { startIdleInstance } from '../sides/idle-instance.js';
import { startLibrary } from '../sides/library.js';
import { CHANNEL, notifyInside } from '../sides/notify-floor.js';
import { packageLabel } from '../sides/package-label.js';
import { emitting, measureLatencies, PER_SECOND, type PublishPath } from '../sides/publish-path.js';
import { SecondProcess } from '../sides/second-process.js';
import type { Bench, Plot, Target, TargetResult } from './target.js';

const NAMES = {
  floorInProcess: 'NOTIFY, same process',
  inProcess: 'dispatcher, same process',
  floorAcross: 'NOTIFY, second process',
  across: 'dispatcher, second process',
  worker: `${packageLabel('graphile-worker')}, same process`,
};
type Name = keyof typeof NAMES;

/** How soon after its commit an event is published, and what a dispatcher costs that has nothing to do. */
export const latency: Target = {
  id: 'publish-latency',
  title: 'Latency from commit to publish, and idle load',
  async run(bench: Bench): Promise<TargetResult> {
    const measured = await measurePaths(bench);
    return {
      comparisons: [...measured.comparisons, await measureIdle(bench)],
      plots: [measured.plot],
      notes: measured.notes,
    };
  },
};

function measurePaths(bench: Bench): Promise<{ comparisons: Comparison[]; plot: Plot; notes: string[] }> {
  const { server, progress, repeats, size } = bench;
  const calls = size(500, 30);
  // Dispatchers must not take each other's events: each has a database of its own.
  return server.withDatabase((near) =>
    server.withDatabase(async (far) => {
      const { paths, close } = await openPaths(near, far);
      const rounds = new Map<Name, number[][]>();
      const sideOf = (name: Name): Side => ({
        name: NAMES[name],
        measure: async () => {
          const latencies = await measureLatencies(paths[name], calls);
          rounds.set(name, [...(rounds.get(name) ?? []), latencies]);
          return percentile(latencies, 0.5);
        },
      });
      const names = Object.keys(NAMES) as Name[];
      const sides = Object.fromEntries(names.map((name) => [name, sideOf(name)])) as Record<Name, Side>;
      const p50 = await interleave(sides, { repeats, unit: 'ms', progress });
      await close();
      const measuredRounds = (name: Name): number[][] => rounds.get(name)?.slice(1) ?? []; // the first is the warm-up
      const p99 = (name: Name) =>
        figure(
          NAMES[name],
          'ms',
          measuredRounds(name).map((latencies) => percentile(latencies, 0.99)),
        );
      return {
        comparisons: [
          compare('p50, same process', p50.inProcess, p50.floorInProcess, { atMost: 2 }),
          compare('p50, second process', p50.across, p50.floorAcross, { atMost: 2.3 }),
          compare('p50, same process, against graphile-worker', p50.inProcess, p50.worker, { atMost: 1 }),
          compare('p50, second process, against graphile-worker', p50.across, p50.worker, { atMost: 1 }),
          compare('p99, same process', p99('inProcess'), p99('floorInProcess'), undefined),
          compare('p99, second process', p99('across'), p99('floorAcross'), undefined),
          compare('p99, same process, against graphile-worker', p99('inProcess'), p99('worker'), undefined),
        ],
        plot: {
          title: `From the end of the work in a transaction to the publish, ${PER_SECOND} events/s`,
          kind: 'lines',
          xLabel: 'ms',
          xScale: 'log',
          yLabel: 'share of the events',
          series: names.map((name) => ({ name: NAMES[name], points: cumulativeShares(measuredRounds(name).flat()) })),
        },
        notes: [
          `Latency is measured from just before COMMIT, for ${calls} events per round. NOTIFY is a bare notification between two connections.`,
        ],
      };
    }),
  );
}

async function openPaths(
  near: BenchDatabase,
  far: BenchDatabase,
): Promise<{ paths: Record<Name, PublishPath>; close(): Promise<void> }> {
  const transport = new ArrivalTransport();
  const writing = { destination: { transport }, entities: [BenchOrderEntity], poolSize: 2 };
  const dispatching = await startLibrary(near, { ...writing, dispatcher: { schedule: 'loop' } });
  const remote = await startLibrary(far, { ...writing, dispatcher: { enabled: false } });
  const worker = await startWorkerWithLatency(near);
  const heard: [string, number][] = [];
  const listener = new pg.Client({ connectionString: near.url });
  await listener.connect();
  listener.on('notification', ({ payload = '' }) => heard.push([payload, monotonicNowMs()]));
  await listener.query(`listen ${CHANNEL}`);
  const listening = await SecondProcess.start(far, 'listener');
  const second = await SecondProcess.start(far, 'dispatcher');
  const notify: PublishPath['state'] = async (manager, orderId) => {
    await notifyInside(manager, orderId);
    return orderId;
  };
  const add: PublishPath['state'] = async (manager, orderId) => {
    await worker.add(manager, orderId);
    return orderId;
  };
  return {
    paths: {
      floorInProcess: { writer: dispatching, state: notify, collect: async () => heard.splice(0) },
      inProcess: { writer: dispatching, state: emitting(dispatching), collect: async () => transport.collect() },
      floorAcross: { writer: remote, state: notify, collect: () => listening.collect() },
      across: { writer: remote, state: emitting(remote), collect: () => second.collect() },
      worker: { writer: dispatching, state: add, collect: async () => worker.collect() },
    },
    close: async () => {
      for (const process of [second, listening]) await process.stop();
      await listener.end();
      await worker.stop();
      for (const { close } of [remote, dispatching]) await close();
    },
  };
}

/** Transactions of an instance that has nothing to do, asked for from another database, so that asking costs none. */
function measureIdle({ server, progress, size }: Bench): Promise<Comparison> {
  return server.withDatabase((watching) =>
    server.withDatabase(async (database) => {
      const seconds = size(30, 3);
      progress.step(`idle for ${seconds} s`);
      const idle = await startIdleInstance(database);
      const committed = async (): Promise<number> => {
        const [row] = await watching.query<{ count: string }>(
          'select xact_commit as count from pg_stat_database where datname = $1',
          [new URL(database.url).pathname.slice(1)],
        );
        return Number(row?.count);
      };
      await vacuum(database);
      // What a session has done is counted when it ends, or when it has been idle for ten seconds.
      await new Promise((resolve) => setTimeout(resolve, size(12_000, 1000)));
      const before = await committed();
      await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
      const perSecond = ((await committed()) - before) / seconds;
      await idle.close();
      return compare(
        'idle',
        figure('idle instance', 'tx/s', [perSecond]),
        figure('one transaction a second', 'tx/s', [1]),
        { atMost: 0.5 },
      );
    }),
  );
}

/**
 * Or autovacuum does it in the middle, with a transaction for each table.
 */
async function vacuum({ url }: BenchDatabase): Promise<void> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  await client.query('vacuum analyze');
  await client.end();
}
