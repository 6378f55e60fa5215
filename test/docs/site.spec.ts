import { execFile } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import library from '../../libs/outbox/package.json' with { type: 'json' };
import { mayLackChromium, startChromium } from '../support/chromium.js';
import { codeBlocks, pages, ROOT } from './pages.js';

const SITE = join(ROOT, '.site');

describe('the site that `npm run docs` builds', () => {
  let html: ReadonlyMap<string, string>;
  beforeAll(async () => {
    // A warning (a public name without a comment, a link to nowhere) is an error, and an error rejects.
    await promisify(execFile)('npm', ['run', '--silent', 'docs'], { cwd: ROOT });
    const paths = readdirSync(SITE, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.html'));
    html = new Map(paths.map((path) => [path, readFileSync(join(SITE, path), 'utf8')]));
  }, 240_000);

  it('contains every page under its heading', () => {
    const titles = new Set([...html.values()].map((text) => /<title>(.*?)<\/title>/.exec(text)?.[1]?.split(' | ')[0]));
    const headings = [...pages()]
      .filter(([path]) => path !== 'README.md')
      .map(([, text]) => /^# (.+)$/m.exec(text)?.[1]?.replaceAll('`', '').replaceAll("'", '&#39;'));
    expect(headings.length).toBeGreaterThan(30);
    expect(headings.filter((heading) => !titles.has(heading))).toEqual([]);
  });

  it('lists the pages in the order of the index', () => {
    const overview = html.get('modules.html') ?? '';
    const titles = ['Getting started', 'Listeners', 'Going to production', 'Emitting', 'Guarantees', 'Glossary'];
    const positions = titles.map((title) => overview.replaceAll('<wbr/>', '').indexOf(`>${title}</a>`));
    expect(positions).not.toContain(-1);
    expect(positions).toEqual(positions.toSorted((a, b) => a - b));
  });

  it.skipIf(mayLackChromium)('draws every diagram', { timeout: 60_000 }, async () => {
    const browser = await startChromium();
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    let drawn = 0;
    for (const [path] of [...html].filter(([, text]) => text.includes('<div class="mermaid">'))) {
      await page.goto(pathToFileURL(join(SITE, path)).href);
      for (const diagram of await page.locator('.mermaid').all()) {
        const kind = await diagram.locator('svg[aria-roledescription]').getAttribute('aria-roledescription');
        expect(kind, path).not.toBe('error');
        expect((await diagram.boundingBox())?.height, path).toBeGreaterThan(100);
        drawn += 1;
      }
    }
    expect(drawn).toBe(codeBlocks('mermaid').length);
  });

  it('has every subpath of the package', () => {
    const subpaths = Object.entries(library.exports).flatMap(([subpath, target]) =>
      typeof target === 'string' ? [] : join(library.name, subpath).replaceAll('/', '_'),
    );
    expect(subpaths.filter((subpath) => !html.has(`modules/${subpath}.html`))).toEqual([]);
  });

  it('has no broken link', () => {
    const links = [...html].flatMap(([page, text]) =>
      [...text.matchAll(/(?:href|src)="([^"]+)"/g)].map(([, target = '']) => ({ page, target })),
    );
    const own = links.filter(({ target }) => !/^(?:https?|data|mailto):/.test(target));
    expect(own.length).toBeGreaterThan(1000);
    expect(own.filter((link) => !leadsSomewhere(link))).toEqual([]);
  });

  function leadsSomewhere({ page, target }: { readonly page: string; readonly target: string }): boolean {
    const [path = '', anchor = ''] = target.split('#').map(decodeURIComponent);
    const file = path === '' ? page : join(dirname(page), path);
    if (!existsSync(join(SITE, file))) return false;
    const text = html.get(file);
    return anchor === '' || text === undefined || text.includes(`id="${anchor}"`);
  }
});
