// Compiles each module into libs/outbox/build, and writes libs/outbox/dist: declarations, bundles and the dashboard's page.
// Also copies the manual into the package.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundle } from './bundle.mjs';
import { readManual } from './manual.mjs';

const library = fileURLToPath(new URL('../', import.meta.url));
const dist = join(library, 'dist');
const compiler = fileURLToPath(new URL('bin/tsc', import.meta.resolve('typescript-7/package.json')));

const { status } = spawnSync(process.execPath, [compiler, '-b'], { cwd: library, stdio: 'inherit' });
if (status !== 0) process.exit(status ?? 1);

update(dist, await bundle(join(library, 'build'), dist), /\.(c?js|map|d\.ts|html|css|svg)$/);

update(library, readManual(), /^docs\/.*\.\w+$/);

/**
 * Writes the files into the folder. Leaves unchanged files alone, because a running test may be reading them.
 *
 * @param {string} folder
 * @param {Map<string, string | Buffer>} files the content of each file by its path in the folder.
 * @param {RegExp} owned matches the paths that are removed unless they are among the files.
 */
function update(folder, files, owned) {
  const contents = new Map([...files].map(([name, content]) => [join(folder, name), content]));
  for (const name of readdirSync(folder, { recursive: true })) {
    if (owned.test(name) && !contents.has(join(folder, name))) rmSync(join(folder, name));
  }
  for (const [path, content] of contents) {
    if (existsSync(path) && readFileSync(path).equals(Buffer.from(content))) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
}
