import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { outboxHere } from '../../cli/outbox-cli.js';
import { codeBlocks } from '../../docs/pages.js';
import { eventually } from '../../support/eventually.js';
import { type LogicalServer, startLogicalServer } from '../../support/logical-server.js';
import { emitSteps, startOutboxApp } from '../../support/outbox-app.js';
import { closeWalApp, startWalApp } from '../../support/wal-app.js';

const ORDER = { aggregateType: 'order', aggregateId: 'a' };
let server: LogicalServer;

beforeAll(async () => {
  server = await startLogicalServer();
}, 60_000);
afterAll(() => server.stop());

it("an erasure sends nothing through the Debezium guide's publication", async () => {
  const database = await server.createDatabase();
  const app = await startOutboxApp({ database });
  onTestFinished(() => closeWalApp(app));
  const setup = codeBlocks('sql').find(({ text }) => text.startsWith('create publication outbox_event_publication'));
  await database.query(String(setup?.text.split(';')[0]));
  await database.query("select from pg_create_logical_replication_slot('connector', 'pgoutput')");
  const readChanges = () =>
    database.query(`select chr(get_byte(data, 0)) as kind from pg_logical_slot_get_binary_changes('connector', null, null,
      'proto_version', '1', 'publication_names', 'outbox_event_publication') where chr(get_byte(data, 0)) in ('I', 'U', 'D', 'T')`);
  await emitSteps(app, 'a', 1);
  expect(await readChanges()).toEqual([{ kind: 'I' }]);
  expect(await app.outbox.erase(ORDER)).toMatchObject({ events: 1 });
  expect(await readChanges()).toEqual([]);
});

it('the WAL relay does not queue an erased event, even if it reads the event before erase() commits', {
  timeout: 90_000,
}, async () => {
  const database = await server.createDatabase();
  await (await startWalApp({ database })).module.close();
  const emitter = await startOutboxApp({ database, outbox: { dispatcher: { enabled: false } } });
  await emitSteps(emitter, 'a', 1, 2);
  const preview = ['erase', '--url', database.url, '--aggregate-type', 'order', '--aggregate-id', 'a', '--dry-run'];
  expect((await outboxHere(preview)).out).toContain('waiting deliveries: 2 for memory');
  const runner = emitter.dataSource.createQueryRunner();
  await runner.startTransaction();
  expect(await emitter.outbox.erase(runner.manager, ORDER)).toMatchObject({ events: 2, undelivered: 0 });
  const app = await startWalApp({ database });
  onTestFinished(() => closeWalApp(app));
  const hasRead = `select from outbox_delivery union all
    select from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'`;
  await eventually(async () => expect(await database.query(hasRead)).not.toEqual([]));
  await runner.commitTransaction();
  await runner.release();
  await emitSteps(emitter, 'a', 3);
  await emitter.close();
  await eventually(async () => {
    await app.dispatcher.drain();
    expect(app.memory.accepted.map(({ envelope }) => envelope.payload)).toEqual([{ orderId: 'a', step: 3 }]);
  });
  expect(await database.query('select from outbox_delivery where status <> 2')).toEqual([]);
});
