import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { ROOT } from '../docs/pages.js';
import { type Files, LAYOUTS, Layout, NEST_11 } from './init-layouts.js';
import { outboxHere } from './outbox-cli.js';

/** Outside the repository, so that an application resolves only the packages that it is given. */
const FOLDER = mkdtempSync(join(tmpdir(), 'outbox-init-'));
afterAll(() => rmSync(FOLDER, { recursive: true, force: true }));

let count = 0;
const MODULE = NEST_11['src/app.module.ts'] ?? '';
const NEEDED = ['@nestjs/core', '@nestjs/typeorm', 'typeorm', 'pg'];

function application(files: Files, manifest: object = {}, installed = NEEDED): Layout {
  count += 1;
  const layout = new Layout(relative(LAYOUTS, join(FOLDER, String(count))), { ...NEST_11, ...files });
  const dependencies = Object.fromEntries(NEEDED.map((name) => [name, '*']));
  layout.write({ 'package.json': JSON.stringify({ dependencies, ...manifest }) });
  mkdirSync(join(layout.directory, 'node_modules/@nestjs'), { recursive: true });
  for (const name of ['typescript', ...installed]) {
    symlinkSync(join(ROOT, 'node_modules', name), join(layout.directory, 'node_modules', name));
  }
  return layout;
}

const init = ({ directory }: Layout, ...args: string[]) => outboxHere(['init', '--yes', ...args], { cwd: directory });

describe('outbox init with packages that come through a framework', () => {
  const manifest = { dependencies: { framework: '1' } };

  it('accepts them', async () => {
    expect(await init(application({}, manifest))).toMatchObject({ code: 0, err: '' });
  });

  it('fails for an application without TypeORM', async () => {
    const result = await init(application({}, { dependencies: { '@nestjs/core': '*' } }, []));
    expect(result).toMatchObject({ code: 2, err: expect.stringContaining('npm install @nestjs/typeorm typeorm pg') });
  });

  it('asks only for those that are missing', async () => {
    const { err } = await init(application({}, manifest, NEEDED.slice(0, -1)));
    expect(err).toContain('run npm install pg,');
  });
});

describe('outbox init without a TypeORM connection', () => {
  const withoutConnection = {
    'src/app.module.ts': MODULE.replace(/^import \{ TypeOrm.*\n/m, '').replace(
      /imports: \[.*?\n {2}\]/s,
      'imports: []',
    ),
  };

  it('names TypeOrmModule.forRoot() as the first step, and succeeds after that step', async () => {
    const layout = application(withoutConnection);
    const { code, err } = await init(layout);
    expect(code).toBe(1);
    const [, statement, call] = /^1\. .*TypeOrmModule\.forRoot\(\).*\n\n +(import .*)\n\n +(.*)/m.exec(err) ?? [];
    layout.write({
      'src/app.module.ts': `${statement}\n${layout.read().replace('imports: []', `imports: [${call}]`)}`,
    });
    expect(await init(layout)).toMatchObject({ code: 0, err: '' });
    expect(layout.read()).toContain('...outboxAndInboxMigrations()');
  });

  it('names it too if the packages are missing', async () => {
    const { err } = await init(application(withoutConnection, { dependencies: { '@nestjs/core': '*' } }, []));
    expect(err).toContain('add TypeOrmModule.forRoot()');
  });

  it('does not name it if the connection has options that the command cannot read', async () => {
    const { code, err } = await init(
      application({ 'src/app.module.ts': MODULE.replace(/forRoot\(.*?\}\)/s, 'forRootAsync(shared)') }),
    );
    expect(code).toBe(1);
    expect(err).not.toContain('TypeOrmModule.forRoot()');
  });
});

