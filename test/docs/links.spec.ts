import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import { describe, expect, it } from 'vitest';
import { pages, ROOT } from './pages.js';

interface Link {
  readonly page: string;
  readonly target: string;
  /** From the root. */
  readonly path: string;
  readonly anchor: string;
}

const INDEXES = ['docs/README.md', 'docs/contributing/README.md', 'docs/contributing/decisions/README.md'];

describe('the documentation pages', () => {
  const all = pages();
  const links = [...all].flatMap(([page, text]) => linksOf(page, text));

  it('are all listed in an index', () => {
    const listed = new Set(links.filter(({ page }) => INDEXES.includes(page)).map(({ path }) => path));
    const unlisted = [...all.keys()].filter(
      (page) => page.startsWith('docs/') && page !== 'docs/README.md' && !listed.has(page),
    );
    expect(unlisted).toEqual([]);
  });

  it('have every heading that a link names', () => {
    const named = links.filter(({ path, anchor }) => anchor !== '' && all.has(path));
    expect(named.length).toBeGreaterThan(10);
    for (const { page, target, path, anchor } of named) {
      expect(anchorsOf(all.get(path) ?? ''), `${page} links to ${target}`).toContain(anchor);
    }
  });

  it('exist wherever a source comment refers to them', () => {
    const named = sources().flatMap((source) =>
      [...readFileSync(source, 'utf8').matchAll(/docs\/[\w./-]+\.md/g)].map(([page]) => ({ source, page })),
    );
    expect(named.length).toBeGreaterThan(0);
    expect(named.filter(({ page }) => !all.has(page))).toEqual([]);
  });

  it('have every heading that a message of the library names', () => {
    const named = sources().flatMap((source) => [
      ...readFileSync(source, 'utf8').matchAll(/"([^"\n]+)" in (docs\/[\w./-]+\.md)/g),
    ]);
    expect(named.length).toBeGreaterThan(0);
    for (const [advice, heading, page = ''] of named) expect(all.get(page), advice).toContain(`# ${heading}\n`);
  });
});

function sources(): string[] {
  return ['libs', 'support', 'apps'].flatMap((folder) =>
    readdirSync(join(ROOT, folder)).flatMap((member) => {
      const source = join(ROOT, folder, member, 'src');
      return readdirSync(source, { recursive: true, encoding: 'utf8' })
        .filter((name) => name.endsWith('.ts'))
        .map((name) => join(source, name));
    }),
  );
}

function linksOf(page: string, text: string): Link[] {
  return [...withoutCode(text).matchAll(/\]\(([^)\s]+)\)/g)]
    .map(([, target = '']) => target)
    .filter((target) => !/^https?:/.test(target))
    .map((target) => {
      const [path = '', anchor = ''] = target.split('#');
      return { page, target, path: path === '' ? page : normalize(join(dirname(page), path)), anchor };
    });
}

/** As GitHub makes them: lower case, no punctuation, a hyphen for each space, a number behind a repeated one. */
function anchorsOf(text: string): string[] {
  const seen = new Map<string, number>();
  return [...withoutCode(text).matchAll(/^#{1,6} (.*)$/gm)].map(([, heading = '']) => {
    const anchor = heading
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
    const before = seen.get(anchor) ?? 0;
    seen.set(anchor, before + 1);
    return before === 0 ? anchor : `${anchor}-${before}`;
  });
}

function withoutCode(text: string): string {
  return text.replaceAll(/^```[\s\S]*?^```$/gm, '');
}
