import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { UsageError } from '../cli-error.js';
import type { TypeScript } from './load-typescript.js';
import { SourceText } from './source-text.js';

const LEFT_OUT = /(^|\/)(node_modules|dist)\/|\.(spec|test|e2e-spec|d)\.ts$/;
/** Only these are read as TypeScript. */
const OF_INTEREST =
  /\bOutboxModule\b|\bInboxModule\b|\boutboxMigrations\b|\binboxMigrations\b|DataSource|TypeOrm|ConnectionOptions|\b(entities|migrations|autoLoadEntities):|['"`]postgres['"`]/;

export interface Sources {
  readonly rootModule: SourceText;
  /** All that may have to do with the outbox or a DataSource, the root module among them. */
  readonly all: readonly SourceText[];
}

/** @throws UsageError when there is no root module; CannotEdit for a file with syntax errors. */
export function readSources(compiler: TypeScript, directory: string, modulePath: string): Sources {
  const path = join(directory, modulePath);
  if (!existsSync(path)) {
    throw new UsageError(
      `${modulePath} does not exist in ${directory}. Specify the file of the root module with --module.`,
    );
  }
  const rootModule = new SourceText(compiler, relative(directory, path), readFileSync(path, 'utf8'));
  const folder = dirname(path);
  const others = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => relative(directory, join(folder, name)))
    .filter((name) => name.endsWith('.ts') && name !== rootModule.path && !LEFT_OUT.test(name.replaceAll('\\', '/')))
    .sort()
    .map((name) => ({ name, text: readFileSync(join(directory, name), 'utf8') }))
    .filter(({ text }) => OF_INTEREST.test(text))
    .map(({ name, text }) => new SourceText(compiler, name, text));
  return { rootModule, all: [rootModule, ...others] };
}
