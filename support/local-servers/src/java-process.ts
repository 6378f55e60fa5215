import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';

/** A small heap and a quick start matter more here than peak throughput. */
const JVM_FLAGS = ['-Xms128m', '-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
const KEPT_LINES = 60;
const DEADLINE_MS = 180_000;

export interface JavaProcess {
  /** Resolves with the exit status, which is null after a signal. */
  readonly exited: Promise<number | null>;
  /** The most recent lines of output. */
  output(): string;
  /** Waits for a line that is printed from now on. Rejects when the process exits first, or after three minutes. */
  waitForLine(pattern: RegExp): Promise<void>;
  /** Sends the signal and waits for the exit. */
  end(signal: 'SIGTERM' | 'SIGKILL'): Promise<void>;
}

/**
 * Starts a JVM that does not outlive this process, even if this process is killed.
 *
 * @param jars folder whose jars form the class path.
 * @param args system properties, the main class and its arguments.
 */
export function startJava(jars: string, args: readonly string[]): JavaProcess {
  // Detached, so that Ctrl-C leaves the order of the shutdown to the caller.
  const child = spawn('java', [...JVM_FLAGS, '-cp', join(jars, '*'), ...args], {
    stdio: ['ignore', 'pipe', 'pipe'],
    detached: true,
  });
  const watchdog = spawn('sh', ['-c', 'read -r _; kill -9 "$0"', String(child.pid)], {
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  const lines: string[] = [];
  const keep = (line: string): void => void (lines.push(line) > KEPT_LINES && lines.shift());
  const readers = [child.stdout, child.stderr].map((stream) => createInterface(stream).on('line', keep));
  for (const started of [child, watchdog]) started.on('error', (error) => keep(String(error)));
  const exited = new Promise<number | null>((resolve) => child.once('close', resolve)).finally(() => watchdog.kill());
  const output = (): string => lines.join('\n');
  return {
    exited,
    output,
    async waitForLine(pattern) {
      const printed = new Promise<true>((resolve) => {
        for (const reader of readers) reader.on('line', (line) => pattern.test(line) && resolve(true));
      });
      const result = await Promise.race([printed, exited, delay(DEADLINE_MS, false, { ref: false })]);
      if (result !== true) throw new Error(`Java did not print ${pattern}:\n${output()}`);
    },
    async end(signal) {
      child.kill(signal);
      await exited;
    },
  };
}

/** Runs a Java program to completion. Rejects with its output when it fails. */
export async function runJava(jars: string, args: readonly string[]): Promise<void> {
  const java = startJava(jars, args);
  const deadline = setTimeout(() => void java.end('SIGKILL'), DEADLINE_MS);
  const status = await java.exited;
  clearTimeout(deadline);
  if (status !== 0) throw new Error(`${args.join(' ')} failed:\n${java.output()}`);
}
