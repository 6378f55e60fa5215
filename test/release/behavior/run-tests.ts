import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { RESULTS_FILE, type Result } from './injected/results-reporter.js';
import { INJECTED } from './replace-library.js';

const CONFIG_FILE = 'vitest.packed.config.ts';
const CONFIG = `import { withPackedLibrary } from './${INJECTED}/packed-config.js';
import config from './vitest.config.js';
export default withPackedLibrary(config);
`;

/** Runs these files with the release's own vitest and setup. @throws if vitest fails without a failed test. */
export async function runTests(root: string, files: readonly string[], signal: AbortSignal): Promise<Result[]> {
  signal.throwIfAborted();
  writeFileSync(join(root, CONFIG_FILE), CONFIG);
  writeFileSync(join(root, RESULTS_FILE), '');
  const reporters = ['--reporter=default', `--reporter=./${INJECTED}/results-reporter.ts`];
  const args = ['run', `--config=${CONFIG_FILE}`, '--maxWorkers=2', '--silent=true', ...reporters, ...files];
  // With CI, a missing server fails its tests instead of skipping them, and no snapshot is written.
  const env = { ...process.env, CI: 'true' };
  const vitest = spawn(process.execPath, ['node_modules/vitest/vitest.mjs', ...args], {
    cwd: root,
    env,
    stdio: 'inherit',
  });
  const [status, killedBy] = await once(vitest, 'close');
  signal.throwIfAborted();

  const lines = readFileSync(join(root, RESULTS_FILE), 'utf8').split('\n').filter(Boolean);
  const results = lines.map((line): Result => JSON.parse(line));
  if (status === 0 || (status === 1 && results.some(({ state }) => state === 'failed'))) return results;
  throw new Error(`The release's tests could not run: vitest ended with ${killedBy ?? status}. See its output above.`);
}
