import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, inject, it } from 'vitest';

const PROGRAM = fileURLToPath(new URL('main.mjs', import.meta.url));

it("a new Nest 11 application passes its Jest tests and runs the README's example with the library from a git URL", {
  timeout: 1_800_000,
}, async () => {
  const args = [PROGRAM, '--only', 'git-url', '--locked', '--local', inject('adminDatabaseUrl')];
  const { stdout } = await promisify(execFile)(process.execPath, args);
  expect(stdout).toContain('1 of 1');
});
