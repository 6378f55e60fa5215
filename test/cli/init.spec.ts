import { execFileSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ROOT } from '../docs/pages.js';
import { type Files, LAYOUTS, Layout, moduleOf, NEST_11, NEST_12 } from './init-layouts.js';
import { type CliResult, outboxHere } from './outbox-cli.js';

const POSTGRES = "TypeOrmModule.forRoot({ type: 'postgres', autoLoadEntities: true })";
const AFTER = `import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { AppController } from './app.controller.js';
import { AppService } from './app.service.js';
import { OutboxModule, outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
import { OutboxExampleModule } from './outbox-example/outbox-example.module.js';

@Module({
  imports: [
    TypeOrmModule.forRoot({
      type: 'postgres',
      url: process.env.DATABASE_URL,
      autoLoadEntities: true,
      synchronize: true,
      migrations: [...outboxAndInboxMigrations()],
      migrationsRun: true,
    }),
    OutboxModule.forRoot({ listeners: true }),
    OutboxExampleModule,
  ],
  controllers: [AppController],
  providers: [AppService],
})
export class AppModule {}
`;

/** Other files have layouts, too. */
const OWN = join(LAYOUTS, 'init');

function layoutOf(name: string, files: Files, options?: { readonly type: 'module' }): Layout {
  return new Layout(`init/${name.replaceAll(/\W/g, '-')}`, files, options);
}

function init({ directory }: Layout, ...args: string[]): Promise<CliResult> {
  return outboxHere(['init', ...args], { cwd: directory });
}

/** What the compiler has to say; nothing when all is well. */
function compilerOn(directory: string): string {
  const options = [
    ...['--ignoreConfig', '--noEmit'],
    ...['--module', 'nodenext', '--target', 'ES2023', '--types', 'node', '--strict', '--skipLibCheck'],
    ...['--strictPropertyInitialization', 'false', '--experimentalDecorators', '--emitDecoratorMetadata'],
  ];
  try {
    const compiler = join(ROOT, 'node_modules/typescript-7/bin/tsc');
    return execFileSync(process.execPath, [compiler, ...options, 'src/app.module.ts'], {
      cwd: directory,
      encoding: 'utf8',
    });
  } catch (error) {
    return String((error as { stdout?: unknown }).stdout); // execFileSync keeps what was written
  }
}

