import { createRequire } from 'node:module';
import { join } from 'node:path';
import type ts from 'typescript';
import { UsageError } from '../cli-error.js';

/** The compiler as a library. */
export type TypeScript = typeof ts;

/**
 * The project's own compiler, which knows the syntax of its files; otherwise the one of its Nest CLI, because the native
 * compiler has no such interface.
 *
 * @throws UsageError when there is none.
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
    return typeof found?.createSourceFile === 'function' ? (found as TypeScript) : undefined; // the compiler's own name
  } catch {
    return undefined; // not installed
  }
}
