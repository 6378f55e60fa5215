import { existsSync } from 'node:fs';
import releases from './releases.json' with { type: 'json' };

/** The only release whose programs must keep working. A new release takes its place when those programs are deleted. */
export const LAST_RELEASE = String(
  releases.find((release) => existsSync(new URL(`${release}/library.mjs.gz`, import.meta.url))),
);

/** A folder of fixtures has the name of its version, except for these. */
const NAMED_BY_COMMIT: Readonly<Record<string, string>> = {
  '1187aa8': '0.1.0',
  '2825882': '0.2.0',
  '4a6c54e3': '0.3.0',
  '690a90cd': '0.4.0',
};

/** @param release an entry of releases.json. */
export function versionOf(release: string): string {
  return NAMED_BY_COMMIT[release] ?? release;
}
