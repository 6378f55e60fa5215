import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const INDEX = new URL('../README.md', import.meta.url);
const CONTRIBUTING = new URL('../contributing/README.md', import.meta.url);
const DECISIONS = new URL('../contributing/decisions/README.md', import.meta.url);

/**
 * The sections of docs/README.md, with the paths of their pages, in its order. The contributors' pages and the decisions follow.
 *
 * @type {readonly { title: string, pages: string[] }[]}
 */
export const SECTIONS = [
  { title: 'Manual', pages: [fileURLToPath(INDEX)] },
  ...readFileSync(INDEX, 'utf8')
    .split(/^## /m)
    .slice(1)
    .map((text) => ({ title: text.slice(0, text.indexOf('\n')), pages: linkedPages(text, INDEX) })),
  { title: 'Development', pages: linkedPages(readFileSync(CONTRIBUTING, 'utf8'), CONTRIBUTING) },
  { title: 'Decisions', pages: linkedPages(readFileSync(DECISIONS, 'utf8'), DECISIONS) },
];

/**
 * @param {string} text
 * @param {URL} page
 */
function linkedPages(text, page) {
  return [...text.matchAll(/\]\(([^)#]+\.md)\)/g)].map(([, target]) => fileURLToPath(new URL(target, page)));
}
