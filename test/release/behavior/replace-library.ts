import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { npm, packLibrary } from '../../support/packed-library.js';
import { LIBRARY, PACKAGE } from './imports.js';
import type { Selection } from './selection.js';

/** Where the files of `injected/` are copied to. */
export const INJECTED = `${LIBRARY}/src`;

/**
 * Deletes the release's library before anything is built, and unpacks the current one in its place. No code of the old
 * library remains that a test could load. All other packages keep the versions of the release's lock file.
 */
export async function replaceLibrary(root: string, selection: Selection): Promise<void> {
  const library = join(root, LIBRARY);
  execFileSync('git', ['rm', '-r', '--quiet', LIBRARY], { cwd: root });
  mkdirSync(library, { recursive: true });
  const { filename } = await packLibrary({ folder: root });
  execFileSync('tar', ['-xzf', join(root, filename), '--strip-components=1', '-C', library]);

  disableLibraryBuild(root);
  removeOldEntryPoints(root);
  cpSync(fileURLToPath(new URL('injected', import.meta.url)), join(root, INJECTED), { recursive: true });
  forwardSourceImports(root, selection);
  exportCommandLine(library);

  await npm('--prefix', root, 'install', '--prefer-offline', '--no-audit', '--no-fund');
  assertResolvesToPackage(root);
}

/** The release's build calls this script, and its projects refer to this one. */
function disableLibraryBuild(root: string): void {
  write(join(root, LIBRARY, 'scripts/build.mjs'), '');
  write(join(root, LIBRARY, 'tsconfig.json'), JSON.stringify({ extends: '../../tsconfig.json', files: [] }));
}

/** The root manifest has the library's name, so its `exports` would take precedence over the installed package. */
function removeOldEntryPoints(root: string): void {
  const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  write(join(root, 'package.json'), JSON.stringify({ ...manifest, exports: undefined }));

  const config = JSON.parse(readFileSync(join(root, 'tsconfig.check.json'), 'utf8'));
  const paths = Object.entries(config.compilerOptions.paths).filter(([name]) => !name.startsWith(PACKAGE));
  config.compilerOptions.paths = Object.fromEntries(paths);
  write(join(root, 'tsconfig.check.json'), JSON.stringify(config));
}

/** Writes a file of re-exports for each source file that tests import, so that the tests need no changes. */
function forwardSourceImports(root: string, { sourceImports, publicNames }: Selection): void {
  const standIns = join(root, INJECTED, 'stand-ins.ts');
  for (const file of new Set(sourceImports.map(({ path }) => path))) {
    const names = new Set(sourceImports.flatMap(({ path, names }) => (path === file ? names : [])));
    const lines = [...names].map(
      (name) => `export { ${name} } from ${JSON.stringify(publicNames.get(name) ?? standIns)};\n`,
    );
    write(join(root, file), lines.join(''));
  }
}

/** Tests call the command line hundreds of times in their own process, so they get a copy that does not start itself. */
function exportCommandLine(library: string): void {
  const program = readFileSync(join(library, 'dist/cli/main.js'), 'utf8');
  const start = program.lastIndexOf('\nLogger.overrideLogger(');
  if (start === -1) throw new Error('The statements of cli/main.ts have changed. Update exportCommandLine().');
  write(join(library, 'dist/cli/run-program.js'), `${program.slice(0, start)}\nexport { runProgram };\n`);
}

/** npm would install a published version for an application whose version range excludes the current one. */
function assertResolvesToPackage(root: string): void {
  for (const folder of ['test', ...readdirSync(join(root, 'apps')).map((name) => `apps/${name}`)]) {
    const entry = createRequire(join(root, folder, 'index.js')).resolve(PACKAGE);
    if (dirname(entry) !== join(root, LIBRARY, 'dist'))
      throw new Error(`${folder} loads ${entry} instead of the packed library.`);
  }
}

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
