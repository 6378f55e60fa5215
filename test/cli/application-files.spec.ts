import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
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

it.each<[string, (url: URL) => string | Buffer]>([
  ['quotes and comments', (url) => `\ufeffexport DATABASE_URL = "${url}" # local\r\n`],
  ['UTF-16', (url) => Buffer.from(`\ufeffDATABASE_URL=${url}\r\n`, 'utf16le')],
  ['references', (url) => `BASE=${url}\nDATABASE_URL=\${BASE}`],
  [
    'separate variables',
    (url) =>
      `DB_HOST=${url.hostname}\nDB_PORT=${url.port}\nDB_USERNAME=${url.username}\nDB_PASSWORD=${url.password}\nDB_NAME=${url.pathname.slice(1)}`,
  ],
])('reads a .env with %s', async (_, content) => {
  expect(await outboxHere(['status'], project({ '.env': content(new URL(database.url)) }))).toMatchObject(OK);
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
])('reads the TypeORM data source in %s, with variables from .env', async (name, content) => {
  const place = project({
    [name]: content,
    '.env': `DATABASE_URL=${database.url}`,
    'tsconfig.json': '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
    'team.ts':
      "import { Entity, OneToOne } from 'typeorm'; import { User } from './user.js'; @Entity() export class Team { @OneToOne(() => User) lead: User; }",
    'user.ts':
      "import { Column, Entity, OneToOne } from 'typeorm'; import { Team } from './team'; @Entity() export class User { @OneToOne(() => Team) team: Team; @Column() age!: number; }",
  });
  expect(await outbox(['status', '--config', name], place)).toMatchObject(OK);
});

it('doctor --url reports pool sizes as unknown', async () => {
  const { out } = await outboxHere(['doctor', '--url', database.url]);
  expect(out).toMatch(/connections .*pool sizes are unknown/);
  expect(out).toContain('retention settings are unknown');
});
