import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, describe, expect, inject, it } from 'vitest';
import { Environment as Orders } from '../../../apps/orders-extended/src/environment.js';
import { outboxOptions } from '../../../apps/orders-extended/src/outbox-options.js';
import { Environment as Shipping } from '../../../apps/shipping/src/environment.js';
import { openDatabase } from '../../../support/sample-support/src/database/open-database.js';
import { readEnvironment } from '../../../support/sample-support/src/environment/read-environment.js';
import { startChild } from '../../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../../support/database.js';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const program = (app: string): string => `${root}test/processes/bundled/apps/${app}/dist/main.js`;
const installed = createRequire(import.meta.url);

/** All that the applications read; nothing of it may come from the environment of the test run. */
const UNSET = {
  ROLE: '',
  TRANSPORT: '',
  BROKER_URL: '',
  PLACE_PREFIX: '',
  SHIPPING_URL: '',
  INVENTORY_URL: '',
  WEBHOOK_SECRET: '',
  MIGRATIONS: '',
  PORT: '0',
};

describe('a sample application', { timeout: 120_000 }, () => {
  let database: TestDatabase;
  beforeEach(async () => {
    database = await createTestDatabase();
  });
  afterEach(() => database.drop());

  const start = (app: string, env: Record<string, string> = {}): ReturnType<typeof startChild> =>
    startChild(program(app), { env: { ...UNSET, DATABASE_URL: database.url, ...env } });

  /** What it said before it ended with exit code 1: one line, or the expectation fails. */
  const refusal = async (app: string, env: Record<string, string>): Promise<string> => {
    const child = start(app, env);
    expect(await child.exited).toBe(1);
    expect(child.lines).toHaveLength(1);
    return child.lines[0] ?? '';
  };

  it('starts with `nest start` and nothing but a DATABASE_URL', async () => {
    const child = startChild(installed.resolve('@nestjs/cli/bin/nest.js'), {
      // A shell in between would keep the signal that ends the application to itself.
      args: ['start', 'orders', '--no-shell'],
      env: { ...UNSET, DATABASE_URL: database.url },
    });
    expect(await child.waitForLine(/^orders.* listens on http:\/\/127\.0\.0\.1:\d+$/, 60_000)).toBeTruthy();
    await child.kill('SIGTERM');
  });

  it('may be started several times at once on an empty database', async () => {
    const children = [1, 2, 3].map(() => start('orders-extended'));
    await Promise.all(children.map((child) => child.waitForLine(/ listens on /)));
    await Promise.all(children.map((child) => child.kill('SIGTERM')));
    const migrated = await database.query<{ name: string; times: number }>(
      'select name, count(*)::int as times from migrations group by name',
    );
    expect(migrated.length).toBeGreaterThan(1);
    expect(migrated.filter(({ times }) => times !== 1)).toEqual([]);
  });

  it.each(['orders-extended', 'shipping'])(
    '%s prints a working migration command when its tables are missing',
    async (app) => {
      const said = await refusal(app, { MIGRATIONS: 'skip' });
      expect(said).toMatch(new RegExp(`^${app}: the (outbox|inbox) tables in schema "public" are missing\\.`));
      const command = /`npx typeorm ([^`]+)`\.$/.exec(said)?.[1];
      const typeorm = startChild(installed.resolve('typeorm/cli.js'), {
        args: command?.split(' ').map((word) => (word.startsWith('apps/') ? `${root}${word}` : word)),
        env: { ...UNSET, DATABASE_URL: database.url },
      });
      expect(await typeorm.exited).toBe(0);
      const child = start(app, { MIGRATIONS: 'skip' });
      await child.waitForLine(/ listens on /);
      await child.kill('SIGTERM');
    },
  );

  it('rejects an invalid environment variable with a one-line error', async () => {
    expect(await refusal('orders-extended', { ROLE: 'worker', PORT: '70000' })).toBe(
      'orders-extended: ROLE must be api, dispatcher or both. PORT must be a whole number from 0 (any free port) to 65535.',
    );
  });

  it('reports that its port is in use', async () => {
    const first = start('shipping');
    const port = (await first.waitForLine(/ listens on /)).split(':').at(-1) ?? '';
    expect(await refusal('shipping', { PORT: port })).toMatch(/^shipping: the port is taken/);
    await first.kill('SIGTERM');
  });
});

describe('the database of a sample application', () => {
  const open = (url: string): Promise<unknown> =>
    openDatabase({
      url,
      dataSourceOptions: () => ({ type: 'postgres', url }),
      migrations: 'skip',
      migrationLock: 0,
    });

  it('the error for an unusable database names it and the fix, but not the password', async () => {
    const url = inject('adminDatabaseUrl');
    await expect(open('postgres://me:hush@127.0.0.1:1/orders')).rejects.toThrow(
      'PostgreSQL is not reachable at 127.0.0.1:1: start it, or correct DATABASE_URL (`pg_isready -h 127.0.0.1 -p 1` checks the connection).',
    );
    await expect(open(`${url}_unknown`)).rejects.toThrow(/does not exist at .*: create it with `createdb /);
    const refused = open(Object.assign(new URL(url), { username: 'nobody', password: 'hush' }).href);
    await expect(refused).rejects.toThrow(/does not let the user "nobody" in: correct the password/);
    await expect(refused).rejects.not.toThrow('hush');
  });
});

