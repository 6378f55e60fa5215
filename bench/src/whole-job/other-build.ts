import { cpSync, rmSync } from 'node:fs';
import { register } from 'node:module';
import { resolve } from 'node:path';

/** Another checkout, whose library is built. */
export const OTHER_BUILD: string | undefined = process.env.BENCH_OTHER_BUILD || undefined;

const OWN = new URL('../../../libs/outbox/', import.meta.url);
/** Inside the repository, so that it finds the same NestJS, TypeORM and pg as the current library. */
const COPY = new URL('other-library/', import.meta.url);

export function copyOtherBuild(): void {
  if (OTHER_BUILD === undefined) return;
  rmSync(COPY, { recursive: true, force: true });
  for (const name of ['dist', 'package.json']) {
    cpSync(resolve(process.env.INIT_CWD ?? '', OTHER_BUILD, 'libs/outbox', name), new URL(name, COPY), {
      recursive: true,
    });
  }
}

/** From now on, this process gets the copy when it imports the library or one of its subpaths. */
export function useOtherBuild(): void {
  const hook = `export async function resolve(name, context, next) {
    const found = await next(name, context);
    return { ...found, url: found.url.replace(${JSON.stringify(OWN)}, ${JSON.stringify(COPY)}) };
  }`;
  register(`data:text/javascript,${encodeURIComponent(hook)}`);
}
