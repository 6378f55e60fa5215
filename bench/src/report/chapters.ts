import type { TargetResult } from '../targets/target.js';

/** One question that users ask, and the targets that answer it. */
export interface Chapter {
  readonly title: string;
  readonly text: string;
  readonly ids: readonly string[];
  /** Splits the rows into tables. A row goes to the first group that matches its name, or else to a last table. */
  readonly groups?: readonly RowGroup[];
  /** For a target that the text states and that is no bound for a ratio: whether each row meets it. */
  readonly verdicts?: (result: TargetResult) => readonly boolean[];
}

export interface RowGroup {
  readonly text: string;
  readonly names: RegExp;
}

/** The chapters of docs/performance.md. */
export const USER_CHAPTERS: readonly Chapter[] = [
  {
    title: 'How fast is a listener, compared with a job queue?',
    text: 'Each side does the whole job: it saves an order, stores the event or job in the same transaction, and inserts a row for it.',
    ids: ['whole-job'],
    groups: [
      { text: '**A default listener.**', names: /: listener$/ },
      { text: '**A batch listener.**', names: /: batches$/ },
      { text: '**The default beside a listener without order.**', names: /: against no order$/ },
      {
        text: '**An upper limit.** The hand-written outbox has no order, lease, retry or validation.',
        names: /: hand-written$/,
      },
    ],
  },
  {
    title: 'How fast is a listener of unordered events?',
    text: 'The job is the same, but no side keeps events in order, and batches are smaller.',
    ids: ['unordered-job'],
    groups: [
      {
        text: '**A listener with a transaction.** Both sides apply each event once. The listener drains a backlog more slowly.',
        names: /^[^,]+: once$/,
      },
      { text: '**A listener without a transaction.** Both sides run at least once.', names: /: at least once/ },
      { text: '**A batch listener.** Both sides apply each event once.', names: /^[^,]+: once, / },
      { text: '**A distant database.** Both sides apply each event once.', names: /away, / },
      { text: '**Unequal guarantees.** The baseline promises less than the listener.', names: / against / },
    ],
  },
  {
    title: 'What does an event add to my transaction?',
    text: `The business transaction inserts one row with TypeORM, so an event's relative cost is lower in a transaction that does more.
With several writers, a duration is the elapsed time divided by the number of transactions.`,
    ids: ['emit-cost'],
  },
  {
    title: 'What does the inbox add to my handler?',
    text: 'The effect is one insert. A duplicate does not reach it.',
    ids: ['inbox'],
  },
  {
    title: 'What does the library cost code that does not use it?',
    text: `The library patches TypeORM, and keeps the current transaction in an \`AsyncLocalStorage\`. Both also affect other queries,
so the table separates their shares.`,
    ids: ['unrelated-find'],
  },
  {
    title: 'What does an event cost the database?',
    text: `[Sizing](operations/scaling.md#sizing) applies these figures. The connections are those of ordinary load; under contention, a process
[can open more](operations/scaling.md#connections). The server that the benchmark starts has \`wal_level\` set to \`logical\`, which writes more WAL than the default.`,
    ids: ['sizing'],
  },
];

/** The chapters of docs/contributing/benchmarks.md. */
export const CONTRIBUTOR_CHAPTERS: readonly Chapter[] = [
  {
    title: 'Does the cost of an event grow with the backlog?',
    text: `The rows are named as in [whole-job](../performance.md#whole-job). A cell such as "2000: 980 µs" has the number of events, and the CPU time for one.`,
    ids: ['interfaces'],
  },
  {
    title: 'How fast does an event reach another service?',
    text: 'The baseline saves the orders and does nothing else, so the ratio shows what delivering and applying them costs on the same cores.',
    ids: ['end-to-end'],
  },
  {
    title: 'How fast are customer webhooks?',
    text: 'The [module](../guides/sending-webhooks.md) also stores a message for each endpoint, reads the endpoint before each request, and logs the attempt.',
    ids: ['webhook-rate'],
  },
  {
    title: 'What does a long outage leave behind?',
    text: "The aim for an operator's view is about a second. A view of the dashboard misses its target if it takes more than two.",
    ids: ['long-outage'],
    verdicts: ({ tables = [] }) =>
      tables
        .flatMap(({ rows }) => rows)
        .filter(([view]) => String(view).startsWith('dashboard: '))
        .map(([, ms]) => Number(ms) <= 2000),
  },
  {
    title: 'What does ordering cost?',
    text: `The destination does no work and nothing emits, so use the ratios, not the rates. "Workers" is \`batchesInFlight\`, a key is an
aggregate, and "half in one" means that half of the events belong to one aggregate.`,
    ids: ['ordering'],
  },
];

/** The benchmarks of both pages. The others are tools for contributors. */
export const PUBLISHED: readonly string[] = [...USER_CHAPTERS, ...CONTRIBUTOR_CHAPTERS].flatMap(({ ids }) => ids);

export const FURTHER_TITLE = 'Further measurements';

export const PREAMBLE = `The figures come from [virtual machines](#method) whose speed varies: between runs, a rate can differ by a factor of five and a ratio
by about 30%. A ratio of p99 latencies can differ by a factor of three. To measure your own hardware, run \`npm run bench -- --published\` in a checkout. [Benchmarks](contributing/benchmarks.md) has the
other results, such as the rate of each interface, delivery to another service and customer webhooks.

The first benchmark measures the default order. In the others, events have \`ordered: false\`, and an "ordered event" has \`ordered: true\`.`;

