export type Column<Row> = readonly [title: string, cell: (row: Row) => string | number | undefined];

const MAX_CELL_WIDTH = 60;
const CONTROL = /\p{Cc}+/gu;

/** Aligns the columns, truncates long cells and replaces control characters. */
export function table<Row>(rows: readonly Row[], columns: readonly Column<Row>[]): string {
  const cells = rows.map((row) => columns.map(([, cell]) => cellText(cell(row))));
  const lines = [columns.map(([title]) => title), ...cells];
  const widths = columns.map((_, index) => Math.max(...lines.map((line) => (line[index] ?? '').length)));
  return lines
    .map((line) =>
      line
        .map((cell, index) => cell.padEnd(widths[index] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .join('\n');
}

/** The column, unless it would be empty in every row. */
export function unlessEmpty<Row>(rows: readonly Row[], column: Column<Row>): Column<Row>[] {
  const [, cell] = column;
  return rows.some((row) => cell(row) !== undefined) ? [column] : [];
}

/** One aligned line for each entry that has a value. */
export function keyValueList(
  entries: readonly (readonly [name: string, value: string | number | undefined])[],
): string {
  const shown = entries.filter(([, value]) => value !== undefined);
  const width = Math.max(0, ...shown.map(([name]) => name.length));
  return shown.map(([name, value]) => `${name.padEnd(width)}  ${printable(String(value))}`).join('\n');
}

/** Replaces control characters, so that untrusted text cannot send commands to the terminal. */
export function printable(text: string): string {
  return text.replaceAll(CONTROL, ' ');
}

function cellText(value: string | number | undefined): string {
  const text = printable(String(value ?? ''));
  return text.length > MAX_CELL_WIDTH ? `${text.slice(0, MAX_CELL_WIDTH - 1)}…` : text;
}

export function pluralize(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

/** `2026-01-31 10:20:30Z`: to the second, in UTC, whatever the machine is set to. */
export function formatTime(moment: Date | undefined): string | undefined {
  return moment
    ?.toISOString()
    .replace('T', ' ')
    .replace(/\.\d+Z$/, 'Z');
}

/** Serializes a Date as ISO 8601, a bigint as a string and a Map as an object. */
export function toJson(data: unknown): string {
  return `${JSON.stringify(data, jsonReplacer, 2)}\n`;
}

function jsonReplacer(_key: string, value: unknown): unknown {
  if (typeof value === 'bigint') return String(value);
  if (value instanceof Map) return Object.fromEntries(value);
  return value;
}
