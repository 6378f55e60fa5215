import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, inject, it } from 'vitest';

const PROGRAM = fileURLToPath(new URL('main.mjs', import.meta.url));

it.each([
  ["the newest versions and the README's installation", 'readme'],
  ['the previous versions and the library from a git URL', 'git-url'],
])(
  "a new application with %s passes its own tests and runs the README's example",
  {
    timeout: 1_800_000,
  },
  async (_, row) => {
    const args = [PROGRAM, '--only', row, '--locked', '--local', inject('adminDatabaseUrl')];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    expect(stdout).toContain('1 of 1');
  },
);
