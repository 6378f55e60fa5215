import type { SourceText } from './source-text.js';

export const LIBRARY = 'nestjs-transactional-outbox';

/** Code and the imports that it needs. It is either written to a file or printed as a step. */
export interface Addition {
  readonly code: string;
  readonly imports: readonly (readonly [name: string, module: string])[];
}

export function importFor(source: SourceText, additions: readonly Addition[]): void {
  for (const [name, module] of additions.flatMap(({ imports }) => imports)) source.need([name], module);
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
