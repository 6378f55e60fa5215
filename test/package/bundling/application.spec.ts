import { once } from 'node:events';
import { readdir, readFile, rm } from 'node:fs/promises';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { BuildOptions } from 'esbuild';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type ChildProgram, startChild } from '../../support/child-process.js';
import { mayLackChromium, startChromium } from '../../support/chromium.js';
import type { TestDatabase } from '../../support/database.js';
import { type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { type RecordingServer, startRecordingServer } from '../../support/recording-server.js';
import { isReading } from '../../support/wal-app.js';
import { bundle, compileApplication, createEmptyFolder, createProject, type Format } from './project.js';

const PAGE = fileURLToPath(new URL('../../../libs/outbox/src/dashboard/page', import.meta.url));

let project: string;
let postgres: LogicalServer;

beforeAll(async () => {
  project = await createProject();
  postgres = await startLogicalServer();
});
afterAll(async () => {
  await postgres.stop();
  await rm(project, { recursive: true });
});

describe.each<[string, Format, BuildOptions]>([
  ['an ES module', 'esm', {}],
  ['CommonJS', 'cjs', {}],
  ['minified CommonJS that keeps names', 'cjs', { minify: true, keepNames: true }],
])('an application that esbuild bundles as %s, without node_modules,', (_, format, options) => {
  let folder: string;
  let file: string;
  let database: TestDatabase;
  let receiver: RecordingServer;
  /** Records what Kafka clients send first, and disconnects them. */
  let kafka: Server;
  let kafkaRequests = '';
  let application: ChildProgram;
  let url: string;

  function start(...args: string[]): ChildProgram {
    const { port } = kafka.address() as AddressInfo; // It listens on a port.
    const env = { DATABASE: database.url, RECEIVER: receiver.url, KAFKA: `127.0.0.1:${port}`, NODE_PATH: '' };
    return startChild(file, { args, env, cwd: folder });
  }

  async function placeOrder(email: string): Promise<string> {
    return (await fetch(`${url}/orders/${email}`, { method: 'POST' })).text();
  }

  beforeAll(async () => {
    folder = await createEmptyFolder();
    file = await bundle(folder, format, { ...options, entryPoints: [await compileApplication(project, format)] });
    database = await postgres.createDatabase();
    receiver = await startRecordingServer();
    kafka = createServer((socket) => {
      socket.on('error', () => socket.destroy());
      socket.once('data', (request) => {
        kafkaRequests += request;
        socket.destroy();
      });
    });
    await once(kafka.listen(0, '127.0.0.1'), 'listening');
    application = start();
    url = (await application.waitForLine(/^listening on /)).replace('listening on ', '');
  });
  afterAll(async () => {
    await application?.kill('SIGKILL');
    kafka?.close();
    await receiver?.close();
    await rm(folder, { recursive: true });
  });

  it("serves each file of the dashboard's page as it is in the sources", async () => {
    const names = (await readdir(PAGE)).filter((name) => /\.(js|css|svg)$/.test(name));
    expect(names).toContain('app.js');
    for (const name of names) {
      const response = await fetch(`${url}/outbox/assets/${name}`);
      expect(await response.text(), name).toBe(await readFile(join(PAGE, name), 'utf8'));
    }
    for (const name of ['index.html', 'constructor', 'default'])
      expect((await fetch(`${url}/outbox/assets/${name}`)).status, name).toBe(404);
  });

  it.skipIf(mayLackChromium)('shows the dashboard in a browser', async () => {
    const browser = await startChromium();
    onTestFinished(() => browser.close());
    const page = await browser.newPage();
    await page.goto(`${url}/outbox`);
    await expect.poll(() => page.locator('main').textContent()).toContain('kafka');
  });

  it('registers its cron schedule with @nestjs/schedule', async () => {
    expect(await (await fetch(`${url}/cron-jobs`)).json()).toEqual([expect.stringContaining('outbox')]);
  });

  it('validates an event', async () => {
    expect(await placeOrder('nowhere')).toMatch(/^InvalidEventError: .*email must be an email/);
  });

  it('reads an event from the WAL, publishes it over HTTP and processes it in an inbox route', async () => {
    await isReading({ database });
    expect(await placeOrder('ada@example.com')).toBe('placed');
    // A request that has timed out is repeated.
    await expect.poll(() => receiver.requests.length).toBeGreaterThan(0);

    for (const { headers, body } of receiver.requests) {
      const forwarded = Object.entries(headers).filter(([name]) => /^(ce-|webhook-|content-type)/.test(name));
      const init = { method: 'POST', headers: forwarded.map(([name, value]) => [name, String(value)]), body };
      await fetch(`${url}/events`, init);
    }
    expect(await database.query('select event_type from processed_events')).toEqual([{ event_type: 'order.placed' }]);
  });

  it('connects to Kafka with KafkaJS', async () => {
    await expect.poll(() => kafkaRequests).toContain('bundled-shop');
  });

  it("recognizes Nest's Kafka client, and refuses only an unsafe subclass", () => {
    const refusal = 'can lose events';
    expect(application.lines.filter((line) => line.startsWith('checking ') || line.includes(refusal))).toEqual([
      "checking Nest's client",
      'checking a subclass',
      expect.stringContaining(refusal),
    ]);
  });

  it('rejects a Kafka server that can lose events, even if its class was renamed', async () => {
    const unsafe = start('--kafka-server');
    onTestFinished(() => unsafe.kill('SIGKILL'));
    const outcome = await unsafe.waitForLine(/^(listening on|ConfigurationError)/);
    expect(outcome).toMatch(/^ConfigurationError/);
    await unsafe.waitForLine(/autoCommit: false/);
  });
});
