import { randomUUID } from 'node:crypto';
import { createRequire } from 'node:module';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { loadTypeScript } from '../init/load-typescript.js';

type Exports = Readonly<Record<string, unknown>>;

/** Imports JavaScript, or TypeScript with decorators and the path aliases of its `tsconfig.json`. */
export async function importFile(path: string, query = ''): Promise<Exports> {
  if (!/\.[cm]?ts$/.test(path)) return import(pathToFileURL(path).href + query);
  const { createJiti } = await import('jiti');
  const options = { fsCache: false, interopDefault: false, tsconfigPaths: true };
  const plain = createJiti(path, options);
  return createJiti(path, {
    ...options,
    transform: (file) => ({
      code: plain.transform({ ...file, source: file.ts ? compileDecorators(file.source, dirname(path)) : file.source }),
    }),
  }).import(path);
}

/** jiti's compiler rejects common entity fields such as `@Column() age!: number`, so the project's compiler goes first. */
function compileDecorators(source: string, directory: string): string {
  if (!/(^|\s)@\w+\(/.test(source)) return source;
  const { transpile, ModuleKind, ScriptTarget } = loadTypeScript(directory);
  return transpile(source, {
    module: ModuleKind.ESNext,
    target: ScriptTarget.ES2021,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
  });
}

/** Evaluates the file again, with the CommonJS and TypeScript modules of the project. Node cannot reload other ES modules. */
export function importFileAgain(path: string): Promise<Exports> {
  const { cache } = createRequire(path);
  for (const name of Object.keys(cache)) if (!name.includes('node_modules')) delete cache[name];
  return importFile(path, `?${randomUUID()}`);
}
