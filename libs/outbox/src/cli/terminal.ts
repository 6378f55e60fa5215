import { once } from 'node:events';
import { createInterface } from 'node:readline/promises';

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
