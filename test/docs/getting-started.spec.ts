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
import { codeBlocks, ROOT } from './pages.js';

const PAGE = 'docs/guides/getting-started.md';
const FOLDER = join(LAYOUTS, 'getting-started');
const SECRET = `whsec_${Buffer.alloc(32, 7).toString('base64')}`;

/** The code of the page, by file, with the `.js` suffixes that the page requires in ES modules. */
function filesOf(application: string): Files {
  const blocks = codeBlocks('ts').filter(({ place }) => place.startsWith(PAGE));
  return Object.fromEntries(
    blocks.flatMap(({ note, text }) => {
      const [, name, path] = /^tutorial=(\w+)\/(\S+)$/.exec(note) ?? [];
      return name === application && path !== undefined
        ? [[path, text.replace(/(from '\.[^']+)'/g, "$1.js'")] as const]
        : [];
    }),
  );
}

/** What the reader's application has before. */
const ORDER = `import { Column, Entity, PrimaryGeneratedColumn } from 'typeorm';

@Entity('orders')
export class Order {
  @PrimaryGeneratedColumn('uuid')
  id: string;

  @Column()
  sku: string;
}
`;
const CONTROLLER = `import { Controller, Param, Post } from '@nestjs/common';
import type { Order } from './order.entity.js';
import { OrdersService } from './orders.service.js';

@Controller('orders')
export class OrdersController {
  constructor(private readonly orders: OrdersService) {}

  @Post(':sku')
  place(@Param('sku') sku: string): Promise<Order> {
    return this.orders.place(sku);
  }
}
`;

describe('the getting-started guide', { timeout: 60_000 }, () => {
  const databases: TestDatabase[] = [];
  let [orders, shipping]: (ChildProgram | undefined)[] = [];
  let ordersUrl = '';
  let shippingUrl = '';

  const database = async (): Promise<TestDatabase> => {
    const made = await createTestDatabase();
    databases.push(made);
    return made;
  };
  const place = (sku: string): Promise<Response> => fetch(`${ordersUrl}/orders/${sku}`, { method: 'POST' });
  const shipments = (): Promise<unknown[]> =>
    databases[1]?.query('select "orderId" from shipments') ?? Promise.reject();

  beforeAll(async () => {
    rmSync(FOLDER, { recursive: true, force: true });
    const layout = new Layout('getting-started/orders', NEST_12, { type: 'module' });
    const moved = await outboxHere(['init', '--example', '--yes'], { cwd: layout.directory });
    expect(moved).toMatchObject({ code: 0, err: '' });
    layout.write({
      'src/orders/order.entity.ts': ORDER,
      'src/orders/orders.controller.ts': CONTROLLER,
      ...filesOf('orders'),
    });
    new Layout('getting-started/shipping', filesOf('shipping'), { type: 'module' });
    new Layout('getting-started', { 'tsconfig.json': TSCONFIG }, { type: 'module' });
    compile();

    [ordersUrl, shippingUrl] = [`http://127.0.0.1:${await findFreePort()}`, `http://127.0.0.1:${await findFreePort()}`];
    [orders, shipping] = [
      start('orders', ordersUrl, await database(), { SHIPPING_URL: `${shippingUrl}/events` }),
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

  it('delivers a first event to the code that outbox init --example wrote', async () => {
    expect((await fetch(`${ordersUrl}/greetings/ada`, { method: 'POST' })).status).toBe(201);
    await orders?.waitForLine(/\[GreetingListener\].*received a greeting for ada/);
  });

  it('adds a second service, which applies a duplicated event once', async () => {
    expect((await place('lamp')).status).toBe(201);
    await orders?.waitForLine(/take one lamp from the shelf/);
    await eventually(async () => expect(await shipments()).toHaveLength(1));

    const shell = codeBlocks('sh').filter(({ place: at }) => at.startsWith(PAGE));
    const [command = ''] = shell.flatMap(({ text }) => /^npx outbox replay .*/m.exec(text) ?? []);
    const args = [...command.matchAll(/'([^']*)'|(\S+)/g)].map(([, quoted, bare]) => quoted ?? bare ?? '').slice(2);
    const [source, receiver] = databases;
    const replayed = await outboxHere(args, { env: { DATABASE_URL: source?.url ?? '' } });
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
    expect((await place('chair')).status).toBe(201);
    const [, receiver] = databases;
    if (receiver === undefined) throw new Error('no database of shipping');
    shipping = start('shipping', shippingUrl, receiver);
    await eventually(async () => expect(await shipments()).toHaveLength(2), { timeoutMs: 45_000 });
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