export const CONTRIBUTOR_PREAMBLE = `This page has the project's targets, and the results that [Performance](../performance.md) leaves out. Unless a section states another, a target is
a bound for the ratio of a measured side to its baseline. A ratio varies by about 30% between runs, so a row near its target can fall on either side.`;

export const LEGEND = `A cell shows the median of the rounds and their range. **The ratio is not the quotient of the two cells:** each round is divided by the
baseline's round beside it, and the table shows the median of those ratios. Higher is better for rates, and lower for durations.`;

export const METHOD = `The sides alternate for five rounds after one warm-up, in reverse order every second round. Unless a benchmark's notes say otherwise, the
state is restored before each round, and payloads are about 300 bytes. Benchmarks differ in table size, warm-up and concurrency, so compare
figures only within one table. The samples are in \`bench/results.json\`.`;

export const NOT_MEASURED = `- Separate machines. A delay on loopback stands in for a network.
- Other disks, and versions of Node or PostgreSQL that this page does not name.
- PgBouncer, replication, and a database with other load.
- \`@nestjs/outbox\`, Debezium, a replicated Kafka cluster and sharded outboxes.`;

export const UNPUBLISHED = `Run one of these with \`npm run bench -- --only NAME\` before and after a change to its subject, and do not publish its figures in these pages.
Its output has the details of its method.`;

export const UNPUBLISHED_CHECKS: readonly (readonly [benchmark: string, checks: string])[] = [
  [
    '`last-release`',
    'The listeners of [unordered-job](../performance.md#unordered-job), beside those of the last release. Target: no median is worse than the worst round of that release',
  ],
  [
    '`last-release-cpu`',
    "Node's CPU time for an emit, a default listener and an inbox route. Target: at most 3% more than the last release. A rate varies too much to show that, so both versions run at the same time and share the noise",
  ],
  [
    '`large-backlog`',
    'The rate of dispatch along a backlog of a million events, and while a long transaction prevents vacuum',
  ],
  ['`memory`', "A dispatcher's memory, against its [documented bound](../operations/scaling.md#memory)"],
  ['`scheduled`', 'The rate of dispatch and the delay of due events, beside a million scheduled events'],
  ['`partitioned-emit`', 'The duration of an emit, by the number of partitions'],
  [
    '`large-body`',
    'The CPU time for an incoming webhook of 1.9 MiB. Target: at most three times that of a plain Nest route, which only parses the body',
  ],
  [
    '`endpoints`',
    'The p99 delay of healthy endpoints when 5% of 1,000 are dead or slow, and one has half of the events. Target: at most twice the undisturbed delay',
  ],
  [
    '`webhook-backlog`',
    "A backlog of 20,000 webhooks, and the wait behind another tenant's 3,000. Targets with `batch`: at least half the rate of the bare transport, and at most a third of the wait without `batch`",
  ],
  [
    '`webhook-log`',
    "The time to read a page of a customer's log, with 10,000 and with a million messages. A filter that few messages match takes longer in the long log",
  ],
  [
    '`backfill`',
    'A backfill of a million events beside 50 live events a second, which it slows down. Targets: at most 1.5 times the heap for 100,000 events, and no live event waits longer than 1% of the backfill',
  ],
  [
    '`aggregate-retention`',
    'A run that deletes 1,000 events of one aggregate type from a log of 100,000 or a million, and the latency of deliveries meanwhile. The run reads the whole log, 10,000 events in each statement',
  ],
  [
    '`scale-out`',
    'The rate, fairness and idle load of up to eight dispatchers on the same cores, and the takeover after a kill. The destination does no work, so this shows the cost of coordination, which is highest for ordered events',
  ],
];

export const MISSED = `- **whole-job and unordered-job.** The Node process is the limit on two shared cores, and its profile is flat. A default listener needs one round
  trip less than a task with an inbox, but up to three times its CPU time in Node: it builds and validates each event, and supervises its transaction.
  A batch listener and pg-boss both spend most of their time on the handler's inserts. The order adds a trigger and index entries to an emit, and a
  check of each head to a claim. A claim takes longer than the fetch of a job, which decides the median latency.
- **interfaces.** Beside an open transaction, a claim of ordered events walks the index entries of all that were delivered since it began. It
  [cannot start later](decisions/0014-order-without-a-counter.md), because it must prove that no earlier event waits. That cost grows with the backlog.
  The heap of a loop of emits also exceeds the ratio of 1.2, because the transaction keeps a callback for each emit until it commits.
- **unrelated-find.** On Node 24, almost none of the cost is \`AsyncLocalStorage\`. In a profile, the patches' own code is about a third of it, led by
  the accessor that each query runner's manager gets. The rest is not attributed.
- **webhook-rate.** With batches, sending is the limit: the bare transport itself is only a few times as fast as the module without them.
- **large-body.** The inbox also verifies, scans and digests the body. A background route then stores it, and parses and digests it again.
- **emit-cost.** An emit validates the event and writes two rows with their index entries, whereas the baseline writes one row.
- **long-outage.** The views of the failures and of a rare cause match a pattern in every error. The delivered events lie behind the whole backlog.
- **ordering, with a retrying aggregate.** Each waiting delivery is updated once to remove it from the index that claims read.
- **ordering, with few aggregates and four workers.** Their batches run one at a time, whereas the unordered baseline uses both cores.
  It is not known why "half in one" drains more slowly with four workers than with one.`;
