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

it.each([
  ['Sustained, orders per second', 'sustained: once'],
  ['Median latency, ms', 'median latency: once'],
  ['Backlog, events per second', 'backlog: once'],
])('the row "%s" of the README has the figures of the whole-job benchmark', (measure, benchmark) => {
  const shown = rowsOf(pages().get('README.md')).find(({ label }) => label === measure)?.cells;
  const measured = rowsOf(pages().get('docs/performance.md')).find(({ label }) => label === benchmark)?.cells;
  const peer = 'graphile-worker with an inbox';
  expect(measured?.get('Measured')).toContain(`listener: ${shown?.get('Listener')} `);
  expect(measured?.get('Baseline')).toContain(`${peer}: ${shown?.get(peer)} `);
});
