import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { findFreePort } from 'embedded-postgres-server';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { endAllChildren, startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';
import { eventually } from '../../support/eventually.js';
import type { Application } from '../compat/application.mjs';
import { installLocked } from '../compat/locks.mjs';
import { Workshop } from '../compat/workshop.mjs';
import { startMailServer } from './mail-server.js';
import { moveMailToListener, replace } from './move-mail.js';

const PATIENCE_MS = 90_000;

// Each test continues with the application as the previous one has left it.
describe('adding the library to a grown application', { timeout: 600_000 }, () => {
  let workshop: Workshop;
  let application: Application;
  let database: TestDatabase;
  let env: Record<string, string>;
  let printed: string;

  beforeAll(async () => {
    workshop = await Workshop.open();
    const { tarball } = await workshop.pack({ isBuilt: true });
    application = await installLocked(workshop, 'grown', tarball);
    printed = await application.run('npx', ['--no', 'outbox', 'init', '--example', '--yes']);
  }, 1_800_000);
  afterAll(() => workshop.close());

  beforeEach(async () => {
    database = await createTestDatabase();
    const { hostname, port, username, password, pathname } = new URL(database.url);
    env = {
      DB_HOST: hostname,
      DB_PORT: port || '5432',
      DB_USER: decodeURIComponent(username),
      DB_PASSWORD: decodeURIComponent(password),
      DB_NAME: pathname.slice(1),
      SMTP_URL: `smtp://127.0.0.1:${await findFreePort()}`,
      NODE_ENV: 'test',
      NO_COLOR: '1',
    };
  });
  afterEach(async () => {
    await endAllChildren();
    await database.drop();
  });

  const script = (name: string, ...args: string[]): Promise<string> =>
    application.run('npm', ['run', '--silent', name, '--', ...args], env);

  it("outbox init writes code that passes the application's linter and formatter, and says what it left out", async () => {
    await script('lint');
    expect(printed).toMatch(/Written: src\/app\.module\.ts, src\/config\/database\.config\.ts, src\/data-source\.ts/);
    expect(printed).toContain('Shutdown hooks were left out, because src/tracing.ts mentions SIGTERM');
  });

  it('the command that init prints for a project without scripts creates the tables', async () => {
    await application.run(
      'npx',
      ['--no', 'outbox', 'migrate', '--inbox', '--config', 'src/data-source.ts', '--yes'],
      env,
    );
    expect(await database.query('select from outbox_event, processed_events')).toEqual([]);
  });

  it('its tests and checks pass after the mail has moved to a listener, and the first error was followed', async () => {
    await moveMailToListener(application);
    await expect(script('test:e2e')).rejects.toThrow(/Set migrate: 'auto' in OutboxModule.*await clearOutbox\(app\)/);
    await replace(application, 'src/app.module.ts', {
      'listeners: true,': `listeners: true,
        ...(process.env.NODE_ENV === 'test' && { migrate: 'auto', dispatcher: { schedule: false } }),`,
    });
    await replace(application, 'test/users.e2e-spec.ts', {
      '{ drain }': '{ clearOutbox, drain }',
      'synchronize(true);': 'synchronize(true);\nawait clearOutbox(app);',
    });

    await script('format');
    await script('lint');
    expect(await script('test', '--json')).toContain('"numPassedTests":2,');
    expect(await script('test:e2e', '--json')).toContain('"numPassedTests":2,');
  });

  it('its tests also pass with the fake timers of the testing guide', async () => {
    await replace(application, 'test/users.e2e-spec.ts', {
      'beforeAll(': "jest.useFakeTimers({ doNotFake: ['nextTick'] });\nbeforeAll(",
    });
    expect(await script('test:e2e', '--json')).toContain('"numPassedTests":2,');
  });

  it("starts after the command that init printed, and mails in the request's language", async () => {
    env = { ...env, NODE_ENV: 'production', PORT: String(await findFreePort()) };
    await script('build');
    await application.run('sh', ['-c', /migrations now \((.+?)\)/.exec(printed)?.[1] ?? 'false'], env);
    const { mails } = await startMailServer(application.folder, Number(new URL(env.SMTP_URL ?? '').port));
    const server = startChild(join(application.folder, 'dist/main.js'), { env });
    await server.waitForLine(/successfully started/, PATIENCE_MS);

    await eventually(() =>
      fetch(`http://127.0.0.1:${env.PORT}/users`, {
        method: 'POST',
        headers: { 'accept-language': 'de' },
        body: new URLSearchParams({ name: 'Ada', email: 'ada@example.com' }),
      }),
    );
    await expect.poll(() => mails).toEqual([expect.stringMatching(/Subject: Willkommen.*Hallo, Ada\./s)]);
  });

  it('its Jest loads every entry of the library, and runs the example with Terminus and the dashboard', async () => {
    await cp(new URL('../compat/template/test', import.meta.url), join(application.folder, 'test'), {
      recursive: true,
    });
    await replace(application, 'src/app.module.ts', { 'schedule: false': "schedule: 'loop'" });
    expect(await script('test:e2e', '--json', 'library')).toMatch(/"numFailedTests":0,.*"numPassedTests":\d\d,/);
  });
});
