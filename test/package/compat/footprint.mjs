// `npm run footprint [-- TARBALL]`: what the library adds to a new Nest 11 application, on this Node.
import { copyFile, readdir, stat } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { QUIET, run, Workshop } from './workshop.mjs';

const ROUNDS = 15;
const APPLICATION = [
  ...['common', 'core', 'platform-express', 'typeorm'].map((name) => `@nestjs/${name}@11`),
  ...['typeorm@0.3', 'pg', 'rxjs', 'reflect-metadata', 'class-validator', 'class-transformer'],
];

const workshop = await Workshop.open();
try {
  const [given] = process.argv.slice(2);
  const tarball = given === undefined ? (await workshop.pack({ isBuilt: true })).tarball : resolve(given);
  const before = await install(APPLICATION);
  const after = await install([tarball]);
  const times = await measureImport();
  const lines = [
    `Node ${process.versions.node}`,
    `tarball: ${megabytes((await stat(tarball)).size)}`,
    `installed with dependencies: ${megabytes(after.bytes - before.bytes)} in ${after.files - before.files} files`,
    `import: ${median(times.map(({ library }) => library)).toFixed(0)} ms of CPU time`,
    `@nestjs/common: ${median(times.map(({ common }) => common)).toFixed(0)} ms`,
    `ratio: ${median(times.map(({ library, common }) => library / common)).toFixed(2)}`,
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
} finally {
  await workshop.close();
}

/** @returns the size of node_modules afterwards. */
async function install(packages) {
  await run('npm', ['install', '--prefix', workshop.folder, ...packages, ...QUIET], { cwd: workshop.folder });
  const entries = await readdir(join(workshop.folder, 'node_modules'), { recursive: true, withFileTypes: true });
  const files = entries.filter((entry) => entry.isFile());
  let bytes = 0;
  for (const { parentPath, name } of files) bytes += (await stat(join(parentPath, name))).size;
  return { bytes, files: files.length };
}

async function measureImport() {
  const probe = join(workshop.folder, 'import-probe.cjs');
  await copyFile(new URL('import-probe.cjs', import.meta.url), probe);
  const times = [];
  for (let round = 0; round < ROUNDS; round += 1) times.push(JSON.parse(await run(process.execPath, [probe], {})));
  return times;
}

function median(values) {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)];
}

function megabytes(bytes) {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
