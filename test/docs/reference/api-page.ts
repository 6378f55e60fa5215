import ts from 'typescript';
import { firstSentence, generated, table } from './markdown.js';
import { baseOf, type PublicApi } from './public-api.js';

/** What Nest and Node call, not users. */
const CALLED_BY_OTHERS = /^(on[A-Z]|configure$|canActivate$|Symbol)/;

/** Every public name by the subpath that exports it. */
export function apiPage(api: PublicApi): string {
  const sections = api.subpaths.map(
    ({ name, exports }) =>
      `## ${name}\n\n${table(
        ['name', 'kind', 'description'],
        exports.flatMap((symbol) => rowsOf(api, symbol)),
      )}`,
  );
  const introduction =
    'This page lists the exports of each entry point. For full signatures, parameters and errors, see the doc comments or the site that `npm run docs` builds.';
  return `${[generated('API', introduction), ...sections].join('\n\n')}\n`;
}

function rowsOf(api: PublicApi, symbol: ts.Symbol): string[][] {
  const row = [`\`${signatureOf(symbol.name, symbol)}\``, kindOf(symbol), firstSentence(api.commentOf(symbol))];
  return [row, ...methodsOf(api, symbol)];
}

/** Public methods that have a doc comment of their own; the others are those of an interface. */
function methodsOf(api: PublicApi, symbol: ts.Symbol): string[][] {
  if (!(symbol.flags & ts.SymbolFlags.Class)) return [];
  return [...(symbol.exports?.values() ?? []), ...(symbol.members?.values() ?? [])]
    .filter((member) => member.flags & ts.SymbolFlags.Method && isPublic(member))
    .filter((member) => !CALLED_BY_OTHERS.test(member.name) && api.commentOf(member) !== '')
    .map((member) => [
      `\`${signatureOf(`${symbol.name}.${member.name}`, member)}\``,
      symbol.exports?.has(member.escapedName) ? 'static method' : 'method',
      firstSentence(api.commentOf(member)),
    ]);
}

function isPublic(member: ts.Symbol): boolean {
  const declaration = member.valueDeclaration;
  if (declaration === undefined || !ts.isMethodDeclaration(declaration)) return false;
  const hidden = ts.ModifierFlags.Private | ts.ModifierFlags.Protected;
  return !ts.isPrivateIdentifier(declaration.name) && (ts.getCombinedModifierFlags(declaration) & hidden) === 0;
}

function kindOf({ flags, name, valueDeclaration }: ts.Symbol): string {
  if (valueDeclaration !== undefined && ts.isClassDeclaration(valueDeclaration)) {
    return baseOf(valueDeclaration)?.endsWith('Error') ? 'error' : 'class';
  }
  if (flags & ts.SymbolFlags.Function) return /^[A-Z]/.test(name) ? 'decorator' : 'function';
  if (flags & ts.SymbolFlags.Interface) return 'interface';
  if (flags & ts.SymbolFlags.TypeAlias) return 'type';
  return /^[A-Z][a-z]/.test(name) ? 'decorator' : 'constant';
}

/** Names of the parameters; their types would not fit into a table. */
function signatureOf(name: string, { valueDeclaration }: ts.Symbol): string {
  if (valueDeclaration === undefined || !isCallable(valueDeclaration)) return name;
  const parameters = valueDeclaration.parameters.map((parameter) => {
    const given = ts.isIdentifier(parameter.name) ? parameter.name.text : 'options';
    const isOptional = parameter.questionToken !== undefined || parameter.initializer !== undefined;
    return `${parameter.dotDotDotToken === undefined ? '' : '...'}${given}${isOptional ? '?' : ''}`;
  });
  return `${name}(${parameters.join(', ')})`;
}

function isCallable(node: ts.Declaration): node is ts.FunctionDeclaration | ts.MethodDeclaration {
  return ts.isFunctionDeclaration(node) || ts.isMethodDeclaration(node);
}
