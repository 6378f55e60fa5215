// Compiles each module into libs/outbox/build, and writes libs/outbox/dist: declarations, bundles and the dashboard's page.
// Also copies the manual into the package.
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundle } from './bundle.mjs';
import { readManual } from './manual.mjs';

const PAGE = 'dashboard/page';
const library = fileURLToPath(new URL('../', import.meta.url));
const dist = join(library, 'dist');
const compiler = fileURLToPath(new URL('bin/tsc', import.meta.resolve('typescript-7/package.json')));

const { status } = spawnSync(process.execPath, [compiler, '-b'], { cwd: library, stdio: 'inherit' });
if (status !== 0) process.exit(status ?? 1);

const bundles = await bundle(join(library, 'build'), dist);
update(dist, new Map([...bundles, ...readPage()]), /\.(c?js|map|d\.ts|html|css|svg)$/);

update(library, readManual(), /^docs\/.*\.\w+$/);

/**
 * The library uses an embedded copy of the page. These files are shipped because the build of a bundled application may copy them.
 *
 * @returns {Map<string, Buffer>} the files of the dashboard's page, by their path in src and dist.
 */
function readPage() {
  const source = join(library, 'src');
  const names = readdirSync(join(source, PAGE), { recursive: true }).map((name) => join(PAGE, name));
  const files = names.filter((name) => statSync(join(source, name)).isFile());
  return new Map(files.map((name) => [name, readFileSync(join(source, name))]));
}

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
