import { randomUUID } from 'node:crypto';
import { Controller } from '@nestjs/common';
import { EventPattern } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import { Inbox, InboxModule, ParkedMessageService } from 'nestjs-transactional-outbox';
import { DataSource, type DataSourceOptions } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { inboxDatabaseOf } from '../../../libs/outbox/src/operations/choose-inbox-database.js';
import { captureLog } from '../../support/capture-log.js';
import { createTestDatabase } from '../../support/database.js';

@Controller()
class Shipping {
  @EventPattern<string>('placed')
  @Inbox('shipping')
  placed(): string {
    return 'shipped';
  }
}

async function start(options: DataSourceOptions) {
  const app = await Test.createTestingModule({
    imports: [TypeOrmModule.forRoot({ ...options, retryAttempts: 0 }), InboxModule.forRoot({ migrate: 'auto' })],
    controllers: [Shipping],
  }).compile();
  onTestFinished(() => app.close());
  await app.init();
  const dataSource = app.get(DataSource);
  const { failed } = inboxDatabaseOf(dataSource, {}, { preparesStatements: false });
  for (const [id, consumer] of Object.entries({ m1: 'shipping', m2: 'retired' })) {
    const body = Buffer.from(JSON.stringify({ specversion: '1.0', id, source: '/orders', type: 'placed', data: {} }));
    await failed.park(
      { consumer, messageId: id, eventType: 'placed', error: 'failed' },
      { source: 'orders', contentType: 'application/cloudevents+json', headers: {}, body },
    );
  }
  return { parked: app.get(ParkedMessageService), dataSource };
}

const DATABASES = {
  async PostgreSQL() {
    const database = await createTestDatabase();
    onTestFinished(() => database.drop());
    return start({ type: 'postgres', url: database.url });
  },
  SQLite: () => start({ type: 'better-sqlite3', driver: Database, database: ':memory:' }),
};

describe('the audit log of an inbox without an outbox', () => {
  it.each(Object.entries(DATABASES))(
    '%s: records redrive() and discard() calls of ParkedMessageService, including a redrive() that throws',
    async (_, open) => {
      const { parked } = await open();
      await expect(parked.discard({}, { by: ' ' })).rejects.toThrow('Nothing was changed');
      await parked.redrive({ consumer: 'shipping' }, { by: 'anna', reason: 'fixed' });
      await expect(parked.redrive()).rejects.toThrow('no handler');
      expect([await parked.discard({}), await parked.discard({})]).toEqual([1, 0]);
      const entries = await parked.operations();
      expect(entries).toMatchObject([
        { action: 'inbox-discard', by: 'the application', reason: 'no reason given', affected: 1 },
        { action: 'inbox-redrive', affected: 0 },
        { action: 'inbox-redrive', by: 'anna', reason: 'fixed', affected: 1, at: expect.any(Date) },
      ]);
      expect(entries.map(({ details }) => details)).toEqual([
        { consumers: ['retired'], messageIds: ['m2'] },
        { consumers: ['retired'], messageIds: ['m2'], unfinished: true },
        { consumers: ['shipping'], messageIds: ['m1'] },
      ]);
    },
  );

  it('is skipped with a warning if the role has no privilege on its table, and redrive() and discard() still work', async () => {
    const { dataSource } = await DATABASES.PostgreSQL();
    const role = `inbox_${randomUUID().slice(0, 8)}`;
    await dataSource.query(`create role ${role}; grant create on schema public to ${role};
      grant all on processed_events, processed_events_failed, outbox_schema_version to ${role}`);
    onTestFinished(() => dataSource.query(`drop owned by ${role}; drop role ${role}`));
    const { parked } = await start({ ...dataSource.options, extra: { options: `-c role=${role}` } });
    const warnings = captureLog('warn');
    expect(await parked.redrive({ consumer: 'shipping' })).toEqual({ processed: ['1'], failed: [] });
    expect(await parked.discard({})).toBe(1);
    expect(warnings).toContainEqual(expect.stringMatching(/Not recorded.*processed_events_operation/));
    expect(await parked.operations()).toEqual([]);
  });
});
