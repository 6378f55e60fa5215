import { randomUUID } from 'node:crypto';
import { getDataSourceToken } from '@nestjs/typeorm';
import { ClsPluginTransactional, TransactionHost } from '@nestjs-cls/transactional';
import { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import { PgInstrumentation } from '@opentelemetry/instrumentation-pg';
import { BasicTracerProvider, InMemorySpanExporter, SimpleSpanProcessor } from '@opentelemetry/sdk-trace-base';
import { ClsModule } from 'nestjs-cls';
import { InboxModule, type InboxModuleOptions, InboxService, InboxUnavailableError } from 'nestjs-transactional-outbox';
import pg from 'pg';
import { DataSource, type QueryRunner } from 'typeorm';
import {
  addTransactionalDataSource,
  deleteDataSourceByName,
  initializeTransactionalContext,
  runInTransaction,
} from 'typeorm-transactional';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { Order, type OutboxAppOptions, startOutboxApp } from '../../../support/outbox-app.js';
import { mayLackPgBouncer, startPgBouncer } from '../../../support/pgbouncer.js';

const SET_TENANT = "set local app.tenant = 'acme'";

let database: TestDatabase;
beforeAll(async () => {
  database = await createMigratedDatabase();
  await database.query("alter table processed_events add tenant text default current_setting('app.tenant', true)");
});
afterAll(() => database.drop());

const recordsOf = (id: string) => database.query('select tenant from processed_events where event_id = $1', [id]);

interface Setup extends Pick<OutboxAppOptions, 'imports'> {
  readonly inbox?: InboxModuleOptions;
  readonly source?: object;
}

/** An inbox with one connection, which has already prepared its statement. */
async function start({ inbox = {}, source, imports = [] }: Setup = {}) {
  const dataSource = new DataSource({ type: 'postgres', url: database.url, entities: [Order], poolSize: 1, ...source });
  await dataSource.initialize();
  const app = await startOutboxApp({ database, dataSource, imports: [InboxModule.forRoot(inbox), ...imports] });
  onTestFinished(() => app.close());
  const client: pg.Client = await dataSource.transaction(async ({ queryRunner }) => queryRunner?.connect());
  const handler = vi.fn(() =>
    dataSource.query(
      "select current_setting('lock_timeout') as timeout, current_setting('transaction_isolation') as isolation",
    ),
  );
  const receive = async (id: string = randomUUID()) => {
    const onRoundTrip = vi.fn();
    client.connection.on('readyForQuery', onRoundTrip);
    const message = { consumer: 'stock', event: { id, type: 'item.sold', payload: {} } };
    const result = await app.module.get(InboxService).process(message, handler);
    return { ...result, id, roundTrips: onRoundTrip.mock.calls.length };
  };
  await receive();
  await receive();
  handler.mockClear();
  return { module: app.module, dataSource, client, handler, receive };
}

type Started = Awaited<ReturnType<typeof start>>;

async function inOpenTransaction(sql: string): Promise<pg.Client> {
  const other = new pg.Client(database.url);
  await other.connect();
  onTestFinished(() => other.end());
  await other.query(`begin; ${sql}`);
  return other;
}

describe('the inbox record is sent with BEGIN', () => {
  it('a handler with one statement takes three round trips, and keeps its lock_timeout', async () => {
    const { receive } = await start({ source: { extra: { lock_timeout: 7000 } } });
    expect(await receive()).toMatchObject({ outcome: 'processed', roundTrips: 3, result: [{ timeout: '7s' }] });
  });

  it('a duplicate does not reach the handler', async () => {
    const { receive, handler } = await start();
    const { id } = await receive();
    expect(await receive(id)).toMatchObject({ outcome: 'duplicate', roundTrips: 2 });
    expect(handler).toHaveBeenCalledOnce();
  });

  it('a racing duplicate ends after waitMs, which is not logged as a failed BEGIN', async () => {
    const { receive, handler, dataSource } = await start({ inbox: { waitMs: 50 } });
    const logged = vi.spyOn(dataSource.logger, 'logQueryError');
    const other = await inOpenTransaction(
      "insert into processed_events (consumer_name, event_id, event_type, content_digest) values ('stock', 'raced', 'item.sold', sha256(''))",
    );
    const error = await receive('raced').catch((cause: unknown) => cause);
    expect(error).toBeInstanceOf(InboxUnavailableError);
    expect(error).toMatchObject({ cause: { code: '55P03' } });
    expect(handler).not.toHaveBeenCalled();
    expect(logged).not.toHaveBeenCalled();
    await other.query('rollback');
    expect(await receive('raced')).toMatchObject({ outcome: 'processed', roundTrips: 3 });
  });

  it('the wait for a locked inbox table ends', async () => {
    const { receive } = await start({ inbox: { waitMs: 50, databaseTimeoutMs: 1000 } });
    await inOpenTransaction('lock processed_events');
    await expect(receive()).rejects.toThrow(InboxUnavailableError);
  });

  it('nothing is recorded if BEGIN fails', async () => {
    const { receive, client, handler } = await start();
    const parse = client.connection.parse.bind(client.connection);
    vi.spyOn(client.connection, 'parse').mockImplementationOnce((query) => parse({ ...query, text: 'invalid' }, true));
    await expect(receive('not-begun')).rejects.toThrow(InboxUnavailableError);
    expect(handler).not.toHaveBeenCalled();
    expect(await recordsOf('not-begun')).toEqual([]);
  });

  it("a connection that proves dead is replaced, and TypeORM's logger sees both tries", async () => {
    const { receive, client, dataSource } = await start();
    const queries = vi.spyOn(dataSource.logger, 'logQuery');
    const errors = vi.spyOn(dataSource.logger, 'logQueryError');
    vi.spyOn(client.connection, 'flush').mockImplementationOnce(() => client.connection.stream.destroy());
    expect(await receive()).toMatchObject({ outcome: 'processed' });
    expect(queries.mock.calls.map(([sql]) => sql.split(' ')[0])).toEqual(['START', 'START', 'select', 'COMMIT']);
    expect(errors.mock.calls.map(([, sql]) => sql)).toEqual(['START TRANSACTION']);
  });

  const findOwnRecord = 'select event_id from processed_events where xmin = pg_current_xact_id()::xid';

  it('typeorm-transactional joins the transaction', async () => {
    const { receive, handler, dataSource } = await start();
    initializeTransactionalContext();
    addTransactionalDataSource(dataSource);
    onTestFinished(() => void deleteDataSourceByName('default'));
    expect(await receive()).toMatchObject({ roundTrips: 3 });
    handler.mockImplementation(() => runInTransaction(() => dataSource.query(findOwnRecord)));
    const { id, result } = await receive();
    expect(result).toEqual([{ event_id: id }]);
  });

  it('nestjs-cls joins the transaction', async () => {
    const adapter = new TransactionalAdapterTypeOrm({ dataSourceToken: getDataSourceToken() });
    const cls = ClsModule.forRoot({ global: true, plugins: [new ClsPluginTransactional({ adapter })] });
    const { receive, handler, module } = await start({ imports: [cls] });
    const host = module.get<TransactionHost<TransactionalAdapterTypeOrm>>(TransactionHost);
    expect(await receive()).toMatchObject({ roundTrips: 3 });
    handler.mockImplementation(() => host.withTransaction(() => host.tx.query(findOwnRecord)));
    const { id, result } = await receive();
    expect(result).toEqual([{ event_id: id }]);
  });
});

describe('BEGIN is sent alone', () => {
  function wrapRunners(dataSource: DataSource, wrap: (runner: QueryRunner) => void): void {
    const create = dataSource.createQueryRunner.bind(dataSource);
    dataSource.createQueryRunner = () => {
      const runner = create();
      wrap(runner);
      return runner;
    };
  }

  function setTenantAfterBegin(target: QueryRunner | pg.Client): void {
    const { query } = target;
    const send = (...args: unknown[]) => Reflect.apply(query, target, args);
    Reflect.set(target, 'query', (...args: unknown[]) =>
      args[0] === 'START TRANSACTION' ? send(...args).then(() => send(SET_TENANT)) : send(...args),
    );
  }

  it.each<[string, (started: Started) => unknown]>([
    [
      'a subscriber',
      ({ dataSource }) =>
        dataSource.subscribers.push({ afterTransactionStart: ({ queryRunner }) => queryRunner.query(SET_TENANT) }),
    ],
    [
      'a wrapper of startTransaction()',
      ({ dataSource }) =>
        wrapRunners(dataSource, (runner) => {
          const begin = runner.startTransaction.bind(runner);
          runner.startTransaction = () => begin().then(() => runner.query(SET_TENANT));
        }),
    ],
    ["a wrapper of the runner's query()", ({ dataSource }) => wrapRunners(dataSource, setTenantAfterBegin)],
    ["a wrapper of the client's query()", ({ client }) => setTenantAfterBegin(client)],
  ])('if %s sets a tenant, which applies to the record', async (_, install) => {
    const started = await start();
    install(started);
    const { id, roundTrips } = await started.receive();
    expect(await recordsOf(id)).toEqual([{ tenant: 'acme' }]);
    expect(roundTrips).toBe(5);
  });

  it('with an isolation level', async () => {
    const { receive } = await start({ inbox: { isolation: 'SERIALIZABLE' } });
    expect(await receive()).toMatchObject({ roundTrips: 5, result: [{ isolation: 'serializable' }] });
  });

  it.each<[string, Setup, number]>([
    ['preparedStatements: false', { inbox: { preparedStatements: false } }, 4],
    ['query_timeout', { source: { extra: { query_timeout: 60_000 } } }, 4],
    ['a pipelining client', { source: { extra: { pipeline: true } } }, 5],
  ])('with %s', async (_, setup, roundTrips) => {
    const { receive } = await start(setup);
    expect(await receive()).toMatchObject({ outcome: 'processed', roundTrips });
  });

  it.each<[string, (started: Started) => unknown, number]>([
    ['after DISCARD ALL', ({ dataSource }) => dataSource.query('discard all'), 4],
    ['for an afterQuery subscriber', ({ dataSource }) => dataSource.subscribers.push({ afterQuery: vi.fn() }), 4],
    [
      'without a transaction status, as in older versions of pg',
      ({ client }) => Reflect.set(client, 'getTransactionStatus', undefined),
      5,
    ],
    [
      'without a Query class, as with pg-native',
      ({ dataSource }) => Reflect.set(dataSource.driver, 'postgres', { ...pg, Query: undefined }),
      5,
    ],
  ])('%s', async (_, change, roundTrips) => {
    const started = await start();
    await change(started);
    expect(await started.receive()).toMatchObject({ outcome: 'processed', roundTrips });
  });

  it("with OpenTelemetry's pg instrumentation, so that it keeps its span", async () => {
    const { receive } = await start();
    const exporter = new InMemorySpanExporter();
    const instrumentation = new PgInstrumentation({ enabled: false });
    instrumentation.setTracerProvider(new BasicTracerProvider({ spanProcessors: [new SimpleSpanProcessor(exporter)] }));
    const [patches] = instrumentation.getModuleDefinitions();
    patches?.patch?.(pg);
    onTestFinished(() => patches?.unpatch?.(pg));
    expect(await receive()).toMatchObject({ outcome: 'processed', roundTrips: 4 });
    expect(await receive()).toMatchObject({ outcome: 'processed', roundTrips: 4 });
    expect(exporter.getFinishedSpans().filter(({ name }) => name.includes('START'))).toHaveLength(2);
  });

  it.skipIf(mayLackPgBouncer)('behind PgBouncer', async () => {
    const bouncer = await startPgBouncer(database.url, 'pool_mode = transaction');
    onTestFinished(() => bouncer.close());
    const { receive } = await start({ source: { url: bouncer.through(database.url) } });
    const { id, roundTrips } = await receive();
    expect(roundTrips).toBe(4);
    expect(await receive(id)).toMatchObject({ outcome: 'duplicate' });
  });
});
