import type { Tally } from './endurance-checker.js';

const COLUMNS = ['Path', 'Guarantee', 'Committed', 'Lost', 'Duplicated', 'Reordered', 'Unexpected', 'Wrong keys'];
const format = (count: number) => Math.round(count).toLocaleString('en-US');
const print = (...lines: string[]) => process.stdout.write(`${lines.join('\n')}\n`);

/** Prints the progress and the result of a run of `total` events that starts now. */
export function startReport(total: number) {
  const startedAt = performance.now();
  const elapsed = (events: number) => {
    const seconds = (performance.now() - startedAt) / 1000;
    return `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s, ${format(events / seconds)} events/s`;
  };
  return {
    progress(events: number, activity: string) {
      print(`endurance: ${format(events)} of ${format(total)} events, ${elapsed(events)}: ${activity}`);
    },
    result(tallies: readonly Tally[], facts: Readonly<Record<string, string | number>>) {
      const rows = tallies.map(({ path, committed, lost, duplicated, reordered, unexpected, wrongKeys }) => [
        path.name,
        path.guarantee,
        ...[committed, lost, duplicated, reordered, unexpected].map(format),
        path.guarantee === 'once' ? '' : format(wrongKeys),
      ]);
      const notes = Object.entries({ ...facts, Duration: elapsed(total) }).map(([name, value]) => `${name}: ${value}`);
      print('', ...markdownTable(rows), '', ...notes, '');
    },
  };
}

function markdownTable(rows: readonly string[][]): string[] {
  const widths = COLUMNS.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]?.length ?? 0)));
  return [COLUMNS, widths.map((width) => '-'.repeat(width)), ...rows].map(
    (row) => `| ${widths.map((width, column) => row[column]?.padEnd(width)).join(' | ')} |`,
  );
}
