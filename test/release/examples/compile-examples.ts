import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { ROOT } from '../../support/runner/needs.js';

/** Texts by path. */
export type SourceFiles = Readonly<Record<string, string>>;

export interface ExampleProject {
  readonly examples: SourceFiles;
  /** Files of the reader's application that the pages do not print. An example with the same path replaces one. */
  readonly imported: SourceFiles;
}

export interface CompilerError {
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

/** In the repository, so that the examples find Nest, TypeORM and the clients of the brokers. */
const FOLDERS = join(ROOT, 'test/release/examples/.tmp');
const ERROR = /^(.+)\((\d+),\d+\): error (TS\d+: .*)$/gm;

/** After some errors, such as one of syntax, the compiler skips its later phases. These lines fail in those phases. */
const CANARY = `export const ofTypes: number = '';
export const ofDeclarations = class { private readonly hidden = 1; };
`;

const COMPILER_OPTIONS = {
  module: 'nodenext',
  target: 'es2023',
  lib: ['es2024'],
  types: ['node'],
  declaration: true,
  emitDeclarationOnly: true,
  rootDir: '.',
  outDir: 'out',
  strict: true,
  strictPropertyInitialization: false,
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
  isolatedModules: true,
  skipLibCheck: true,
  paths: { 'order-events': ['./order-events/index.ts'] },
};

/**
 * Compiles the examples as an ES module with declarations.
 *
 * @param library the folder of a built package.
 * @throws if the compiler has not checked both the types and the declarations.
 */
export function compileExamples({ examples, imported }: ExampleProject, library: string): CompilerError[] {
  mkdirSync(FOLDERS, { recursive: true });
  const folder = mkdtempSync(join(FOLDERS, 'project-'));
  try {
    const sources = { ...imported, ...examples, 'canary.ts': CANARY };
    writeFiles(folder, {
      ...sources,
      'package.json': JSON.stringify({ type: 'module' }),
      'tsconfig.json': JSON.stringify({ compilerOptions: COMPILER_OPTIONS, files: Object.keys(sources) }),
    });
    // A copy, because the compiler could name the private types of a linked package by their path.
    for (const name of ['package.json', 'dist']) {
      cpSync(join(library, name), join(folder, 'node_modules/nestjs-transactional-outbox', name), { recursive: true });
    }
    return compile(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function writeFiles(folder: string, files: SourceFiles): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}

function compile(folder: string): CompilerError[] {
  const args = [join(ROOT, 'node_modules/typescript-7/bin/tsc'), '--pretty', 'false'];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  const errors = [...stdout.matchAll(ERROR)].map(([, file = '', line, message = '']) => ({
    file,
    line: Number(line),
    message: message.replaceAll(folder, '.'),
  }));
  const ofCanary = errors.filter(({ file }) => file === 'canary.ts');
  if (ofCanary.length !== 2) throw new Error(`The examples were not checked completely:\n${stdout}${stderr}`);
  return errors.filter((error) => !ofCanary.includes(error));
}
