import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it, onTestFinished } from 'vitest';
import { readResults } from '../../../bench/src/report/results-file.js';
import { startChild } from '../../support/child-process.js';
import { FIRST, leftBehind, npmRunBench, ROOT, start } from './bench-command.js';

const report = new URL('../../../bench/dist/report/main.js', import.meta.url);

describe('the benchmark command', () => {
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
