import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { findFreePort } from 'embedded-postgres-server';
import { describe, expect, it } from 'vitest';

/** Without a reservation, about thirteen of these ports would be in both of two lists. */
const COUNT = 400;

/** Prints its ports and those of a second process, which runs before the first has ended. */
const PROGRAM = `
  import { execFileSync } from 'node:child_process';
  import { findFreePort } from 'embedded-postgres-server';
  for (let found = 0; found < ${COUNT}; found += 1) process.stdout.write((await findFreePort()) + ' ');
  if (!process.argv.includes('second')) process.stdout.write(execFileSync(process.execPath, [...process.execArgv, 'second']));
`;

describe('findFreePort', () => {
  it('gives no port twice, in one process or in several, and lets each process end', async () => {
    const own = String(await findFreePort());
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', PROGRAM]);
    expect(new Set([own, ...stdout.trim().split(' ')]).size).toBe(2 * COUNT + 1);
  });
});
