import { Controller, Post } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import {
  EventLogService,
  enableInboxRoutes,
  Inbox,
  InboxModule,
  InboxService,
  OutboxModule,
  ParkedMessageService,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource, type DataSourceOptions } from 'typeorm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { FailedMessages } from '../../../libs/outbox/src/brokers/shared/parking/failed-messages.js';
import { inboxDatabaseOf } from '../../../libs/outbox/src/operations/choose-inbox-database.js';
import { outboxHere } from '../../cli/outbox-cli.js';
import { createTestDatabase } from '../../support/database.js';
import { CustomerChanged, columnsWith, customer } from './people.js';

const SECRET = 'anna@example.com';
const CLOUD_EVENT = 'application/cloudevents+json';

function cloudEvent(id: string, aggregateId: string, data: object): string {
  const attributes = { specversion: '1.0', id, source: '/crm', type: 'customer.changed', aggregatetype: 'customer' };
  return JSON.stringify({ ...attributes, subject: aggregateId, data });
}

async function postgres(): Promise<DataSourceOptions> {
  const database = await createTestDatabase();
  onTestFinished(() => database.drop());
  return { type: 'postgres', url: database.url };
}

const DATABASES: Record<string, () => Promise<DataSourceOptions>> = {
  PostgreSQL: postgres,
  SQLite: async () => ({ type: 'better-sqlite3', driver: Database, database: ':memory:' }),
};

