import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type ts from 'typescript';
import { UsageError } from '../terminal.js';
import type { Project, TypeScript } from './project.js';
import { CannotEdit } from './steps.js';

/** A source file and its pending edits. All other text is preserved byte for byte. */
export class SourceText {
  readonly tree: ts.SourceFile;
  readonly style: Style;
  /** Single-line lists that get one line per element, which indents the lists inside them. */
  readonly spreadLists = new Set<ts.Node>();
  private readonly edits: Edit[] = [];
  private readonly imports = new Map<string, readonly string[]>();

  constructor(
    readonly compiler: TypeScript,
    readonly path: string,
    readonly before: string,
  ) {
    this.tree = compiler.createSourceFile(path, before, compiler.ScriptTarget.Latest, true);
    this.style = styleOf(compiler, this.tree);
  }

  /** @throws CannotEdit for a file with syntax errors, whose tree cannot be trusted. */
  requireValidSyntax(): void {
    this.refuseSyntaxErrors(this.before, 'cannot be read');
  }

  /** Replaces a range. The new text is converted to the file's style. */
  replace(from: number, to: number, text: string): void {
    this.edits.push({ from, to, text });
  }

  insert(at: number, text: string): void {
    this.edits.push(insertion(at, text));
  }

  /** Names that the file already imports are skipped. */
  addImport(names: readonly string[], module: string): void {
    this.imports.set(module, [...new Set([...(this.imports.get(module) ?? []), ...names])]);
  }

  /** @throws CannotEdit when a needed name is taken, or an edited file is not valid TypeScript. */
  after(): string {
    if (this.edits.length === 0) return this.before;
    const imports = [...this.imports].flatMap(([module, names]) => importEdit(this, names, module) ?? []);
    let [text, position] = ['', 0];
    for (const edit of [...imports, ...this.edits].toSorted((a, b) => a.from - b.from)) {
      text += this.before.slice(position, edit.from) + this.style.write(edit.text);
      position = edit.to;
    }
    text += this.before.slice(position);
    this.refuseSyntaxErrors(text, 'would not be valid TypeScript after the change');
    return text;
  }

  indentAt(position: number): string {
    const lineStart = this.before.lastIndexOf('\n', position - 1) + 1;
    return /^[ \t]*/.exec(this.before.slice(lineStart))?.[0] ?? '';
  }

  private refuseSyntaxErrors(text: string, what: string): void {
    const { diagnostics = [] } = this.compiler.transpileModule(text, {
      reportDiagnostics: true,
      fileName: this.path,
      compilerOptions: { experimentalDecorators: true },
    });
    const [first] = diagnostics.filter(({ category }) => category === this.compiler.DiagnosticCategory.Error);
    if (first === undefined) return;
    const message = this.compiler.flattenDiagnosticMessageText(first.messageText, ' ');
    throw new CannotEdit(`${this.path} ${what}: ${message}`);
  }
}

interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

function insertion(at: number, text: string): Edit {
  return { from: at, to: at, text };
}

/** The formatting of a file, which added code follows. */
interface Style {
  readonly indent: string;
  /** Converts single quotes, semicolons and line feeds to the file's conventions. */
  write(text: string): string;
}

