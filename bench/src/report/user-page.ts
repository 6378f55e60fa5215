import type { Comparison } from '../measure/comparison.js';
import { conditions, markdownTable, pageOf, QUICK_WARNING, titledTable, versionText } from './markdown.js';
import type { StoredResult } from './results-file.js';

const INTRODUCTION = `This page compares a listener with two job queues for PostgreSQL. [Benchmarks](contributing/benchmarks.md) has the other measurements, such as
the cost of an emit, of the inbox and of delivery over HTTP.

The figures come from virtual machines whose speed varies. Between runs, a rate can differ by a factor of five, and a ratio by about 30%. A ratio of p99
latencies can differ by a factor of three. To measure your own hardware, run \`npm run bench -- --only whole-job\` in a checkout.`;

const JOB = `Each side saves an order, stores an event or job in the same transaction, and later inserts a row for it. A default listener and graphile-worker commit once
for each event. A batch listener and pg-boss commit once for each batch. Rates are events per second, and higher is better. For latencies, lower is better.`;

const NOT_MEASURED = `- Separate machines, other disks, and other versions of Node or PostgreSQL.
- PgBouncer, replication, and a database with other load.
- \`@nestjs/outbox\`, Debezium and sharded outboxes.`;

/** docs/performance.md: the result of the whole-job benchmark and its method, without targets. */
export function userPage({ comparisons, tables = [], notes = [], run }: StoredResult): string {
  const { at, repeats, machine, server } = run;
  return pageOf([
    '# Performance',
    INTRODUCTION,
    '## Whole job',
    run.isQuick ? QUICK_WARNING : '',
    JOB,
    ratesTable(comparisons),
    ...tables.filter(({ isProfile }) => !isProfile).map(titledTable),
    '## Method',
    `After a warm-up, the sides take turns for ${repeats} rounds, and a figure is the median of those rounds. A ratio divides each round of the listener by the
job queue's round beside it, and is the median of the results. It can therefore differ from the quotient of the two figures.`,
    notes.map((note) => `- ${note}`).join('\n'),
    `Measured with ${versionText(run)} on ${at.slice(0, 10)}, with Node ${machine.node}, PostgreSQL ${server.server_version?.split(' ')[0]} and the processor ${machine.processor}. ${conditions(run)}.`,
    '## Not measured',
    NOT_MEASURED,
  ]);
}

/** A row for each workload, with both pairs side by side. */
function ratesTable(comparisons: readonly Comparison[]): string {
  const cellsOf = (name: string): (string | number)[] => {
    const found = comparisons.find((comparison) => comparison.name === name);
    return found ? [found.ours.median, found.against.median, found.ratio.toFixed(2)] : ['', '', ''];
  };
  const rows = comparisons
    .filter(({ name }) => name.endsWith(': listener'))
    .map(({ name, ours }) => {
      const workload = name.replace(': listener', '');
      return [ours.unit === 'ms' ? `${workload}, ms` : workload, ...cellsOf(name), ...cellsOf(`${workload}: batches`)];
    });
  const columns = ['Case', 'Listener', 'graphile-worker with an inbox', 'Ratio', 'Batch listener', 'pg-boss', 'Ratio'];
  return markdownTable({ columns, rows });
}
