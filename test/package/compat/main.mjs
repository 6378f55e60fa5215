import { readFile, symlink, writeFile } from 'node:fs/promises';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { installServer } from '../../../support/local-servers/dist/index.js';
import { Application } from './application.mjs';
import { installLocked } from './locks.mjs';
import { applications, rows } from './matrix.mjs';
import { compatibilityPage, rowsTable } from './page.mjs';
import { placeOrder } from './round.mjs';
import { Servers } from './servers.mjs';
import { run, Workshop } from './workshop.mjs';

// `npm run compat`: installs the library into new applications, and runs their tests and the guides' application.

const USAGE = `npm run compat                     every row, as a table
npm run compat -- --only ROW       one row; may be given again
npm run compat -- --page           every row, written to docs/contributing/tested-versions.md
npm run compat -- --local URL      use this Node, the existing build and the PostgreSQL at URL; needs no micromamba
npm run compat -- --locked         with --only: install from the committed lock file, as the tests do

Rows: ${rows.map(({ name }) => name).join(', ')}`;
const PAGE = fileURLToPath(new URL('../../../docs/contributing/tested-versions.md', import.meta.url));
const MANIFEST = new URL('../../../libs/outbox/package.json', import.meta.url);
const EXPECTED = { emitted: 1, processed: 1, shipped: 1 };

const { only, page, local, locked } = readArguments();
const chosen = rows.filter(({ name }) => only === undefined || only.includes(name));
const workshop = await Workshop.open();
const servers = new Servers(join(workshop.folder, 'programs'), local);
const made = new Map();
try {
  if (!local) await installPrograms();
  const results = [];
  for (const row of chosen) {
    const result = { ...row, ...(await tryOut(row)) };
    say(`${row.name}: ${result.problem ? `failed\n${result.problem}` : 'works'}`);
    results.push(result);
  }
  process.stdout.write(`${rowsTable(results)}\n`);
  if (results.some(({ problem }) => problem)) process.exitCode = 1;
  else if (page) await writePage(results);
} finally {
  await servers.close();
  await workshop.close();
}

function readArguments() {
  const options = {
    only: { type: 'string', multiple: true },
    page: { type: 'boolean' },
    local: { type: 'string' },
    locked: { type: 'boolean' },
  };
  try {
    const { values } = parseArgs({ options });
    const unknown = values.only?.find((name) => !rows.some((row) => row.name === name));
    if (unknown !== undefined) throw new Error(`There is no row "${unknown}".`);
    if (values.page && (values.only || values.local))
      throw new Error('--page cannot be combined with --only or --local.');
    if (values.locked && !values.only) throw new Error('--locked needs --only.');
    return values;
  } catch (error) {
    process.stderr.write(`${error.message}\n\n${USAGE}\n`);
    process.exit(2);
  }
}

async function installPrograms() {
  say('installs Node and PostgreSQL');
  for (const major of new Set(chosen.map(({ node }) => node))) {
    await workshop.installProgram(`node-${major}`, `nodejs=${major}`);
  }
  for (const major of new Set(chosen.map(({ postgres }) => postgres))) {
    // conda-forge does not have version 19.
    if (major === '19') await symlink(await installServer('postgresql-19'), join(servers.folder, 'postgres-19'));
    else await workshop.installProgram(`postgres-${major}`, `postgresql=${major}`);
  }
}

/** What several rows need is made once. */
function once(key, make) {
  if (!made.has(key)) made.set(key, make());
  return made.get(key);
}

function pack() {
  return once('tarball', () => workshop.pack({ isBuilt: local !== undefined }));
}

async function libraryFor({ source }) {
  if (source === 'git') return workshop.commit();
  if (source === 'checkout') return workshop.checkOut();
  return (await pack()).tarball;
}

function install(name) {
  return once(`install ${name}`, async () => {
    say(`installs ${name}`);
    const definition = applications[name];
    const source = await libraryFor(definition);
    if (locked) return installLocked(workshop, name, source);
    const cli = await once(`cli ${definition.cli}`, () => workshop.installSchematics(definition.cli));
    const application = new Application(await workshop.generate(cli, name, definition), definition);
    await application.addDependencies();
    await application.install(source);
    return application;
  });
}

async function tryOut(row) {
  try {
    const application = await install(row.application);
    // The next one is downloaded while this one is tested. Its own row reports a failure.
    const next = chosen.slice(chosen.indexOf(row)).find((other) => other.application !== row.application);
    if (next) install(next.application).catch(() => undefined);
    say(`tries ${row.name}`);
    const node = nodeOf(row.node);
    const env = { PATH: dirname(node) + delimiter + process.env.PATH };
    await once(`test ${row.application}`, async () =>
      application.test({ ...env, DATABASE_URL: await servers.createDatabase(row.postgres) }),
    );
    const output = await once(`${row.builder} ${row.application}`, () => application.build(row.builder, env));
    const program = join(output, row.platform === 'express' ? 'main.js' : `main-${row.platform}.js`);
    const found = {
      ...(await placeOrder(node, program, await servers.createDatabase(row.postgres), application.definition)),
      node: (await run(node, ['--print', 'process.versions.node'], {})).trim(),
      module: application.definition.type === 'esm' ? 'ESM' : 'CommonJS',
      tests:
        application.definition.type === 'esm'
          ? `Vitest ${await application.versionOf('vitest')}`
          : `Jest ${await application.versionOf('jest')}`,
    };
    const wrong = Object.keys(EXPECTED).filter((key) => found[key] !== EXPECTED[key]);
    const problem =
      wrong.length > 0 ? `expected ${JSON.stringify(EXPECTED)}, found ${JSON.stringify(found)}` : undefined;
    const nest = await application.versionOf('@nestjs/core');
    const typeorm = await application.versionOf('typeorm');
    const typescript = await application.versionOf('typescript');
    return { found: { ...found, nest, typeorm, typescript }, problem };
  } catch (error) {
    return { found: {}, problem: error.message };
  }
}

async function writePage(results) {
  const { version } = JSON.parse(await readFile(MANIFEST, 'utf8'));
  await writeFile(PAGE, compatibilityPage(results, version));
  await run('npx', ['biome', 'format', '--write', PAGE], {});
}

function nodeOf(major) {
  return local ? process.execPath : join(workshop.folder, `programs/node-${major}/bin/node`);
}

function say(what) {
  process.stderr.write(`${String(Math.round(process.uptime())).padStart(4)} s  ${what}\n`);
}
