import type ts from 'typescript';
import type { TypeScript } from './project.js';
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
    this.style = styleOf(before);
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

function styleOf(source: string): Style {
  const indent = /^(\t+| +)\S/m.exec(source)?.[1] ?? '  ';
  const [firstImport = ''] = /^import .*$/m.exec(source) ?? [];
  const quote = firstImport.includes('"') ? '"' : "'";
  const endsWithSemicolon = firstImport === '' || firstImport.trimEnd().endsWith(';');
  const lineEnd = source.includes('\r\n') ? '\r\n' : '\n';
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
