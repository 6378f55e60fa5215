import type ts from 'typescript';
import type { SourceText } from './source-text.js';

export const LIBRARY = 'nestjs-transactional-outbox';

/** Code and the imports that it needs. It is either written to a file or printed as a step. */
export interface Addition {
  readonly code: string;
  readonly imports: readonly (readonly [name: string, module: string])[];
}

export function importFor(source: SourceText, additions: readonly Addition[]): void {
  for (const [name, module] of additions.flatMap(({ imports }) => imports)) source.addImport([name], module);
}

/** The import statements of the additions, followed by this code. */
export function withImports(additions: readonly Addition[], code: string): string {
  const names = new Map<string, Set<string>>();
  for (const [name, module] of additions.flatMap(({ imports }) => imports)) {
    names.set(module, (names.get(module) ?? new Set<string>()).add(name));
  }
  const statements = [...names].map(([module, imported]) => `import { ${[...imported].join(', ')} } from '${module}';`);
  return statements.length === 0 ? code : `${statements.join('\n')}\n\n${code}`;
}

/** Appends elements to an array, or properties to an object, one per line. */
export function addToList(
  source: SourceText,
  list: ts.ArrayLiteralExpression | ts.ObjectLiteralExpression,
  items: readonly string[],
): void {
  const elements: ts.NodeArray<ts.Node> = 'elements' in list ? list.elements : list.properties;
  const last = elements.at(-1);
  const [first] = elements;
  const open = list.getStart();
  const isOnePerLine = first !== undefined && source.before.slice(open, first.getStart()).includes('\n');
  if (last === undefined || !isOnePerLine) {
    spread(source, list, elements, items);
    return;
  }
  const indent = source.indentAt(last.getStart());
  const lines = items.map((item) => `\n${indented(item, indent, source.style.indent)}`);
  if (elements.hasTrailingComma) {
    source.insert(behindComments(source, elements.end), lines.map((line) => `${line},`).join(''));
  } else {
    source.insert(last.end, ',');
    source.insert(behindComments(source, last.end), lines.join(','));
  }
}

/**
 * Puts each element of a single-line list on its own line. Only the whitespace between elements is replaced, so
 * comments and edits inside an element are preserved.
 */
function spread(source: SourceText, list: ts.Node, elements: ts.NodeArray<ts.Node>, items: readonly string[]): void {
  const enclosing = [...source.spreadLists].filter(({ pos, end }) => pos < list.pos && list.end < end);
  const outer = source.indentAt(list.getStart()) + source.style.indent.repeat(enclosing.length);
  if (!list.getText().includes('\n')) source.spreadLists.add(list);
  const inner = outer + source.style.indent;
  const last = elements.at(-1);
  for (const element of elements) {
    const from = element.getFullStart();
    source.replace(from, endOfSpace(source, from), `\n${inner}`);
  }
  if (last !== undefined && !elements.hasTrailingComma) source.insert(last.end, ',');
  const close = list.end - 1;
  const rest = source.before.slice(elements.end, close);
  if (last === undefined && rest.trim() !== '') {
    source.replace(elements.end, endOfSpace(source, elements.end), `\n${inner}`);
  }
  const lines = items.map((item) => `\n${indented(item, inner, source.style.indent)},`);
  source.replace(elements.end + rest.trimEnd().length, close, `${lines.join('')}\n${outer}`);
}

function endOfSpace({ before }: SourceText, from: number): number {
  return from + before.slice(from).search(/\S/);
}

function behindComments({ compiler, before }: SourceText, position: number): number {
  return compiler.getTrailingCommentRanges(before, position)?.at(-1)?.end ?? position;
}

/** Converts an indentation of two spaces to `step`, and adds `outer` to every line. */
export function indented(text: string, outer: string, step: string): string {
  return text
    .split('\n')
    .map((line) => line.replace(/^( {2})*/, (spaces) => outer + step.repeat(spaces.length / 2)))
    .join('\n');
}
