import { join } from 'node:path';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import { type EmbeddedPostgres, startEmbeddedPostgres } from 'embedded-postgres-server';
import {
  InboxModule,
  inboxMigrations,
  inboxSchemaSql,
  outboxMigrations,
  outboxSchemaSql,
} from 'nestjs-transactional-outbox';
import { DataSource } from 'typeorm';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { connectTestDatabase, NO_RETRY, type TestDatabase } from '../../support/database.js';
import { installedServer } from '../../support/installed-server.js';
import { startOutboxApp } from '../../support/outbox-app.js';
import { cli } from '../../wal/server-with-past.js';

const postgres13 = installedServer('postgresql-13');
const NAMES_VERSION = /PostgreSQL 13\.\d+.* 14 or later/;

describe.skipIf(postgres13.mayLack)('on PostgreSQL 13, an error names the version and no table is created', () => {
  let server: EmbeddedPostgres;
  let database: TestDatabase;
  beforeAll(async () => {
    server = await startEmbeddedPostgres({ bin: join(postgres13.folder(), 'bin') });
    database = connectTestDatabase(server.url, 'postgres');
  });
  afterEach(async () => {
    const tables = await database.query("select tablename from pg_tables where tablename ~ '^(outbox|processed)'");
    await database.query('drop schema public cascade; create schema public');
    expect(tables).toEqual([]);
  });
  afterAll(() => server.stop());

  it.each(['verify', 'auto', 'off'] as const)('at the start of OutboxModule with migrate: %s', async (migrate) => {
    await expect(startOutboxApp({ database, outbox: { migrate } })).rejects.toThrow(NAMES_VERSION);
  });

  it('at the start of InboxModule', async () => {
    const imports = [
      TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...NO_RETRY }),
      InboxModule.forRoot({}),
    ];
    const module = await Test.createTestingModule({ imports }).compile();
    onTestFinished(() => module.get(DataSource).destroy());
    await expect(module.init()).rejects.toThrow(NAMES_VERSION);
  });

  it.each(Object.entries({ outboxMigrations, inboxMigrations }))('in %s()', async (_, list) => {
    const source = await new DataSource({ type: 'postgres', url: database.url, migrations: list() }).initialize();
    onTestFinished(() => source.destroy());
    await expect(source.runMigrations({ transaction: 'each' })).rejects.toThrow(NAMES_VERSION);
  });

  it.each(Object.entries({ outboxSchemaSql, inboxSchemaSql }))('in the script of %s()', async (_, script) => {
    await expect(database.query(script())).rejects.toThrow(NAMES_VERSION);
  });

  it.each(['doctor', 'status', 'migrate --yes', 'migrate --dry-run', 'relay status', 'inbox parked'])(
    'in "outbox %s"',
    async (command) => {
      const { code, out, err } = await cli(database, ...command.split(' '));
      expect(err).toMatch(NAMES_VERSION);
      expect(out + err).not.toContain('outbox migrate');
      expect(code).not.toBe(0);
    },
  );
});
