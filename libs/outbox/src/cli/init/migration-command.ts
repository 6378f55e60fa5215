import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Project } from './project.js';
import { DATA_SOURCE_ARGUMENT, descendants, type Sources, type SourceText } from './source-text.js';

/** Scripts that do more than migrate, or migrate another database. */
const OTHER_PURPOSE = /start|serve|deploy|build|test|e2e|seed|reset|fresh|prod|staging|install/i;
const MIGRATION_RUN = /\bmigrations?:run\b/;

/**
 * The command that runs the migrations in this project: its own script if it has one, and otherwise this library's.
 *
 * @param flags appended to this library's command.
 */
export function migrationCommand({ directory, scripts }: Project, { all }: Sources, flags: string): string {
  const has = (file: string): boolean => existsSync(join(directory, file));
  const manager = (has('pnpm-lock.yaml') && 'pnpm') || (has('yarn.lock') && 'yarn') || 'npm';
  const [own] = Object.entries(scripts)
    .filter(([name, text]) => !OTHER_PURPOSE.test(name) && (MIGRATION_RUN.test(name) || onlyMigrates(text)))
    .map(([name]) => name)
    .sort((one, other) => Number(other.includes('migration:run')) - Number(one.includes('migration:run')));
  if (own !== undefined) return `${manager} run ${own}`;

  const file = all.find(exportsDataSource)?.path;
  const typeorm = `${manager} run typeorm${manager === 'npm' ? ' --' : ''} migration:run`;
  if (scripts.typeorm?.match(DATA_SOURCE_ARGUMENT)) return typeorm;
  if (file === undefined) return `npx outbox migrate --inbox --url <database URL>${flags}`;
  return scripts.typeorm === undefined
    ? `npx outbox migrate --inbox --config ${file}${flags}`
    : `${typeorm} -d ${file}`;
}

/** Whether a script at most builds and migrates. One that drops or reverts first must never be recommended. */
function onlyMigrates(script: string): boolean {
  const commands = script.split(/[&|;]+/);
  return MIGRATION_RUN.test(script) && commands.every((one) => MIGRATION_RUN.test(one) || /\b(build|tsc)\b/.test(one));
}

/** Whether the file creates a DataSource when it is loaded, as TypeORM's CLI requires. */
function exportsDataSource({ compiler, tree }: SourceText): boolean {
  return descendants(tree).some(
    (node) =>
      compiler.isNewExpression(node) &&
      node.expression.getText() === 'DataSource' &&
      compiler.findAncestor(node, compiler.isFunctionLike) === undefined,
  );
}
