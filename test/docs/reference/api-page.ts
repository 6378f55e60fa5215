import ts from 'typescript';
import { generated } from './markdown.js';
import { baseOf, type PublicApi, type Subpath } from './public-api.js';

const KINDS = ['Classes', 'Decorators', 'Functions', 'Constants', 'Errors'] as const;

/** Every public value by the subpath that exports it. */
export function apiPage(api: PublicApi): string {
  const introduction =
    'This page lists the values that each entry point exports. Your editor shows the types, signatures and doc comments, as does the site that `npm run docs` builds in a checkout.';
  return `${[generated('API', introduction), ...api.subpaths.map(sectionOf)].join('\n\n')}\n`;
}

function sectionOf({ name, exports }: Subpath): string {
  const lines = KINDS.flatMap((kind) => {
    const names = exports.filter((symbol) => kindOf(symbol) === kind).map((symbol) => `\`${symbol.name}\``);
    return names.length === 0 ? [] : `- **${kind}:** ${names.join(', ')}`;
  });
  return `## ${name}\n\n${lines.join('\n')}`;
}

function kindOf({ flags, name, valueDeclaration }: ts.Symbol): (typeof KINDS)[number] | undefined {
  if (valueDeclaration === undefined) return undefined;
  if (ts.isClassDeclaration(valueDeclaration)) {
    return /(Error|Exception)$/.test(baseOf(valueDeclaration) ?? '') ? 'Errors' : 'Classes';
  }
  if (/^[A-Z][a-z]/.test(name)) return 'Decorators';
  return flags & ts.SymbolFlags.Function ? 'Functions' : 'Constants';
}
