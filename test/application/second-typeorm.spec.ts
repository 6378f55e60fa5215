import { cpSync, mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ROOT } from '../docs/pages.js';
import { startChild } from '../support/child-process.js';
import { createTestDatabase, type TestDatabase } from '../support/database.js';

const COPIED = ['typeorm', '@nestjs/typeorm'];
const MAIN = `import { Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { TypeOrmModule } from '@nestjs/typeorm';
import * as library from 'nestjs-transactional-outbox';

class AppModule {}
Module({
  imports: [
    TypeOrmModule.forRoot({ type: 'postgres', url: process.env.DATABASE_URL }),
    library[process.argv[2]].forRoot(process.argv[2] === 'OutboxModule' ? { destinations: {}, routes: [] } : {}),
  ],
})(AppModule);
await NestFactory.createApplicationContext(AppModule, { logger: false, abortOnError: false }).catch(({ message }) => {
  console.log('rejected: ' + message);
  process.exit(1);
});
`;

let directory: string;
let database: TestDatabase;

/** An application with its own TypeORM. The library and all other packages are links. */
beforeAll(async () => {
  database = await createTestDatabase();
  directory = realpathSync(mkdtempSync(join(tmpdir(), 'outbox-second-typeorm-')));
  const [from, to] = [join(ROOT, 'node_modules'), join(directory, 'node_modules')];
  mkdirSync(join(to, '@nestjs'), { recursive: true });
  const ofNest = readdirSync(join(from, '@nestjs')).map((name) => `@nestjs/${name}`);
  for (const name of [...readdirSync(from).filter((one) => one !== '@nestjs'), ...ofNest]) {
    if (!COPIED.includes(name)) symlinkSync(join(from, name), join(to, name));
    else cpSync(join(from, name), join(to, name), { recursive: true, filter: (path) => !/\.(map|d\.ts)$/.test(path) });
  }
  writeFileSync(join(directory, 'main.mjs'), MAIN);
});
afterAll(async () => {
  rmSync(directory, { recursive: true });
  await database.drop();
});

it.each(['OutboxModule', 'InboxModule'])('%s fails with the paths of both copies of TypeORM', async (module) => {
  const child = startChild(join(directory, 'main.mjs'), { args: [module], env: { DATABASE_URL: database.url } });
  const rejection = await child.waitForLine(/^rejected: /, 25_000);
  expect(rejection).toContain(
    `Two copies of typeorm are installed: the application resolves ${directory}/node_modules/typeorm`,
  );
  expect(rejection).toContain(`resolves ${realpathSync(join(ROOT, 'node_modules/typeorm'))}`);
});