describe('erasing from an inbox', () => {
  it.each(Object.entries(DATABASES))(
    '%s: parked messages, errors and results are erased, and later events are processed',
    async (_, open) => {
      const app = await Test.createTestingModule({
        imports: [TypeOrmModule.forRoot(await open()), InboxModule.forRoot({ migrate: 'auto' })],
      }).compile();
      onTestFinished(() => app.close());
      await app.init();
      const [inbox, parked, dataSource] = [app.get(InboxService), app.get(ParkedMessageService), app.get(DataSource)];
      const eventOf = (id: string, aggregateId: string, sequence: bigint): ReceivedEvent => ({
        ...customer(aggregateId),
        id,
        sequence,
        source: '/crm',
        type: 'customer.changed',
        payload: {},
        headers: {},
        version: 1,
        createdAt: undefined,
      });
      const apply = (event: ReceivedEvent, result: string) =>
        inbox.process({ consumer: 'crm', event, keepResult: true, onStale: 'park' }, async () => result);
      const rawOf = (body: string) => ({
        source: 'q',
        contentType: CLOUD_EVENT,
        headers: { user: SECRET },
        body: Buffer.from(body),
      });
      const fail = (event: ReceivedEvent, redelivers: boolean) =>
        app
          .get(FailedMessages)
          .decide(
            { error: new Error(SECRET), handler: { consumer: 'crm', where: 'test' }, event },
            rawOf(SECRET),
            redelivers,
          );
      const dump = async (): Promise<string> => {
        const tables = ['processed_events', 'processed_events_failed', 'processed_events_operation'];
        let text = '';
        for (const table of tables) text += JSON.stringify(await dataSource.query(`select * from ${table}`));
        return text;
      };
      await apply(eventOf('kept', 'a', 1n), SECRET);
      await apply(eventOf('other', 'b', 1n), 'of b');
      await fail(eventOf('parked', 'a', 2n), false);
      await fail(eventOf('failing', 'a', 3n), true);
      // As an earlier release parked them: without a digest.
      const { failed, audit } = inboxDatabaseOf(dataSource, {}, { preparesStatements: false });
      const bodies = { old: cloudEvent('old', 'a', { email: SECRET }), ofB: cloudEvent('ofB', 'b', {}), garbage: '?' };
      for (const [messageId, body] of Object.entries(bodies)) {
        await failed.park(
          { consumer: 'crm', messageId, eventType: undefined, error: 'failed' },
          { ...rawOf(body), headers: {} },
        );
      }
      const messages = [{ consumer: 'crm', messageId: 'parked' }];
      await audit.record({ action: 'redrive', messages, reason: SECRET }, async () => 0, expect.unreachable);

      const before = await dump();
      const rolledBack = dataSource.transaction(async (manager) => {
        await inbox.erase(manager, customer('a'));
        throw new Error('rolled back');
      });
      await expect(rolledBack).rejects.toThrow('rolled back');
      const counts = { parked: 2, results: 1, unattributed: 1, stored: 0 };
      expect(await inbox.erase({ ...customer('a'), dryRun: true })).toEqual(counts);
      expect(await dump()).toBe(before);

      expect(await inbox.erase(customer('a'))).toEqual(counts);
      expect(await dump()).not.toContain(SECRET);
      expect((await parked.list()).map(({ messageId }) => messageId)).toEqual(['ofB', 'garbage']);
      expect((await parked.operations())[0]).toMatchObject({ action: 'inbox-erase', affected: 3 });
      expect(await apply(eventOf('kept', 'a', 1n), 'again')).toEqual({ outcome: 'duplicate', result: undefined });
      expect(await apply(eventOf('other', 'b', 1n), 'again')).toEqual({ outcome: 'duplicate', result: 'of b' });
      expect(await apply(eventOf('later', 'a', 9n), 'applied')).toEqual({ outcome: 'processed', result: 'applied' });

      const anonymous = { id: 'anonymous', type: 'customer.changed', payload: {} };
      await inbox.process({ consumer: 'crm', event: anonymous, keepResult: true }, async () => SECRET);
      expect(await inbox.erase(customer('a'))).toMatchObject({ unattributed: 2 });
    },
  );

  it('events of a background route are masked, and erased by the service and the CLI', async () => {
    @Controller()
    class Hooks {
      @Post('crm')
      @Inbox('crm', { events: [CustomerChanged], background: true })
      receive(): void {
        expect.unreachable('the events are never dispatched');
      }
    }
    const options = await postgres();
    const module = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRoot(options),
        OutboxModule.forRoot({
          destinations: {},
          listeners: { transport: new InProcessTransport() },
          routes: [],
          migrate: 'auto',
          dispatcher: { schedule: false },
        }),
        InboxModule.forRoot({ migrate: 'auto', allowUnsigned: true }),
      ],
      controllers: [Hooks],
    }).compile();
    const app = module.createNestApplication({ logger: false });
    enableInboxRoutes(app);
    onTestFinished(() => app.close());
    await app.listen(0, '127.0.0.1');
    const bodies = [
      cloudEvent('document', 'a', { email: SECRET }),
      cloudEvent('text', 'a', { email: SECRET, note: '\u0000' }),
      cloudEvent('of-b', 'b', { note: '\u0000', ...customer('a') }),
      ...['plain', '\u0000'].map((note, id) =>
        JSON.stringify({
          specversion: '1.0',
          id: `anonymous-${id}`,
          source: '/crm',
          type: 'customer.changed',
          data: { note },
        }),
      ),
    ];
    for (const body of bodies) {
      const response = await fetch(`${await app.getUrl()}/crm`, {
        method: 'POST',
        headers: { 'content-type': CLOUD_EVENT },
        body,
      });
      expect(response.ok, await response.text()).toBe(true);
    }
    const [events, dataSource] = [app.get(EventLogService), app.get(DataSource)];
    for (const { id } of (await events.search()).events)
      expect((await events.payload(id))?.payload).not.toContain(SECRET);
    const database = { query: dataSource.query.bind(dataSource) };
    expect(await columnsWith(database, SECRET)).toEqual(['outbox_event.payload']);

    const rolledBack = dataSource.transaction(async (manager) => {
      await app.get(InboxService).erase(manager, customer('a'));
      throw new Error('rolled back');
    });
    await expect(rolledBack).rejects.toThrow('rolled back');
    expect(await app.get(InboxService).erase(customer('a'))).toMatchObject({ stored: 2, unattributed: 2 });
    expect(await columnsWith(database, SECRET)).toEqual([]);
    const url = String('url' in options && options.url);
    const args = [
      'erase',
      '--url',
      url,
      '--aggregate-type',
      'customer',
      '--aggregate-id',
      'b',
      '--reason',
      'test',
      '--yes',
    ];
    expect((await outboxHere(args)).out).toContain('1 stored event');
  });
});
