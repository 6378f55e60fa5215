import { TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import { InboxModule } from 'nestjs-transactional-outbox';
import { OutboxTestingModule } from 'nestjs-transactional-outbox/testing';
import { onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../../support/database.js';
import { inboxImports } from '../inbox-app.js';

/** The imports of a testing module, for each store of the inbox. */
export const STORES = {
  async PostgreSQL() {
    const database = await createMigratedDatabase();
    onTestFinished(() => database.drop());
    return inboxImports(database) ?? [];
  },
  SQLite: async () => [
    TypeOrmModule.forRoot({ type: 'better-sqlite3', driver: Database, database: ':memory:', retryAttempts: 0 }),
    InboxModule.forRoot({ migrate: 'auto' }),
  ],
  memory: async () => [OutboxTestingModule],
};
