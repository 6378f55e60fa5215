import { execFile } from 'node:child_process';
import { cp, mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { BuildOptions } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import { entries } from '../entries.js';
import { bundle, createEmptyFolder, createProject, type Format } from './project.js';

/** The clients of these entries cannot be bundled without further settings, with or without the library. */
const NEED_THEIR_FILES: Record<Format, readonly string[]> = {
  esm: ['./kafka/platformatic'],
  // Terminus 12 reads import.meta.url.
  cjs: ['./health', './kafka/platformatic'],
};
const TEXT_OF_THE_PAGE = 'assets/style.css';

let project: string;

beforeAll(async () => {
  project = await createProject();
});
afterAll(() => rm(project, { recursive: true }));

async function temporaryFolder(): Promise<string> {
  const folder = await createEmptyFolder();
  onTestFinished(() => rm(folder, { recursive: true }));
  return folder;
}

describe.each<Format>(['esm', 'cjs'])('in a bundle of the format %s', { timeout: 120_000 }, (format) => {
  /** A program that prints the entries that it has loaded. */
  function loading(specifiers: readonly string[], resolveDir: string): BuildOptions {
    const statements = specifiers.map((specifier, index) => {
      const load =
        format === 'esm'
          ? `import * as entry${index} from '${specifier}';`
          : `const entry${index} = require('${specifier}');`;
      return `${load} if (Object.keys(entry${index}).length > 0) console.log('${specifier}');`;
    });
    return { stdin: { contents: statements.join('\n'), resolveDir } };
  }

  it('the entries load without node_modules', async () => {
    const specifiers = entries.flatMap(({ subpath, specifier }) =>
      NEED_THEIR_FILES[format].includes(subpath) ? [] : specifier,
    );
    const folder = await temporaryFolder();
    const file = await bundle(folder, format, loading(specifiers, project));
    const { stdout } = await promisify(execFile)(process.execPath, [file], { cwd: folder, env: {} });
    expect(stdout.trim().split('\n')).toEqual(specifiers);
  });

  it("only the dashboard's entry adds its page", async () => {
    const containsPage = async (specifiers: readonly string[]): Promise<boolean> => {
      const external = Object.keys({ ...library.peerDependencies, ...library.peerDependenciesMeta });
      const file = await bundle(await temporaryFolder(), format, { ...loading(specifiers, project), external });
      return (await readFile(file, 'utf8')).includes(TEXT_OF_THE_PAGE);
    };
    const dashboard = `${library.name}/dashboard`;
    expect(await containsPage([dashboard])).toBe(true);
    expect(await containsPage(entries.map(({ specifier }) => specifier).filter((one) => one !== dashboard))).toBe(
      false,
    );
  });

  it('the library needs no optional peer', async () => {
    const folder = await temporaryFolder();
    await cp(join(project, 'node_modules'), join(folder, 'node_modules'), { recursive: true });
    const specifiers = ['', '/dashboard', '/http', '/kafka', '/webhooks'].map((subpath) => library.name + subpath);
    const external = Object.keys({ ...library.dependencies, ...library.peerDependencies });
    const file = await bundle(folder, format, { ...loading(specifiers, folder), external });
    expect(await readFile(file, 'utf8')).toContain('import("kafkajs")');
  });
});

it("the manual's command writes a bundle that runs without node_modules", { timeout: 120_000 }, async () => {
  const root = fileURLToPath(new URL('../../../', import.meta.url));
  const manual = await readFile(join(root, 'docs/guides/application-settings.md'), 'utf8');
  const args = /^npx esbuild (.*)/m.exec(manual.replaceAll('\\\n', ''))?.[1]?.split(/ +/) ?? [];
  expect(args).toContain('--outfile=bundle.cjs');
  const program = `const { NestFactory } = require('@nestjs/core');
require('${library.name}');
NestFactory.create(class Root {}, { logger: false }).then(() => console.log('created'));`;
  await mkdir(join(project, 'dist'));
  await writeFile(join(project, 'dist/main.js'), program);
  // The repository's tsconfig.json must not apply.
  await writeFile(join(project, 'tsconfig.json'), '{}');
  await promisify(execFile)(join(root, 'node_modules/.bin/esbuild'), args, { cwd: project });

  const folder = await temporaryFolder();
  await cp(join(project, 'bundle.cjs'), join(folder, 'bundle.cjs'));
  const { stdout } = await promisify(execFile)(process.execPath, ['bundle.cjs'], { cwd: folder, env: {} });
  expect(stdout).toBe('created\n');
  const builds = (await readFile(join(folder, 'bundle.cjs'), 'utf8')).match(
    /(?<=node_modules\/class-transformer\/)\w+/g,
  );
  expect(new Set(builds)).toEqual(new Set(['cjs']));
});

/** The matches in the package's modules of one format, except for those of the CLI. */
async function findInModules(pattern: RegExp, extension: '.js' | '.cjs' = '.js'): Promise<string[]> {
  const dist = join(project, 'node_modules', library.name, 'dist');
  const paths = (await readdir(dist, { recursive: true })).filter(
    (path) => path.endsWith(extension) && !/^(cli|dashboard\/page)\//.test(path),
  );
  const files = await Promise.all(paths.map((path) => readFile(join(dist, path), 'utf8')));
  return files.flatMap((code) => code.match(pattern) ?? []).sort();
}

// Mocks of ES modules do not apply to require(). webpack tolerates a missing package only in a try block.
it('the ES modules load each optional package with import() and a literal name, in a try block', async () => {
  const calls = ['@nestjs/microservices', 'cron', 'kafkajs', 'pg-logical-replication'].map(
    (name) => `import("${name}")`,
  );
  expect(await findInModules(/\bimport\(.*?\)/g)).toEqual(calls);
  expect(await findInModules(/(?<=try \{\n.*)\bimport\(.*?\)/g)).toEqual(calls);
});

// Older versions of webpack fail for the import() of a missing package even in a try block.
it('the ES modules hide the import of cron from webpack', async () => {
  expect(await findInModules(/(typeof __webpack_require__ .*)?import\("cron"\)/g)).toEqual([
    expect.stringMatching(/^typeof __webpack_require__ === "function" \? requireCron\(\) :/),
  ]);
});

it('the CommonJS modules require cron only directly in a try block', async () => {
  expect(await findInModules(/(try \{ return )?require\("cron"\)/g, '.cjs')).toEqual(['try { return require("cron")']);
});

it('the ES modules do not import createRequire(), whose calls webpack replaces with undefined', async () => {
  expect(await findInModules(/^import .*\bcreateRequire\b.*/gm)).toEqual([]);
});
