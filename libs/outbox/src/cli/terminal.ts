import { once } from 'node:events';
import { createInterface } from 'node:readline/promises';
import { bigintAsText } from '../core/event/json.js';
import { printable } from '../core/support/log-text.js';

/** The CLI's input and output. `out` writes results to standard output, and `log` writes to standard error. */
export interface Terminal {
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly workingDirectory: string;
  readonly isInteractive: boolean;
  /** Whether standard error is a TTY. */
  readonly showsProgress: boolean;
  /** Aborted by Ctrl-C. */
  readonly signal: AbortSignal;
  out(text: string): void;
  log(text: string): void;
  /** Overwrites the progress line; an empty text clears it. */
  showProgress(text: string): void;
  ask(question: string): Promise<boolean>;
}

export function processTerminal(): Terminal {
  const stop = new AbortController();
  // A second Ctrl-C terminates the process.
  process.once('SIGINT', () => stop.abort());
  return {
    env: process.env,
    workingDirectory: process.cwd(),
    isInteractive: process.stdin.isTTY === true && process.stderr.isTTY === true,
    showsProgress: process.stderr.isTTY === true,
    signal: stop.signal,
    out: (text) => void process.stdout.write(text),
    log: (text) => void process.stderr.write(`${text}\n`),
    showProgress: (text) => {
      if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text}`);
      else if (text !== '') process.stderr.write(`${text}\n`);
    },
    ask: (question) => askOn(question, stop.signal),
  };
}

/** Escapes everything that is written, so that stored text cannot send commands to the terminal. JSON keeps its value. */
export function escaping(terminal: Terminal): Terminal {
  const escapeLines = (text: string): string => text.split(/\r?\n/).map(printable).join('\n');
  return {
    ...terminal,
    out: (text) => terminal.out(escapeLines(text)),
    log: (text) => terminal.log(escapeLines(text)),
    showProgress: (text) => terminal.showProgress(printable(text)),
    ask: (question) => terminal.ask(escapeLines(question)),
  };
}

/** Ctrl-C, Ctrl-D and the end of the input mean no. */
async function askOn(question: string, signal: AbortSignal): Promise<boolean> {
  const lines = createInterface({ input: process.stdin, output: process.stderr });
  const ended = once(lines, 'close').then(() => 'no');
  try {
    const reply = await Promise.race([lines.question(`${question} [y/N] `, { signal }), ended]);
    return /^y(es)?$/i.test(reply.trim());
  } catch (error) {
    if (error instanceof Error && error.name === 'AbortError') return false;
    throw error;
  } finally {
    lines.close();
  }
}

export interface ProgressOptions {
  readonly progress?: boolean;
}

/** Shows progress on a TTY or with --progress. `end` clears the line. */
export function progressReporter(
  terminal: Terminal,
  { progress }: ProgressOptions,
): { readonly show: (text: string) => void; readonly end: () => void } {
  if (!terminal.showsProgress && !progress) return { show: () => undefined, end: () => undefined };
  return { show: (text) => terminal.showProgress(text), end: () => terminal.showProgress('') };
}

/** Ends the program with a message and an exit code. */
export class CliError extends Error {
  constructor(
    message: string,
    readonly exitCode: 1 | 2,
    cause?: unknown,
  ) {
    super(message, { cause });
    this.name = new.target.name;
  }
}

/** The command failed, or nothing matched. */
export class Failure extends CliError {
  constructor(message: string, cause?: unknown) {
    super(message, 1, cause);
  }
}

export class UsageError extends CliError {
  constructor(message: string, cause?: unknown) {
    super(message, 2, cause);
  }
}

export type Column<Row> = readonly [title: string, cell: (row: Row) => string | number | undefined];

const MAX_CELL_WIDTH = 60;

/** Aligns the columns, and truncates long cells to one line. */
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

function jsonReplacer(key: string, value: unknown): unknown {
  return value instanceof Map ? Object.fromEntries(value) : bigintAsText(key, value);
}
