import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { UsageError } from '../cli-error.js';
import type { Project, TypeScript } from './project.js';
import { descendants, SourceText } from './source-text.js';

const LEFT_OUT = /(^|\/)(node_modules|dist)\/|\.(spec|test|e2e-spec|d)\.ts$/;
/** Only files that match one of these are parsed. */
const OF_INTEREST = [
  /\b(OutboxModule|InboxModule|outboxMigrations|inboxMigrations|currentManager|InboxGuard)\b|@Inbox\(/,
  /DataSource|TypeOrm|ConnectionOptions|\b(entities|migrations|autoLoadEntities):|['"`]postgres['"`]/,
  /\b(NestFactory|enableShutdownHooks|enableInboxRoutes|SIGTERM|ClsPluginTransactional)\b/,
];
const DATA_SOURCE_ARGUMENT = /(?:^|\s)(?:-d|--dataSource)[\s=]+["']?([^\s"']+)/g;

export interface Sources {
  readonly rootModule: SourceText;
  /** The files that may concern the outbox or a DataSource, including the root module. */
  readonly all: readonly SourceText[];
  /** Those of `all` that are outside the root module's folder, where TypeORM's CLI may have its DataSource. */
  readonly outside: readonly SourceText[];
}

/** @throws UsageError when there is no root module. */
export function readSources(compiler: TypeScript, project: Project, modulePath: string): Sources {
  const { directory } = project;
  const path = join(directory, modulePath);
  if (!existsSync(path)) {
    throw new UsageError(
      `${modulePath} does not exist in ${directory}. Specify the file of the root module with --module.`,
    );
  }
  const rootModule = new SourceText(compiler, relative(directory, path), readFileSync(path, 'utf8'));
  const folder = dirname(path);
  const inFolder = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => relative(directory, join(folder, name)))
    .filter((name) => name.endsWith('.ts'));
  const read = (names: readonly string[]): SourceText[] =>
    names
      .filter((name) => name !== rootModule.path && !LEFT_OUT.test(name.replaceAll('\\', '/')))
      .filter((name) => statSync(join(directory, name), { throwIfNoEntry: false })?.isFile())
      .sort()
      .map((name) => ({ name, text: readFileSync(join(directory, name), 'utf8') }))
      .filter(({ text }) => OF_INTEREST.some((pattern) => pattern.test(text)))
      .map(({ name, text }) => new SourceText(compiler, name, text));
  const outside = read(commandLineFiles(project).filter((name) => !inFolder.includes(name)));
  return { rootModule, all: [rootModule, ...read(inFolder), ...outside], outside };
}

/** The code files beside package.json, and those that its scripts pass to TypeORM's CLI. */
function commandLineFiles({ directory, scripts }: Project): string[] {
  const named = scripts.flatMap((script) => [...script.matchAll(DATA_SOURCE_ARGUMENT)].map(([, name = '']) => name));
  const names = [...readdirSync(directory), ...named].map((name) => relative(directory, resolve(directory, name)));
  return [...new Set(names)].filter((name) => /\.[cm]?[jt]s$/.test(name));
}

/** The files that call one of these functions, such as `OutboxModule.forRoot`. */
export function callersOf(sources: readonly SourceText[], ...names: readonly string[]): SourceText[] {
  return sources.filter(({ compiler, tree }) =>
    descendants(tree).some((node) => compiler.isCallExpression(node) && names.includes(node.expression.getText())),
  );
}

/** Whether the code of a file, as opposed to a comment, has one of these identifiers or strings. */
export function mentions(sources: readonly SourceText[], ...words: readonly string[]): boolean {
  return sources.some(({ compiler, tree }) =>
    descendants(tree).some(
      (node) => (compiler.isIdentifier(node) || compiler.isStringLiteralLike(node)) && words.includes(node.text),
    ),
  );
}

/** Whether a class has an HTTP route and a decorator of the inbox, on the same method or on itself. */
export function hasInboxRoutes(sources: readonly SourceText[]): boolean {
  return sources.some(({ compiler, tree }) =>
    descendants(tree)
      .filter(compiler.isMethodDeclaration)
      .some((method) => {
        const owners = compiler.isClassDeclaration(method.parent) ? [method, method.parent] : [method];
        const decorators = owners.flatMap((owner) => compiler.getDecorators(owner) ?? []).map((one) => one.getText());
        const has = (pattern: RegExp): boolean => decorators.some((text) => pattern.test(text));
        return has(/^@(Post|Put|Patch|All)\(/) && has(/^@Inbox\(|\bInboxGuard\b/);
      }),
  );
}
