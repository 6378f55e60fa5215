import { inboxSchemaSql, outboxSchemaSql } from 'nestjs-transactional-outbox';
import { expect, it } from 'vitest';
import { pages } from './pages.js';

/** A table row: its first cell, and all its cells by column heading. */
interface Row {
  readonly label: string;
  readonly cells: ReadonlyMap<string, string>;
}

function rowsOf(markdown = ''): Row[] {
  return (markdown.match(/(^\|.*\n)+/gm) ?? []).flatMap((table) => {
    const [headings = [], , ...rows] = table.trim().split('\n').map(cellsOf);
    return rows.map((row) => ({
      label: row[0] ?? '',
      cells: new Map(headings.map((heading, index) => [heading, row[index] ?? ''])),
    }));
  });
}

function cellsOf(line: string): string[] {
  return line
    .split('|')
    .slice(1, -1)
    .map((cell) => cell.trim());
}

const BENCHMARKS = 'docs/contributing/benchmarks.md';

function measured(row: string, column: string, page: string = BENCHMARKS): string {
  return (
    rowsOf(pages().get(page))
      .find(({ label }) => label === row)
      ?.cells.get(column) ?? ''
  );
}

it.each([
  ['Sustained, orders per second', 'sustained, three each'],
  ['Median latency, ms', 'median latency, ms'],
  ['p99 latency, ms', 'p99 latency, ms'],
  ['Backlog, events per second', 'backlog, three each'],
])('the row "%s" of the README has the figures of the whole-job benchmark', (measure, benchmark) => {
  const shown = rowsOf(pages().get('README.md')).find(({ label }) => label === measure)?.cells;
  for (const side of ['Listener', 'graphile-worker with an inbox', 'Batch listener', 'pg-boss']) {
    expect(measured(benchmark, side, 'docs/performance.md')).toBe(shown?.get(side));
  }
});

it('the README has the measured cost of an emit', () => {
  const ms = (row: string, column: string): string =>
    (Number(/([\d,]+) µs/.exec(measured(row, column))?.[1]?.replace(',', '')) / 1000).toFixed(1);
  const [emit, decorator] = ['one event, 1 writer', '@EmitsEvent, 1 writer'];
  expect(pages().get('README.md')).toContain(
    `from ${ms(emit, 'Baseline')} ms to ${ms(emit, 'Measured')} ms, or ${ms(decorator, 'Measured')} ms with`,
  );
  expect(pages().get('README.md')).toContain(`it takes ${ms('one ordered event, 1 writer', 'Measured')} ms`);
});

it('the README has the measured CPU time, and the numbers of connections and tables', () => {
  const figure = (page: string, row: string, column: string): number =>
    Number(
      rowsOf(pages().get(page)?.replaceAll('**', ''))
        .find(({ label }) => label === row)
        ?.cells.get(column),
    );
  const percent = (node: number) => Math.round(100 * figure(BENCHMARKS, `Node ${node}, library`, 'Ratio')) - 100;
  const connections = (row: string) => figure('docs/operations/scaling.md', row, 'Default');
  const tables = new Set(`${outboxSchemaSql()}${inboxSchemaSql()}`.match(/(?<=create table (if not exists )?)"\S+/g));

  const readme = pages().get('README.md');
  expect(readme).toMatch(new RegExp(`${percent(24)}% more CPU time.* on Node 24, and ${percent(20)}% more on Node 20`));
  expect(readme).toContain(`up to ${connections("The dispatcher's pool") + connections('`LISTEN`')} [connections]`);
  expect(readme).toContain(`about ${connections('Sum') - connections("The application's pool")} under contention`);
  expect(readme).toContain(`[${tables.size} tables]`);
});
