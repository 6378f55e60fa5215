import { execFile } from 'node:child_process';
import { mkdir, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Runs the real program with the unpacked C library. PostgreSQL finds its files, and its other programs, through `argv[0]`. */
const LAUNCHER = `#!/bin/sh
libraries="$(echo "\${0%/*}"/../../../*-linux-gnu)"
exec "$libraries"/ld-linux-*.so.? --library-path "$libraries" --argv0 "$0" "$0.real" "$@"
`;

/**
 * Unpacks a PostgreSQL that only Debian's unreleased suites have, with their libraries, and links its programs to
 * `folder/bin`. The machine's own packages and package lists stay as they are.
 */
export async function unpackDebianPostgres(major: number, folder: string): Promise<void> {
  const downloads = join(folder, 'downloads');
  await download(major, downloads);
  for (const file of await readdir(downloads)) {
    if (file.endsWith('.deb')) await run('dpkg-deb', ['--extract', file, folder], downloads);
  }
  await rm(downloads, { recursive: true });
  const programs = join(folder, `usr/lib/postgresql/${major}/bin`);
  for (const program of await readdir(programs)) {
    await rename(join(programs, program), join(programs, `${program}.real`));
    await writeFile(join(programs, program), LAUNCHER, { mode: 0o755 });
  }
  await symlink(programs, join(folder, 'bin'));
}

async function download(major: number, folder: string): Promise<void> {
  await mkdir(join(folder, 'lists/partial'), { recursive: true });
  const mirror = await findMirror(folder);
  const sources = ['sid', 'experimental'].map((suite) => `deb [signed-by=${KEYRING}] ${mirror} ${suite} main\n`);
  await writeFile(join(folder, 'sources.list'), sources.join(''));
  await writeFile(join(folder, 'preferences'), `Package: src:postgresql-${major}\nPin: version *\nPin-Priority: 990\n`);
  const settings = [
    `Dir::Etc::sourcelist=${folder}/sources.list`,
    'Dir::Etc::sourceparts=/dev/null',
    `Dir::Etc::preferences=${folder}/preferences`,
    `Dir::State::lists=${folder}/lists`,
    'Dir::State::status=/dev/null',
    `Dir::Cache=${folder}`,
  ].flatMap((setting) => ['-o', setting]);
  const packages = [`postgresql-${major}`, `postgresql-client-${major}`];
  await run('apt-get', [...settings, 'update', '--error-on=any'], folder);
  const needed = await run('apt-cache', [...settings, 'depends', '--recurse', '--important', ...packages], folder);
  const libraries = needed.split('\n').filter((line) => /^z?lib/.test(line));
  await run('apt-get', [...settings, 'download', ...packages, ...libraries], folder);
}

/** The address from which the machine gets its own release of Debian. */
async function findMirror(cwd: string): Promise<string> {
  const addresses = await run('apt-get', ['indextargets', '--no-release-info', '--format', '$(REPO_URI)'], cwd);
  const mirror = addresses.split('\n').find((address) => address.endsWith('/debian/'));
  if (mirror === undefined) throw new Error("apt's sources have no mirror of Debian.");
  return mirror;
}

async function run(program: string, args: readonly string[], cwd: string): Promise<string> {
  return (await promisify(execFile)(program, args, { cwd, timeout: 5 * 60_000 })).stdout;
}
