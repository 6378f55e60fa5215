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

/** The chapters of docs/contributing/benchmarks.md. */
export const CHAPTERS: readonly Chapter[] = [
  {
    title: 'How fast is a listener, compared with a job queue?',
    text: '[Performance](../performance.md) has the method, the counts and the idle cost. The tables here add the ranges, the targets and two further baselines.',
    ids: ['whole-job'],
    groups: [
      { text: '**A default listener.**', names: /: listener$/ },
      { text: '**A batch listener.**', names: /: batches$/ },
      { text: '**The default beside a listener with `ordered: false`.**', names: /: against no order$/ },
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
    text: `[Sizing](../operations/scaling.md#sizing) applies these figures. The connections are those of ordinary load; under contention, a process
[can open more](../operations/scaling.md#connections). The server that the benchmark starts has \`wal_level\` set to \`logical\`, which writes more WAL than the default.`,
    ids: ['sizing'],
  },
  {
    title: 'What does each interface cost?',
    text: 'The events have the default order.',
    ids: ['interfaces'],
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
];

/** The benchmarks of both pages. The others are tools for contributors. */
export const PUBLISHED: readonly string[] = CHAPTERS.flatMap(({ ids }) => ids);

export const FURTHER_TITLE = 'Further measurements';

export const PREAMBLE = `This page has the project's targets, and the results that [Performance](../performance.md) leaves out. Unless a section states another, a target is
a bound for the ratio of a measured side to its baseline. A ratio varies by about 30% between runs, so a row near its target can fall on either side.

Unless a section says otherwise, events have \`ordered: false\`, and an "ordered event" has \`ordered: true\`.`;

export const LEGEND = `A cell shows the median of the rounds and their range. **The ratio is not the quotient of the two cells:** each round is divided by the
baseline's round beside it, and the table shows the median of those ratios. Higher is better for rates, and lower for durations.`;

export const METHOD = `The sides alternate for five rounds after one warm-up, in reverse order every second round. Unless a benchmark's notes say otherwise, the
state is restored before each round, and payloads are about 300 bytes. Benchmarks differ in table size, warm-up and concurrency, so compare
figures only within one table. The samples are in \`bench/results.json\`.`;

export const UNPUBLISHED = `Run one of these with \`npm run bench -- --only NAME\` before and after a change to its subject, and do not publish its figures in these pages.
Its output has the details of its method.`;

export const UNPUBLISHED_CHECKS: readonly (readonly [benchmark: string, checks: string])[] = [
  [
    '`last-release`',
    'The listeners of [unordered-job](#unordered-job), beside those of the last release. Target: no median is worse than the worst round of that release',
  ],
  [
    '`last-release-cpu`',
    "Node's CPU time for an emit, a default listener and an inbox route. Target: at most 3% more than the last release. A rate varies too much to show that, so both versions run at the same time and share the noise",
  ],
  ['`memory`', "A dispatcher's memory, against its [documented bound](../operations/scaling.md#memory)"],
];

export const MISSED = `- **whole-job and unordered-job.** The Node process is the limit on two shared cores, and its profile is flat. A default listener needs one round
  trip less than a task with an inbox, but up to three times its CPU time in Node: it builds and validates each event, and supervises its transaction.
  A batch listener and pg-boss both spend most of their time on the handler's inserts. The order adds a trigger and index entries to an emit, and a
  check of each head to a claim. A claim takes longer than the fetch of a job, which decides the median latency.
- **unrelated-find.** On Node 24, almost none of the cost is \`AsyncLocalStorage\`. In a profile, the patches' own code is about a third of it, led by
  the accessor that each query runner's manager gets. The rest is not attributed.
- **emit-cost.** An emit validates the event and writes two rows with their index entries, whereas the baseline writes one row.
- **long-outage.** The views of the failures and of a rare cause match a pattern in every error. The delivered events lie behind the whole backlog.`;

export const KNOWN_COSTS = `- Beside an open transaction, a claim of ordered events walks the index entries of all that were delivered since that transaction began. It
  [cannot start later](decisions/0014-order-without-a-counter.md), because it must prove that no earlier event waits. That cost grows with the backlog.
- A transaction keeps a callback for each emit until it commits, so its memory grows with the number of emits.
- Behind a retrying aggregate, each waiting delivery is updated once to remove it from the index that claims read.`;
