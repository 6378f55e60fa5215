import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import { startChild } from './child-process.js';

const vitestProgram = join(dirname(createRequire(import.meta.url).resolve('vitest/package.json')), 'vitest.mjs');
const support = fileURLToPath(new URL('.', import.meta.url));

const IMPORTS = `import { afterAll, beforeAll, describe, expect, it } from 'vitest';\n`;

/** A test run of its own over these files in one process, below this folder so that packages resolve. */
async function runOver(
  files: readonly string[],
  { globalSetup = '', log = '' } = {},
): Promise<{ lines: string[]; exitCode: number | undefined }> {
  await mkdir(join(support, '.tmp'), { recursive: true });
  const root = await mkdtemp(join(support, '.tmp', 'run-'));
  try {
    for (const [index, body] of files.entries()) await writeFile(join(root, `${index}.fixture.ts`), IMPORTS + body);
    await writeFile(join(root, 'setup.ts'), globalSetup);
    await writeFile(
      join(root, 'vitest.config.ts'),
      `export default { test: {
        include: ['*.fixture.ts'], globalSetup: ${globalSetup === '' ? '[]' : `['setup.ts']`},
        setupFiles: ['../../setup.ts'], pool: 'forks', isolate: false, maxWorkers: 1,
        reporters: ['../../failure-log-reporter.ts', 'default', '../../closing-line-reporter.ts'],
      } };`,
    );
    const run = startChild(vitestProgram, { args: ['run', '--root', root], env: { OUTBOX_TEST_LOG: log } });
    const exitCode = await run.exited;
    // Empty ones of standard error may arrive behind the last one of standard output: these are two pipes.
    return { lines: run.lines.filter((line) => line !== ''), exitCode };
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

describe('the summary line of a test run', () => {
  it('counts what passed, failed and was skipped', async () => {
    const { lines, exitCode } = await runOver([
      `it('one', () => {}); it('two', () => {}); it('three', () => expect(1).toBe(2));
      it.skip('four', () => {}); it.todo('five');`,
    ]);
    expect(lines.at(-1)).toBe('2 passed, 1 failed, 2 skipped');
    expect(lines.at(-2)).toContain('Failed: 0.fixture.ts > three: expected 1 to be 2');
    expect(exitCode).toBe(1);
  });

  it('omits the skipped count if it is zero, and follows all other output', async () => {
    const { lines, exitCode } = await runOver([`it('one', () => {});`], {
      globalSetup: `export default () => () => console.log('torn down');`,
    });
    expect(lines.slice(-2)).toEqual(['torn down', '1 passed, 0 failed']);
    expect(exitCode).toBe(0);
  });

  it('counts a failed file, a failed file or suite hook, and an unhandled rejection as failures', async () => {
    const { lines, exitCode } = await runOver([
      `throw new Error('broken');`,
      `beforeAll(() => { throw 1; }); it('a', () => {});`,
      `afterAll(() => { throw 1; }); it('a', () => {});`,
      `describe('s', () => { afterAll(() => { throw 1; }); it('a', () => {}); });`,
      `it('a', async () => { setTimeout(() => { throw new Error('late'); }, 1); await new Promise((r) => setTimeout(r, 50)); });`,
      // Makes sure that they are counted, not only concluded from the exit code.
      `it('fails', () => expect(1).toBe(2));`,
    ]);
    expect(lines.at(-1)).toBe('3 passed, 6 failed, 1 skipped');
    expect(lines.slice(-7)).toEqual(
      expect.arrayContaining(['Failed: unhandled error: late', 'Failed: 0.fixture.ts: broken']),
    );
    expect(exitCode).toBe(1);
  });

  it('counts a run that could not start as failed', async () => {
    const { lines, exitCode } = await runOver([`it('one', () => {});`], {
      globalSetup: `export default () => { throw new Error('no server'); };`,
    });
    expect(lines.at(-1)).toBe('0 passed, 1 failed');
    expect(exitCode).toBe(1);
  });

  it('does not report success if every test was skipped', async () => {
    const { lines, exitCode } = await runOver([`it.skip('one', () => {});`]);
    expect(lines.at(-1)).toBe('0 passed, 0 failed, 1 skipped');
    expect(exitCode).toBe(1);
  });
});

describe('the log of a test run', () => {
  const LOGGER = `import { Logger } from '@nestjs/common';
    const log = (name) => { new Logger().error('error of ' + name); new Logger().warn('warning of ' + name); };`;
  const PASSING = `${LOGGER} it('passes', () => { log('success'); console.warn('a server is missing'); });`;

  it('is shown for a file with a failed test or hook, and for no other', async () => {
    const { lines } = await runOver([
      PASSING,
      `${LOGGER} beforeAll(() => log('startup')); describe('s', () => it('fails', () => { log('test'); throw 1; }));`,
      `${LOGGER} it('hangs', () => new Promise(() => log('timeout')), 50);`,
      `${LOGGER} beforeAll(() => { log('beforeAll'); throw 1; }); it('a', () => {});`,
      `${LOGGER} afterAll(() => { log('afterAll'); throw 1; }); it('a', () => {});`,
      `${LOGGER} log('import'); throw new Error('broken');`,
    ]);
    const output = lines.join('\n');
    for (const name of ['startup', 'test', 'timeout', 'beforeAll', 'afterAll', 'import']) {
      expect(output).toContain(`error of ${name}`);
      expect(output).toContain(`warning of ${name}`);
    }
    expect(output).toMatch(/--- s > fails\n.*error of test/);
    expect(output).not.toContain('of success');
    expect(output).toContain('a server is missing');
  });

  it.each([
    ['an unhandled rejection', `Promise.reject(new Error('late'))`],
    ['the death of its process', `process.kill(process.pid, 'SIGKILL')`],
  ])('is shown after %s', async (_, fault) => {
    const { lines, exitCode } = await runOver([
      `${LOGGER} it('a', async () => { log('fault'); ${fault}; await new Promise(setImmediate); });`,
    ]);
    expect(lines.join('\n')).toContain('error of fault');
    expect(exitCode).toBe(1);
  });

  it('is always shown with OUTBOX_TEST_LOG=all', async () => {
    const { lines } = await runOver([PASSING], { log: 'all' });
    expect(lines.join('\n')).toContain('error of success');
  });
});

it('a child process or telemetry that a test file leaks does not reach later files in the same process', async () => {
  const linePrinter = join(support, '../processes/dist/line-printer.js');
  const file = `
    import { metrics } from '@opentelemetry/api';
    import { startChild } from '../../child-process.js';
    it('forgets', () => {
      expect(metrics.setGlobalMeterProvider({ getMeter: () => undefined })).toBe(true); // false if there is one
      globalThis.forgotten ??= [];
      for (const pid of globalThis.forgotten) expect(() => process.kill(pid, 0)).toThrow('ESRCH');
      globalThis.forgotten.push(startChild(${JSON.stringify(linePrinter)}).pid);
      console.log('forgotten ' + globalThis.forgotten.join());
    });`;
  const { lines } = await runOver([file, file, file]);
  expect(lines.at(-1)).toBe('3 passed, 0 failed');
  const [, pids = ''] = /forgotten (\d+,\d+,\d+)/.exec(lines.join('\n')) ?? [];
  expect(pids).not.toBe('');
  for (const pid of pids.split(',')) expect(() => process.kill(Number(pid), 0)).toThrow('ESRCH');
});
