import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { compare, figure } from '../src/measure/comparison.js';
import * as markdown from '../src/report/markdown.js';
import {
  mergeResults,
  ResultsFile,
  readResults,
  type StoredResult,
  type StoredResults,
} from '../src/report/results-file.js';
import { userPage as paddedUserPage } from '../src/report/user-page.js';

const RUN = {
  at: '2026-03-01T10:00:00.000Z',
  command: 'npm run bench -- --only P1',
  library: '1.2.3',
  isQuick: false,
  repeats: 5,
  machine: { cores: '2', processor: 'Some CPU', memory: '8 GiB', node: 'v20.20.0', platform: 'linux x64' },
  server: { server_version: '18.1', fsync: 'on' },
};

function result(overrides: Partial<StoredResult> = {}): StoredResult {
  const ours = figure('dispatcher', 'events/s', [40_000, 41_000, 39_000]);
  const against = figure('raw loop', 'events/s', [50_000, 50_000, 50_000]);
  return {
    title: 'the dispatcher costs little',
    seconds: 12,
    run: RUN,
    comparisons: [
      compare('batch 100', ours, against, { atLeast: 0.8 }),
      compare('batch 500', ours, against, undefined),
    ],
    ...overrides,
  };
}

function withoutPadding(report: markdown.Report): markdown.Report {
  return { ...report, page: report.page.replaceAll(/ {2,}/g, ' ') };
}
const userPage = (wholeJob: StoredResult): string => paddedUserPage(wholeJob).replaceAll(/ {2,}/g, ' ');
const contributorReport = (results: StoredResults): markdown.Report =>
  withoutPadding(markdown.contributorReport(results));

describe('the benchmark report', () => {
  const plot = { title: 'A curve', kind: 'lines', xLabel: 'x', yLabel: 'y', series: [] } as const;

  it('shows each comparison with its medians, spreads, ratio, bound and outcome', () => {
    const { page } = contributorReport({ http: result() });
    expect(page).toContain(
      '### http\n\nthe dispatcher costs little, measured with version 1.2.3: `npm run bench -- --only http`',
    );
    expect(page).toContain(
      '| batch 100 | dispatcher: 40,000 events/s (39,000–41,000) | raw loop: 50,000 events/s (50,000–50,000) | 0.80 | at least 0.8 | met |',
    );
    expect(page).toContain('| [http](#http) | 0 of 1 |');
  });

  it("the user's page keeps the figures of a missed target, and leaves the verdict to the contributors' page", () => {
    const row = (name: string, ms: number) =>
      compare(name, figure('a', 'ms', [ms]), figure('b', 'ms', [1]), { atMost: 2 });
    const wholeJob = result({
      comparisons: [row('slow: listener', 3), row('slow: batches', 4), row('alone: listener', 5)],
    });
    const page = userPage(wholeJob);
    expect(page).toContain('| slow, ms | 3 | 1 | 3.00 | 4 | 1 | 4.00 |\n| alone, ms | 5 | 1 | 5.00 | | | |\n');
    expect(page).not.toMatch(/target|missed/i);
    expect(contributorReport({ 'whole-job': wholeJob }).page).toContain('| 3.00 | at most 2 | **missed** |');
  });

  it("shows a profile with its note on the contributors' page, and other tables on the user's page", () => {
    const sides = { title: 'Sides', columns: ['side'], rows: [['listener']] };
    const profile = { ...sides, title: 'Round trips', isProfile: true, note: 'Includes COMMIT.' };
    const results = { 'whole-job': result({ tables: [sides, profile] }) };
    const shown = /Sides|Round trips|Includes COMMIT/g;
    expect(userPage(results['whole-job']).match(shown)).toEqual(['Sides']);
    expect(contributorReport(results).page.match(shown)).toEqual(['Round trips', 'Includes COMMIT']);
  });

  it('begins with the comparisons at an equal guarantee, and leaves out no row', () => {
    const names = ['new case', 'backlog: once against at least once', 'backlog: at least once', 'backlog: once'];
    const comparisons = names.map((name) => compare(name, figure('x', 'ms', [3]), figure('y', 'ms', [1]), undefined));
    const { page } = contributorReport({ 'unordered-job': result({ comparisons }) });
    expect(page.match(/(?<=^\| ).+(?= \| x: 3 ms)/gm)).toEqual(names.toReversed());
  });

  it('adds the quotient of the medians if the ratio is far from it', () => {
    const noisy = compare('p99', figure('a', 'ms', [2, 4, 1]), figure('b', 'ms', [1, 2, 4]), undefined);
    const { page } = contributorReport({ 'whole-job': result({ comparisons: [noisy] }) });
    expect(page).toContain('| 2.00 by round; 1.00 by medians |');
  });

  it('names the missed targets', () => {
    const missed = compare('slow', figure('a', 'ms', [3]), figure('b', 'ms', [1]), { atMost: 2 });
    const { page } = contributorReport({ P4: result({ comparisons: [missed] }) });
    expect(page).toContain('| 3.00 | at most 2 | **missed** |');
    expect(page).toContain('| **1** of 1 | slow: 3.00 (at most 2) |');
  });

  it('counts a slow view of the dashboard after a long outage as a missed target', () => {
    const rows = [
      ['outbox status', 2500],
      ['dashboard: overview', 900],
      ['dashboard: failures', 2500],
    ];
    const tables = [{ title: 'Response times', columns: ['view', 'ms'], rows }];
    expect(contributorReport({ 'long-outage': result({ tables }) }).page).toContain('(#long-outage) | **1** of 3 |');
  });

  it('does not round a missed ratio to its bound', () => {
    const close = compare('close', figure('a', 'events/s', [599.6]), figure('b', 'events/s', [1000]), { atLeast: 0.6 });
    const { page } = contributorReport({ ordering: result({ comparisons: [close] }) });
    expect(page).toContain('| 0.5996 | at least 0.6 | **missed** |');
    expect(page).toContain('close: 0.5996 (at least 0.6)');
  });

  it('shows the worst rows in the summary, even if every target is met', () => {
    const row = (name: string, unit: string, value: number, bound?: { atLeast: number }) =>
      compare(name, figure('a', unit, [value]), figure('b', unit, [100]), bound);
    const comparisons = [
      row('easy', 'events/s', 70, { atLeast: 0.1 }),
      row('tight', 'events/s', 90, { atLeast: 0.8 }),
      row('quick', 'ms', 1),
      row('ordered', 'events/s', 9),
    ];
    expect(contributorReport({ http: result({ comparisons }) }).page).toContain(
      '| 0 of 2 | tight: 0.90 (at least 0.8) | ordered: 0.09 |',
    );
  });

  it('names each environment once', () => {
    const later = {
      ...RUN,
      at: '2026-03-02T10:00:00.000Z',
      command: 'npm run bench -- --only memory --repeats 7',
      repeats: 7,
    };
    const { page } = contributorReport({ http: result(), inbox: result(), memory: result({ run: later }) });
    expect(page.match(/Some CPU/g)).toHaveLength(2);
    expect(page).toContain('| http, inbox | 1.2.3 | 2026-03-01 | Some CPU | v20.20.0 | 18.1 |');
    expect(page.match(/share 2 cores and 8 GiB on linux x64. PostgreSQL has `fsync` on\./g)).toHaveLength(1);
    expect(page).toContain('`npm run bench -- --only memory --repeats 7`');
  });

  it('names the version of the library beside each result and under Method, on both pages', () => {
    const library = 'a development version before 2.0.0';
    const results = { 'whole-job': result(), sizing: result({ run: { ...RUN, library } }) };
    const { page } = contributorReport(results);
    expect(page).toContain(`measured with ${library}: \`npm run bench -- --only sizing\``);
    expect(page).toContain('| whole-job | 1.2.3 |');
    expect(page).toContain(`| sizing | ${library} |`);
    expect(userPage(results['whole-job'])).toContain('Measured with version 1.2.3 on 2026-03-01');
  });

  it('writes the plots next to the page and embeds them', () => {
    const { page, plots } = contributorReport({ P1: result({ plots: [plot, plot] }) });
    expect([...plots.keys()]).toEqual(['p1-1.svg', 'p1-2.svg']);
    expect(page).toContain('![A curve](performance/p1-2.svg)');
  });

  it('warns of figures from a quick run', () => {
    expect(contributorReport({ P1: result({ run: { ...RUN, isQuick: true } }) }).page).toContain('From a quick run');
    expect(userPage(result({ run: { ...RUN, isQuick: true } }))).toContain('From a quick run');
    expect(contributorReport({ P1: result() }).page).not.toContain('From a quick run');
  });

  it('lists a target that has no chapter under "Further measurements", with its tables and notes', () => {
    const table = { title: 'Costs', columns: ['size', 'bytes'], rows: [['300 B', 1234.5]] };
    const { page } = markdown.contributorReport({ P99: result({ tables: [table], notes: ['Nothing else ran.'] }) });
    expect(page).toContain('## Further measurements\n\n### P99');
    expect(page).toContain('| size  | bytes |\n| ----- | ----: |\n| 300 B | 1,235 |');
    expect(page).toContain('- Nothing else ran.');
  });
});

