import { execFile } from 'node:child_process';
import { cp, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { BuildOptions } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import { entries } from '../entries.js';
import { bundle, createEmptyFolder, createProject, type Format } from './project.js';

/** The clients of these entries cannot be bundled without further settings, with or without the library. */
const NEED_THEIR_FILES = ['./health', './kafka/platformatic'];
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
      NEED_THEIR_FILES.includes(subpath) ? [] : specifier,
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
    expect(await readFile(file, 'utf8')).toContain('require("kafkajs")');
  });
});

// No bundler includes a name in a variable, and older versions of webpack fail for a literal name that is not installed.
it('only the CLI uses import(), except for a package that Nest imports too', async () => {
  const dist = join(project, 'node_modules', library.name, 'dist');
  const paths = (await readdir(dist, { recursive: true })).filter((path) => /^(?!cli\/).*\.js$/.test(path));
  const files = await Promise.all(paths.map((path) => readFile(join(dist, path), 'utf8')));
  expect(files.flatMap((code) => code.match(/\bimport\(.*?\)/g) ?? [])).toEqual(['import("@nestjs/microservices")']);
});
