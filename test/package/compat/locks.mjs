import { cp, mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isDeepStrictEqual } from 'node:util';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import grown from '../grown/application/package.json' with { type: 'json' };
import { Application } from './application.mjs';
import { applications } from './matrix.mjs';
import { QUIET } from './workshop.mjs';

const UPDATE_COMMAND = 'node test/package/compat/update-locks.mjs';

/**
 * The applications that the system tests install. Each has a lock file, so that no release of another package changes a test.
 * One with `files` is copied from that folder instead of being generated.
 */
export const lockedApplications = {
  grown: {
    files: fileURLToPath(new URL('../grown/application', import.meta.url)),
    // With every client, so that its Jest can load every entry of the library.
    dependencies: { ...applications['nest-11'].dependencies, ...grown.dependencies, ...grown.devDependencies },
  },
  'git-url': applications['git-url'],
  readme: applications.readme,
};

/**
 * Installs the locked packages and the library, then copies the application, or generates it with the schematics among those packages.
 *
 * @param source the library's tarball, git URL or checkout.
 */
export async function installLocked(workshop, name, source) {
  const lock = await readLock(name);
  const application = new Application(join(workshop.folder, `locked-${name}`), lockedApplications[name]);
  const manifest = join(application.folder, 'package.json');
  await writeJson(manifest, lock.packages['']);
  await writeJson(join(application.folder, 'package-lock.json'), lock);
  await application.install(source, { npm_config_prefer_offline: 'true' });

  const { dependencies, devDependencies } = await readJson(manifest);
  const { definition } = application;
  const generated = definition.files ?? (await workshop.generate(application.folder, name, definition));
  await cp(generated, application.folder, { recursive: true });
  await writeJson(manifest, { ...(await readJson(manifest)), dependencies, devDependencies });
  return application;
}

/** Resolves the packages of a newly generated application, and writes its lock file. */
export async function writeLock(name, application, tarball) {
  await application.addDependencies();
  const options = ['--package-lock-only', '--omit-lockfile-registry-resolved', ...QUIET];
  await application.run('npm', ['install', tarball, ...options]);

  const lock = await readJson(join(application.folder, 'package-lock.json'));
  // A placeholder keeps the library's dependencies locked. npm replaces it with the library that is tested.
  lock.packages[`node_modules/${library.name}`] = { version: '0.0.0', dependencies: library.dependencies };
  delete lock.packages[''].dependencies[library.name];
  await writeJson(lockFileOf(name), { requested: requestedBy(name), ...lock });
}

/** Throws if the lock file is out of date. */
export async function readLock(name) {
  if (!(name in lockedApplications)) throw new Error(`"${name}" has no lock file. Run it without --locked.`);
  const { requested, ...lock } = await readJson(lockFileOf(name));
  if (!isDeepStrictEqual(requested, requestedBy(name))) {
    throw new Error(
      `The lock file of "${name}" is out of date, because the dependencies of the application or the library have changed. ` +
        `Run \`${UPDATE_COMMAND}\`, and commit the result.`,
    );
  }
  return lock;
}

/** A lock file is valid until one of these changes. */
function requestedBy(name) {
  const { cli, dependencies } = lockedApplications[name];
  return { ...(cli && { cli }), application: dependencies, library: library.dependencies };
}

function lockFileOf(name) {
  return fileURLToPath(new URL(`locks/${name}/package-lock.json`, import.meta.url));
}

async function readJson(file) {
  return JSON.parse(await readFile(file, 'utf8'));
}

async function writeJson(file, value) {
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `${JSON.stringify(value, null, 2)}\n`);
}
