import { posix } from 'node:path';
import ts from 'typescript';

export const PACKAGE = 'nestjs-transactional-outbox';
export const LIBRARY = 'libs/outbox';

/** Returns the text of a file by its path from the release's root, or undefined if there is none. */
export type ReadFile = (path: string) => string | undefined;

/** A relative import that remains at run time. */
export interface Import {
  /** From the release's root, with the extension as written. */
  readonly path: string;
  /** `*` stands for the whole module. */
  readonly names: readonly string[];
}

export const isLibrarySource = (path: string): boolean => path.startsWith(`${LIBRARY}/src/`);

/** Lists the relative imports, re-exports and `import()` calls of a file, except those of types. */
export function importsOf(file: string, text: string): Import[] {
  const imports: Import[] = [];
  const add = (specifier: ts.Node | undefined, names: readonly string[]): void => {
    if (specifier === undefined || !ts.isStringLiteral(specifier) || !specifier.text.startsWith('.')) return;
    if (names.length > 0) imports.push({ path: posix.join(posix.dirname(file), specifier.text), names });
  };
  const visit = (node: ts.Node): void => {
    if (ts.isImportDeclaration(node) && node.importClause?.phaseModifier !== ts.SyntaxKind.TypeKeyword) {
      add(node.moduleSpecifier, valuesOf(node.importClause?.namedBindings));
    } else if (ts.isExportDeclaration(node) && !node.isTypeOnly) {
      add(node.moduleSpecifier, valuesOf(node.exportClause));
    } else if (ts.isCallExpression(node) && node.expression.kind === ts.SyntaxKind.ImportKeyword) {
      add(node.arguments[0], ['*']);
    }
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(file, text, ts.ScriptTarget.Latest));
  return imports;
}

/** Maps each value that the release exported to its entry point. A name that was removed since is still among them. */
export function publicNamesOf(read: ReadFile): Map<string, string> {
  const subpaths: Record<string, { folder: string }> = JSON.parse(read(`${LIBRARY}/subpaths.json`) ?? '{}');
  const entries = [
    ...Object.entries(subpaths).map(([name, { folder }]) => ({ entry: posix.join(PACKAGE, name), folder })),
    { entry: PACKAGE, folder: '.' },
  ];
  return new Map(
    entries.flatMap(({ entry, folder }) => {
      const file = posix.join(LIBRARY, 'src', folder, 'index.ts');
      const names = importsOf(file, read(file) ?? '').flatMap(({ names }) => names);
      return names.filter((name) => name !== '*').map((name) => [name, entry] as const);
    }),
  );
}

function valuesOf(bindings: ts.NamedImportBindings | ts.NamedExportBindings | undefined): string[] {
  if (bindings === undefined || !('elements' in bindings)) return ['*'];
  return bindings.elements.flatMap(({ isTypeOnly, propertyName, name }) =>
    isTypeOnly ? [] : (propertyName ?? name).text,
  );
}
