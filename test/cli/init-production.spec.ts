import { execFile } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { ROOT } from '../docs/pages.js';
import { startChild } from '../support/child-process.js';
import { createTestDatabase } from '../support/database.js';
import { type Files, LAYOUTS, Layout, moduleOf, NEST_11 } from './init-layouts.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

const OWN = join(LAYOUTS, 'production');
afterAll(() => rmSync(OWN, { recursive: true, force: true }));

const DEPENDENCIES = { '@nestjs/core': '*', '@nestjs/typeorm': '*', typeorm: '*', pg: '*' };
const CLS = ['@nestjs-cls/transactional', '@nestjs-cls/transactional-adapter-typeorm'];
let layouts = 0;

function layoutOf(files: Files, packages: readonly string[] = [], scripts: object = {}): Layout {
  const dependencies = { ...DEPENDENCIES, ...Object.fromEntries(packages.map((name) => [name, '*'])) };
  return new Layout(`production/${layouts++}`, { 'package.json': JSON.stringify({ dependencies, scripts }), ...files });
}

function init({ directory }: Layout, ...args: string[]): Promise<CliResult> {
  return outboxHere(['init', '--yes', ...args], { cwd: directory });
}

async function expectSetUp(layout: Layout, ...args: string[]): Promise<void> {
  expect(await init(layout, ...args)).toMatchObject({ code: 0, out: 'Already set up. Nothing was changed.\n' });
}

function run(
  { directory }: Layout,
  program: string,
  args: readonly string[],
  env: object = {},
): Promise<{ stdout: string }> {
  const options = { cwd: directory, env: { ...process.env, ...env } };
  return promisify(execFile)(process.execPath, [join(ROOT, 'node_modules', program), ...args], options).catch(
    ({ stdout, stderr }) => Promise.reject(new Error(stdout + stderr)),
  );
}

function compile(layout: Layout, ...files: string[]): Promise<unknown> {
  return run(layout, 'typescript-7/bin/tsc', [
    ...['--ignoreConfig', '--rootDir', '.', '--outDir', 'dist', '--module', 'nodenext', '--target', 'ES2023'],
    ...['--types', 'node', '--strict', '--skipLibCheck', '--experimentalDecorators', '--emitDecoratorMetadata'],
    ...files,
  ]);
}

function mainOf(body: string): Files {
  return {
    'src/main.ts': `import { NestFactory } from '@nestjs/core';\n\nasync function bootstrap() {\n  ${body}\n}\n`,
  };
}

const WEBHOOKS = `import { Controller, Post } from '@nestjs/common';
import { Inbox } from 'nestjs-transactional-outbox';

@Controller('events')
export class Webhooks {
  @Post()
  @Inbox('webhooks')
  async receive(): Promise<void> {}
}
`;

describe('outbox init in main.ts', () => {
  it('enables shutdown hooks', async () => {
    const layout = layoutOf({ ...NEST_11, ...mainOf('const api = await NestFactory.create(AppModule); // ours') });
    expect(await init(layout)).toMatchObject({ code: 0, err: '' });
    expect(layout.read('src/main.ts')).toContain('(AppModule); // ours\n  api.enableShutdownHooks();\n}');
    expect(layout.read('src/main.ts')).not.toContain('enableInboxRoutes');
    await expectSetUp(layout);
  });

  it('enables inbox routes if there are any, and asks for their secret', async () => {
    const layout = layoutOf({ ...NEST_11, 'src/webhooks.ts': WEBHOOKS });
    expect((await init(layout)).out).toContain('In src/app.module.ts, give InboxModule the secret');
    expect(layout.read()).toContain('InboxModule.forRoot({}),');
    expect(layout.read('src/main.ts')).toContain("import { enableInboxRoutes } from 'nestjs-transactional-outbox';");
    expect(layout.read('src/main.ts')).toContain('\n  enableInboxRoutes(app);\n  app.enableShutdownHooks();\n');
    await expectSetUp(layout);
  });

  it.each([
    'const app = await NestFactory.create(AppModule);\n  if (isProduction) app.enableShutdownHooks();',
    "const app = await NestFactory.create(AppModule);\n  process.on('SIGTERM', () => app.close());",
  ])('leaves the shutdown to an application that handles it: %s', async (body) => {
    const layout = layoutOf({ ...NEST_11, ...mainOf(body) });
    expect((await init(layout)).out).not.toContain('main.ts');
  });

  it('prints a manual step if the application is not assigned to a variable', async () => {
    const layout = layoutOf({ ...NEST_11, ...mainOf('await (await NestFactory.create(AppModule)).listen(3000);') });
    const step = /1\. In src\/main\.ts, before the application listens:\n\n +app\.enableShutdownHooks\(\);/;
    expect(await init(layout)).toMatchObject({ code: 0, out: expect.stringMatching(step) });
  });
});

