import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { describe, expect, inject, it } from 'vitest';
import { startChild } from '../../support/child-process.js';
import { createTestDatabase } from '../../support/database.js';
import { mayLackKafka } from '../../support/kafka-cluster.js';

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
const bench = new URL('../../../bench/dist/main.js', import.meta.url);
const report = new URL('../../../bench/dist/report/main.js', import.meta.url);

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

  // First, because it installs what the bench needs and compiles it.
  it('a quick run of one target ends with one JSON object that has its ratio and whether its bound is met', async () => {
    const { status, output } = await npmRunBench(['--quick', '--only', 'P10', '--json']);
    expect(status, output).toBe(0);
    const result: unknown = JSON.parse(output.trimEnd().split('\n').at(-1) ?? '');
    expect(result).toEqual({
      P10: expect.objectContaining({
        ours: expect.any(Number),
        against: expect.any(Number),
        ratio: expect.any(Number),
        target: expect.any(Number),
        met: expect.any(Boolean),
      }),
    });
    expect(await leftBehind()).toEqual([]);
  }, 300_000);

  it.skipIf(mayLackKafka)(
    'measures end to end over HTTP and Kafka, and against the other packages',
    async () => {
      const child = start(['--quick', '--only', 'end-to-end,peer-throughput', '--json']);
      expect(await child.exited, child.lines.join('\n')).toBe(0);
      const { parts } = JSON.parse(await child.waitForLine(/^\{"end-to-end"/))['end-to-end'];
      expect(Math.min(parts.HTTP.ours, parts.Kafka.ours)).toBeGreaterThan(0);
      expect(child.lines.join()).toMatch(/@fullstackhouse\/nestjs-outbox \d+\.\d+/);
      expect(await leftBehind()).toEqual([]);
    },
    600_000,
  );

  it('measures an unrelated find() with the library, with an AsyncLocalStorage alone, and with neither', async () => {
    const child = start(['--quick', '--only', 'unrelated-find', '--json']);
    expect(await child.exited, child.lines.join('\n')).toBe(0);
    const { parts } = JSON.parse(await child.waitForLine(/^\{"unrelated-find"/))['unrelated-find'];
    const node = `Node ${Number.parseInt(process.versions.node, 10)}`;
    for (const name of ['library', 'AsyncLocalStorage alone', 'control']) {
      expect(parts[`${node}, ${name}`].ratio).toBeGreaterThan(0);
    }
    expect(await leftBehind()).toEqual([]);
  }, 300_000);

  it('runs the whole-job benchmark for every implementation', async () => {
    const child = start(['--quick', '--only', 'whole-job', '--json']);
    expect(await child.exited, child.lines.join('\n')).toBe(0);
    const { parts } = JSON.parse(await child.waitForLine(/^\{"whole-job"/))['whole-job'];
    const figures = Object.values<{ ours: number; against: number }>(parts).flatMap(({ ours, against }) => [
      ours,
      against,
    ]);
    // Twenty comparisons of two sides.
    expect(figures.filter((value) => value > 0)).toHaveLength(40);
    expect(await leftBehind()).toEqual([]);
  }, 300_000);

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
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const chunks: Buffer[] = [];
  child.stdout.on('data', (chunk: Buffer) => chunks.push(chunk));
  const [status] = (await once(child, 'close')) as [number | null];
  return { status, output: Buffer.concat(chunks).toString('utf8') };
}
