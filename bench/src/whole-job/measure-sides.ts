import { type Child, startProcess } from '../measure/child-process.js';
import type { Bench } from '../targets/target.js';
import type { Cost } from './cost-meter.js';
import type { Job } from './job.js';
import type { IdleRound, Round, RoundResult } from './rounds.js';
import { type SideName, UNORDERED } from './sides.js';

export interface Workload extends Round, Job {
  readonly warmUpOrders: number;
  /** How long a proxy holds each response of the database. */
  readonly delayMs?: number;
  /** The sides run each round at the same time instead of in turn, so that they share the machine's noise. */
  readonly isSimultaneous?: boolean;
  /** The Node binary of the sides; by default the running one. */
  readonly execPath?: string;
}

/** A pool closes its connections while the other sides run. These orders reopen them before each round. */
export const LEAD_IN_ORDERS = 40;

/** A side's process, which is suspended except during its own rounds. */
export interface RunningSide {
  readonly name: SideName;
  readonly child: Child;
}

export type Results = ReadonlyMap<SideName, readonly RoundResult[]>;

export function measureSides(bench: Bench, workload: Workload, names: readonly SideName[]): Promise<Results> {
  return withSides(bench, workload, names, (sides) => runRounds(bench, workload, sides));
}

/** Gives each side a process and a database for the time of `use`. */
export async function withSides<T>(
  bench: Bench,
  workload: Workload,
  [name, ...others]: readonly SideName[],
  use: (sides: readonly RunningSide[]) => Promise<T>,
): Promise<T> {
  if (name === undefined) return use([]);
  return bench.server.withDatabase(async (database) => {
    await database.query('create table orders (id int primary key)');
    await database.query('create table shipments (id int primary key)');
    return withDelay(database.url, workload.delayMs, async (url) => {
      const job: Job = name.endsWith(UNORDERED) ? { ...workload, order: 'none' } : workload;
      const child = startProcess('whole-job', [name, JSON.stringify(job), url], workload);
      try {
        await child.next();
        return await withSides(bench, workload, others, (sides) => use([{ name, child }, ...sides]));
      } finally {
        await child.stop();
      }
    });
  });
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

/** Warms the sides up, and runs their rounds in turn, every second one in reverse order. */
export async function runRounds(bench: Bench, workload: Workload, sides: readonly RunningSide[]): Promise<Results> {
  const results = new Map<SideName, RoundResult[]>(sides.map(({ name }) => [name, []]));
  const { progress, repeats } = bench;
  for (let round = 0; round <= repeats; round += 1) {
    const measure = async (side: RunningSide): Promise<void> => {
      const result = await (round === 0 ? warmUp(side, workload, workload.warmUpOrders) : runRound(side, workload));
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

export async function runRound(side: RunningSide, workload: Workload): Promise<RoundResult> {
  // The payload of a lead-in is small, so that it takes little time.
  if (workload.effect !== 'mail') await warmUp(side, { ...workload, lines: workload.lines && 1 }, LEAD_IN_ORDERS);
  return ask(side, workload);
}

export function runIdle(side: RunningSide, idleMs: number): Promise<Cost> {
  return ask(side, { idleMs });
}

function warmUp(side: RunningSide, { load, lines }: Round, orders: number): Promise<RoundResult> {
  return ask(side, { load: load === 'paced' ? 'sustained' : load, lines, orders });
}

async function ask<Result>({ child }: RunningSide, round: Round | IdleRound): Promise<Result> {
  child.send(round);
  return (await child.next()) as Result; // see processes/whole-job.ts
}
