import { join } from 'node:path';
import ts from 'typescript';
import library from '../../../libs/outbox/package.json' with { type: 'json' };
import { ROOT } from '../pages.js';

const SOURCES = join(ROOT, 'libs/outbox/src');

/** One subpath of the package, with what it exports. */
export interface Subpath {
  readonly name: string;
  readonly exports: readonly ts.Symbol[];
}

/** The sources of the library as the compiler sees them, without what they import from elsewhere: that makes it quick. */
export class PublicApi {
  readonly checker: ts.TypeChecker;
  readonly subpaths: readonly Subpath[];
  readonly #program: ts.Program;

  constructor() {
    const entries = Object.entries(library.exports).flatMap(([subpath, target]) =>
      typeof target === 'string' ? [] : { name: join(library.name, subpath), file: sourceOf(target.default) },
    );
    this.#program = parse(entries.map(({ file }) => file));
    this.checker = this.#program.getTypeChecker();
    this.subpaths = entries.map(({ name, file }) => ({ name, exports: this.#exportsOf(file) }));
  }

  /** Every class of the library that defines an error code, whether or not it is exported. */
  errorClasses(): ts.ClassDeclaration[] {
    return this.#program
      .getSourceFiles()
      .filter(({ fileName }) => fileName.startsWith(SOURCES))
      .flatMap(({ statements }) => statements.filter(ts.isClassDeclaration))
      .filter(
        (declaration) => baseOf(declaration) === 'OutboxError' || /\breadonly code = '/.test(declaration.getText()),
      );
  }

  /** The interface of that name, wherever it is exported from. */
  interfaceNamed(name: string): ts.Symbol {
    const found = this.subpaths.flatMap((subpath) => subpath.exports).find((symbol) => symbol.name === name);
    if (found === undefined) throw new Error(`no subpath exports ${name}`);
    return found;
  }

  /** The doc comment without its tags; empty where there is none. */
  commentOf(symbol: ts.Symbol): string {
    return ts.displayPartsToString(symbol.getDocumentationComment(this.checker)).trim();
  }

  #exportsOf(file: string): ts.Symbol[] {
    const source = this.#program.getSourceFile(file);
    const module = source === undefined ? undefined : this.checker.getSymbolAtLocation(source);
    if (module === undefined) throw new Error(`${file} is not there, or exports nothing`);
    return this.checker
      .getExportsOfModule(module)
      .map((symbol) => (symbol.flags & ts.SymbolFlags.Alias ? this.checker.getAliasedSymbol(symbol) : symbol))
      .sort((one, other) => one.name.localeCompare(other.name, 'en'));
  }
}

export function baseOf(declaration: ts.ClassDeclaration): string | undefined {
  const clause = declaration.heritageClauses?.find(({ token }) => token === ts.SyntaxKind.ExtendsKeyword);
  return clause?.types[0]?.expression.getText();
}

function sourceOf(built: string): string {
  return join(SOURCES, built.replace(/^\.\/dist\//, '').replace(/\.js$/, '.ts'));
}

function parse(files: readonly string[]): ts.Program {
  const options: ts.CompilerOptions = {
    target: ts.ScriptTarget.ES2023,
    module: ts.ModuleKind.NodeNext,
    moduleResolution: ts.ModuleResolutionKind.NodeNext,
    lib: ['lib.es5.d.ts'],
    types: [],
    strict: true,
    experimentalDecorators: true,
  };
  const host = ts.createCompilerHost(options);
  host.resolveModuleNameLiterals = (literals, importer) =>
    literals.map(({ text }) =>
      text.startsWith('.')
        ? ts.resolveModuleName(text, importer, options, host, undefined, undefined, ts.ModuleKind.ESNext)
        : { resolvedModule: undefined },
    );
  return ts.createProgram(files, options, host);
}
