import type { BenchDatabase } from '../measure/bench-server.js';
import { type Child, startProcess } from '../measure/child-process.js';
import { until } from '../measure/until.js';
import { withPinnedXmin } from '../sides/pinned-xmin.js';
import type { Bench } from '../targets/target.js';
import type { Job } from './job.js';
import type { Round, RoundResult } from './rounds.js';
import { type SideName, UNORDERED } from './sides.js';

export interface Workload extends Round, Job {
  readonly warmUpOrders: number;
  /** How long a proxy holds each response of the database. */
  readonly delayMs?: number;
  /** The sides run each round at the same time instead of in turn, so that they share the machine's noise. */
  readonly isSimultaneous?: boolean;
  /** During each round, another session holds a snapshot, so that no row version can be removed. */
  readonly hasOpenTransaction?: boolean;
  /** Replaces `orders` for each round, and thereby sets their number. */
  readonly sizes?: readonly number[];
}

/** A pool closes its connections while the other sides run. These orders reopen them before each round. */
export const LEAD_IN_ORDERS = 40;

interface Running {
  readonly name: SideName;
  readonly child: Child;
  readonly database: BenchDatabase;
}

export type Results = ReadonlyMap<SideName, readonly RoundResult[]>;

/** Gives each side a process and a database, and runs their rounds in turn, every second one in reverse order. */
export async function measureSides(
  bench: Bench,
  workload: Workload,
  [name, ...others]: readonly SideName[],
  running: readonly Running[] = [],
): Promise<Results> {
  if (name === undefined) return runRounds(bench, workload, running);
  return bench.server.withDatabase(async (database) => {
    await database.query('create table orders (id int primary key)');
    await database.query('create table shipments (id int primary key)');
    return withDelay(database.url, workload.delayMs, async (url) => {
      const child = startProcess('whole-job', [name, JSON.stringify(jobOf(name, workload)), url]);
      try {
        await child.next();
        return await measureSides(bench, workload, others, [...running, { name, child, database }]);
      } finally {
        await child.stop();
      }
    });
  });
}

function jobOf(side: SideName, { effect, order, aggregates, load }: Job): Job {
  return { effect, order: side.endsWith(UNORDERED) ? 'none' : order, aggregates, load };
}

async function withDelay<T>(url: string, delayMs: number | undefined, work: (url: string) => Promise<T>): Promise<T> {
  if (delayMs === undefined) return work(url);
  const distant = new URL(url);
  const proxy = startProcess('delaying-proxy', [`tcp://${distant.host}`, String(delayMs)]);
  try {
    distant.host = `127.0.0.1:${await proxy.next()}`;
    return await work(distant.href);
  } finally {
    await proxy.stop();
  }
}

async function runRounds(bench: Bench, workload: Workload, sides: readonly Running[]): Promise<Results> {
  const results = new Map<SideName, RoundResult[]>(sides.map(({ name }) => [name, []]));
  const { progress } = bench;
  const repeats = workload.sizes?.length ?? bench.repeats;
  const load = workload.load === 'paced' ? 'sustained' : workload.load;
  const warmUp: Workload = { ...workload, load, weighsHeap: false, hasOpenTransaction: false };
  for (let round = 0; round <= repeats; round += 1) {
    const measure = async (side: Running): Promise<void> => {
      if (round > 0 && workload.effect !== 'mail') await runRound(side, warmUp, LEAD_IN_ORDERS);
      const result = await (round === 0
        ? runRound(side, warmUp, workload.warmUpOrders)
        : runRound(side, workload, workload.sizes?.[round - 1] ?? workload.orders));
      if (workload.load === 'paced') progress.sample(side.name, round, repeats, result.p50Ms, 'ms');
      else progress.sample(side.name, round, repeats, result.perSecond, 'events/s');
      if (round > 0) results.get(side.name)?.push(result);
    };
    const ordered = round % 2 === 0 ? sides : sides.toReversed();
    if (workload.isSimultaneous) await Promise.all(ordered.map(measure));
    else for (const side of ordered) await measure(side);
  }
  return results;
}

async function runRound(
  { name, child, database }: Running,
  { load, effect, weighsHeap = false, hasOpenTransaction }: Workload,
  orders: number,
): Promise<RoundResult> {
  const run = async (): Promise<RoundResult> => {
    child.send({ load, orders, weighsHeap } satisfies Round);
    return (await child.next()) as RoundResult; // see processes/whole-job.ts
  };
  const result = await (hasOpenTransaction ? withPinnedXmin(database, run) : run());
  const isStored = async (): Promise<boolean> => {
    const [row] = await database.query<{ count: number }>('select count(*)::int from shipments');
    return row?.count === result.applied;
  };
  if (effect !== 'mail') await until(isStored, { failure: `${name} did not store each effect once` });
  return result;
}
