/** One question that users ask, and the targets that answer it. */
export interface Chapter {
  readonly title: string;
  readonly text: string;
  readonly ids: readonly string[];
}

export const CHAPTERS: readonly Chapter[] = [
  {
    title: 'From commit to effect',
    text: 'Use these benchmarks for capacity planning. Most others isolate one step, so their rates can be much higher.',
    ids: ['whole-job', 'end-to-end'],
  },
  {
    title: 'Emitting and consuming',
    text: `The business transaction inserts one row with TypeORM, so an event's relative cost is lower in a transaction that does more.
With several writers, a duration is the elapsed time divided by the number of transactions.`,
    ids: ['emit-cost', 'emit-overhead', 'wake-up-cost', 'inbox'],
  },
  {
    title: 'Draining a backlog',
    text: `Nothing emits during these benchmarks, and the destination does no work. "Workers" is \`batchesInFlight\`. The raw loop runs the
library's SQL statements without the dispatcher; the bare loop, or "bare limit", is a minimal queue on its own table.
In the ordering rows, a key is an aggregate, and "half in one" means that half of the events belong to one aggregate.`,
    ids: ['peer-throughput', 'dispatcher-overhead', 'ordering', 'redis-streams', 'http'],
  },
  {
    title: 'Latency, slow receivers and blocked aggregates',
    text: 'See [Dispatching](guides/dispatching.md) for the behavior that these benchmarks measure.',
    ids: ['publish-latency', 'slow-receiver-latency', 'slow-receiver-backlog', 'held-back', 'endpoints'],
  },
  {
    title: 'Large tables and long runs',
    text: `A queue must skip deleted rows until vacuum removes them. "Pinned xmin" means that a long transaction prevents this.`,
    ids: ['large-backlog', 'stale-statistics', 'hot-updates', 'memory', 'scheduled', 'event-search', 'soak'],
  },
  {
    title: 'Capacity',
    text: '[Scaling](operations/scaling.md), [Sizing](operations/sizing.md) and [Retention](operations/retention.md) apply these figures.',
    ids: ['scale-out', 'sizing', 'retention', 'partitioned-emit'],
  },
  {
    title: 'Polling and the WAL relays',
    text: `Each round starts a new application on a new database, so the absolute figures include more warm-up than the other benchmarks.
See [the WAL relay](guides/wal.md) for a description of each mode.`,
    ids: ['relays', 'relay-load', 'hot-aggregate'],
  },
];

export const FURTHER_TITLE = 'Further measurements';

export const PREAMBLE = `Each result is the ratio of a measured side to a baseline in the same run, and a target is a bound that the project sets for that
ratio. Higher is better for rates, and lower is better for durations and sizes. Each benchmark's table names its baseline.

Absolute figures apply only to the test machine. It is a virtual machine whose speed varies: a ratio
can differ by about 30% between runs, so a row near its target can fall on either side.`;

export const METHOD = `The two sides alternate for five rounds after one warm-up, in reverse order every second round. The state is restored before each
round. A cell shows the median and the range. The ratio is the median of the rounds' ratios, so it can differ from the quotient of
the two cells. The soak and the idle load are measured once.
Payloads are about 300 bytes unless stated. Benchmarks differ in table size, warm-up and concurrency, so compare figures only within
one table. The samples are in \`test/bench/results.json\`.`;

export const NOT_MEASURED = `- Separate machines, and network latency except in emit-overhead.
- Other disks, and other versions of Node or PostgreSQL.
- PgBouncer, replication, and a database with other load.
- The throughput of Debezium, of a replicated Kafka cluster and of sharded outboxes.
- Runs longer than the soak.`;

export const MISSED = `- **whole-job.** The Node process is the limit, and its profile is flat. A default listener needs four round trips for each event, and
  graphile-worker's task one. Socket writes, node-postgres and TypeORM take about 40% of the CPU time, promises and garbage collection about
  20%, and no file of the library more than 4%. A batch also builds, validates and digests each event, which pg-boss does not. The p99 of a
  round rests on six orders, and varies widely.
- **emit-cost and emit-overhead.** An emit validates the event and writes two rows with their index entries, whereas the baseline writes
  one row or none. Sending the event with COMMIT saves a round trip, which matters only over a network.
- **publish-latency.** One claim lies between the commit and the publish.
- **slow-receiver-latency.** The emitting transaction has three round trips; graphile-worker needs one.
- **held-back and ordering, with a retrying aggregate.** Each waiting delivery is updated once to remove it from the index that claims read.
- **ordering, with few aggregates and four workers.** Their batches run one at a time, whereas the unordered baseline uses both cores.
- **http.** Claims and finalizes share two cores with the sender and the receiver.

The other misses have not been profiled.`;
