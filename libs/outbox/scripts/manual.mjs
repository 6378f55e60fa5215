// The README and the pages that it links to are part of the package, so that its links work in node_modules.
import { readdirSync, readFileSync, statSync } from 'node:fs';

const ROOT = new URL('../../../', import.meta.url);

/** Paths from the repository's root, which are also the paths in the package. */
export const MANUAL = ['README.md', 'CHANGELOG.md', 'SECURITY.md', 'docs'];
/** The folders of `docs` that stay in the repository: the contributors' pages and the site's configuration. */
export const NOT_SHIPPED = ['docs/contributing', 'docs/site'];

const README = readFileSync(new URL('README.md', ROOT), 'utf8');

const CODE_BLOCK_OR_LINK = /^```[\s\S]*?^```$|!?\[([^[\]]+)\]\(([^)\s]+)\)/gm;

/** @returns {Map<string, string | Buffer>} the content of each file by its path in the package. */
export function readManual() {
  const docs = readdirSync(new URL('docs', ROOT), { recursive: true }).map((name) => `docs/${name}`);
  const paths = [...MANUAL, ...docs].filter((path) => isShipped(path) && statSync(new URL(path, ROOT)).isFile());
  return new Map(
    paths.map((path) => {
      const file = new URL(path, ROOT);
      return [path, path.endsWith('.md') ? withoutSourceLinks(file) : readFileSync(file)];
    }),
  );
}

/** @param {string} path */
function isShipped(path) {
  // The screenshots are as large as all pages together.
  if (path.endsWith('.png')) return README.includes(path);
  return MANUAL.some((part) => path.startsWith(part)) && !NOT_SHIPPED.some((folder) => path.startsWith(folder));
}

/**
 * The package has no tests, sources or contributors' pages, and only the README's screenshots. A link to a missing file
 * becomes its text and its repository path.
 *
 * @param {URL} page
 * @returns {string}
 */
function withoutSourceLinks(page) {
  return readFileSync(page, 'utf8').replace(CODE_BLOCK_OR_LINK, (match, text, target) => {
    const url = target === undefined ? undefined : new URL(target, page);
    if (url?.protocol !== 'file:') return match;
    const path = url.href.slice(ROOT.href.length);
    if (isShipped(path)) return match;
    return text.includes(path) ? text : `${text} (\`${path}\`)`;
  });
}
