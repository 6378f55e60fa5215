import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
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
  let payments: Server;
  let port: number;
  const chargeKeys: string[] = [];

  beforeAll(async () => {
    database = await createTestDatabase();
    payments = createServer((request, response) => {
      chargeKeys.push(String(request.headers['idempotency-key']));
      response.writeHead(chargeKeys.length === 1 ? 503 : 201).end();
    });
    const paymentsPort = await listen(payments);
    port = await findFreePort();

    writePageFiles(PROGRAMS, javascriptOf);
    const mains = pageFiles().filter(({ name }) => name === 'main.ts');
    expect(mains.map(({ page }) => page)).toContain(TUTORIAL);
    addPaymentsToTutorial();
    const all = join(PROGRAMS, 'all.js');
    const imports = mains.map(({ page }) => `await import('${join(folderOf(page, PROGRAMS), 'main.js')}');`);
    writeFileSync(all, [...imports, "console.log('all programs have started');"].join('\n'));
    const child = startChild(all, {
      env: {
        DATABASE_URL: database.url,
        PORT: String(port),
        PAYMENTS_URL: `http://127.0.0.1:${paymentsPort}/charges`,
      },
    });
    await child.waitForLine(/^all programs have started$/, 60_000);
  }, 90_000);
  afterAll(async () => {
    await endAllChildren();
    payments.close();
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

  it('the failures guide retries a payment with one idempotency key until it succeeds', async () => {
    await eventually(() => expect(chargeKeys).toHaveLength(2));
    const [order] = await database.query<{ id: string }>('select id from orders');
    const charges = await database.query<{ id: string; aggregateid: string }>(
      `select id, aggregateid from outbox_event where type = 'order.placed'`,
    );
    expect(charges.map(({ aggregateid }) => aggregateid)).toEqual([order?.id]);
    const key = createHash('sha256')
      .update(JSON.stringify(['payments', charges[0]?.id]))
      .digest('base64url');
    expect(chargeKeys).toEqual([key, key]);
  });
});

/** Adds the listener of the failures guide to the tutorial's application, as a reader would. */
function addPaymentsToTutorial(): void {
  const folder = folderOf(TUTORIAL, PROGRAMS);
  copyFileSync(join(folderOf('docs/guides/failures.md', PROGRAMS), 'payments.js'), join(folder, 'payments.js'));
  const module = join(folder, 'app.module.js');
  const text = readFileSync(module, 'utf8').replace('providers: [', 'providers: [Payments, ');
  writeFileSync(module, `import { Payments } from './payments.js';\n${text}`);
}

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

async function listen(server: Server): Promise<number> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return (server.address() as AddressInfo).port; // it listens on TCP
}
