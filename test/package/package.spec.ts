import { execFile } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { publint } from 'publint';
import { build } from 'rolldown';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import { startChild } from '../support/child-process.js';
import { createTestDatabase } from '../support/database.js';
import { installNest11, NEST_11 } from '../support/nest-11.js';
import { type PackedLibrary, packLibrary } from '../support/packed-library.js';
import { entries, optionalPeers, peersOf } from './entries.js';
import { graphOf, packagesFrom } from './import-graph.js';
import { compile, type Resolution } from './type-resolution.js';

const execute = promisify(execFile);
const ROOT = fileURLToPath(new URL('../..', import.meta.url));
/** Below the repository, so that what is unpacked here finds the Nest 12, and every peer, of the workspace. */
const FOLDER = join(ROOT, 'test/package/.tmp');
const UNPACKED = join(FOLDER, 'node_modules/nestjs-transactional-outbox');

describe('the published package', { timeout: 120_000 }, () => {
  let packed: PackedLibrary;
  let tarball: string;
  let paths: readonly string[];

  beforeAll(async () => {
    rmSync(FOLDER, { recursive: true, force: true });
    mkdirSync(UNPACKED, { recursive: true });
    // Otherwise the package's name would resolve to the repository's root manifest.
    writeFileSync(join(FOLDER, 'package.json'), '{}');
    packed = await packLibrary({ folder: FOLDER });
    tarball = join(FOLDER, packed.filename);
    await execute('tar', ['-xzf', tarball, '-C', UNPACKED, '--strip-components=1']);
    paths = packed.files.map(({ path }) => path);
  });
  afterAll(() => rmSync(FOLDER, { recursive: true, force: true }));

  it('contains the compiled code, its types, the dashboard page and the manual, and no development files', () => {
    const page = /^dist\/dashboard\/page\/[\w-]+\.(html|css|js|svg)$/;
    const compiled = /^dist\/[\w/.-]+(?<!\.spec)\.(c?js|d\.c?ts)$/;
    const manual = /^(docs\/(?!contributing\/)[\w/.-]+\.(md|png|svg|json|sql|yml)|(README|CHANGELOG|SECURITY)\.md)$/;
    const others = paths.filter((path) => ![compiled, page, manual].some((kind) => kind.test(path)));
    expect(others.sort()).toEqual(['LICENSE', 'bin/outbox.js', 'package.json']);
    const named = [
      library.main,
      library.types,
      `./${library.bin.outbox}`,
      ...entries.flatMap(({ code, types }) => [code, types]),
    ];
    expect(named.filter((path) => !paths.includes(path.slice(2)))).toEqual([]);
  });

  it('contains every file that its README and its manual link to', () => {
    const links = paths
      .filter((path) => path.endsWith('.md'))
      .flatMap((page) =>
        [...readFileSync(join(UNPACKED, page), 'utf8').matchAll(/\]\((?!https?:)([^)\s#]+)/g)].map(
          ([, target = '']) => ({ page, path: join(dirname(page), target) }),
        ),
      );
    expect(links).toContainEqual({ page: 'README.md', path: 'docs/guides/getting-started.md' });
    expect(links.filter(({ path }) => !paths.includes(path))).toEqual([]);
  });

  it('contains every declaration that another one imports', () => {
    const imported = [...declarations().values()].flatMap((targets) => [...targets]);
    expect(imported.filter((target) => target.startsWith('/node_modules/.'))).toEqual([]);
  });

  it('the CommonJS copy contains neither import() nor import.meta, which Jest rejects', () => {
    const files = paths.filter((path) => path.endsWith('.cjs'));
    expect(files).toContain('dist/chunks/core.cjs');
    expect(files.filter((path) => /\bimport(\(|\.meta)/.test(readFileSync(join(UNPACKED, path), 'utf8')))).toEqual([]);
  });

  it('every dependency has a CommonJS build', async () => {
    const program = Object.keys(library.dependencies)
      .map((name) => `require('${name}');`)
      .join('');
    await execute(process.execPath, ['--no-experimental-require-module', '-e', program], { cwd: UNPACKED });
  });

  it('publint reports no problem', async () => {
    const { messages } = await publint({ pkgDir: UNPACKED, pack: false, strict: true });
    expect(messages).toEqual([]);
  });

  it('attw finds no wrong type', async () => {
    await expect(execute('npx', ['attw', tarball], { cwd: ROOT })).resolves.toBeDefined();
  });

  it.each<Resolution>([
    'nodenext from CommonJS',
    'node20 from CommonJS',
    'node16 from ESM',
    'node16 from CommonJS',
    'bundler',
    'commonjs',
  ])('every entry has its types under %s', async (resolution) => {
    expect(await compile(join(FOLDER, resolution), resolution)).toEqual([]);
  });

  describe('on Nest 12 as ESM', () => {
    let graph: ReturnType<typeof graphOf>;
    /** The names that each entry exports. */
    let exported: Readonly<Record<string, readonly string[]>>;

    beforeAll(async () => {
      const edges = join(FOLDER, 'edges');
      const program = join(FOLDER, 'import-all.mjs');
      for (const name of ['import-all.mjs', 'import-hook.mjs']) {
        await execute('cp', [fileURLToPath(new URL(name, import.meta.url)), FOLDER]);
      }
      const { stdout } = await execute(process.execPath, [
        program,
        edges,
        ...entries.map(({ specifier }) => specifier),
      ]);
      exported = JSON.parse(stdout);
      const lines = readFileSync(edges, 'utf8').trim().split('\n');
      graph = graphOf(lines.map((line) => JSON.parse(line)));
    });

    it('every entry can be imported', () => {
      expect(entries.filter(({ specifier }) => !exported[specifier]?.length)).toEqual([]);
    });

    it('importing the entries changes no global, and adds only symbols that are named after the library', async () => {
      const program = join(FOLDER, 'changed-globals.mjs');
      copyFileSync(new URL('changed-globals.mjs', import.meta.url), program);
      const peers = [...Object.keys(library.peerDependencies), ...optionalPeers].filter(
        (name) => name !== 'typescript',
      );
      const { stdout } = await execute(process.execPath, [program, peers.join(), Object.keys(exported).join()]);
      const changed: string[] = JSON.parse(stdout);
      expect(changed.filter((key) => !key.startsWith(`Symbol(${library.name}/`))).toEqual([]);
    });

    it('require() and import return the same classes', async () => {
      const program = join(FOLDER, 'require-all.cjs');
      copyFileSync(new URL('require-all.cjs', import.meta.url), program);
      const { stdout } = await execute(process.execPath, [program, ...Object.keys(exported)]);
      expect(Object.values(JSON.parse(stdout))).toEqual(
        Object.values(exported).map((names) => ({ names, isShared: true })),
      );
    });

    it('the root entry is a few files, because Node spends more time on finding a module than on running it', () => {
      const modules = new Set([pathToFileURL(join(UNPACKED, library.main)).href]);
      for (const module of modules) {
        for (const imported of graph.get(module) ?? [])
          if (imported.includes(`/${library.name}/dist/`)) modules.add(imported);
      }
      expect(modules.size).toBeGreaterThan(1);
      expect(modules.size).toBeLessThan(10);
    });

    it('a client library is loaded only by its own subpaths, and never by the root entry', () => {
      const loading = entries.map(({ subpath, code }) => {
        const packages = packagesFrom(graph, pathToFileURL(join(UNPACKED, code)).href);
        return [subpath, packages.filter((name) => optionalPeers.includes(name))] as const;
      });
      expect(loading).toEqual(entries.map((entry) => [entry.subpath, peersOf(entry)]));
    });
  });

  it('the types of the root entry need no optional peer', () => {
    const needed = packagesFrom(declarations(), join(UNPACKED, library.types));
    expect(needed).toContain('@nestjs/common');
    expect(needed.filter((name) => optionalPeers.includes(name))).toEqual([]);
  });

  describe('on Nest 11 as CommonJS', () => {
    beforeAll(() => installNest11(), 900_000);

    it('the installed package matches the packed one', () => {
      const installed = join(NEST_11, 'node_modules', library.name);
      const files = readdirSync(installed, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
      const found = files.map((file) => join(file.parentPath, file.name).slice(installed.length + 1));
      expect(found.filter((path) => !path.startsWith('node_modules/')).sort()).toEqual([...paths].sort());
    });

    it('an application can emit an event, which is dispatched and processed', async () => {
      const database = await createTestDatabase();
      const program = startChild(join(NEST_11, 'dist/commonjs.cjs'), { env: { DATABASE: database.url } });
      expect(await program.exited, program.lines.join('\n')).toBe(0);
      expect(JSON.parse(program.lines.at(-1) ?? '')).toEqual({
        processed: [{ event_type: 'order.placed' }],
        library: join(NEST_11, 'node_modules', library.name, library.main),
      });
      await database.drop();
    });

    const VALIDATING = join(NEST_11, 'dist/lazy-validation.cjs');

    async function bundled(): Promise<string[]> {
      const folder = mkdtempSync(join(tmpdir(), 'outbox-bundle-'));
      onTestFinished(() => rmSync(folder, { recursive: true }));
      const file = join(folder, 'main.cjs');
      await build({
        input: VALIDATING,
        platform: 'node',
        logLevel: 'silent',
        output: { file, format: 'cjs', codeSplitting: false },
      });
      return [file];
    }

    it.each([
      ['the ES modules', async () => [VALIDATING]],
      ['the CommonJS copy', async () => ['--no-experimental-require-module', VALIDATING]],
      ['a bundle without node_modules', bundled],
    ])('loads class-validator only for a class with rules, and has a readable stack, in %s', async (_, command) => {
      const database = await createTestDatabase();
      onTestFinished(() => database.drop());
      const { stdout } = await execute(process.execPath, await command(), {
        cwd: tmpdir(),
        env: { DATABASE: database.url },
      });
      expect(JSON.parse(stdout.trim().split('\n').at(-1) ?? '')).toEqual({
        greeted: ['ada'],
        wasLoaded: false,
        stack: expect.stringMatching(/^InvalidEventError: .*email must be an email.*at (async )?OutboxService\.\w+/s),
      });
    });
  });

  function declarations() {
    const files = paths.filter((path) => path.endsWith('.d.ts')).map((path) => join(UNPACKED, path));
    return graphOf(
      files.flatMap((file) =>
        ts.preProcessFile(readFileSync(file, 'utf8')).importedFiles.map(({ fileName }) => {
          const own = join(file, '..', fileName.replace(/\.js$/, '.d.ts'));
          return [file, fileName.startsWith('.') && existsSync(own) ? own : `/node_modules/${fileName}`] as const;
        }),
      ),
    );
  }
});
