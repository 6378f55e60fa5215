import {
  createEvent,
  EventLogService,
  OutboxEvent,
  outboxMigrations,
  type RouteOptions,
} from 'nestjs-transactional-outbox';
import { advanceSchedule } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { codeBlocks } from '../../docs/pages.js';
import { dropSlots, type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { OrderNoted, OrderStep, startOutboxApp, step } from '../../support/outbox-app.js';

function eventOf(type: string): new () => { id: string } {
  @OutboxEvent(type, { aggregate: 'user', aggregateId: 'id' })
  class Declared {
    id = '';
  }
  return Declared;
}

const [Registered, LinkSent, Logged] = [eventOf('user.registered'), eventOf('user.link-sent'), eventOf('user.logged')];
const Reset = eventOf('user.reset-requested');
const ROUTES: RouteOptions[] = [
  { events: [Registered, OrderStep], to: [], debezium: true },
  { events: [LinkSent], to: ['memory'] },
  { events: [Logged], to: [] },
];
const MINUTE_MS = 60_000;

const statement = (note: string): string =>
  String(
    codeBlocks('sql').find((block) => /\/(debezium|upgrading)\.md:/.test(block.place) && block.note === note)?.text,
  );

let server: LogicalServer;

beforeAll(async () => {
  server = await startLogicalServer();
}, 60_000);
afterAll(() => server.stop());

/** An application with the guide's publication, still without a filter. The tests tell events apart by their aggregate ids. */
async function start(routes = ROUTES) {
  const database = await server.createDatabase();
  const app = await startOutboxApp({ database, outbox: { routes: [...routes, { events: [OrderNoted], to: [] }] } });
  onTestFinished(() => app.close().then(() => dropSlots(database)));
  await database.query(String(statement('setup').split(';')[0]));
  await database.query("select from pg_create_logical_replication_slot('connector', 'pgoutput')");
  const idsOf = async (sql: string) =>
    (await database.query<{ aggregateid: string }>(sql)).map((row) => row.aggregateid).sort();
  return {
    ...app,
    emit: (events: object[], options = {}) => app.outbox.transaction(() => app.outbox.emit(events, options)),
    makeDue: () => advanceSchedule(app.module, MINUTE_MS).then(() => app.dispatcher.drain()),
    streamed: () =>
      idsOf(`select aggregateid from outbox_event e where exists (select from pg_logical_slot_peek_binary_changes('connector',
        null, null, 'proto_version', '1', 'publication_names', 'outbox_event_publication') where position(e.id::text::bytea in data) > 0)`),
    async snapshot() {
      const [row] = await database.query<{ settings: Record<string, string> }>(
        statement('snapshot').replace('<time>', '2020-01-01'),
      );
      return idsOf(String(row?.settings['snapshot.select.statement.overrides.public.outbox_event']));
    },
  };
}

const linkSent = (id: string): object => createEvent(LinkSent, { id });

describe("the Debezium guide's filter", () => {
  it.each([
    ['at once', {}],
    ['with a dedupe key', { dedupeKey: 'once' }],
    ['for later', { delayMs: MINUTE_MS }],
  ])('passes only the events of a route with "debezium" that are emitted %s', async (_, options) => {
    const { database, makeDue, emit, streamed, snapshot } = await start();
    await database.query(statement('filter'));
    await emit([createEvent(Registered, { id: 'alone' })], options);
    await emit([linkSent('private')], options);
    await emit([createEvent(Registered, { id: 'in a list' }), createEvent(Logged, { id: 'private' })], options);
    await emit([step('numbered', 1), linkSent('private')], options);
    await makeDue();
    expect(await database.query('select from outbox_event')).toHaveLength(6);
    expect(await streamed()).toEqual(['alone', 'in a list', 'numbered']);
    expect(await snapshot()).toEqual(['alone', 'in a list', 'numbered']);
  });

  it('follows the "when" of that route', async () => {
    const when = ({ id }: { id: string }): boolean => id === 'public';
    const { database, emit, streamed } = await start([...ROUTES, { events: [LinkSent], to: [], debezium: true, when }]);
    await database.query(statement('filter'));
    await emit([linkSent('public'), linkSent('private')]);
    expect(await streamed()).toEqual(['public']);
  });

  it('goes by type for events that were stored without a mark, also when they become due', async () => {
    const { database, makeDue, emit, streamed, snapshot } = await start([...ROUTES, { events: [Reset], to: [] }]);
    await database.query(statement('filter'));
    await emit([step('later', 1), createEvent(Reset, { id: 'private' })], { delayMs: MINUTE_MS });
    await database.query('update outbox_event_scheduled set is_private = null');
    await makeDue();
    expect(await database.query('select from outbox_event where is_private is null')).toHaveLength(2);
    expect(await streamed()).toEqual(['later']);
    expect(await snapshot()).toEqual(['later']);
  });

  it("replaces a filter by type, which keeps working until then, and keeps that filter's scheduled events", async () => {
    const { database, makeDue, emit, streamed } = await start([{ events: [OrderStep, LinkSent], to: [] }]);
    await database.query(
      "alter publication outbox_event_publication set table outbox_event where (type <> 'user.link-sent')",
    );
    await emit([step('before', 1), linkSent('private')]);
    await emit([step('later', 1), linkSent('private')], { delayMs: MINUTE_MS });
    await database.query(statement('mark-types').replace('order.placed', 'order.step'));
    await database.query(statement('filter'));
    await makeDue();
    expect(await streamed()).toEqual(['before', 'later']);
  });

  it('leaves an event out of a snapshot once an operator has marked it as private', async () => {
    const { database, emit, snapshot } = await start();
    await database.query(statement('filter'));
    const [id] = await emit([createEvent(Registered, { id: 'private' }), createEvent(Registered, { id: 'public' })]);
    await database.query(statement('withhold').replace('<id>', String(id)));
    expect(await snapshot()).toEqual(['public']);
  });

  it('stops the reversal of its column with a step that keeps the event log published', async () => {
    const database = await server.createDatabase();
    const dataSource = new DataSource({ type: 'postgres', url: database.url, migrations: outboxMigrations() });
    await dataSource.initialize();
    onTestFinished(() => dataSource.destroy());
    await dataSource.runMigrations();
    await database.query(String(statement('setup').split(';')[0]));
    await database.query(statement('filter'));
    await expect(dataSource.undoLastMigration()).rejects.toThrow('Set the filter again without "not is_private,"');

    await database.query(statement('filter').replace('not is_private,', ''));
    await dataSource.undoLastMigration();
    expect(await database.query('select rowfilter from pg_publication_tables')).toEqual([
      { rowfilter: expect.stringContaining('user.reset-requested') },
    ]);
  });
});

it('neither a receiver nor an operator sees the mark as a header', async () => {
  const { module, dispatcher, memory, emit } = await start();
  const [id] = await emit([linkSent('private')]);
  await dispatcher.drain();
  expect(memory.accepted.map(({ envelope }) => envelope.headers)).toEqual([{}]);
  expect((await module.get(EventLogService).payload(String(id)))?.headers).toEqual({});
});

it('a route whose "debezium" is not a boolean fails the startup', async () => {
  const routes = [{ events: [LinkSent], to: [], debezium: 'false' as never }];
  await expect(start(routes)).rejects.toThrow('debezium');
});
