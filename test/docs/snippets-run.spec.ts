import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePort } from 'embedded-postgres-server';
import ts from 'typescript';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { endAllChildren, startChild } from '../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { folderOf, type PageFile, pageFiles, writePageFiles } from './page-files.js';
import { ROOT } from './pages.js';

const PROGRAMS = join(ROOT, 'test/docs/.snippets-run');
const TUTORIAL = 'docs/guides/getting-started.md';

// All pages' programs in one process, which costs a start less for each. The tutorial's `autoLoadEntities` would take the
// entities of the others: it is the only one that has any.
describe('an application assembled from the snippets of a page', { timeout: 60_000 }, () => {
  let database: TestDatabase;
  let port: number;

  beforeAll(async () => {
    database = await createTestDatabase();
    port = await findFreePort();

    writePageFiles(PROGRAMS, javascriptOf);
    const mains = pageFiles().filter(({ name }) => name === 'main.ts');
    expect(mains.map(({ page }) => page)).toContain(TUTORIAL);
    const all = join(PROGRAMS, 'all.js');
    const imports = mains.map(({ page }) => `await import('${join(folderOf(page, PROGRAMS), 'main.js')}');`);
    writeFileSync(all, [...imports, "console.log('all programs have started');"].join('\n'));
    const child = startChild(all, { env: { DATABASE_URL: database.url, PORT: String(port) } });
    await child.waitForLine(/^all programs have started$/, 60_000);
  }, 90_000);
  afterAll(async () => {
    await endAllChildren();
    rmSync(PROGRAMS, { recursive: true, force: true });
    await database.drop();
  });

  it('the tutorial stores an order with its event and applies the event once', async () => {
    const response = await fetch(`http://127.0.0.1:${port}/orders`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: '{"amountCents": 1200}',
    });
    const { id } = (await response.json()) as { id: string };

    await eventually(async () => {
      expect(await database.query('select "orderId" from reservations')).toEqual([{ orderId: id }]);
    });
    expect(await database.query('select id, "amountCents" from orders')).toEqual([{ id, amountCents: 1200 }]);
    expect(await database.query(`select payload from outbox_event where type = 'order.placed'`)).toEqual([
      { payload: { orderId: id, amountCents: 1200 } },
    ]);
    expect(await database.query('select consumer_name from processed_events')).toEqual([{ consumer_name: 'stock' }]);
  });
});

/** Whether the types are right is another test's question. */
function javascriptOf({ text }: PageFile): string {
  // The programs share a database, so each must have started before the next one does.
  return ts.transpileModule(text.replace('void bootstrap()', 'await bootstrap()'), {
    compilerOptions: {
      target: ts.ScriptTarget.ES2022,
      module: ts.ModuleKind.ESNext,
      experimentalDecorators: true,
      emitDecoratorMetadata: true,
    },
  }).outputText;
}
