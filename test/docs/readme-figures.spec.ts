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

/** Returns the figure in the first row with that label and column. */
function figure(rows: readonly Row[], label: string, column: string): string | undefined {
  const cell = rows.find((row) => row.label === label && row.cells.has(column))?.cells.get(column);
  return cell?.match(/^[\d.,]+/)?.[0];
}

/** For each link text of the README, the figures of its row, in order. */
const SOURCES: Readonly<Record<string, (rows: readonly Row[]) => (string | undefined)[]>> = {
  'Orders per second that reach another service': (rows) =>
    ['HTTP', 'Kafka'].map((transport) => figure(rows, transport, 'Measured')),
  'Commit to effect there': (rows) =>
    ['HTTP', 'Kafka'].flatMap((transport) => [figure(rows, transport, 'p50, ms'), figure(rows, transport, 'p99, ms')]),
  'Duration of a one-row transaction': (rows) =>
    ['1 writer', '1 writer, synchronous_commit off'].map((writers) => figure(rows, `@EmitsEvent, ${writers}`, 'Ratio')),
};

it('each handler in the README has its figures from the whole-job benchmark', () => {
  const handlers = rowsOf(pages().get('README.md')).filter(({ cells }) => cells.has('Handler'));
  const measured = rowsOf(pages().get('docs/performance.md'));
  const cellsOfCase = (start: string) =>
    measured
      .filter(({ label }) => label.startsWith(start))
      .flatMap(({ cells }) => [...cells.values()].map((cell) => cell.split(' (')[0]));
  expect(handlers).toHaveLength(8);
  for (const [index, { label, cells }] of handlers.entries()) {
    const side = String(cells.get('Handler')).toLowerCase();
    // A peer's row has no label of its own.
    const place = (label || handlers[index - 1]?.label)?.includes('2 ms away') ? '2 ms away, ' : '';
    expect(cellsOfCase(`${place}sustained`)).toContain(`${side}: ${cells.get('Sustained, orders/s')} events/s`);
    expect(cellsOfCase(`${place}backlog`)).toContain(`${side}: ${cells.get('Backlog, events/s')} events/s`);
    expect(cellsOfCase(`${place}median latency`)).toContain(`${side}: ${cells.get('Median latency, ms')} ms`);
  }
});

it('each headline figure of the README equals its cell in the benchmark that it links to', () => {
  const headlines = rowsOf(pages().get('README.md')).filter(({ label }) => label.includes('performance.md#'));
  const sections = (pages().get('docs/performance.md') ?? '').split(/^#{2,3} /m);
  expect(headlines).toHaveLength(Object.keys(SOURCES).length);
  for (const { label, cells } of headlines) {
    const [, text = '', benchmark] = label.match(/\[(.+?)\]\(.*?#([\w-]+)\)/) ?? [];
    const measured = rowsOf(sections.find((section) => section.startsWith(`${benchmark}\n`)));
    for (const [column, cell] of [...cells].slice(1)) {
      const shown = [...cell.matchAll(/\*\*(.+?)\*\*/g)].map(([, bold]) => bold);
      expect(shown, `${text}, ${column}`).toEqual(SOURCES[text]?.(measured));
    }
  }
});
