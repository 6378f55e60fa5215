// Writes the fields that derive from libs/outbox/subpaths.json and the library's manifest. With --check, only compares.
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { MANUAL, NOT_SHIPPED } from './manual.mjs';

const ROOT = new URL('../../../', import.meta.url);
const LIBRARY = 'libs/outbox/';
/** npm installs the repository's root from a git URL, so the root manifest must describe the library too. */
const SHARED_FIELDS = [
  'name',
  'version',
  'description',
  'license',
  'type',
  'sideEffects',
  'engines',
  'dependencies',
  'peerDependencies',
  'peerDependenciesMeta',
];

const read = (file) => JSON.parse(readFileSync(new URL(file, ROOT), 'utf8'));
const library = read(`${LIBRARY}package.json`);
const subpaths = Object.entries(read(`${LIBRARY}subpaths.json`));
const mapSubpaths = (toEntry) => Object.fromEntries(subpaths.map(([name, { folder }]) => toEntry(name, folder)));

for (const [name, { folder }] of subpaths) {
  const source = `${LIBRARY}src/${folder}/index.ts`;
  if (!existsSync(new URL(source, ROOT))) fail(`The subpath "${name}" has no source file ${source}.`);
}

const outdated = Object.entries({
  [`${LIBRARY}package.json`]: { ...library, ...pathFields('') },
  'package.json': {
    ...read('package.json'),
    ...Object.fromEntries(SHARED_FIELDS.map((field) => [field, library[field]])),
    ...pathFields(LIBRARY),
  },
  'tsconfig.check.json': withSourcePaths(read('tsconfig.check.json')),
}).filter(([file, content]) => JSON.stringify(read(file)) !== JSON.stringify(content));

if (outdated.length > 0) {
  const files = outdated.map(([file]) => file);
  if (process.argv.includes('--check')) {
    fail(
      `Out of date: ${files.join(', ')}. Declare subpaths in ${LIBRARY}subpaths.json and dependencies in ${LIBRARY}package.json, then run \`npm run manifests\`.`,
    );
  }
  for (const [file, content] of outdated) writeFileSync(new URL(file, ROOT), `${JSON.stringify(content, null, 2)}\n`);
  const biome = fileURLToPath(import.meta.resolve('@biomejs/biome/bin/biome'));
  execFileSync(process.execPath, [biome, 'format', '--write', ...files], { cwd: ROOT });
}

/** @param prefix the library's folder, relative to the manifest. */
function pathFields(prefix) {
  const dist = `./${prefix}dist`;
  return {
    bin: { outbox: `${prefix}bin/outbox.js` },
    files: [
      `${prefix}bin`,
      `${prefix}dist`,
      `!${prefix}dist/.tsbuildinfo`,
      ...MANUAL,
      ...NOT_SHIPPED.map((folder) => `!${folder}`),
    ],
    main: `${dist}/index.js`,
    types: `${dist}/index.d.ts`,
    exports: {
      '.': conditions(`${dist}/index`),
      ...mapSubpaths((name, folder) => [`./${name}`, conditions(`${dist}/${folder}/index`)]),
      './package.json': './package.json',
    },
    typesVersions: { '*': mapSubpaths((name, folder) => [name, [`${dist}/${folder}/index.d.ts`]]) },
  };
}

/** Node (`module-sync`) and bundlers (`module`) get the ES module for require() too, so each class exists once. */
function conditions(file) {
  return {
    require: { types: `${file}.d.cts`, 'module-sync': `${file}.js`, module: `${file}.js`, default: `${file}.cjs` },
    types: `${file}.d.ts`,
    default: `${file}.js`,
  };
}

function withSourcePaths(config) {
  const others = Object.entries(config.compilerOptions.paths).filter(([name]) => !name.startsWith(`${library.name}/`));
  const paths = {
    ...Object.fromEntries(others),
    ...mapSubpaths((name, folder) => [`${library.name}/${name}`, [`./${LIBRARY}src/${folder}/index.ts`]]),
  };
  return { ...config, compilerOptions: { ...config.compilerOptions, paths } };
}

function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}
