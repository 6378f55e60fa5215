import { cp, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findFreePort } from 'embedded-postgres-server';
import pg from 'pg';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type ChildProgram, endAllChildren, startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import type { Application } from '../compat/application.mjs';
import { Workshop } from '../compat/workshop.mjs';
import { buildApplication, guideBlocks } from './build-application.js';
import { startMailServer } from './mail-server.js';

const PATIENCE_MS = 90_000;
const VERSIONS = ['newest', 'previous'] as const;
const ADA = 'ada@example.com';

describe.each(VERSIONS)('the sign-up guide with the %s Nest CLI and TypeORM', { timeout: 300_000 }, (versions) => {
  let workshop: Workshop;
  let application: Application;
  let database: TestDatabase;
  let smtpPort: number;
  let env: Record<string, string>;

  beforeAll(async () => {
    workshop = await Workshop.open();
    application = await buildApplication(workshop, versions);
  }, 1_800_000);
  afterAll(() => workshop.close());

  beforeEach(async () => {
    database = await createTestDatabase();
    smtpPort = await findFreePort();
    const PORT = String(await findFreePort());
    env = { DATABASE_URL: database.url, SMTP_URL: `smtp://127.0.0.1:${smtpPort}`, PORT, NO_COLOR: '1' };
  });
  afterEach(async () => {
    await endAllChildren();
    await database.drop();
  });

  const until = (check: () => unknown): Promise<unknown> =>
    eventually(check, { timeoutMs: PATIENCE_MS, intervalMs: 100 });
  const untilRows = (sql: string, rows: readonly object[]): Promise<unknown> =>
    until(async () => expect(await database.query(sql)).toEqual(rows));
  const untilDelivered = (): Promise<unknown> => untilRows('select last_error from outbox_delivery', []);
  const request = (path: string, init?: RequestInit): Promise<Response> =>
    fetch(`http://127.0.0.1:${env.PORT}${path}`, init);
  const untilAlert = (status: number): Promise<unknown> =>
    until(async () => expect((await request('/alerts/outbox')).status).toBe(status));
  const signUp = (email: string): Promise<Response> =>
    request('/users', { method: 'POST', body: new URLSearchParams({ email }) });

  async function start(file = 'dist/main.js', settings: Record<string, string> = {}): Promise<ChildProgram> {
    const server = startChild(join(application.folder, file), { env: { ...env, ...settings } });
    await server.waitForLine(/successfully started/, PATIENCE_MS);
    await untilAlert(200);
    return server;
  }

  async function startGuideMailServer(...args: string[]): Promise<ChildProgram> {
    const server = startChild(join(application.folder, 'mail-server.mjs'), { env, args });
    await server.waitForLine(/Waiting for mail/, PATIENCE_MS);
    return server;
  }

  async function runEndToEndTest(settings: Record<string, string>): Promise<unknown> {
    const options = versions === 'newest' ? ['--reporter=json', '--hookTimeout=90000'] : ['--json'];
    const args = ['run', '--silent', 'test:e2e', '--', ...options, '--maxWorkers=1', '--testTimeout=90000'];
    const report = join(application.folder, 'report.json');
    await application.run('npm', [...args, `--outputFile=${report}`], settings);
    return JSON.parse(await readFile(report, 'utf8'));
  }

  it('does not let its end-to-end test clear the database of an application that reads the URL at its import', async () => {
    const emitter = await start('dist/main.js', { DELIVERY: 'manual' });
    await signUp(ADA);
    await emitter.kill('SIGTERM');
    const queue = () => database.query('select id, attempts from outbox_delivery order by id');
    const before = await queue();
    expect(before).not.toEqual([]);

    const original = await readFile(join(application.folder, 'src/app.module.ts'), 'utf8');
    onTestFinished(() => application.edit('src/app.module.ts', () => original));
    await application.edit('src/app.module.ts', (text) =>
      text
        .replace('url: process.env.DATABASE_URL', 'url')
        .replace('@Module(', 'const url = process.env.DATABASE_URL;\n$&'),
    );
    const run = runEndToEndTest({ DATABASE_URL: database.url, TEST_DATABASE_URL: `${database.url}_test` });
    const [{ status }] = await Promise.allSettled([run]);
    expect({ status, queue: await queue() }).toEqual({ status: 'rejected', queue: before });
    expect(await readFile(join(application.folder, 'report.json'), 'utf8')).toContain('connected to another database');
  });

  it('passes its end-to-end test, which exits by itself', async () => {
    expect(await runEndToEndTest({ TEST_DATABASE_URL: database.url })).toMatchObject({ numPassedTests: 1 });
    expect(await database.query('select credits from users')).toEqual([{ credits: 10 }, { credits: 10 }]);
    expect(
      await database.query("select payload ->> 'email' as email from outbox_event where type = 'user.reminder-due'"),
    ).toEqual([{ email: 'bob@example.com' }]);
  });

  it('alerts on an exceeded quota while /health responds with 200, and delivers with the command that `failures` prints', async () => {
    const overQuota = await startGuideMailServer('--over-quota');
    const server = await start('dist/with-terminus.js');
    expect((await signUp(ADA)).status).toBe(201);
    const logged = await server.waitForLine(/listener failed/, PATIENCE_MS);
    for (const part of guideBlocks('text').flatMap(({ text }) => text.trim().split(' … ')))
      expect(logged).toContain(part);
    await untilAlert(503);
    const health = await request('/health');
    // Terminus has the status `degraded` since version 12.1.
    const status = versions === 'newest' ? 'degraded' : 'ok';
    expect([health.status, await health.json()]).toMatchObject([200, { status }]);

    // From here on, only the operator's command can send the mail.
    await untilRows(
      "update outbox_delivery set available_at = now() + '1 hour' where lease_until is null returning destination",
      [{ destination: 'mail' }],
    );
    const failures = await application.run('sh', ['-c', guideBlocks('sh')[0]?.text ?? ''], env);
    expect(failures).toContain('Daily quota exceeded');
    await overQuota.kill('SIGTERM');
    const repaired = await startGuideMailServer();
    await application.run('sh', ['-c', `${/npx outbox events retry .*/.exec(failures)?.[0]} --yes`], env);
    await repaired.waitForLine(/^Subject: Welcome/, PATIENCE_MS);
    await untilAlert(200);
    expect(await database.query('select credits, bounced from users')).toEqual([{ credits: 10, bounced: false }]);
  });

  it('gives up at once on an unknown address, without an alert or a reminder, and retries any other 550', async () => {
    const rejections = {
      [ADA]: '5.1.1 No such user',
      'bob@example.com': '5.7.1 <bob@example.com> blocked by rule 5.1.1',
    };
    const smtp = await startMailServer(application.folder, smtpPort, { rejections });
    const server = await start();
    expect((await signUp('not an address')).status).toBe(400);
    await signUp(ADA);
    await untilRows('select bounced from users', [{ bounced: true }]);
    await database.query('update outbox_event_scheduled set due_at = now()');
    await untilRows('select id from outbox_event_scheduled', []);
    await untilDelivered();
    expect(smtp.recipients).toEqual([ADA]);
    await untilAlert(200);

    await signUp('bob@example.com');
    await until(() => expect(smtp.recipients.length).toBeGreaterThan(2));
    expect(await server.waitForLine(/blocked by rule/)).not.toContain('bob@example.com');
  });

  it('spends no attempt while the server is down, but spends one on a connection that is lost after the mail', async () => {
    const server = await start();
    await signUp(ADA);
    await untilAlert(503);
    await untilRows('select destination from outbox_destination where failures >= 2', [{ destination: 'mail' }]);
    await untilRows('select attempts from outbox_delivery', [{ attempts: 0 }]);
    expect(await database.query('select credits from users')).toEqual([{ credits: 10 }]);

    const smtp = await startMailServer(application.folder, smtpPort, { hangsOnce: true });
    await until(() => expect(smtp.mails).toHaveLength(1));
    smtp.disconnect();
    await server.waitForLine(/listener failed.*Connection closed/, PATIENCE_MS);
    await untilDelivered();
    await untilAlert(200);
  });

  it('closes the connection to a slow server at timeoutMs, and sends a duplicate', async () => {
    await cp(join(application.folder, 'dist'), join(application.folder, 'impatient'), { recursive: true });
    await application.edit('impatient/mail.js', (text) => text.replaceAll(/timeoutMs: [\d_]+/g, 'timeoutMs: 3000'));
    const smtp = await startMailServer(application.folder, smtpPort, { hangsOnce: true });
    const server = await start('impatient/main.js');
    await signUp(ADA);
    await server.waitForLine(/3000 ms, which is timeoutMs/, PATIENCE_MS);
    await untilDelivered();
    expect(smtp.mails.length).toBeGreaterThan(1);
    await until(() => expect(smtp.connections()).toBe(0));
  });

  it("a seed script leaves other people's mail to the server", async () => {
    const laptopPort = await findFreePort();
    const laptop = await startMailServer(application.folder, laptopPort);
    const smtp = await startMailServer(application.folder, smtpPort);
    const emitter = await start('dist/main.js', { DELIVERY: 'manual' });
    await signUp(ADA);
    await emitter.kill('SIGTERM');

    // The lock keeps the script running until the mail is sent. It would otherwise end before it could take any.
    const lock = new pg.Client(database.url);
    await lock.connect();
    await lock.query('begin; lock table users in share mode');
    const seed = startChild(join(application.folder, 'dist/seed.js'), {
      env: { ...env, SMTP_URL: `smtp://127.0.0.1:${laptopPort}` },
    });
    try {
      await untilRows("select distinct granted from pg_locks where relation = 'users'::regclass and not granted", [
        { granted: false },
      ]);
      await start();
      await untilRows("select id from outbox_delivery where destination = 'mail'", []);
    } finally {
      await lock.end();
    }
    expect(await seed.exited).toBe(0);
    expect(await database.query('select id from users')).toHaveLength(2);
    expect({ laptop: laptop.recipients, server: smtp.recipients }).toEqual({ laptop: [], server: [ADA] });
  });
});
