import { UnauthorizedException } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { getDataSourceToken, TypeOrmModule } from '@nestjs/typeorm';
import { ClsPluginTransactional } from '@nestjs-cls/transactional';
import { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import { ClsModule } from 'nestjs-cls';
import { afterCommit, createEvent, OutboxModule, OutboxService, outsideTransaction } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { drain } from 'nestjs-transactional-outbox/testing';
import { DataSource } from 'typeorm';
import {
  addTransactionalDataSource,
  initializeTransactionalContext,
  Propagation,
  runInTransaction,
} from 'typeorm-transactional';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { captureLog } from '../../support/capture-log.js';
import type { TestDatabase } from '../../support/database.js';
import { ModuleHarness } from '../../support/module-harness.js';
import { startReceiver } from '../dispatch/retry/receiver-app.js';
import {
  Accounts,
  ResetRequested,
  ResetToken,
  Services,
  sha256,
  User,
  UserChanged,
  UserRegistered,
  UserWelcomed,
  WithDataSourceTransaction,
  WithFramework,
  WithNestjsCls,
  WithoutTransaction,
  WithQueryRunner,
  WithTypeormTransactional,
} from './guide-examples.js';

const STYLES = [
  WithoutTransaction,
  WithDataSourceTransaction,
  WithQueryRunner,
  WithFramework,
  WithTypeormTransactional,
  WithNestjsCls,
];
const EMAIL = 'ada@example.com';
const failure = new Error('the work failed');
const harness = new ModuleHarness();
const services = new Services();
let database: TestDatabase;
let app: TestingModule;
let dataSource: DataSource;
let outbox: OutboxService;
let reported: string[];

beforeAll(async () => {
  initializeTransactionalContext();
  database = await harness.database();
  const adapter = new TransactionalAdapterTypeOrm({ dataSourceToken: getDataSourceToken() });
  app = await harness.compile({
    imports: [
      await harness.typeOrm(database, { entities: [User, ResetToken] }),
      TypeOrmModule.forFeature([User, ResetToken]),
      ClsModule.forRoot({ plugins: [new ClsPluginTransactional({ adapter })] }),
      OutboxModule.forRoot({
        listeners: true,
        destinations: { memory: { transport: new MemoryTransport() } },
        routes: [{ events: [UserRegistered, UserChanged], to: ['memory'] }],
        // A wake-up for an earlier test's event would take a connection while a later test counts them.
        dispatcher: { schedule: false, wakeUp: false },
      }),
    ],
    providers: [...STYLES, Accounts, { provide: Services, useValue: services }],
  });
  dataSource = addTransactionalDataSource(app.get(DataSource));
  outbox = (await app.init()).get(OutboxService);
});
beforeEach(async () => {
  await database.query('truncate users, reset_tokens, outbox_event, outbox_delivery');
  reported = captureLog('error');
});
afterEach(() => {
  const warnings = reported.filter((line) => /wrote to|of its own/.test(line));
  vi.restoreAllMocks();
  expect(warnings).toEqual([]);
});
afterAll(() => harness.end());

const stored = async () =>
  (
    await database.query(
      'select (select count(*) from users)::int as users, (select count(*) from outbox_event)::int as events',
    )
  )[0];
const createUser = async () => (await dataSource.manager.save(User, { email: EMAIL })).id;
const committedEmails = async () => (await database.query('select email from users')).map(({ email }) => email);

describe.each(STYLES)('the example $name', (style) => {
  const register = () => app.get(style).register(EMAIL, 'secret');

  it('commits the row and its event in one transaction', async () => {
    await register();
    expect(await database.query('select 1 from users u join outbox_event e on e.xmin = u.xmin')).toHaveLength(1);
  });

  it('stores no row if the emit fails', async () => {
    await database.query('alter table outbox_event add constraint refuse check (false)');
    const outcome = await register().catch((error: unknown) => error);
    await database.query('alter table outbox_event drop constraint refuse');
    expect(outcome).toMatchObject({ name: 'EventNotStoredError' });
    expect(await stored()).toEqual({ users: 0, events: 0 });
  });
});

it('a subscriber emits in the transaction of a save()', async () => {
  dataSource.subscribers.push({
    afterInsert: ({ manager, entity }) => outbox.emit(manager, createEvent(UserRegistered, { userId: entity.id })),
  });
  await createUser().finally(() => dataSource.subscribers.pop());
  expect(await database.query('select 1 from users u join outbox_event e on e.xmin = u.xmin')).toHaveLength(1);
});

it('a password is hashed without a connection, and the cache is cleared after the commit', async () => {
  const pool = Reflect.get(dataSource.driver, 'master');
  const seen: unknown[] = [];
  vi.spyOn(services, 'hash').mockImplementation(async () => String(seen.push(pool.totalCount - pool.idleCount)));
  vi.spyOn(services.cache, 'delete').mockImplementation(async () => seen.push(await committedEmails()));
  await app.get(WithoutTransaction).register(EMAIL, 'secret');
  expect(seen).toEqual([0, [EMAIL]]);
});

it('a decorated method that changes nothing emits nothing', async () => {
  const id = await createUser();
  await app.get(Accounts).verify(id);
  await app.get(Accounts).verify(id);
  expect(await stored()).toEqual({ users: 1, events: 1 });
});

it('a failed login is counted although the method throws', async () => {
  await expect(app.get(Accounts).rejectLogin(await createUser())).rejects.toThrow(UnauthorizedException);
  expect(await database.query('select failures from users')).toEqual([{ failures: 1 }]);
  expect(await stored()).toEqual({ users: 1, events: 1 });
});

it("inside a caller's managed transaction, a failed login is counted only in outsideTransaction()", async () => {
  const userId = await createUser();
  const reject = () => app.get(Accounts).rejectLogin(userId);
  const outbox = app.get(OutboxService);

  await expect(outbox.transaction(reject)).rejects.toThrow(UnauthorizedException);
  expect(await database.query('select failures from users')).toEqual([{ failures: 0 }]);

  await expect(outbox.transaction(() => outsideTransaction(reject))).rejects.toThrow(UnauthorizedException);
  expect(await database.query('select failures from users')).toEqual([{ failures: 1 }]);
  expect(await stored()).toEqual({ users: 1, events: 1 });
});

it('a lock around the transaction admits one of twenty concurrent requests', async () => {
  let last: Promise<unknown> = Promise.resolve();
  vi.spyOn(services.locks, 'run').mockImplementation((_key, work) => {
    last = last.then(work);
    return last;
  });
  await Promise.all(Array.from({ length: 20 }, (_, index) => app.get(Accounts).registerFirstUser(`${index}${EMAIL}`)));
  expect(await stored()).toEqual({ users: 1, events: 1 });
});

it('the links of a repeated reset mail all work, and no token is stored in plain text', async () => {
  const userId = await createUser();
  const send = vi.spyOn(services.mailer, 'sendResetLink').mockRejectedValueOnce(failure);
  await outbox.transaction(() => outbox.emit(createEvent(ResetRequested, { userId })));
  await drain(app, { retries: 'now' });

  const hashes = (await database.query('select hash from reset_tokens')).map(({ hash }) => hash);
  expect(hashes).toHaveLength(2);
  expect(hashes.toSorted()).toEqual(send.mock.calls.map(([, token]) => sha256(token)).toSorted());
  expect(await database.query('select payload from outbox_event')).toEqual([{ payload: { userId } }]);
});

describe.each<[string, (work: () => Promise<unknown>) => Promise<unknown>]>([
  ['a call', (work) => outbox.transaction(work)],
  ['typeorm-transactional', (work) => runInTransaction(work)],
  [
    'a call inside typeorm-transactional',
    (work) =>
      runInTransaction(() => outbox.runEmitting('a method', [], async () => ({ result: await work(), emissions: [] }))),
  ],
])('afterCommit() in %s', (_, enclose) => {
  it('clears the cache when the change is visible, and not after a rollback', async () => {
    const id = await createUser();
    const seen: unknown[] = [];
    vi.spyOn(services.cache, 'delete').mockImplementation(async () => seen.push(await committedEmails()));
    const change = (email: string) => app.get(Accounts).changeEmail(id, email);

    await expect(enclose(() => change('undone').then(() => Promise.reject(failure)))).rejects.toBe(failure);
    await enclose(() => change('kept'));
    expect(seen).toEqual([['kept']]);
  });

  it('can write through a repository', async () => {
    await enclose(() => afterCommit(createUser));
    expect(await committedEmails()).toEqual([EMAIL]);
  });
});

it('the cache is cleared after a change that stays, although its caller rolls back dataSource.transaction()', async () => {
  const id = await createUser();
  const seen: unknown[] = [];
  vi.spyOn(services.cache, 'delete').mockImplementation(async () => seen.push(await committedEmails()));
  const change = () => app.get(Accounts).changeEmail(id, 'kept');
  await expect(dataSource.transaction(() => change().then(() => Promise.reject(failure)))).rejects.toBe(failure);
  expect(seen).toEqual([['kept']]);
});

it('a moved mail whose client returns its error is sent when the service is back', async () => {
  const userId = await createUser();
  const mailService = { status: 200 };
  const receiver = await startReceiver(() => mailService);
  services.mailUrl = receiver.url;

  mailService.status = 503;
  await outbox.transaction(() => outbox.emit(createEvent(UserWelcomed, { userId })));
  expect(await drain(app)).toMatchObject({ delivered: 0, retried: 1 });
  mailService.status = 200;
  expect(await drain(app, { retries: 'now' })).toMatchObject({ delivered: 1 });

  expect(reported[0]).toContain('status 503');
});

it.each([Propagation.REQUIRES_NEW, Propagation.NOT_SUPPORTED, Propagation.NESTED])(
  'a write with the propagation %s gets no warning',
  async (propagation) => {
    await outbox.transaction(async () => {
      const userId = await runInTransaction(createUser, { propagation });
      await outbox.emit(createEvent(UserRegistered, { userId }));
    });
    expect(await stored()).toEqual({ users: 1, events: 1 });
  },
);
