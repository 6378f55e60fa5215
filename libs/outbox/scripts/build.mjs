// Builds the package: ES modules and declarations, the dashboard's page, the CommonJS copy and the manual.
import { spawnSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { buildCommonJs } from './commonjs.mjs';
import { copyManual } from './manual.mjs';

const library = new URL('../', import.meta.url);
const compiler = fileURLToPath(new URL('bin/tsc', import.meta.resolve('typescript-7/package.json')));

const { status } = spawnSync(process.execPath, [compiler, '-b'], { cwd: library, stdio: 'inherit' });
if (status !== 0) process.exit(status ?? 1);

copyManual(library);

const page = new URL('dist/ops/dashboard/page/', library);
rmSync(page, { recursive: true, force: true });
cpSync(new URL('src/ops/dashboard/page/', library), page, { recursive: true });

await buildCommonJs(fileURLToPath(new URL('dist', library)));
