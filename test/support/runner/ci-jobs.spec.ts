import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { ROOT } from './needs.js';

async function filesChosenBy(filters: readonly string[]): Promise<string[]> {
  const args = ['node_modules/vitest/vitest.mjs', 'list', ...filters, '--filesOnly'];
  const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: ROOT });
  return stdout.trim().split('\n');
}

it('each test file belongs to exactly one job of the hosted CI', { timeout: 120_000 }, async () => {
  const workflow = parse(readFileSync(join(ROOT, '.github/workflows/ci.yml'), 'utf8'));
  const ofJobs: string[] = [];
  for (const { files } of workflow.jobs.test.strategy.matrix.include)
    ofJobs.push(...(await filesChosenBy(files.split(' '))));

  const all = await filesChosenBy([]);
  expect(all).toContainEqual(expect.stringContaining('ci-jobs.spec.ts'));
  expect(ofJobs.toSorted()).toEqual(all.toSorted());
});