describe('outbox init follows the style of a file', () => {
  it('whose first import has several lines', async () => {
    const layout = application({ 'src/app.module.ts': MODULE.replace('{ Module }', '{\n  Module,\n}') });
    await init(layout);
    expect(layout.read()).toContain("from 'nestjs-transactional-outbox';\n");
  });

  it('that starts with a doc comment', async () => {
    const layout = application({ 'src/app.module.ts': `/**\n * The root module.\n */\n${MODULE}` });
    await init(layout);
    const oneLine = MODULE.replace(
      /imports: \[.*?\}\),\n {2}\]/s,
      "imports: [TypeOrmModule.forRoot({ type: 'postgres' })]",
    );
    const spread = application({ 'src/app.module.ts': `/**\n * The root module.\n */\n${oneLine}` });
    await init(spread);
    for (const one of [layout, spread])
      expect(one.read()).toContain('\n    OutboxModule.forRoot({ listeners: true }),\n');
  });

  it('in the example, with tabs, double quotes and no semicolons', async () => {
    const module = MODULE.replaceAll("'", '"').replaceAll(';', '').replaceAll('  ', '\t');
    const layout = application({ 'src/app.module.ts': module });
    await init(layout, '--example');
    for (const name of ['greeting-sent.event', 'greeting.controller', 'greeting.listener', 'outbox-example.module']) {
      expect(layout.read(`src/outbox-example/${name}.ts`)).not.toMatch(/'|;$|^ {2}/m);
    }
  });
});

describe('outbox init and shutdown hooks', () => {
  it('says that it left them out because of another handler, and stops saying so once they are enabled', async () => {
    const layout = application({ 'src/tracing.ts': "process.on('SIGTERM', () => sdk.shutdown());\n" });
    const { code, out } = await init(layout);
    expect(code).toBe(0);
    expect(out).toMatch(
      /Shutdown hooks were left out, because src\/tracing\.ts mentions SIGTERM.*app\.enableShutdownHooks\(\);/s,
    );
    const main = layout.read('src/main.ts');
    expect(main).toBe(NEST_11['src/main.ts']);
    layout.write({
      'src/main.ts': main.replace('  await app.listen', '  app.enableShutdownHooks();\n  await app.listen'),
    });
    expect((await init(layout)).out).toBe('Already set up. Nothing was changed.\n');
  });
});

describe('outbox init prints the command that runs the migrations', () => {
  const module = { 'src/app.module.ts': MODULE.replace('synchronize: true', "migrations: ['dist/migrations/*.js']") };
  const source = { 'src/data-source.ts': "export default new DataSource({ type: 'postgres', migrations: [] });\n" };

  it.each<[string, Files, Record<string, string>]>([
    [
      'npm run migration:run',
      source,
      { 'migration:run:test': 'typeorm migration:run', 'migration:run': 'npm run typeorm -- migration:run' },
    ],
    [
      'npm run db:up',
      source,
      { 'start:prod': 'typeorm migration:run -d x && node dist/main', 'db:up': 'typeorm migration:run -d x' },
    ],
    ['npm run migrate', source, { migrate: 'npm run build && typeorm migration:run -d x' }],
    [
      'npx outbox migrate --inbox --config src/data-source.ts',
      source,
      {
        'db:recreate': 'typeorm schema:drop -d x && typeorm migration:run -d x',
        'db:redo': 'typeorm migration:revert -d x; typeorm migration:run -d x',
      },
    ],
    ['yarn run migration:run', { ...source, 'yarn.lock': '' }, { 'migration:run': 'typeorm migration:run -d x' }],
    ['npm run typeorm -- migration:run', source, { typeorm: 'typeorm-ts-node-commonjs -d src/data-source.ts' }],
    ['npm run typeorm -- migration:run -d src/data-source.ts', source, { typeorm: 'typeorm-ts-node-commonjs' }],
    ['npx outbox migrate --inbox --config src/data-source.ts', source, {}],
    ['npx outbox migrate --inbox --url <database URL>', {}, {}],
  ])('%s', async (command, files, scripts) => {
    expect((await init(application({ ...module, ...files }, { scripts }))).out).toContain(`(${command})`);
  });
});
