// Copies the README and the pages that it links to into the package, so that its links work in node_modules.
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';

const ROOT = new URL('../../../', import.meta.url);

/** Paths from the repository's root, which are also the paths in the package. */
export const MANUAL = ['README.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'SECURITY.md', 'docs'];
/** The configuration of the documentation site, which is no page. */
export const SITE_SOURCES = 'docs/site';

const CODE_BLOCK_OR_LINK = /^```[\s\S]*?^```$|\[([^[\]]+)\]\(([^)\s]+)\)/gm;

/** @param {URL} library the folder that is packed. */
export function copyManual(library) {
  for (const path of MANUAL) {
    rmSync(new URL(path, library), { recursive: true, force: true });
    cpSync(new URL(path, ROOT), new URL(path, library), { recursive: true });
  }
  rmSync(new URL(SITE_SOURCES, library), { recursive: true });

  const docs = readdirSync(new URL('docs', library), { recursive: true }).map((name) => `docs/${name}`);
  for (const page of [...MANUAL, ...docs].filter((path) => path.endsWith('.md'))) {
    writeFileSync(new URL(page, library), withoutSourceLinks(new URL(page, ROOT)));
  }
}

/**
 * The package has no tests and no sources, so a link to one becomes its text.
 *
 * @param {URL} page
 * @returns {string}
 */
function withoutSourceLinks(page) {
  return readFileSync(page, 'utf8').replace(CODE_BLOCK_OR_LINK, (match, text, target) =>
    target === undefined || isReachable(new URL(target, page)) ? match : text,
  );
}

/** @param {URL} target */
function isReachable(target) {
  return target.protocol !== 'file:' || MANUAL.some((path) => target.href.startsWith(new URL(path, ROOT).href));
}
