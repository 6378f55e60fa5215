import type ts from 'typescript';
import { CannotEdit } from './cannot-edit.js';
import { importEdit } from './import-edit.js';
import type { TypeScript } from './load-typescript.js';
import { type Edit, insertion, type ParsedFile } from './parsed-file.js';
import { type Style, styleOf } from './style.js';

/** One source file and what is to become of it. What is not edited stays as it is, to the byte. */
export class SourceText implements ParsedFile {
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

  /** Puts text, written in the style of this library, in the place of what stands there. */
  replace(from: number, to: number, text: string): void {
    this.edits.push({ from, to, text });
  }

  insert(at: number, text: string): void {
    this.edits.push(insertion(at, text));
  }

  /** Names that the file needs from a module; those it has already are left alone. */
  need(names: readonly string[], module: string): void {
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

  /** Text of the line up to its first word. */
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
