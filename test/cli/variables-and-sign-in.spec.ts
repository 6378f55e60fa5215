// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the references of a .env file
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type CliResult, outbox, outboxHere } from './outbox-cli.js';

const OK = { code: 0, err: '' };
const PASSWORD = 'hidden';

// A server of its own, because the one in DATABASE_URL may not ask for passwords.
let server: EmbeddedPostgres;
let admin: pg.Client;
let port: string;
beforeAll(async () => {
  server = await startEmbeddedPostgres();
  ({ port } = new URL(server.url));
  admin = new pg.Client(server.url);
  await admin.connect();
  await admin.query(`create role app login superuser password '${PASSWORD}'`);
  await outboxHere(['migrate', '--yes', '--url', server.url]);
});
afterAll(async () => {
  await admin.end();
  await server.stop();
});

type Variables = Readonly<Record<string, string>>;

/** A folder whose `.env` has working settings, except for `changes`. */
function project(changes: Variables): string {
  const cwd = mkdtempSync(join(tmpdir(), 'outbox-variables-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const working = { DB_HOST: '127.0.0.1', DB_PORT: port, DB_NAME: 'postgres', DB_USER: 'app', DB_PASSWORD: PASSWORD };
  const lines = Object.entries({ ...working, ...changes }).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(join(cwd, '.env'), lines.join(''));
  return cwd;
}

function status(changes: Variables, env: Variables = {}, ...flags: string[]): Promise<CliResult> {
  return outboxHere(['status', ...flags], { cwd: project(changes), env });
}

const urlWith = (login: string): string => `postgres://${login}@127.0.0.1:${port}/postgres`;

describe('a reference in .env', () => {
  it.each<[string, () => Variables]>([
    ['the password', () => ({ DB_PASSWORD: '${PG_PASSWORD}', PG_PASSWORD: PASSWORD })],
    ['the user', () => ({ DB_USER: '${ROLE}', ROLE: 'app' })],
    ['the host and the port', () => ({ DB_HOST: '${IP}', IP: '127.0.0.1', DB_PORT: '${AT}', AT: port })],
    ['a part of the name', () => ({ DB_NAME: '${FIRST}gres', FIRST: 'post' })],
    ['the TLS setting', () => ({ DB_SSL: '${SECURE}', SECURE: 'false' })],
    ['another reference', () => ({ DATABASE_URL: urlWith('app:${ONE}'), ONE: '${TWO}', TWO: PASSWORD })],
    ['defaults', () => ({ DB_USER: '${EMPTY:-app}', EMPTY: '', DB_NAME: '${UNSET-postgres}' })],
    ['a default with a reference', () => ({ DB_USER: '${UNSET:-${ROLE}}', ROLE: 'app' })],
    ['its own variable', () => ({ DB_USER: '${DB_USER:-app}' })],
  ])('is expanded in %s', async (_, changes) => {
    expect(await status(changes())).toMatchObject(OK);
  });

  it('takes the value of the environment, unless --dotenv names the file', async () => {
    const file = (ROLE: string): Variables => ({ DB_USER: '${ROLE}', ROLE });
    expect(await status(file('other'), { ROLE: 'app' })).toMatchObject(OK);
    expect(await status(file('app'), { ROLE: 'other' }, '--dotenv', '.env')).toMatchObject(OK);
    expect(await status({ DB_USER: '${DB_USER:-other}' }, { DB_USER: 'app' }, '--dotenv', '.env')).toMatchObject(OK);
  });

  it('is expanded for a configuration file by --dotenv', async () => {
    const cwd = project({ DATABASE_URL: urlWith('app:${DB_PASSWORD}') });
    const config = "export default { dataSource: { type: 'postgres', url: process.env.DATABASE_URL } };";
    writeFileSync(join(cwd, 'outbox.config.mjs'), config);
    expect(await outbox(['status', '--dotenv', '.env'], { cwd })).toMatchObject(OK);
  });

  it.each(['DB_HOST', 'DB_PORT', 'DB_NAME', 'DB_USER', 'DATABASE_URL'])(
    'is refused in %s if it is not set',
    async (name) => {
      const refusal = { code: 2, err: `outbox: ${name} refers to UNSET, which is not set.\n` };
      expect(await status({ [name]: '${UNSET}' })).toMatchObject(refusal);
    },
  );

  it('does no harm in a variable that the command does not use', async () => {
    const unused = { MAIL: '${UNSET}', ONE: '${TWO}', TWO: '${ONE}', POSTGRES_USER: '${UNSET}' };
    expect(await status(unused)).toMatchObject(OK);
  });
});

describe('a password with a literal $', () => {
  async function usePassword(password: string): Promise<void> {
    await admin.query(`alter role app password '${password}'`);
    onTestFinished(async () => void (await admin.query(`alter role app password '${PASSWORD}'`)));
  }

  it.each(['pa$word', '$DB_USER', 'a$$b$&$', 'pa\\$word', 'pa${ss}word', '${word}'])(
    'is sent as typed: %s',
    async (password) => {
      await usePassword(password);
      expect(await status({ DB_PASSWORD: password })).toMatchObject(OK);
      expect(await status({ DB_PASSWORD: '${SECRET}', SECRET: password })).toMatchObject(OK);
    },
  );

  it('is never expanded if it comes from the environment', async () => {
    await usePassword('a${DB_USER}');
    expect(await status({}, { DB_PASSWORD: 'a${DB_USER}' })).toMatchObject(OK);
    expect(await status({ DB_PASSWORD: '${SECRET}' }, { SECRET: 'a${DB_USER}' })).toMatchObject(OK);
  });
});

it('a missing database is not reported as an unreachable server', async () => {
  const { err } = await status({ DB_NAME: 'absent' });
  expect(err).toMatch(/database "absent", refused the connection: .*does not exist\.\n$/);
});

describe('a failed sign-in', () => {
  const SIGN_IN = /^outbox: the sign-in to PostgreSQL at 127\.0\.0\.1:\d+, database "postgres", failed: /;

  it.each(['status', 'doctor', 'migrate --yes', 'inbox parked', 'relay status'])('is named by %s', async (command) => {
    const { code, err } = await outboxHere([...command.split(' '), '--url', urlWith('app:mistaken')]);
    expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(SIGN_IN) });
    expect(err).not.toMatch(/unreachable|mistaken|\$/);
  });

  it('is named for a missing password, an unknown user and a user who may not sign in', async () => {
    await admin.query(`create role locked nologin password '${PASSWORD}'`);
    await admin.query(
      `create role outsider login password '${PASSWORD}'; revoke connect on database postgres from public`,
    );
    const logins: Variables[] = [
      { DB_PASSWORD: '' },
      ...['unknown', 'locked', 'outsider'].map((DB_USER) => ({ DB_USER })),
    ];
    for (const login of logins) expect((await status(login)).err).toMatch(SIGN_IN);
  });

  it.each<[string, () => Variables, string]>([
    ['a password', () => ({ DB_PASSWORD: '$PG_PASSWORD', PG_PASSWORD: PASSWORD }), 'password is $PG_PASSWORD'],
    ['an unset password', () => ({ DB_PASSWORD: '${PG_PASSWORD}' }), 'password is ${PG_PASSWORD}'],
    ['a user', () => ({ DB_USER: '$ROLE', ROLE: 'app' }), 'user is $ROLE'],
    ['a URL', () => ({ DATABASE_URL: urlWith('app:$DB_PASSWORD') }), 'password is $DB_PASSWORD'],
    ['an unset password in a URL', () => ({ DATABASE_URL: urlWith('app:${UNSET}') }), 'password is ${UNSET}'],
  ])('mentions the reference that was left as typed in %s', async (_, changes, mention) => {
    const { err } = await status(changes());
    expect(err).toMatch(SIGN_IN);
    expect(err).toContain(mention);
    expect(err).not.toContain(PASSWORD);
  });

  it.each(['$zebra', 'yak$zebra', 'yak${zebra}', 'yak$DB_NAME'])(
    'prints no part of the password %s',
    async (password) => {
      const places: Variables[] = [{ DB_PASSWORD: password }, { DATABASE_URL: urlWith(`app:${password}`) }];
      for (const changes of places) {
        const { err } = await status(changes, {}, '--verbose');
        expect(err).toContain('was sent as typed');
        expect(err).not.toMatch(/yak|zebra|DB_NAME/);
      }
    },
  );
});