describe('benchmark results files', () => {
  let folder: string;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'bench-results-'));
  });
  afterAll(() => rm(folder, { recursive: true }));

  it("adding a result replaces only that target's earlier result", async () => {
    const path = join(folder, 'kept.json');
    const first = await ResultsFile.open(path);
    await first.add('inbox', result({ title: 'old' }));
    await first.add('memory', result({ title: 'other' }));
    await (await ResultsFile.open(path)).add('inbox', result({ title: 'new' }));
    const kept = await readResults(path);
    expect([kept.inbox?.title, kept.memory?.title]).toEqual(['new', 'other']);
    expect(kept.inbox?.comparisons[0]?.ours.samples).toEqual([40_000, 41_000, 39_000]);
  });

  it('a later file overrides an earlier one', () => {
    const merged = mergeResults([
      { P1: result({ title: 'a' }), P2: result({ title: 'b' }) },
      { P1: result({ title: 'c' }) },
    ]);
    expect([merged.P1?.title, merged.P2?.title]).toEqual(['c', 'b']);
  });

  it('an invalid file is rejected before any measurement, and is not modified', async () => {
    const other = join(folder, 'package.json');
    await writeFile(other, '{"name":"mine"}');
    await expect(ResultsFile.open(other)).rejects.toThrow('was not written by npm run bench -- --out');
    expect(await readFile(other, 'utf8')).toBe('{"name":"mine"}');
    await writeFile(join(folder, 'later.json'), '{"format":"outbox-bench-results-2","results":{}}');
    await expect(readResults(join(folder, 'later.json'))).rejects.toThrow('was not written by');
    await expect(ResultsFile.open(join(folder, 'none/x.json'))).rejects.toThrow('cannot be written (ENOENT)');
    await expect(readResults(join(folder, 'gone.json'))).rejects.toThrow('cannot be read (ENOENT)');
  });
});
