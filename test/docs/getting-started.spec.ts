import { execFileSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { findFreePort } from 'embedded-postgres-server';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Files, LAYOUTS, Layout, NEST_12 } from '../cli/init-layouts.js';
import { outboxHere } from '../cli/outbox-cli.js';
import { type ChildProgram, startChild } from '../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';
import { eventually } from '../support/eventually.js';
import { pageFiles } from './page-files.js';
import { codeBlocks, ROOT } from './pages.js';

const PAGE = 'docs/guides/getting-started.md';
const CONSUMING = 'docs/guides/consuming.md';
const FOLDER = join(LAYOUTS, 'getting-started');
const SECRET = Buffer.alloc(32, 7).toString('base64');

/** The files that other pages add to an application, with the `.js` suffixes that ES modules require. */
function filesOf(application: string): Files {
  return Object.fromEntries(
    codeBlocks('ts').flatMap(({ note, text }) => {
      const [, name, path] = /^tutorial=(\w+)\/(\S+)$/.exec(note) ?? [];
      return name === application && path !== undefined
        ? [[path, text.replace(/(from '\.[^']+)'/g, "$1.js'")] as const]
        : [];
    }),
  );
}

const TUTORIAL: Files = Object.fromEntries(
  pageFiles().flatMap(({ page, name, text }) => (page === PAGE ? [[`src/${name}`, text]] : [])),
);

/** The tutorial's module with the options of the consuming guide. It keeps the example that `outbox init` wrote. */
const SENDER_MODULE = `import { outboxOptions } from './outbox.options.js';
import { OutboxExampleModule } from './outbox-example/outbox-example.module.js';
${TUTORIAL['src/app.module.ts']?.replace(/OutboxModule\.forRoot.*/, 'OutboxModule.forRoot(outboxOptions), OutboxExampleModule,')}`;

describe('the applications of the guides', { timeout: 60_000 }, () => {
  const databases: TestDatabase[] = [];
  let [orders, shipping]: (ChildProgram | undefined)[] = [];
  let ordersUrl = '';
  let shippingUrl = '';

  const database = async (): Promise<TestDatabase> => {
    const made = await createTestDatabase();
    databases.push(made);
    return made;
  };
  const place = (amountCents: number): Promise<Response> =>
    fetch(`${ordersUrl}/orders`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ amountCents }),
    });
  const shipments = (): Promise<unknown[]> =>
    databases[1]?.query('select "orderId" from shipments') ?? Promise.reject();

  beforeAll(async () => {
    rmSync(FOLDER, { recursive: true, force: true });
    const layout = new Layout('getting-started/orders', NEST_12, { type: 'module' });
    const moved = await outboxHere(['init', '--example', '--yes'], { cwd: layout.directory });
    expect(moved).toMatchObject({ code: 0, err: '' });
    const added = filesOf('orders');
    layout.write({
      ...TUTORIAL,
      ...added,
      'src/app.module.ts': SENDER_MODULE,
      'src/orders.spec.ts': `import { it } from 'node:test';\n${added['src/orders.spec.ts']}`,
    });
    const event = { 'src/order-placed.event.ts': TUTORIAL['src/order-placed.event.ts'] ?? '' };
    new Layout('getting-started/shipping', { ...event, ...filesOf('shipping') }, { type: 'module' });
    new Layout('getting-started', { 'tsconfig.json': TSCONFIG }, { type: 'module' });
    compile();

    [ordersUrl, shippingUrl] = [`http://127.0.0.1:${await findFreePort()}`, `http://127.0.0.1:${await findFreePort()}`];
    [orders, shipping] = [
      start('orders', ordersUrl, await database(), { SHIPPING_URL: `${shippingUrl}/events/shipping` }),
      start('shipping', shippingUrl, await database()),
    ];
    for (const application of [orders, shipping]) await application.waitForLine(/successfully started/, 60_000);
    for (const url of [ordersUrl, shippingUrl]) await eventually(() => fetch(url)); // it says so before it listens
  }, 120_000);
  afterAll(async () => {
    await Promise.all([orders?.kill('SIGTERM'), shipping?.kill('SIGTERM')]);
    for (const made of databases) await made.drop();
    rmSync(FOLDER, { recursive: true, force: true });
  });

  it('a first event reaches the code that outbox init --example wrote', async () => {
    expect((await fetch(`${ordersUrl}/greetings/ada`, { method: 'POST' })).status).toBe(201);
    await orders?.waitForLine(/\[GreetingListener\].*received a greeting for ada/);
  });

  it('the second service applies a duplicated event once', async () => {
    expect((await place(1200)).status).toBe(201);
    await eventually(async () => expect(await databases[0]?.query('select 1 from reservations')).toHaveLength(1));
    await eventually(async () => expect(await shipments()).toHaveLength(1));

    const shell = codeBlocks('sh').filter(({ place: at }) => at.startsWith(CONSUMING));
    const [command = ''] = shell.flatMap(({ text }) => /^npx outbox replay .*/m.exec(text) ?? []);
    const args = [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '').slice(2);
    const [source, receiver] = databases;
    const replayed = await outboxHere([...args, '--yes'], { env: { DATABASE_URL: source?.url ?? '' } });
    expect(replayed).toMatchObject({ code: 0, err: '' });
    await orders?.waitForLine(/duplicate delivery acknowledged.*shipping/);
    // Only successfully published events have left the queue.
    await eventually(async () => expect(await source?.query('select 1 from outbox_delivery')).toEqual([]));
    expect(await shipments()).toHaveLength(1);
    expect(await receiver?.query('select consumer_name from processed_events')).toEqual([
      { consumer_name: 'shipping' },
    ]);
  });

  it('an order that is placed while the second service is down reaches it after its restart', async () => {
    await shipping?.kill('SIGTERM');
    expect((await place(3400)).status).toBe(201);
    const [, receiver] = databases;
    if (receiver === undefined) throw new Error('no database of shipping');
    shipping = start('shipping', shippingUrl, receiver);
    await eventually(async () => expect(await shipments()).toHaveLength(2), { timeoutMs: 45_000 });
  });

  it("the testing guide's unit test passes in the tutorial's application", () => {
    const spec = join(FOLDER, 'dist/orders/src/orders.spec.js');
    expect(execFileSync(process.execPath, ['--test-reporter=tap', spec], { encoding: 'utf8' })).toContain('# pass 1');
  });
});

const TSCONFIG = JSON.stringify({
  compilerOptions: {
    module: 'nodenext',
    target: 'ES2023',
    types: ['node'],
    strict: true,
    strictPropertyInitialization: false,
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    skipLibCheck: true,
    rootDir: '.',
    outDir: 'dist',
  },
  include: ['orders/src', 'shipping/src'],
});

/** @throws with what the compiler has to say. */
function compile(): void {
  const compiler = join(ROOT, 'node_modules/typescript-7/bin/tsc');
  try {
    execFileSync(process.execPath, [compiler, '-p', FOLDER], { encoding: 'utf8' });
  } catch (error) {
    throw new Error(String((error as { stdout?: unknown }).stdout)); // execFileSync keeps what was written
  }
}

function start(
  application: string,
  url: string,
  { url: DATABASE_URL }: TestDatabase,
  env: Readonly<Record<string, string>> = {},
): ChildProgram {
  return startChild(join(FOLDER, `dist/${application}/src/main.js`), {
    env: { ...env, DATABASE_URL, PORT: new URL(url).port, WEBHOOK_SECRET: SECRET, NO_COLOR: '1' },
  });
}
