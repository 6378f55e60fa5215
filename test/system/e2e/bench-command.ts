import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { inject } from 'vitest';
import { startChild } from '../../support/child-process.js';
import { listDatabases } from '../../support/database.js';

export const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const bench = new URL('../../../bench/dist/main.js', import.meta.url);

/** The benchmark that runs for every change. */
export const FIRST = 'inbox';

/** Needs an earlier `npmRunBench()`, which installs and compiles the benchmarks. */
export function start(args: readonly string[]): ReturnType<typeof startChild> {
  return startChild(bench, { args, env: { DATABASE_URL: inject('adminDatabaseUrl') } });
}

export function leftBehind(): Promise<string[]> {
  return listDatabases('outbox_bench_');
}

/** As a person would run it; everything that it prints to standard output. */
export async function npmRunBench(args: readonly string[]): Promise<{ status: number | null; output: string }> {
  const child = spawn('npm', ['run', '--silent', 'bench', '--', ...args], {
    cwd: ROOT,
    env: { ...process.env, DATABASE_URL: inject('adminDatabaseUrl') },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  child.stderr.pipe(process.stderr);
  const chunks: Buffer[] = [];
  child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
  const [status] = (await once(child, 'close')) as [number | null];
  return { status, output: Buffer.concat(chunks).toString('utf8') };
}