describe('outbox init with options', () => {
  it('suggests --retention, and writes the retention options only with that flag', async () => {
    expect((await init(layoutOf(NEST_11), '--dry-run')).out).toContain('pass --retention');
    expect((await init(layoutOf(NEST_11))).out).toContain('OutboxModule: retention: { deliveredForMs:');
    const layout = layoutOf(NEST_11);
    expect((await init(layout, '--retention')).out).not.toContain('forever');
    expect(layout.read()).toMatch(/listeners: true,\s+retention: \{ deliveredForMs: 30 \* 86_400_000 \},/);
    await expectSetUp(layout, '--retention');
  });

  it('sets currentManager for nestjs-cls, in code that compiles', async () => {
    const layout = layoutOf({ ...NEST_11, 'src/cls.ts': 'new ClsPluginTransactional({ adapter });\n' }, CLS);
    await init(layout, '--retention');
    expect(layout.read().match(/currentManager: \(\) => TransactionHost\.getInstance</g)).toHaveLength(1);
    await compile(layout, 'src/main.ts');
    await expectSetUp(layout);
  });

  it.each<[string, Files, string]>([
    ['is not registered', {}, 'If you register ClsPluginTransactional: in src/app.module.ts'],
    [
      'has a name',
      { 'src/cls.ts': "new ClsPluginTransactional({ connectionName: 'a' });\n" },
      "the plugin's connectionName",
    ],
  ])('prints currentManager as a manual step if the plugin of nestjs-cls %s', async (_, files, step) => {
    const layout = layoutOf({ ...NEST_11, ...files }, CLS);
    expect((await init(layout)).out).toContain(step);
    expect(layout.read()).not.toContain('currentManager');
  });

  it('prints the options that an imported module lacks', async () => {
    const before = layoutOf(NEST_11);
    await init(before);
    const layout = layoutOf({ ...NEST_11, 'src/app.module.ts': before.read() }, ['typeorm-transactional']);
    const { out } = await init(layout, '--retention');
    expect(out).toContain('currentManager: (dataSource) => dataSource.manager,');
    expect(out).toContain('In src/app.module.ts, add to the options of OutboxModule:\n\n     retention:');
    expect(layout.read()).toBe(before.read());
  });
});

