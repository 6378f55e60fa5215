// Compiles each module into libs/outbox/build, and writes libs/outbox/dist: declarations, bundles and the dashboard's page.
// Also copies the manual into the package.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundle } from './bundle.mjs';
import { copyManual } from './manual.mjs';

const library = fileURLToPath(new URL('../', import.meta.url));
const dist = join(library, 'dist');
const compiler = fileURLToPath(new URL('bin/tsc', import.meta.resolve('typescript-7/package.json')));

const { status } = spawnSync(process.execPath, [compiler, '-b'], { cwd: library, stdio: 'inherit' });
if (status !== 0) process.exit(status ?? 1);

replaceCode(await bundle(join(library, 'build'), dist));

const page = 'ops/dashboard/page';
rmSync(join(dist, page), { recursive: true, force: true });
cpSync(join(library, 'src', page), join(dist, page), { recursive: true });

copyManual(new URL('../', import.meta.url));

/** Leaves unchanged files alone, because a running test may be reading them. */
function replaceCode(files) {
  const contents = new Map([...files].map(([name, content]) => [join(dist, name), content]));
  for (const name of readdirSync(dist, { recursive: true })) {
    if (/\.(c?js|map)$/.test(name) && !contents.has(join(dist, name))) rmSync(join(dist, name));
  }
  for (const [path, content] of contents) {
    if (existsSync(path) && readFileSync(path, 'utf8') === content) continue;
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
}
