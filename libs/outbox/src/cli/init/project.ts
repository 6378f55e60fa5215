import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type ts from 'typescript';
import { installedVersion } from '../../core/support/installed-packages.js';
import { UsageError } from '../terminal.js';

const NEEDED = ['@nestjs/core', '@nestjs/typeorm', 'typeorm', 'pg'];

export interface Project {
  readonly directory: string;
  /** Its files are ES modules: relative imports need their extension. */
  readonly isEsm: boolean;
  readonly dependencies: ReadonlySet<string>;
  readonly scripts: Readonly<Record<string, string>>;
}

/** @throws UsageError unless this is a NestJS application with TypeORM on PostgreSQL. */
export function readProject(directory: string): Project {
  const path = join(directory, 'package.json');
  if (!existsSync(path)) {
    throw new UsageError(
      `${directory} has no package.json. Run this command in the folder of your NestJS application.`,
    );
  }
  const manifest = parsed(path);
  const declared = { ...manifest.dependencies, ...manifest.devDependencies, ...manifest.peerDependencies };
  const missing = NEEDED.filter((name) => !(name in declared) && installedVersion(name, path) === undefined);
  if (missing.length > 0) {
    throw new UsageError(
      `${path} does not list ${missing.join(', ')}. The outbox requires TypeORM and PostgreSQL: run npm install ${missing.join(' ')}, and add TypeOrmModule.forRoot() to the root module first.`,
    );
  }
  return {
    directory,
    isEsm: manifest.type === 'module',
    dependencies: new Set(Object.keys(declared)),
    scripts: manifest.scripts ?? {},
  };
}

interface Manifest {
  readonly type?: string;
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: object;
  readonly devDependencies?: object;
  readonly peerDependencies?: object;
}

function parsed(path: string): Manifest {
  try {
    return JSON.parse(readFileSync(path, 'utf8')) as Manifest; // npm has validated it
  } catch (error) {
    throw new UsageError(`${path} is not valid JSON. Fix it first.`, error);
  }
}

export type TypeScript = typeof ts;

/**
 * Loads the project's own TypeScript, which knows the syntax of its files. Falls back to the Nest CLI's copy, because
 * the native TypeScript compiler lacks the compiler API.
 *
 * @throws UsageError if neither is installed.
 */
export function loadTypeScript(directory: string): TypeScript {
  const ofProject = createRequire(join(directory, 'package.json'));
  const found = required(ofProject, 'typescript') ?? required(ofOtherPackage(ofProject, '@nestjs/cli'), 'typescript');
  if (found !== undefined) return found;
  throw new UsageError(
    `the TypeScript compiler API is not installed in ${directory}. Install your dependencies (npm install), or typescript 6, first.`,
  );
}

function ofOtherPackage(from: NodeJS.Require, name: string): NodeJS.Require | undefined {
  try {
    return createRequire(from.resolve(`${name}/package.json`));
  } catch {
    return undefined; // not installed
  }
}

function required(from: NodeJS.Require | undefined, name: string): TypeScript | undefined {
  try {
    const found = from?.(name) as Partial<TypeScript> | undefined;
    return typeof found?.createSourceFile === 'function' ? (found as TypeScript) : undefined; // only the compiler API has this function
  } catch {
    return undefined; // not installed
  }
}
