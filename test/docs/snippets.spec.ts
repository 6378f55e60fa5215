import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { inboxMigrations, outboxMigrations } from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, describe, expect, it } from 'vitest';
import { createTestDatabase } from '../support/database.js';
import { asEsModule, writeEventFiles, writePageFiles } from './page-files.js';
import { codeBlocks, pages, ROOT } from './pages.js';

const SNIPPETS = join(ROOT, 'test/docs/.snippets');

describe('the snippets and links of the documentation', () => {
  afterAll(() => rmSync(SNIPPETS, { recursive: true, force: true }));

  it('every TypeScript snippet compiles', { timeout: 120_000 }, () => {
    const snippets = codeBlocks('ts').filter(({ note }) => note === '');
    expect(snippets.length).toBeGreaterThan(8);
    writeEventFiles(SNIPPETS, 'ts');
    for (const [index, { place, text }] of snippets.entries()) {
      writeFileSync(join(SNIPPETS, `snippet-${index}.ts`), `// ${place}\n${asEsModule(text)}`);
    }
    writePageFiles(SNIPPETS);
    const config = { extends: '../../../tsconfig.check.json', include: ['**/*.ts'], compilerOptions: { noEmit: true } };
    writeFileSync(join(SNIPPETS, 'tsconfig.json'), JSON.stringify(config));
    expect(compile(), snippets.map(({ place }, index) => `snippet-${index}: ${place}`).join('\n')).toBe('');
  });

  it('no snippet imports the private order-events package', () => {
    const importers = codeBlocks('ts').filter(({ text }) => text.includes("from 'order-events'"));
    expect(importers.map(({ place }) => place)).toEqual([]);
  });

  it('every quoted snippet occurs in the file that it names', () => {
    const quotations = codeBlocks('ts').filter(({ note }) => note.startsWith('quote='));
    expect(quotations.length).toBeGreaterThan(0);
    for (const { note, text, place } of quotations) {
      const source = readFileSync(join(ROOT, note.slice('quote='.length)), 'utf8');
      expect(unindented(source).includes(unindented(text)), `${place} is not in ${note}`).toBe(true);
    }
  });

  it('every SQL snippet runs on the tables of the library', async () => {
    // Those with a note need a server of their own; the test of their page runs them.
    const snippets = codeBlocks('sql').filter(({ note }) => note === '');
    expect(snippets.length).toBeGreaterThan(4);
    const database = await createTestDatabase();
    const dataSource = new DataSource({
      type: 'postgres',
      url: database.url,
      migrations: [...outboxMigrations(), ...inboxMigrations()],
    });
    await dataSource.initialize();
    await dataSource.runMigrations();
    for (const { place, text } of snippets) await expect(dataSource.query(text), place).resolves.toBeDefined();
    await dataSource.destroy();
    await database.drop();
  });

  it('every npm script that a page names exists', () => {
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')) as {
      scripts: Record<string, string>;
    };
    for (const [page, text] of pages()) {
      for (const [, name] of text.matchAll(/npm run ([\w:-]+)/g)) {
        // test:e2e belongs to the reader's application; test/package/compat runs it.
        expect([...Object.keys(scripts), 'test:e2e'], `${page} names npm run ${name}`).toContain(name);
      }
    }
    for (const name of Object.keys(scripts)) {
      expect(pages().get('CONTRIBUTING.md'), `CONTRIBUTING.md does not name ${name}`).toContain(
        name === 'test' ? 'npm test' : `npm run ${name}`,
      );
    }
  });

  it('every variable, test and application that a shell snippet names exists', () => {
    const shell = codeBlocks('sh')
      .map(({ text }) => text)
      .join('\n');
    const variables = [...shell.matchAll(/^([A-Z][A-Z_]+)=/gm)].map(([, name = '']) => name);
    const tests = [...shell.matchAll(/npx vitest run (\S+)/g)].map(([, name = '']) => name);
    const applications = [...shell.matchAll(/npx nest start (\S+)/g)].map(([, name = '']) => name);
    expect(Math.min(variables.length, tests.length, applications.length)).toBeGreaterThan(1);

    const sources = trackedFiles().filter((path) => /^(?:apps|bench|libs|support|test)\/.*\.ts$/.test(path));
    const code = sources.map((path) => readFileSync(join(ROOT, path), 'utf8')).join('\n');
    expect(variables.filter((name) => !code.includes(name))).toEqual([]);
    expect(tests.filter((name) => !sources.some((path) => path.endsWith('.spec.ts') && path.includes(name)))).toEqual(
      [],
    );
    expect(applications.filter((name) => !existsSync(join(ROOT, 'apps', name)))).toEqual([]);
  });

  it('every link leads to a page or a file that exists', () => {
    for (const [page, text] of pages()) {
      for (const [, target = ''] of text.matchAll(/\]\(([^)\s]+)\)/g)) {
        if (/^https?:/.test(target)) continue;
        const path = join(ROOT, dirname(page), target.replace(/#.*$/, ''));
        expect(existsSync(path), `${page} links to ${target}`).toBe(true);
      }
    }
  });

  it('every test that a page names exists', () => {
    const named = [...pages()].flatMap(([page, text]) =>
      [...text.matchAll(/\[([^\]]+)\]\(([^)\s]*\/test\/[^)\s]+\.ts)\)/g)].map(([, title = '', path = '']) => ({
        page,
        title,
        path,
      })),
    );
    expect(named.length).toBeGreaterThan(5);
    for (const { page, title, path } of named) {
      const source = readFileSync(join(ROOT, dirname(page), path), 'utf8').replaceAll("\\'", "'");
      expect(source.includes(title), `${page} names the test "${title}" in ${path}`).toBe(true);
    }
  });
});

/** What the compiler has to say; nothing when all is well. */
function compile(): string {
  try {
    return execFileSync(process.execPath, [join(ROOT, 'node_modules/typescript-7/bin/tsc'), '-p', SNIPPETS], {
      encoding: 'utf8',
    });
  } catch (error) {
    return String((error as { stdout?: unknown }).stdout);
  }
}

function trackedFiles(): string[] {
  return execFileSync('git', ['ls-files'], { cwd: ROOT, encoding: 'utf8' }).trim().split('\n');
}

/** A page quotes a method without the indentation of its class. */
function unindented(code: string): string {
  return code.replace(/^ +/gm, '');
}

it('every TypeScript block of the README quotes its test', () => {
  const notes = codeBlocks('ts').flatMap(({ place, note }) => (place.startsWith('README.md') ? note : []));
  expect(new Set(notes)).toEqual(new Set(['quote=test/docs/readme.spec.ts']));
});
