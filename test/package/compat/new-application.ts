import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, inject, it } from 'vitest';

const PROGRAM = fileURLToPath(new URL('main.mjs', import.meta.url));

/** @param row of matrix.mjs. */
export function testNewApplication(description: string, row: string): void {
  it(`a new application with ${description} passes its own tests and runs the tutorial`, async () => {
    const args = [PROGRAM, '--only', row, '--locked', '--local', inject('adminDatabaseUrl')];
    const { stdout } = await promisify(execFile)(process.execPath, args);
    expect(stdout).toContain('1 of 1');
  }, 1_800_000);
}
