import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, inject, it, onTestFinished } from 'vitest';
import { readResults } from '../../../bench/src/report/results-file.js';
import { targets } from '../../../bench/src/targets/index.js';
import { startChild } from '../../support/child-process.js';
import { createTestDatabase } from '../../support/database.js';
import { mayLackKafka } from '../../support/kafka-cluster.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const bench = new URL('../../../bench/dist/main.js', import.meta.url);
const report = new URL('../../../bench/dist/report/main.js', import.meta.url);

/** The comparisons of one benchmark in the JSON output, by name. */
type Parts = Readonly<Record<string, { readonly ours: number; readonly against: number; readonly ratio: number }>>;

/** Each benchmark verifies its own outcome. These check that no side is missing from the output. */
const FURTHER_CHECKS: Readonly<Record<string, (parts: Parts) => void>> = {
  'whole-job': (parts) => {
    const figures = Object.values(parts).flatMap(({ ours, against }) => [ours, against]);
    // Twenty-three comparisons of two sides.
    expect(figures.filter((value) => value > 0)).toHaveLength(46);
  },
  'end-to-end': (parts) => {
    for (const name of mayLackKafka ? ['HTTP'] : ['HTTP', 'Kafka']) expect(parts[name]?.ours).toBeGreaterThan(0);
  },
  'unrelated-find': (parts) => {
    const node = `Node ${Number.parseInt(process.versions.node, 10)}`;
    for (const name of ['library', 'AsyncLocalStorage alone', 'control']) {
      expect(parts[`${node}, ${name}`]?.ratio).toBeGreaterThan(0);
    }
  },
};

/** Runs through npm in the first test, and is therefore left out of the others. */
const FIRST = 'large-body';

describe('the benchmark command', () => {
  const start = (args: readonly string[]): ReturnType<typeof startChild> =>
    startChild(bench, { args, env: { DATABASE_URL: inject('adminDatabaseUrl') } });

  /** Databases of the bench on the server of this test run. */
  const leftBehind = async (): Promise<string[]> => {
    const database = await createTestDatabase();
    const rows = await database.query<{ datname: string }>(
      "select datname from pg_database where datname like 'outbox\\_bench\\_%'",
    );
    await database.drop();
    return rows.map(({ datname }) => datname);
  };

  // First, because it installs what the bench needs and compiles it. That also checks the types of the files that
  // tsconfig.check.json excludes, which need the job queues.
  it('a quick run of one target ends with one JSON object that has its ratio and whether its bound is met', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'bench-'));
    onTestFinished(() => rm(folder, { recursive: true }));
    const out = join(folder, 'results.json');
    const { status, output } = await npmRunBench(['--quick', '--only', FIRST, '--json', '--out', out]);
    expect(status, output).toBe(0);
    const result: unknown = JSON.parse(output.trimEnd().split('\n').at(-1) ?? '');
    expect(result).toEqual({
      [FIRST]: expect.objectContaining({
        ours: expect.any(Number),
        against: expect.any(Number),
        ratio: expect.any(Number),
        target: expect.any(Number),
        met: expect.any(Boolean),
      }),
    });
    const { version } = JSON.parse(await readFile(join(ROOT, 'libs/outbox/package.json'), 'utf8'));
    expect((await readResults(out))[FIRST]?.run.library).toBe(version);
    expect(await leftBehind()).toEqual([]);
  }, 300_000);

  it.each(targets.map(({ id }) => id).filter((id) => id !== FIRST))(
    'measures %s in a quick run',
    async (id) => {
      const child = start(['--quick', '--only', id, '--json']);
      expect(await child.exited, child.lines.join('\n')).toBe(0);
      const { parts } = JSON.parse(await child.waitForLine(new RegExp(`^\\{"${id}"`)))[id];
      FURTHER_CHECKS[id]?.(parts);
      expect(await leftBehind()).toEqual([]);
    },
    600_000,
  );

  it('exits with code 2 for invalid arguments', async () => {
    const child = start(['--out', '/nowhere/results.json']);
    expect(await child.exited).toBe(2);
    expect(child.lines[0]).toContain('bench: /nowhere/results.json cannot be written (ENOENT).');
  }, 60_000);

  it('drops its databases when it is interrupted', async () => {
    // With many rounds, the run cannot end before it is interrupted.
    const child = start(['--quick', '--only', 'inbox', '--repeats', '100']);
    await child.waitForLine(/warm-up/, 60_000);
    expect(await leftBehind()).toHaveLength(1);
    await child.kill('SIGINT');
    expect(child.exitCode).toBe(130);
    expect(await leftBehind()).toEqual([]);
  }, 120_000);

  it('rejects an invalid results file when it generates a report', async () => {
    const child = startChild(report, { args: [fileURLToPath(new URL('../../../package.json', import.meta.url))] });
    expect(await child.exited).toBe(2);
    expect(child.lines[0]).toMatch(/^bench:report: \S+ was not written by npm run bench -- --out\.$/);
  }, 60_000);
});

/** As a person would run it; everything that it prints to standard output. */
async function npmRunBench(args: readonly string[]): Promise<{ status: number | null; output: string }> {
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
