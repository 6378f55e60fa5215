import { randomUUID } from 'node:crypto';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { createEvent, OnOutboxEvent, OutboxDispatcher, OutboxModule, OutboxService } from 'nestjs-transactional-outbox';
import { WebhookEndpoints, WebhooksModule, webhook } from 'nestjs-transactional-outbox/webhooks';
import { OrderPlaced } from 'order-events';
import { describe, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../cli/outbox-cli.js';
import { shellWords } from '../cli/shell.js';
import { changed, OrderChanged } from '../core/dispatch/default-order/order-app.js';
import { type ChildProgram, startChild } from '../support/child-process.js';
import { createMigratedDatabase, type TestDatabase } from '../support/database.js';
import { startRecordingServer } from '../support/recording-server.js';
import { exampleOf, loadExample, sectionOf } from './load-example.js';
import { writeEventFiles } from './page-files.js';
import { pages, ROOT } from './pages.js';

const PAGE = 'guides/changing-listeners.md';
/** The sections with commands that are on other pages. */
const OTHER_PAGES: Record<string, string> = {
  'A listener misses events': 'reference/listeners.md',
  'Copy production to staging': 'operations/recovery.md',
};
const PATIENT = { timeout: 90_000, interval: 200 };

/** @param block selects one of the section's shell blocks. */
function commandsOf(heading: string, block?: number): string[] {
  const [section = ''] = sectionOf(OTHER_PAGES[heading] ?? PAGE, heading).split(/\n#+ /);
  const text = block === undefined ? section : String(section.split('```sh')[block + 1]);
  const lines = text.match(/(?<=^`?)(npx outbox|psql) [^`\n]*/gm) ?? [];
  expect(lines).not.toEqual([]);
  return lines;
}

/** Runs the commands of a section as printed, and returns their output. Each must succeed. */
async function runCommands(heading: string, database: TestDatabase, block?: number): Promise<string> {
  let output = '';
  for (const line of commandsOf(heading, block)) {
    const [program, ...words] = shellWords(line, { STAGING_URL: database.url }) ?? [];
    if (program === 'psql') {
      expect(words.slice(0, 2)).toEqual(['-d', database.url]);
      await database.query(String(words.at(-1)));
      continue;
    }
    const { code, out, err } = await outboxHere(words.slice(1), { env: { DATABASE_URL: database.url }, answers: true });
    expect(code, `${line}\n${out}${err}`).toBe(0);
    output += out;
  }
  return output;
}

async function newDatabase(): Promise<TestDatabase> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  return database;
}

function writeExamples(): string {
  mkdirSync(join(ROOT, '.tmp'), { recursive: true });
  const folder = mkdtempSync(join(ROOT, '.tmp/changing-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeEventFiles(folder, 'js');
  writeFileSync(join(folder, 'add.js'), exampleOf(PAGE, 'Add a listener'));
  writeFileSync(join(folder, 'rename.js'), exampleOf(PAGE, 'Rename a listener'));
  return folder;
}

describe('the page on changing listeners', () => {
  it('adds, renames and removes a listener in two running processes: no event is lost, and no mail is sent twice', {
    timeout: 400_000,
  }, async () => {
    const database = await newDatabase();
    await database.query(`create table orders (order_id uuid); create table closed ();
      create table mail (like orders); create table search_index (like orders); create table ledger (like orders)`);
    const env = { DATABASE: database.url, EXAMPLES: writeExamples() };
    const count = async (from: string) => Number((await database.query(`select count(*) from ${from}`))[0]?.count);
    const running: ChildProgram[] = [];
    const deploy = async (release: string) => {
      for (let replaced = 0; replaced < 2; replaced += 1) {
        const program = new URL('../processes/dist/changing-listeners.js', import.meta.url);
        const child = startChild(program, { env: { ...env, RELEASE: release } });
        onTestFinished(() => child.kill('SIGKILL'));
        await child.waitForLine(/^ready$/, PATIENT.timeout);
        const orders = await count('orders');
        await expect.poll(() => count('orders'), PATIENT).toBeGreaterThan(orders + 10);
        if (running.push(child) > 2) await running.shift()?.kill('SIGTERM');
      }
    };
    await deploy('first');

    await runCommands('Add a listener', database, 0);
    await deploy('added');
    const scheduledBefore = `outbox_event_scheduled where type = 'order.placed' and 'search-index' <> all (destinations)`;
    await expect.poll(() => count(scheduledBefore), PATIENT).toBe(0);
    expect(await runCommands('A listener misses events', database)).toMatch(/Send \d\d+ events to search-index/);
    expect(await runCommands('Add a listener', database, 1)).toMatch(/^\d\d+ queued/m);
    await runCommands('Add a listener', database, 2);

    await deploy('renamed');
    await expect.poll(() => runCommands('Rename a listener', database), PATIENT).not.toMatch(/[1-9]/);

    await deploy('removed');
    expect(await runCommands('Remove a listener', database)).toMatch(
      /\d\d+ dead letters and its share of \d\d+ scheduled/,
    );

    await database.query('begin; lock orders; insert into closed default values; commit');
    await database.query('update outbox_event_scheduled set due_at = now()');
    const waiting = '(select from outbox_event_scheduled union all select from outbox_delivery) waiting';
    await expect.poll(() => count(waiting), PATIENT).toBe(0);
    const ordersIn = (table: string) => database.query(`select order_id from ${table} order by 1`);
    for (const table of ['mail', 'search_index', 'ledger'])
      expect(await ordersIn(table), table).toEqual(await ordersIn('orders'));
    expect(await outboxHere(['status', '--url', database.url])).toMatchObject({ code: 0 });
  });

  it.each<Record<string, string>>([{}, { STAGING_URL: '' }])(
    'runs no line of the staging recipe with the variables %j',
    (env) => {
      for (const line of commandsOf('Copy production to staging')) expect(shellWords(line, env), line).toBeUndefined();
    },
  );

  it('passes no URL variable that may be empty, and neither does any other page', () => {
    const unguarded = [...pages().values()].flatMap((text) => text.match(/\$\{?[A-Z_]*URL\b(?!:\?)/g) ?? []);
    expect(unguarded).toEqual([]);
  });

  it.each([
    { title: 'a renamed class and method keep the order', name: 'stock', hasSteps: false, order: [1, 2, 3, 4, 5] },
    { title: 'its steps keep the order across two names', name: 'inventory', hasSteps: true, order: [1, 2, 3, 4, 5] },
    { title: 'without its steps, a new name skips events', name: 'inventory', hasSteps: false, order: [1, 3, 5] },
  ])('$title', async ({ name, hasSteps, order }) => {
    const database = await newDatabase();
    const seen: number[] = [];
    const start = async (consumer: string) => {
      class Stock {
        @OnOutboxEvent(consumer, OrderChanged)
        change(event: OrderChanged): void {
          seen.push(event.step);
        }
      }
      const app = await Test.createTestingModule({
        imports: [
          TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
          OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false } }),
        ],
        providers: [Stock],
      }).compile();
      await app.init();
      const outbox = app.get(OutboxService);
      const emit = (number: number) => outbox.transaction(() => outbox.emit(changed('a', number)));
      return { app, emit, drain: () => app.get(OutboxDispatcher).drain() };
    };

    const old = await start('stock');
    await old.emit(1);
    await old.drain();
    if (hasSteps) await runCommands('Ordered events', database, 0);
    const next = await start(name);
    for (const [index, { emit }] of [old, next, old, next].entries()) await emit(index + 2);
    await old.app.close();
    if (hasSteps) for (const block of [1, 2]) await runCommands('Ordered events', database, block);
    await next.drain().finally(() => next.app.close());
    expect(seen).toEqual(order);
  });

  it.each([
    { title: 'without its steps, a copy of production sends mail and webhooks', mails: 4, webhooks: 4 },
    { title: 'after its steps, a copy of production sends only the mail of a new order', mails: 1, webhooks: 0 },
  ])('$title', async ({ mails, webhooks }) => {
    const database = await newDatabase();
    const customer = await startRecordingServer();
    onTestFinished(() => customer.close());
    const { Mailer, Receipts, outboxOptions } = await loadExample<Record<string, never>>(PAGE, 'Rename a listener');
    const sent: string[] = [];
    const start = async () => {
      const app = await Test.createTestingModule({
        imports: [
          TypeOrmModule.forRoot({ type: 'postgres', url: database.url }),
          OutboxModule.forRoot({ ...Object(outboxOptions), dispatcher: { schedule: false } }),
          WebhooksModule.forRoot({
            keys: [Buffer.alloc(32, 1).toString('base64')],
            events: [webhook('order.placed', OrderPlaced, (data) => ({ tenant: 'acme', data }))],
            migrate: 'auto',
            allowHttp: true,
            http: { ssrfGuard: { allow: ['127.0.0.1'] } },
          }),
        ],
        providers: [
          Receipts as never,
          { provide: Mailer as never, useValue: { sendReceipt: async (id: string) => sent.push(id) } },
        ],
      }).compile();
      await app.init();
      const outbox = app.get(OutboxService);
      const order = () => createEvent(OrderPlaced, { orderId: randomUUID(), sku: 'sofa', quantity: 1, amountCents: 1 });
      const place = (options = {}) => outbox.transaction(() => outbox.emit(order(), options));
      return { app, place, drain: () => app.get(OutboxDispatcher).drain() };
    };

    // The copy has a message and a mail in the queue, an event before its fan-out, and a scheduled one.
    const production = await start();
    await production.app.get(WebhookEndpoints).of('acme').create({ url: customer.url });
    await production.drain();
    await database.query(
      `update outbox_destination set paused_at = now() where destination in ('receipts', 'customer-webhooks')`,
    );
    await production.place();
    await production.drain();
    await production.place();
    await production.place({ delayMs: 86_400_000 });
    await production.app.close();
    await database.query('update outbox_destination set paused_at = null');

    const status = await outboxHere(['status', '--url', database.url]);
    for (const name of ['receipts', 'customer-webhooks']) expect(status.out).toMatch(new RegExp(`^${name} `, 'm'));
    if (webhooks === 0) await runCommands('Copy production to staging', database);
    await database.query('update outbox_event_scheduled set due_at = now()');
    const staging = await start();
    await staging.place();
    await staging.drain().then(staging.drain);
    await staging.app.close();
    expect(await database.query('select from outbox_delivery union all select from outbox_event_scheduled')).toEqual(
      [],
    );
    expect({ mails: sent.length, webhooks: customer.requests.length }).toEqual({ mails, webhooks });
  });
});
