import { interleave, type Side } from '../measure/interleave.js';
import { median } from '../measure/statistics.js';
import { measureConnections, measureDatabaseCost, measureQueries } from '../sizing/database-cost.js';
import { SIZES, type Size } from '../sizing/payloads.js';
import { startSizingApp } from '../sizing/sizing-app.js';
import { type DrainSide, drainSide, emitSide } from '../sizing/throughput.js';
import type { Bench, Plot, Table, Target, TargetResult } from './target.js';

const BATCHES = [10, 100, 500] as const;
const DESTINATIONS = ['first', 'second', 'third', 'fourth'] as const;
const [SMALL] = SIZES;

/** The inputs of the sizing guide. */
export const sizing: Target = {
  id: 'sizing',
  title: 'Cost of an event by payload size, batch size and number of destinations',
  async run(bench: Bench): Promise<TargetResult> {
    const costs = await measureCosts(bench);
    const bySize = await measureSizes(bench);
    const byDestinations = await measureDestinations(bench);
    const processes = await measureProcess(bench);
    return {
      comparisons: [],
      tables: [bySize.table, byDestinations, costs, processes],
      plots: [bySize.plot],
      notes: [
        'Emitting and dispatching are measured separately. Eight writers emit one event per transaction; one dispatcher publishes to a destination that does no work.',
        'WAL sizes exclude full-page images. The payloads are incompressible.',
      ],
    };
  },
};

async function measureCosts({ server, size: pick, progress }: Bench): Promise<Table> {
  const rows: (string | number)[][] = [];
  for (const size of SIZES) {
    const { emitWal, claimWal, finalizeWal, deadRows } = await measureDatabaseCost(server, size, pick(1000, 50));
    progress.step(`  cost of ${size.name}: ${[emitWal, claimWal, finalizeWal].map(Math.round).join(', ')} bytes`);
    rows.push([size.name, emitWal, claimWal, finalizeWal, deadRows]);
  }
  const wal = (step: string): string => `${step}, WAL bytes`;
  const columns = ['payload', wal('emit'), wal('claim'), wal('finalize'), 'dead rows'];
  return { title: 'Database cost of one event with one destination', columns, rows };
}

async function measureSizes(bench: Bench): Promise<{ readonly table: Table; readonly plot: Plot }> {
  const { server } = bench;
  const emitted = await server.withDatabase(async (database) => {
    const app = await startSizingApp(database);
    const sides = SIZES.map((size) => emitSide(database, app, size, bench.size(eventsOf(size) / 5, 50)));
    const rates = await ratesOf(sides, bench);
    await app.close();
    return rates;
  });
  const dispatched = await server.withDatabase(async (database) => {
    const combinations = BATCHES.flatMap((batchSize) => SIZES.map((size) => ({ batchSize, size })));
    const sides = combinations.map(({ batchSize, size }) => {
      const events = bench.size(batchSize < 100 ? eventsOf(size) / 5 : eventsOf(size), 100);
      return drainSide(database, {
        name: `${size.name}, batch ${batchSize}`,
        size,
        events,
        batchSize,
        destinations: ['first'],
      });
    });
    const rates = await ratesOf(sides, bench);
    return combinations.map((combination, index) => ({
      ...combination,
      rate: rates[index] ?? Number.NaN,
      cpuMs: cpuOf(sides[index]),
    }));
  });
  const find = (size: Size, batchSize: number) =>
    dispatched.find((row) => row.size === size && row.batchSize === batchSize);
  const rows = SIZES.map((size, index) => [
    size.name,
    emitted[index] ?? Number.NaN,
    ...BATCHES.map((batchSize) => find(size, batchSize)?.rate ?? Number.NaN),
    find(size, 100)?.cpuMs ?? Number.NaN,
  ]);
  const ofBatches = BATCHES.map((batchSize) => `dispatched, batch ${batchSize}`);
  return {
    table: {
      title: 'Events per second by payload size',
      isProfile: true,
      columns: ['payload', 'emitted', ...ofBatches, 'Node CPU ms per 1,000 events, batch 100'],
      rows,
    },
    plot: {
      title: 'Events dispatched per second by payload size',
      kind: 'lines',
      xLabel: 'payload, bytes of JSON',
      yLabel: 'events per second',
      xScale: 'log',
      yScale: 'log',
      series: BATCHES.map((batchSize) => ({
        name: `batch ${batchSize}`,
        points: SIZES.map((size) => [size.bytes, find(size, batchSize)?.rate ?? Number.NaN] as const),
      })),
    },
  };
}

async function measureDestinations(bench: Bench): Promise<Table> {
  return bench.server.withDatabase(async (database) => {
    const counts = [1, 2, 4];
    const sides = counts.map((count) =>
      drainSide(database, {
        name: `${count} destinations`,
        size: SMALL,
        events: bench.size(20_000, 100),
        batchSize: 100,
        destinations: DESTINATIONS.slice(0, count),
      }),
    );
    const rates = await ratesOf(sides, bench);
    return {
      title: 'Deliveries per second by number of destinations',
      isProfile: true,
      columns: ['destinations', 'deliveries per second', 'events per second', 'Node CPU ms per 1,000 deliveries'],
      rows: counts.map((count, index) => {
        const rate = rates[index] ?? Number.NaN;
        return [count, rate, rate / count, cpuOf(sides[index])];
      }),
    };
  });
}

async function measureProcess({ server }: Bench): Promise<Table> {
  const { emitting, dispatching } = await measureConnections(server, SMALL);
  const queries = await measureQueries(server, SMALL, 100);
  return {
    title: 'Database resources per process at default settings',
    columns: ['resource', 'count'],
    rows: [
      ['connections of a process that only emits', emitting],
      ['connections of a process that emits and dispatches', dispatching],
      ['queries per batch of a backlog, including BEGIN and COMMIT', queries],
    ],
  };
}

/** Median of each side, in their order. */
async function ratesOf(sides: readonly Side[], { repeats, progress }: Bench): Promise<readonly number[]> {
  const named = Object.fromEntries(sides.map((side, index) => [`side ${index}`, side]));
  const figures = await interleave(named, { repeats, progress, unit: 'events/s' });
  return sides.map((_, index) => figures[`side ${index}`]?.median ?? Number.NaN);
}

function cpuOf(side: DrainSide | undefined): number {
  return side === undefined || side.cpuMs.length === 0 ? Number.NaN : median(side.cpuMs);
}

/** So many that a round takes about a second, whatever their size. */
function eventsOf({ bytes }: Size): number {
  return Math.round(Math.min(20_000, 100_000_000 / bytes));
}