describe('outbox init with a separate DataSource for the CLI', () => {
  const settings = (declaration: string): string => `import type { TypeOrmModuleOptions } from '@nestjs/typeorm';

export function settings(): TypeOrmModuleOptions {
  ${declaration}
  return { migrations, type: 'postgres', url: process.env.DATABASE_URL };
}
`;
  const ORMCONFIG = `import { DataSource } from 'typeorm';

export default new DataSource({ type: 'postgres', url: process.env.DATABASE_URL, migrations: ['dist/migrations/*.js'] });
`;
  const FILES: Files = {
    ...NEST_11,
    ...moduleOf('imports: [TypeOrmModule.forRootAsync({ useFactory: settings })],', {
      before: "import { settings } from './settings';\n",
    }),
    'src/settings.ts': settings("const migrations = ['dist/migrations/*.js'];"),
    'ormconfig.ts': ORMCONFIG,
  };

  it('edits both DataSources, so that TypeORM runs and reverts the migrations', { timeout: 180_000 }, async () => {
    const layout = layoutOf(FILES, ['typeorm-transactional']);
    const unchangedMain = layout.read('src/main.ts');
    expect(await init(layout)).toMatchObject({ code: 0, out: expect.not.stringContaining('manually') });
    expect(layout.read('src/settings.ts')).toContain('...outboxAndInboxMigrations()');
    expect(layout.read().match(/currentManager: \(dataSource\) => dataSource\.manager/g)).toHaveLength(1);
    await expectSetUp(layout);

    layout.write({ 'src/without-hooks.ts': unchangedMain });
    await compile(layout, 'ormconfig.ts', 'src/main.ts', 'src/without-hooks.ts');
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const env = { DATABASE_URL: database.url, NODE_ENV: 'production', PORT: '0' };
    const typeorm = (command: string) => run(layout, 'typeorm/cli.js', [command, '-d', 'dist/ormconfig.js'], env);
    await typeorm('migration:run');

    const withHooks = startChild(join(layout.directory, 'dist/src/main.js'), { env });
    await withHooks.waitForLine(/successfully started/, 30_000);
    const withoutHooks = startChild(join(layout.directory, 'dist/src/without-hooks.js'), { env });
    await withoutHooks.waitForLine(/Shutdown hooks are not enabled/, 30_000);
    await Promise.all([withHooks.kill('SIGTERM'), withoutHooks.kill('SIGTERM')]);
    expect(withHooks.lines.join()).not.toContain('Shutdown hooks');

    expect((await typeorm('migration:revert')).stdout).toContain('has been reverted successfully');
  });

  it('prints a manual step for a "migrations" list that it cannot edit, and still edits the other DataSource', async () => {
    const layout = layoutOf({ ...FILES, 'src/settings.ts': settings('const { migrations } = readSettings();') });
    const step = /1\. In src\/settings\.ts, add to the "migrations"[\s\S]*\.\.\.outboxAndInboxMigrations\(\)/;
    expect(await init(layout)).toMatchObject({ code: 1, out: expect.stringMatching(step) });
    const edited = layout.read('ormconfig.ts');
    expect(edited).toContain('...outboxAndInboxMigrations()');
    expect((await init(layout)).out).toMatch(step);
    expect(layout.read('ormconfig.ts')).toBe(edited);
  });

  it('finds the DataSource file that an npm script names, even if it inherits its options', async () => {
    const layout = layoutOf(
      { ...NEST_11, 'db/cli.ts': "export default new DataSource({ ...shared, migrations: ['db/*.ts'] });\n" },
      [],
      { typeorm: 'typeorm-ts-node-commonjs -d ./db/cli.ts' },
    );
    await init(layout);
    expect(layout.read('db/cli.ts')).toContain('...outboxAndInboxMigrations()');
  });

  it('prints manual steps for every file, including the currentManager option, if it cannot edit the root module', async () => {
    const layout = layoutOf({ ...FILES, ...moduleOf('imports: shared,') }, ['typeorm-transactional']);
    const { code, err } = await init(layout);
    expect(code).toBe(1);
    const files = [...err.matchAll(/^\d\. In (\S+),/gm)].map(([, file]) => file);
    expect(files).toEqual(['src/app.module.ts', 'src/settings.ts', 'ormconfig.ts', 'src/main.ts']);
    expect(err).toContain('currentManager: (dataSource) => dataSource.manager');
    expect(layout.read('ormconfig.ts')).toBe(ORMCONFIG);
  });
});

describe("outbox init with a schema in TypeORM's options", () => {
  const layoutWith = (option: string) =>
    layoutOf({
      ...NEST_11,
      ...moduleOf(`imports: [TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL, ${option} })],`),
    });

  it.each([
    ["schema: 'shop'", "'shop'"],
    ['schema: process.env.SCHEMA', '<the same value>'],
    ['schema', '<the same value>'],
  ])('says where the tables go before they are created, for %s', async (option, name) => {
    const layout = layoutWith(option);
    const migrations = `...outboxAndInboxMigrations({ schema: ${name} })`;
    expect((await init(layout, '--dry-run')).out).toContain(migrations);
    const { code, out } = await init(layout);
    expect([code, out]).toEqual([1, expect.stringMatching(/needs the schema of its tables.*tables are created/s)]);
    await expectSetUp(layout);
  });

  it("names each module that it adds, and the commands' flag", async () => {
    const layout = layoutWith("schema: 'shop'");
    layout.write({ 'src/webhooks.ts': WEBHOOKS });
    expect((await init(layout)).out).toMatch(/--schema:\n\n.*\n +InboxModule.*'shop'.*\n +OutboxModule.*'shop'/);
  });

  it('prints a command that creates the tables in that schema', async () => {
    const layout = layoutWith("schema: 'shop', migrations: []");
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    const command = String(/\(npx outbox (migrate .*)\)/.exec((await init(layout)).out)?.[1]);
    await outboxHere([
      ...command.replace('<database URL>', database.url).replace('<schema>', 'shop').split(' '),
      '--yes',
    ]);
    const tables = await database.query(
      "select schemaname from pg_tables where tablename in ('outbox_event', 'processed_events')",
    );
    expect(tables).toEqual([{ schemaname: 'shop' }, { schemaname: 'shop' }]);
  });

  it('says nothing if the schema is public', async () => {
    expect((await init(layoutWith("schema: 'public'"))).out).not.toContain('schema');
  });
});