describe('outbox init', () => {
  beforeAll(() => rmSync(OWN, { recursive: true, force: true }));
  afterAll(() => rmSync(OWN, { recursive: true, force: true }));

  it('writes modules, migrations and an example in a Nest 12 application, and nothing on a second run', async () => {
    const layout = layoutOf('esm', NEST_12, { type: 'module' });
    expect(await init(layout, '--yes', '--example')).toMatchObject({ code: 0, err: '' });
    expect(layout.read()).toBe(AFTER);

    const { code, out } = await init(layout, '--yes', '--example');
    expect({ code, out }).toEqual({ code: 0, out: 'Already set up. Nothing was changed.\n' });
    expect(layout.read()).toBe(AFTER);
  });

  it('writes imports without extensions in a Nest 11 CommonJS application', async () => {
    const layout = layoutOf('cjs', NEST_11);
    expect(await init(layout, '--yes', '--example')).toMatchObject({ code: 0, err: '' });
    expect(layout.read()).toBe(AFTER.replaceAll(/\.js';/g, "';"));
    expect(layout.read('src/outbox-example/greeting.controller.ts')).toContain("from './greeting-sent.event';");
  });

  it('writes code that compiles as ES modules and as CommonJS', { timeout: 60_000 }, async () => {
    const layouts = [layoutOf('esm-compiled', NEST_12, { type: 'module' }), layoutOf('cjs-compiled', NEST_11)];
    for (const layout of layouts) await init(layout, '--yes', '--example');
    for (const { directory } of layouts) expect(compilerOn(directory), directory).toBe('');
  });

  it('previews its changes, and writes nothing without confirmation', async () => {
    const layout = layoutOf('asked', NEST_12, { type: 'module' });
    const before = layout.read();
    const dry = await init(layout, '--dry-run', '--example');
    expect(dry).toMatchObject({ code: 0, err: '' });
    expect(dry.out).toContain("src/app.module.ts\n  import { AppController } from './app.controller.js';");
    expect(dry.out).toContain('\n+     OutboxModule.forRoot({ listeners: true }),\n');
    expect(dry.out).toContain('src/outbox-example/greeting-sent.event.ts (new)\n+ import');

    expect((await init(layout)).code).toBe(2);
    expect((await outboxHere(['init'], { cwd: layout.directory, answers: false })).code).toBe(1);
    expect(layout.read()).toBe(before);
    expect(existsSync(join(layout.directory, 'src/outbox-example'))).toBe(false);
  });

  it('lists the files in its JSON output', async () => {
    const { out } = await init(layoutOf('json', NEST_11), '--yes', '--json');
    expect(JSON.parse(out)).toEqual({ files: ['src/app.module.ts', 'src/main.ts'] });
  });

  it('adds an outbox to an application that has an inbox, and leaves the inbox unchanged', async () => {
    const layout = layoutOf('consumer', {
      ...moduleOf(`imports: [\n    ${POSTGRES},\n    InboxModule.forRootAsync({ useClass: Settings }),\n  ],`, {
        before: "import { InboxModule, inboxMigrations } from 'nestjs-transactional-outbox';\n",
      }),
      'src/data-source.ts':
        "export const options = { type: 'postgres' as const, migrations: [...inboxMigrations()] };\n",
    });
    expect(await init(layout, '--yes')).toMatchObject({ code: 0, err: '' });
    expect(layout.read()).toContain("import { InboxModule, inboxMigrations, OutboxModule } from 'nestjs-");
    expect(layout.read().match(/InboxModule\./g)).toHaveLength(1);
    expect(layout.read()).not.toContain('migrationsRun');
    expect(layout.read('src/data-source.ts')).toContain('...inboxMigrations(),\n  ...outboxMigrations(),\n');
  });

  it.each<[string, string, RegExp]>([
    [
      'a list on one line',
      `imports: [${POSTGRES}, /* ours */ OrdersModule],`,
      /\n {4}\/\* ours \*\/ OrdersModule,\n {4}OutboxModule/,
    ],
    ['options on the same line as the list', `imports: [${POSTGRES}],`, /\n {6}migrationsRun: true,\n {4}\}\),/],
    [
      'a comment after the last entry',
      `imports: [\n    ${POSTGRES}, // the database\n  ],`,
      /\), \/\/ the database\n {4}OutboxModule\.forRoot\(\{ listeners: true \}\),\n/,
    ],
    [
      'a last entry without a comma',
      `imports: [\n    ${POSTGRES},\n    OrdersModule // ours\n  ],`,
      /OrdersModule, \/\/ ours\n {4}OutboxModule[\s\S]*\}\)\n {2}\],/,
    ],
    [
      'no imports at all',
      "providers: [{ provide: 'x', useValue: { type: 'postgres' } }],",
      /imports: \[\n {4}OutboxModule/,
    ],
  ])('preserves existing code with %s', async (name, imports, expected) => {
    const layout = layoutOf(name, moduleOf(imports));
    expect(await init(layout, '--yes')).toMatchObject({ code: 0, err: '' });
    expect(layout.read()).toMatch(expected);
  });

  it('follows the style of the file: tabs, double quotes, no semicolons, CRLF', async () => {
    const source = moduleOf(`imports: [\n    ${POSTGRES},\n  ],`)['src/app.module.ts'] ?? '';
    const restyled = source.replaceAll('  ', '\t').replaceAll("'", '"').replaceAll(';', '').replaceAll('\n', '\r\n');
    const layout = layoutOf('style', { 'src/app.module.ts': restyled });
    expect(await init(layout, '--yes')).toMatchObject({ code: 0, err: '' });
    const text = layout.read();
    expect(text).toContain('import { OutboxModule, outboxAndInboxMigrations } from "nestjs-transactional-outbox"\r\n');
    expect(text).toContain('\r\n\t\tOutboxModule.forRoot({ listeners: true })');
    expect(text.replaceAll('\r\n', '')).not.toMatch(/[';\n]|forRoot\(\{ {2}/);
  });

  it.each<[string, Files, string, RegExp]>([
    [
      'next to the existing ones, for the application and for the command line',
      {
        ...moduleOf(`imports: [TypeOrmModule.forRoot({ type: 'postgres', migrations: ['dist/migrations/*.js'] })],`),
        'src/data-source.ts':
          "export default new DataSource({ type: 'postgres', migrations: ['src/migrations/*.ts'] });\n",
      },
      'src/data-source.ts',
      /migrations: \[\n {2}'src\/migrations\/\*\.ts',\n {2}\.\.\.outboxAndInboxMigrations\(\),\n\]/,
    ],
    [
      'in the options of a factory',
      moduleOf("imports: [TypeOrmModule.forRootAsync({ useFactory: () => ({ type: 'postgres', url: 'x' }) })],"),
      'src/app.module.ts',
      /migrations: \[\.\.\.outboxAndInboxMigrations\(\)\],\n\s+migrationsRun: true,/,
    ],
    [
      'in another file',
      {
        ...moduleOf('imports: [DatabaseModule],'),
        'src/db/options.ts': "export const db = {\n  type: 'postgres',\n};\n",
      },
      'src/db/options.ts',
      /^import \{ outboxAndInboxMigrations \} .*\nexport const db = \{\n {2}type: 'postgres',\n {2}migrations: /,
    ],
  ])('registers the migrations %s', async (name, files, path, expected) => {
    const layout = layoutOf(name, files);
    expect(await init(layout, '--yes')).toMatchObject({ code: 0, err: '' });
    expect(layout.read(path)).toMatch(expected);
  });

  it.each([
    "TypeOrmModule.forRoot({ type: process.env.DB_TYPE as 'postgres' })",
    'new DataSource({ type: process.env.DB_TYPE, url } as DataSourceOptions)',
    "TypeOrmModule.forRootAsync({ useFactory: (config) => ({ type: config.get('db.type'), host }) })",
    'class { createTypeOrmOptions(): TypeOrmModuleOptions { return { type, url }; } }',
    "{ 'type': env.DB_TYPE ?? 'postgres', entities: [] }",
    '{ type: env.DB_TYPE, url } satisfies DataSourceOptions',
  ])('recognizes a DataSource whose type is computed: %s', async (options) => {
    const settings =
      "registerAs('db', () => ({ type: process.env.DB_TYPE, host, synchronize: false })); // DataSource\n";
    const layout = layoutOf(options, {
      ...moduleOf('imports: [DatabaseModule],'),
      'src/database.ts': `export const database = ${options};\n`,
      'src/settings.ts': settings,
    });
    expect(await init(layout, '--yes')).toMatchObject({ code: 0, err: '' });
    expect(layout.read('src/database.ts')).toContain('...outboxAndInboxMigrations()');
    expect(layout.read('src/settings.ts')).toBe(settings);
  });

  const withOptions = (before: string, options: string): Files => ({
    'src/app.module.ts': `import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
${before}

@Module({ imports: [TypeOrmModule.forRoot({ type: 'postgres', ${options}, migrationsRun: true })] })
export class AppModule {}
`,
    'src/list.ts': 'export class First1700000000000 {}\nexport const migrations = [First1700000000000];\n',
    'src/classes.ts': 'export class First1700000000000 {}\n',
    'src/optional.ts': `import type { DataSourceOptions } from 'typeorm';
export const migrations = process.env.MIGRATIONS?.split(',');
export const typed: DataSourceOptions['migrations'] = ['dist/*.js'];
export default { first: class {} };
`,
  });

  const valuesOf = (name: string): string => `Object.values(Object.assign({}, ${name}))`;

  it.each([
    ['a list with a type', "const migrations: string[] = ['dist/*.js'];", 'migrations', 'migrations'],
    ['a list with another use', "const migrations = ['a'];\nconsole.log(...migrations);", 'migrations', 'migrations'],
    ['an imported list', "import { migrations } from './list.js';", 'migrations', valuesOf('migrations')],
    ['imported and optional', "import { migrations } from './optional.js';", 'migrations', valuesOf('migrations')],
    ["of the option's type", "import { typed } from './optional.js';", 'migrations: typed', valuesOf('typed')],
    ['an imported object', "import migrations from './optional.js';", 'migrations', valuesOf('migrations')],
    ['a namespace', "import * as migrations from './classes.js';", 'migrations', 'Object.values(migrations)'],
    ['an object', 'const migrations = { first: class {} };', 'migrations', 'Object.values(migrations)'],
    ['another name', "import { migrations as all } from './list.js';", 'migrations: all', valuesOf('all')],
  ])('adds the migrations to a variable that is %s', async (name, before, options, spread) => {
    const layout = layoutOf(name, withOptions(before, options), { type: 'module' });
    expect(await init(layout, '--yes')).toMatchObject({ code: 0, err: '' });
    expect(layout.read()).toContain(`migrations: [...${spread}, ...outboxAndInboxMigrations()]`);
    expect(compilerOn(layout.directory)).toBe('');
    expect((await init(layout, '--yes')).out).toContain('Nothing was changed');
  });

  it('finds the short form in options whose type is computed', async () => {
    const layout = layoutOf('short and computed', {
      ...moduleOf('imports: [DatabaseModule],'),
      'src/db.ts': "import { migrations, type } from './settings';\nexport const db = { type, migrations };\n",
    });
    expect(await init(layout, '--yes')).toMatchObject({ code: 0 });
    expect(layout.read('src/db.ts')).toContain('...outboxAndInboxMigrations()');
  });

  it.each([
    'let migrations: string[] | undefined;',
    "const migrations = process.env.MIGRATIONS?.split(',');",
    'const { migrations } = settings;',
  ])('leaves a variable that may be undefined to the user, and promises no tables until then: %s', async (before) => {
    const { code, out } = await init(layoutOf(before, withOptions(before, 'migrations')), '--yes');
    expect(code).toBe(1);
    expect(out).toMatch(/add to the "migrations".*Once the setup is finished, the tables are created/s);
  });

  it.each([
    "const migrations: string[] = [];\nsetImmediate(() => migrations.push('a'));",
    "const migrations = ['a'];\nsetImmediate(() => { migrations[1] = 'b'; });",
    "let migrations = ['a'];\nexport function reset() { migrations = []; }",
    "const migrations = ['a'];\nregister(migrations);",
    "const migrations = ['a'];\nregister({ migrations });",
    "import { migrations } from './list.js';\nconst alias = migrations;",
    'export const migrations: string[] = [];',
  ])('does not copy a list that other code may change: %s', async (before) => {
    const layout = layoutOf(before, withOptions(before, 'migrations'));
    expect(await init(layout, '--yes')).toMatchObject({
      code: 1,
      out: expect.stringContaining('add to the "migrations"'),
    });
    expect(layout.read()).not.toContain('outboxAndInboxMigrations');
  });

  it('leaves an imported list alone that already has the migrations', async () => {
    const layout = layoutOf('already listed', {
      ...withOptions("import { migrations } from './list.js';", 'migrations'),
      'src/list.ts': `import { outboxAndInboxMigrations } from 'nestjs-transactional-outbox';
export const migrations = [...outboxAndInboxMigrations()];
`,
    });
    expect(await init(layout, '--yes')).toMatchObject({ code: 0 });
    expect(layout.read()).not.toContain('outboxAndInboxMigrations');
  });

  it("prints whether startup or the application's migration command creates the tables", async () => {
    const own = moduleOf(
      "imports: [TypeOrmModule.forRoot({ type: 'postgres', migrations: ['dist/migrations/*.js'] })],",
    );
    expect((await init(layoutOf('by-start', NEST_11), '--yes')).out).toContain('created when the application starts');
    expect((await init(layoutOf('by-command', own), '--yes')).out).toContain('Run the migrations now');
  });

  it.each<[string, Files, RegExp]>([
    [
      'imports that are defined elsewhere',
      moduleOf(`imports: shared,`, { before: `// ${POSTGRES}` }),
      /"imports" .* not an array/,
    ],
    ['options that are defined elsewhere', moduleOf(`...shared, imports: [${POSTGRES}],`), /uses spread syntax/],
    ['a syntax error', moduleOf('imports: [,'), /src\/app\.module\.ts cannot be read/],
    ['no module', { 'src/app.module.ts': `const x = ${POSTGRES};` }, /no class with @Module/],
    [
      'two modules',
      { 'src/app.module.ts': `@Module({ imports: [${POSTGRES}] })\nclass A {}\n@Module({})\nclass B {}\n` },
      /several classes with @Module/,
    ],
    ['no PostgreSQL', moduleOf("imports: [TypeOrmModule.forRoot({ type: 'mysql' })],"), /no options of a DataSource/],
    ['two databases', moduleOf(`imports: [${POSTGRES}, ${POSTGRES}],`), /several DataSources/],
    [
      'a named database',
      moduleOf("imports: [TypeOrmModule.forRoot({ name: 'orders', type: 'postgres' })],"),
      /named DataSource/,
    ],
    [
      'a conflicting name',
      moduleOf(`imports: [${POSTGRES}],`, { before: "import { OutboxModule } from './outbox.module';\n" }),
      /uses the name OutboxModule/,
    ],
  ])('prints manual steps and writes nothing for an application with %s', async (name, files, reason) => {
    const layout = layoutOf(name, files);
    const before = layout.read();
    const { code, err } = await init(layout, '--yes');
    expect(code).toBe(1);
    expect(err).toMatch(reason);
    expect(err).toContain('Nothing was changed. Add the missing parts manually:');
    expect(err).toContain('...outboxAndInboxMigrations()');
    expect(layout.read()).toBe(before);
  });

  it.each<[string, Files, string[], RegExp]>([
    ['a folder that is not an application', { 'package.json': '' }, ['--module', 'x.ts'], /is not valid JSON/],
    ['a missing root module', {}, [], /src\/app\.module\.ts does not exist.*--module/],
    ['a root module elsewhere', NEST_11, ['--module', 'src/main.module.ts'], /src\/main\.module\.ts does not exist/],
  ])('fails for %s', async (name, files, args, reason) => {
    const { code, err } = await init(layoutOf(name, files), '--yes', ...args);
    expect({ code, err }).toEqual({ code: 2, err: expect.stringMatching(reason) });
  });

  it('refuses a folder without package.json', async () => {
    const layout = layoutOf('bare', {});
    rmSync(join(layout.directory, 'package.json'));
    expect(await init(layout, '--yes')).toMatchObject({ code: 2, err: expect.stringMatching(/has no package\.json/) });
  });
});
