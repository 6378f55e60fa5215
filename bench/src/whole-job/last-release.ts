import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { register } from 'node:module';
import { gunzipSync } from 'node:zlib';

const FIXTURES = new URL('../../../test/release/', import.meta.url);

/** The name of the first folder of fixtures that still has its release's library. */
export function lastRelease(): string {
  const releases: string[] = JSON.parse(readFileSync(new URL('releases.json', FIXTURES), 'utf8'));
  return String(releases.find((release) => existsSync(new URL(`${release}/library.mjs.gz`, FIXTURES))));
}

/** From now on, this process gets the last release when it imports the library or one of its subpaths. */
export function useLastRelease(): void {
  // Inside the repository, so that it finds the same NestJS, TypeORM and pg as the current library.
  const library = new URL('last-release-library.mjs', import.meta.url);
  writeFileSync(library, gunzipSync(readFileSync(new URL(`${lastRelease()}/library.mjs.gz`, FIXTURES))));
  const hook = `export function resolve(name, context, next) {
    return next(name.startsWith('nestjs-transactional-outbox') ? ${JSON.stringify(library.href)} : name, context);
  }`;
  register(`data:text/javascript,${encodeURIComponent(hook)}`);
}
