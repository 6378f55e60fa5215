import ts from 'typescript';
import { generated } from './markdown.js';
import { baseOf, type PublicApi, type Subpath } from './public-api.js';

const KINDS = ['Classes', 'Decorators', 'Functions', 'Constants', 'Errors', 'Types'] as const;

/** Every public name by the subpath that exports it. */
export function apiPage(api: PublicApi): string {
  const introduction =
    'This page lists the exports of each entry point. Your editor shows their signatures and doc comments, as does the site that `npm run docs` builds in a checkout.';
  return `${[generated('API', introduction), ...api.subpaths.map(sectionOf)].join('\n\n')}\n`;
}

function sectionOf({ name, exports }: Subpath): string {
  const lines = KINDS.flatMap((kind) => {
    const names = exports.filter((symbol) => kindOf(symbol) === kind).map((symbol) => `\`${symbol.name}\``);
    return names.length === 0 ? [] : `- **${kind}:** ${names.join(', ')}`;
  });
  return `## ${name}\n\n${lines.join('\n')}`;
}

function kindOf({ flags, name, valueDeclaration }: ts.Symbol): (typeof KINDS)[number] {
  if (valueDeclaration === undefined) return 'Types';
  if (ts.isClassDeclaration(valueDeclaration)) {
    return /(Error|Exception)$/.test(baseOf(valueDeclaration) ?? '') ? 'Errors' : 'Classes';
  }
  if (/^[A-Z][a-z]/.test(name)) return 'Decorators';
  return flags & ts.SymbolFlags.Function ? 'Functions' : 'Constants';
}