describe('the environment variables of a sample application', () => {
  const complaint = (declaration: new () => object, env: Record<string, string>): string => {
    try {
      readEnvironment(declaration, { DATABASE_URL: 'postgres://127.0.0.1/shop', ...env });
    } catch (error) {
      return (error as Error).message;
    }
    return '';
  };

  it.each([Orders, Shipping])('must include a custom secret in production (%o)', (declaration) => {
    expect(complaint(declaration, {})).toBe('');
    expect(complaint(declaration, { NODE_ENV: 'production' })).toMatch(/^WEBHOOK_SECRET must be set in production/);
  });

  it('must include a database URL and valid destination settings', async () => {
    expect(complaint(Orders, { DATABASE_URL: '' })).toMatch(/DATABASE_URL must name a PostgreSQL database/);
    expect(complaint(Orders, { SHIPPING_URL: 'ftp://127.0.0.1/' })).toBe('SHIPPING_URL must be an http or https URL.');
    const served = (env: Record<string, string>): Promise<unknown> =>
      outboxOptions(readEnvironment(Orders, { DATABASE_URL: 'postgres://127.0.0.1/shop', ...env }));
    await expect(served({ INVENTORY_URL: 'http://me:hush@127.0.0.1/' })).rejects.toThrow(
      /^HttpTransport: the URL is not allowed: it contains credentials\. Move them to the "headers" option\.$/,
    );
    await expect(served({ WEBHOOK_SECRET: 'not base64' })).rejects.toThrow(/secret 1 is empty or not base64/);
  });

  it('must name a known transport and a matching broker', () => {
    expect(complaint(Orders, { TRANSPORT: 'pigeon', BROKER_URL: 'pigeon://loft' })).toBe(
      'TRANSPORT must be one of http, redis, rabbitmq, kafka, nats, sqs, in-process.',
    );
    expect(complaint(Shipping, { TRANSPORT: 'in-process' })).toBe(
      'TRANSPORT must be one of http, redis, rabbitmq, kafka, nats, sqs.',
    );
    expect(complaint(Shipping, { TRANSPORT: 'redis', BROKER_URL: 'amqp://127.0.0.1' })).toBe(
      'BROKER_URL must begin with redis:// or rediss://, because TRANSPORT is redis.',
    );
    expect(complaint(Orders, { TRANSPORT: 'sqs', PLACE_PREFIX: 'a b' })).toMatch(
      /^BROKER_URL must be the URL of the queues .* PLACE_PREFIX must be 1 to 40 letters/,
    );
  });
});
