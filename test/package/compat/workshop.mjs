import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, cp, mkdtemp, rename, rm, symlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

const execute = promisify(execFile);
const LIBRARY = fileURLToPath(new URL('../../../libs/outbox', import.meta.url));
const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
export const QUIET = ['--no-audit', '--no-fund', '--loglevel=error'];

/** A folder outside the repository in which packages are installed and applications built; `close()` removes it. */
export class Workshop {
  constructor(folder) {
    this.folder = folder;
  }

  static async open() {
    const folder = await mkdtemp(join(tmpdir(), 'outbox-compat-'));
    await chmod(folder, 0o755); // the account that PostgreSQL runs under has to get in
    return new Workshop(folder);
  }

  close() {
    return rm(this.folder, { recursive: true, force: true, maxRetries: 3 });
  }

  /** Packs the library as it would be published. With `isBuilt`, its dist folder is only read. */
  async pack({ isBuilt }) {
    const options = ['--json', `--ignore-scripts=${isBuilt}`, '--pack-destination', this.folder, ...QUIET];
    const answer = await run('npm', ['pack', ...options], { cwd: LIBRARY });
    const [packed] = Object.values(JSON.parse(answer.slice(answer.search(/^[[{]/m))));
    return { ...packed, tarball: join(this.folder, packed.filename) };
  }

  /** Copies the tracked files and the library's new ones, as they are now. @returns the new folder. */
  async copyRepository(name) {
    const cwd = join(this.folder, name);
    const list = async (...args) => (await run('git', ['ls-files', '-z', ...args], { cwd: ROOT })).split('\0');
    for (const file of [...(await list()), ...(await list('--others', '--exclude-standard', 'libs/outbox'))]) {
      if (file !== '' && existsSync(join(ROOT, file))) await cp(join(ROOT, file), join(cwd, file));
    }
    return cwd;
  }

  /** A checkout in which `npm pack` can rebuild the library while other tests run. A link stands in for `npm ci`. */
  async checkOut() {
    const folder = await this.copyRepository('my checkout');
    for (const packages of ['node_modules', 'libs/outbox/node_modules']) {
      if (existsSync(join(ROOT, packages))) await symlink(join(ROOT, packages), join(folder, packages));
    }
    return folder;
  }

  /** Commits a copy of the files to a new repository. @returns its git URL. */
  async commit() {
    const cwd = await this.copyRepository('repository');
    const settings = ['user.name=compat', 'user.email=compat@example.com', 'commit.gpgsign=false'];
    await run('git', ['init', '--quiet'], { cwd });
    await run('git', ['add', '--all'], { cwd });
    await run('git', [...settings.flatMap((one) => ['-c', one]), 'commit', '--quiet', '--message=snapshot'], { cwd });
    return `git+${pathToFileURL(cwd)}`;
  }

  /** Installs one program from conda-forge, in a folder of its own below `programs`. */
  async installProgram(name, program) {
    const prefix = join(this.folder, 'programs', name);
    await run(
      'micromamba',
      ['create', '--yes', '--quiet', '--prefix', prefix, '--channel', 'conda-forge', program],
      {},
    );
  }

  /** Installs a major version of the Nest CLI's schematics. @returns its folder. */
  async installSchematics(major) {
    const prefix = join(this.folder, `cli-${major}`);
    await run('npm', ['install', '--prefix', prefix, `@nestjs/schematics@${major}`, 'typescript@6', ...QUIET], {
      cwd: this.folder,
    });
    return prefix;
  }

  /** Runs the schematic behind `nest new`, without prompts. @returns the application's folder. */
  async generate(cli, name, { type }) {
    const options = [`--name=${name}`, '--package-manager=npm', '--language=ts', ...(type ? [`--type=${type}`] : [])];
    await run(join(ROOT, 'node_modules/.bin/schematics'), ['@nestjs/schematics:application', ...options], { cwd: cli });
    // Moved, so that it cannot resolve the CLI's packages.
    await rename(join(cli, name), join(this.folder, name));
    return join(this.folder, name);
  }
}

/** @returns what the command printed. @throws with all that it said when it fails, or does not end in twenty minutes. */
export async function run(command, args, options) {
  try {
    return (await execute(command, args, { timeout: 1_200_000, ...options })).stdout;
  } catch (error) {
    if (error.code === 'ENOENT') throw new Error(`${command} is not installed, or not on the PATH.`);
    throw new Error([`${command} ${args.join(' ')} failed:`, error.stdout, error.stderr].join('\n'));
  }
}