function styleOf(compiler: TypeScript, tree: ts.SourceFile): Style {
  // The lines of a block comment are aligned with its first asterisk.
  const indent = /^(\t+| +)[^\s*]/m.exec(tree.text.replaceAll(/^[ \t]*\/\*.*?\*\//gms, ''))?.[1] ?? '  ';
  const firstImport = tree.statements.find(compiler.isImportDeclaration);
  const quote = firstImport?.moduleSpecifier.getText().startsWith('"') ? '"' : "'";
  const endsWithSemicolon = firstImport?.getText().endsWith(';') ?? true;
  const lineEnd = tree.text.includes('\r\n') ? '\r\n' : '\n';
  return {
    indent,
    write: (text) =>
      (endsWithSemicolon ? text : text.replaceAll(/;$/gm, '')).replaceAll("'", quote).replaceAll(/\r?\n/g, lineEnd),
  };
}

/**
 * Imports the names that are missing, extending an existing import of the module if there is one.
 *
 * @throws CannotEdit if the file already uses one of the names.
 */
function importEdit(file: SourceText, names: readonly string[], module: string): Edit | undefined {
  const { compiler, tree, path } = file;
  const imports = tree.statements.filter(compiler.isImportDeclaration);
  const bindings = imports.flatMap((statement) => namedBindings(file, statement, module) ?? [])[0];
  const imported = bindings?.elements.map(({ name }) => name.text) ?? [];
  const missing = names.filter((name) => !imported.includes(name));
  const taken = missing.find((name) => declaredNames(file).includes(name));
  if (taken !== undefined)
    throw new CannotEdit(`${path} uses the name ${taken} for something that is not from ${module}.`);
  if (missing.length === 0) return undefined;
  const last = bindings?.elements.at(-1);
  if (last !== undefined) return insertion(last.end, `, ${missing.join(', ')}`);
  const statement = `import { ${missing.join(', ')} } from '${module}';`;
  const before = imports.at(-1);
  if (before === undefined) return insertion(tree.statements[0]?.getStart() ?? 0, `${statement}\n`);
  return insertion(before.end, `\n${statement}`);
}

/** `{ … }` of an import of values from this module. */
function namedBindings(
  { compiler }: SourceText,
  { importClause, moduleSpecifier }: ts.ImportDeclaration,
  module: string,
): ts.NamedImports | undefined {
  const bindings = importClause?.namedBindings;
  const isOfModule = compiler.isStringLiteral(moduleSpecifier) && moduleSpecifier.text === module;
  if (!isOfModule || bindings === undefined || importClause?.isTypeOnly) return undefined;
  return compiler.isNamedImports(bindings) ? bindings : undefined;
}

/** Names that the file imports, or gives to classes, functions and constants. */
function declaredNames({ compiler, tree }: SourceText): string[] {
  return tree.statements.flatMap((statement) => {
    if (compiler.isImportDeclaration(statement)) {
      const { name, namedBindings: bindings } = statement.importClause ?? {};
      const named = bindings && (compiler.isNamedImports(bindings) ? bindings.elements : [bindings]);
      return [name, ...(named ?? []).map((each) => each.name)].flatMap((each) => each?.text ?? []);
    }
    if (compiler.isVariableStatement(statement)) {
      return statement.declarationList.declarations.map(({ name }) => name.getText());
    }
    const hasName = compiler.isClassDeclaration(statement) || compiler.isFunctionDeclaration(statement);
    return hasName ? (statement.name?.text ?? []) : [];
  });
}

export function descendants(node: ts.Node): ts.Node[] {
  return node.getChildren().flatMap((child) => [child, ...descendants(child)]);
}

const LEFT_OUT = /(^|\/)(node_modules|dist)\/|\.(spec|test|e2e-spec|d)\.ts$/;
/** Only files that match one of these are parsed. */
const OF_INTEREST = [
  /\b(OutboxModule|InboxModule|outboxMigrations|inboxMigrations|currentManager|InboxGuard)\b|@Inbox\(/,
  /\boutboxAndInboxMigrations\b|\blisteners:/,
  /DataSource|TypeOrm|ConnectionOptions|\b(entities|migrations|autoLoadEntities)\s*[:,}]|['"`]postgres['"`]/,
  /\b(NestFactory|enableShutdownHooks|enableInboxRoutes|SIGTERM|ClsPluginTransactional)\b/,
];
export const DATA_SOURCE_ARGUMENT = /(?:^|\s)(?:-d|--dataSource)[\s=]+["']?([^\s"']+)/g;

export interface Sources {
  readonly rootModule: SourceText;
  /** The files that may concern the outbox or a DataSource, including the root module. */
  readonly all: readonly SourceText[];
  /** The files of `all` outside the root module's folder, where the DataSource for TypeORM's CLI may be. */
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
  const named = Object.values(scripts).flatMap((script) =>
    [...script.matchAll(DATA_SOURCE_ARGUMENT)].map(([, name = '']) => name),
  );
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

/** Whether an HTTP route has `@Inbox` or InboxGuard on its method or its class. */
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
