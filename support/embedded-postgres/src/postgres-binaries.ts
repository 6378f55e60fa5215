import { execFile } from 'node:child_process';
import { realpath } from 'node:fs/promises';
import { platform } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import type { ServerAccount } from './server-account.js';

const execute = promisify(execFile);

const OLDEST_MAJOR = 14;
const SUFFIX = platform() === 'win32' ? '.exe' : '';

/** The programs of a PostgreSQL server. */
export interface PostgresBinaries {
  readonly initdb: string;
  readonly postgres: string;
  readonly major: number;
}

/**
 * The programs in this folder.
 * @throws Error when one is missing, is too old, or cannot be run by the account.
 */
export async function readBinaries(
  folder: string,
  account?: ServerAccount,
  oldestMajor = OLDEST_MAJOR,
): Promise<PostgresBinaries> {
  // A link may lead to `postgres` alone, and `initdb` looks for it beside itself.
  const real = dirname(await realpath(join(folder, `postgres${SUFFIX}`)));
  const binaries = { initdb: join(real, `initdb${SUFFIX}`), postgres: join(real, `postgres${SUFFIX}`) };
  await execute(binaries.initdb, ['--version'], { ...account });
  const { stdout } = await execute(binaries.postgres, ['--version'], { ...account });
  const major = Number(/\d+/.exec(stdout)?.[0]);
  if (major >= oldestMajor) return { ...binaries, major };
  throw new Error(`${stdout.trim()} is older than ${oldestMajor}`);
}
