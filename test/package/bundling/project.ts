import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { type BuildOptions, build } from 'esbuild';
import ts from 'typescript';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import { packLibrary } from '../../support/packed-library.js';

export type Format = 'esm' | 'cjs';

const APPLICATION = fileURLToPath(new URL('application', import.meta.url));
/** Below the repository, so that the application and the library find the packages of the workspace. */
const PROJECTS = fileURLToPath(new URL('.tmp', import.meta.url));

/** Nest and Terminus import these on demand, and they are not installed. */
const MISSING_PEERS_OF_NEST = [
  '@nestjs/websockets',
  'mqtt',
  '@grpc/grpc-js',
  '@mikro-orm/core',
  '@nestjs/axios',
  '@nestjs/mongoose',
  '@nestjs/sequelize',
];
/** An ES module has no `require`, which bundled CommonJS packages need for Node's own modules. */
const REQUIRE =
  "import { createRequire as makeRequire } from 'node:module'; const require = makeRequire(import.meta.url);";

/** Installs the packed library in a new project. @returns its folder, which the caller removes. */
export async function createProject(): Promise<string> {
  await mkdir(PROJECTS, { recursive: true });
  const project = await mkdtemp(join(PROJECTS, 'project-'));
  const installed = join(project, 'node_modules', library.name);
  await mkdir(installed, { recursive: true });
  // Otherwise the package's name would resolve to the repository's root manifest.
  await writeFile(join(project, 'package.json'), '{}');
  const { filename } = await packLibrary({ folder: project });
  await promisify(execFile)('tar', ['-xzf', join(project, filename), '-C', installed, '--strip-components=1']);
  return project;
}

/** Compiles the files of `application/` into a project. @returns the main file. */
export async function compileApplication(project: string, format: Format): Promise<string> {
  const folder = await mkdtemp(join(project, format));
  await writeFile(join(folder, 'package.json'), JSON.stringify({ type: format === 'esm' ? 'module' : 'commonjs' }));
  const compilerOptions: ts.CompilerOptions = {
    module: format === 'esm' ? ts.ModuleKind.ESNext : ts.ModuleKind.CommonJS,
    target: ts.ScriptTarget.ES2023,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
  };
  for (const name of await readdir(APPLICATION)) {
    const { outputText } = ts.transpileModule(await readFile(join(APPLICATION, name), 'utf8'), { compilerOptions });
    await writeFile(join(folder, name.replace(/\.ts$/, '.js')), outputText);
  }
  return join(folder, 'main.js');
}

/** A folder from which no node_modules can be reached. The caller removes it. */
export function createEmptyFolder(): Promise<string> {
  return mkdtemp(join(tmpdir(), 'outbox-bundle-'));
}

/** Bundles a program with its dependencies. @returns the one file that it writes into the folder. */
export async function bundle(folder: string, format: Format, options: BuildOptions): Promise<string> {
  const outfile = join(folder, format === 'esm' ? 'main.mjs' : 'main.cjs');
  await build({
    bundle: true,
    platform: 'node',
    format,
    outfile,
    external: MISSING_PEERS_OF_NEST,
    banner: { js: format === 'esm' ? REQUIRE : '' },
    // The repository's tsconfig.json must not apply.
    tsconfigRaw: {},
    logLevel: 'silent',
    ...options,
  });
  return outfile;
}
