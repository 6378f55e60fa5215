import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { describe, expect, inject, it } from 'vitest';

const PROGRAM = fileURLToPath(new URL('main.mjs', import.meta.url));

// Concurrent, because much of the time is spent waiting for the registry.
describe.concurrent('a new Nest 11 application', () => {
  it.each([
    ["the guides' files", 'the tarball', 'nest-11'],
    ["the README's example", 'a git URL', 'git-url'],
  ])(
    'passes its Jest tests and runs %s with the library installed from %s',
    { timeout: 1_800_000 },
    async (_files, _source, row) => {
      const args = [PROGRAM, '--only', row, '--locked', '--local', inject('adminDatabaseUrl')];
      const { stdout } = await promisify(execFile)(process.execPath, args);
      expect(stdout).toContain('1 of 1');
    },
  );
});
