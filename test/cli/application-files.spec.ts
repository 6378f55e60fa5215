import { chownSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ConnectionOptions, Session } from '../../libs/outbox/src/cli/session.js';
import type { Terminal } from '../../libs/outbox/src/cli/terminal.js';
import { findServerAccount } from '../../support/embedded-postgres/src/server-account.js';
import { type Certificate, createCertificate } from '../support/certificate.js';
import { createMigratedDatabase, type TestDatabase } from '../support/database.js';
import { outbox, outboxHere } from './outbox-cli.js';

const OK = { code: 0, err: '' };
let database: TestDatabase;

beforeAll(async () => {
  database = await createMigratedDatabase();
});
afterAll(() => database.drop());

function project(files: Record<string, string | Buffer>): { cwd: string } {
  const cwd = mkdtempSync(join(tmpdir(), 'outbox-files-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(cwd, name), content);
  return { cwd };
}

it.each<[string, (url: URL) => string]>([
  ['quotes and comments', (url) => `\ufeffexport DATABASE_URL = "${url}" # local\r\n`],
  ['references', (url) => `BASE=${url}\nDATABASE_URL=\${BASE}`],
  [
    'separate variables',
    (url) =>
      `DB_HOST=${url.hostname}\nDB_PORT=${url.port}\nDB_USERNAME=${url.username}\nDB_PASSWORD=${url.password}\nDB_NAME=${url.pathname.slice(1)}`,
  ],
])('reads a .env with %s', async (_, content) => {
  expect(await outboxHere(['status'], project({ '.env': content(new URL(database.url)) }))).toMatchObject(OK);
});

it.each<[string, (line: string) => Buffer]>([
  ['is UTF-16', (line) => Buffer.from(`\ufeff${line}`, 'utf16le')],
  ['is UTF-16 without a byte order mark', (line) => Buffer.from(line, 'utf16le').swap16()],
  ['has an appended line in UTF-16', (line) => Buffer.concat([Buffer.from('A=1\n'), Buffer.from(line, 'utf16le')])],
])('rejects a .env that %s, instead of using the database of the environment', async (_, encode) => {
  const { cwd } = project({ '.env': encode(`DATABASE_URL=${database.url}\r\n`) });
  const { hostname, port } = new URL(database.url);
  const env = { DB_HOST: hostname, DB_PORT: port, DB_NAME: 'another' };
  for (const flags of [[], ['--dotenv', '.env']]) {
    expect(await outboxHere(['status', ...flags], { cwd, env })).toMatchObject({
      code: 2,
      err: expect.stringMatching(/\.env .*UTF-16.*Save it as UTF-8/),
    });
  }
});

it('a .env overrides neither the environment nor a complete configuration', async () => {
  const { cwd } = project({
    '.env': `DATABASE_URL=${database.url}_missing`,
    'c.cjs': `module.exports = { dataSource: { type: 'postgres', url: process.env.DATABASE_URL ?? '${database.url}' } }`,
  });
  expect(await outboxHere(['status'], { cwd, env: { DATABASE_URL: database.url } })).toMatchObject(OK);
  expect(await outbox(['status', '--config', 'c.cjs'], { cwd })).toMatchObject(OK);
});

it('--dotenv selects another file and reports a missing one', async () => {
  const place = project({ staging: `DATABASE_URL=${database.url}` });
  expect(await outboxHere(['status', '--dotenv', 'staging'], place)).toMatchObject(OK);
  expect(await outboxHere(['status', '--dotenv', 'absent'], place)).toMatchObject({
    code: 2,
    err: expect.stringContaining('absent'),
  });
});

describe('TLS settings in .env, for a server with a private certificate', () => {
  let certificate: Certificate;
  let server: EmbeddedPostgres;
  let url: URL;
  let sockets: string;

  beforeAll(async () => {
    certificate = createCertificate();
    const { certFile, keyFile } = certificate;
    sockets = dirname(certFile);
    const account = await findServerAccount();
    if (account) for (const path of [sockets, certFile, keyFile]) chownSync(path, account.uid, account.gid);
    server = await startEmbeddedPostgres({
      settings: { ssl: 'on', ssl_cert_file: certFile, ssl_key_file: keyFile, unix_socket_directories: sockets },
    });
    url = new URL(server.url);
  }, 60_000);
  afterAll(async () => {
    await server.stop();
    certificate.remove();
  });

  const separate = (prefix: string, host = url.hostname): string =>
    Object.entries({ HOST: host, PORT: url.port, USER: url.username, PASSWORD: url.password, DATABASE: 'postgres' })
      .map(([name, value]) => `${prefix}${name}=${value}`)
      .join('\n');
  const addresses = {
    PG: () => separate('PG'),
    DB_: () => separate('DB_'),
    URL: () => `DATABASE_URL=${url}`,
    'URL with sslmode=disable': () => `DATABASE_URL=${url}?sslmode=disable`,
    'URL with sslmode=no-verify': () => `DATABASE_URL=${url}?sslmode=no-verify`,
    socket: () => separate('PG', sockets),
    'socket URL': () => `DATABASE_URL=${url}?host=${sockets}`,
  };

  /** How a command connects. Only a client that verifies rejects the certificate. */
  async function connection(file: string, env: Record<string, string> = {}, given: ConnectionOptions = {}) {
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
    onTestFinished(() => void vi.unstubAllEnvs());
    const log: string[] = [];
    const workingDirectory = project({ '.env': file }).cwd;
    const terminal = { env, workingDirectory, log: (line: string): void => void log.push(line) } as Terminal; // all that a session uses
    const session = await Session.begin(given, terminal, 'read');
    try {
      const [{ ssl }] = await (await session.postgres()).query(
        'select ssl from pg_stat_ssl where pid = pg_backend_pid()',
      );
      return [ssl ? 'encrypts' : 'does not encrypt', ...log];
    } catch (error) {
      return [/self.signed certificate/.test(String(error)) ? 'verifies' : error, ...log];
    } finally {
      await session.end();
    }
  }

  it.each<[keyof typeof addresses, string, string]>([
    ['PG', 'PGSSLMODE=require', 'verifies'],
    ['PG', 'PGSSLMODE=no-verify', 'encrypts'],
    ['PG', 'PGSSLMODE=" Required "', 'verifies'],
    ['PG', 'PGSSLMODE=verify-ca', 'verifies'],
    ['PG', 'PGSSLMODE=VERIFY_FULL', 'verifies'],
    ['PG', 'PGSSLMODE=prefer', 'verifies'],
    ['PG', 'PGSSLMODE=allow', 'does not encrypt'],
    ['PG', 'PGSSLMODE=disable', 'does not encrypt'],
    ['PG', 'PGSSLMODE=', 'does not encrypt'],
    ['PG', 'PGREQUIRESSL=1', 'verifies'],
    ['DB_', 'PGSSLMODE=require', 'verifies'],
    ['DB_', 'DB_SSLMODE=require', 'verifies'],
    ['DB_', 'DB_SSL_MODE=verify-full', 'verifies'],
    ['DB_', 'DB_SSL=no-verify', 'encrypts'],
    ['DB_', 'DB_SSL=on', 'verifies'],
    ['DB_', 'DB_SSL=false', 'does not encrypt'],
    ['DB_', 'DB_SSL_ENABLED=yes', 'verifies'],
    ['DB_', 'DB_SSL_CA=ca.pem REDIS_TLS=true', 'does not encrypt'],
    ['DB_', 'DB_SSL=true PGSSLMODE=no-verify', 'verifies'],
    ['DB_', 'DB_SSL=false PGSSLMODE=no-verify', 'encrypts'],
    ['URL', 'PGSSLMODE=no-verify', 'encrypts'],
    ['URL', 'DB_SSL=true', 'verifies'],
    ['URL', 'DATABASE_USE_SSL=1', 'verifies'],
    ['URL', 'POSTGRES_SSL=false', 'does not encrypt'],
    ['URL with sslmode=disable', 'PGSSLMODE=require DB_SSL=maybe', 'does not encrypt'],
    ['URL with sslmode=no-verify', 'DB_SSL=true', 'encrypts'],
    ['socket', 'PGSSLMODE=require', 'does not encrypt'],
    ['socket URL', 'DB_SSL=true', 'does not encrypt'],
  ])('%s and %s: the command %s', async (address, settings, expected) => {
    const lines = settings.replace(/ (?=\w+=)/, '\n');
    expect(await connection(`${addresses[address]()}\n${lines}`)).toEqual([expected]);
  });

  it('the variables also apply to the URL of the environment and to --url, unless it has its own mode', async () => {
    expect(await connection('DB_SSL=true', {}, { url: url.href })).toEqual(['verifies']);
    expect(await connection('DB_SSL=true', {}, { url: `${url}?sslmode=no-verify` })).toEqual(['encrypts']);
    expect(await connection('DB_SSL=true', { DATABASE_URL: url.href })).toEqual(['verifies']);
    expect(await connection('', { DATABASE_URL: url.href, DB_SSL: 'yes' })).toEqual(['verifies']);
    expect(await connection('DB_SSL=true', { DATABASE_URL: url.href, DB_SSL: 'false' })).toEqual(['does not encrypt']);
  });

  it.each([
    ['PGSSLMODE', 'requir'],
    ['DB_SSL', 'ture'],
  ])('%s=%s exits with 2, from the file and from the environment', async (name, value) => {
    const refusal = { code: 2, err: expect.stringContaining(`${name} has an unknown value`) };
    const place = project({ '.env': `${addresses.URL()}\n${name}=${value}` });
    expect(await outboxHere(['status'], place)).toMatchObject(refusal);
    expect(await outboxHere(['status', '--url', url.href], { env: { [name]: value } })).toMatchObject(refusal);
  });

  it('a certificate that cannot be verified is reported with the steps', async () => {
    const { err } = await outboxHere(['status'], project({ '.env': `${addresses.URL()}\nDB_SSL=true` }));
    expect(err).toMatch(/self.signed certificate.*NODE_EXTRA_CA_CERTS.*sslmode=no-verify/);
  });

  it("a file cannot weaken the environment's PGSSLMODE", async () => {
    const file = `${separate('PG')}\nPGSSLMODE=no-verify`;
    expect(await connection(file, { PGSSLMODE: 'disable' })).toEqual(['does not encrypt']);
    expect(await connection(file, { PGSSLMODE: 'disable' }, { dotenv: '.env' })).toEqual(['encrypts']);
    expect(await connection(file, { PGSSLMODE: 'require' }, { dotenv: '.env' })).toEqual(['verifies']);
    expect(await connection(`${separate('DB_')}\nDB_SSL=no-verify`, { PGSSLMODE: 'require' })).toEqual(['verifies']);
  });
});

const OPTIONS = "type: 'postgres', url: process.env.DATABASE_URL";

it.each([
  ['source.cjs', `exports.AppDataSource = new (require('typeorm').DataSource)({ ${OPTIONS} });`],
  [
    'source.mjs',
    `import { DataSource } from 'typeorm'; export default Promise.resolve(new DataSource({ ${OPTIONS} }));`,
  ],
  [
    'source.ts',
    `import { DataSource } from 'typeorm'; import { User } from '@/user'; export const source = new DataSource({ ${OPTIONS}, entities: [User] });`,
  ],
])('reads the TypeORM data source in %s, with variables from --dotenv', async (name, content) => {
  const place = project({
    [name]: content,
    '.env': `DATABASE_URL=${database.url}`,
    'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
    'team.ts':
      "import { Entity, OneToOne } from 'typeorm'; import { User } from './user.js'; @Entity() export class Team { @OneToOne(() => User) lead: User; }",
    'user.ts':
      "import { Column, Entity, OneToOne } from 'typeorm'; import { Team } from './team'; @Entity() export class User { @OneToOne(() => Team) team: Team; @Column() age!: number; }",
  });
  expect(await outbox(['status', '--config', name, '--dotenv', '.env'], place)).toMatchObject(OK);
});

describe('a configuration file without --dotenv', () => {
  const config = `export default { dataSource: { ${OPTIONS} } };`;
  const withEnvFile = (source: string): { cwd: string } =>
    project({ 'outbox.config.mjs': source, '.env': `DATABASE_URL=${database.url}` });
  const refusal = { code: 2, out: '', err: expect.stringContaining('--dotenv .env') };

  it('is evaluated once, and rejected if it selects no database beside an unread .env', async () => {
    const result = await outbox(['status'], withEnvFile(`console.error('evaluated'); ${config}`));
    expect(result).toMatchObject(refusal);
    expect(result.err).toMatch(/^evaluated\noutbox: .*selects no database/);
  });

  it('is also rejected with --url, because .env may have its schema or TLS settings', async () => {
    expect(await outbox(['status', '--url', database.url], withEnvFile(config))).toMatchObject(refusal);
  });

  it('is reported with that flag if it throws', async () => {
    expect(await outbox(['status'], withEnvFile("throw new Error('not set');"))).toMatchObject(refusal);
  });

  it('can load .env itself', async () => {
    expect(await outbox(['status'], withEnvFile(`process.loadEnvFile(); ${config}`))).toMatchObject(OK);
  });

  it('needs no database if there is no .env', async () => {
    const place = project({ 'outbox.config.mjs': config });
    expect(await outbox(['sql'], place)).toMatchObject(OK);
    expect(await outbox(['status', '--url', database.url], place)).toMatchObject(OK);
  });
});

it('doctor --url reports pool sizes as unknown', async () => {
  const { out } = await outboxHere(['doctor', '--url', database.url]);
  expect(out).toMatch(/connections .*pool sizes are unknown/);
  expect(out).toContain('retention settings are unknown');
});
