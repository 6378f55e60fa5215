import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../cli-error.js';

const NEEDED = ['@nestjs/core', '@nestjs/typeorm', 'typeorm', 'pg'];

export interface Project {
  readonly directory: string;
  /** Its files are ES modules: relative imports need their extension. */
  readonly isEsm: boolean;
  readonly dependencies: ReadonlySet<string>;
  /** The command lines of its scripts. */
  readonly scripts: readonly string[];
}

/** @throws UsageError when this is no NestJS application with TypeORM on PostgreSQL. */
export function readProject(directory: string): Project {
  const path = join(directory, 'package.json');
  if (!existsSync(path)) {
    throw new UsageError(
      `${directory} has no package.json. Run this command in the folder of your NestJS application.`,
    );
  }
  const manifest = parsed(path);
  const declared = { ...manifest.dependencies, ...manifest.devDependencies, ...manifest.peerDependencies };
  const missing = NEEDED.filter((name) => !(name in declared));
  if (missing.length > 0) {
    throw new UsageError(
      `${path} does not list ${missing.join(', ')}. The outbox requires TypeORM and PostgreSQL: run npm install ${missing.join(' ')}, and configure TypeOrmModule first.`,
    );
  }
  return {
    directory,
    isEsm: manifest.type === 'module',
    dependencies: new Set(Object.keys(declared)),
    scripts: Object.values(manifest.scripts ?? {}),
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
    return JSON.parse(readFileSync(path, 'utf8')) as Manifest; // npm has read it before
  } catch (error) {
    throw new UsageError(`${path} is not valid JSON. Fix it first.`, error);
  }
}
