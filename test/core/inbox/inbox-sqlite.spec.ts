import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Test, type TestingModule } from '@nestjs/testing';
import { getRepositoryToken, TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import {
  InboxConflictError,
  type InboxMessage,
  InboxModule,
  InboxService,
  InboxUnavailableError,
  inboxMigrations,
  type ReceivedEvent,
  TransactionNotCommittedError,
} from 'nestjs-transactional-outbox';
import { Column, DataSource, Entity, PrimaryColumn, Repository } from 'typeorm';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { inboxDatabaseOf } from '../../../libs/outbox/src/operations/choose-inbox-database.js';
import { gate } from '../../support/gate.js';

@Entity()
class Stock {
  @PrimaryColumn('text')
  product: string;

  @Column('int')
  quantity: number;
}

type Cut = 'after the record' | 'after the effect' | 'between the commit and the response';

function message(id: string, delta: number, keepResult = false): InboxMessage {
  const event: ReceivedEvent = {
    id,
    source: '/test',
    type: 'stock.moved',
    payload: { delta },
    headers: {},
    version: 1,
    aggregateType: undefined,
    aggregateId: undefined,
    sequence: undefined,
    createdAt: undefined,
  };
  return { consumer: 'inventory', event, keepResult };
}

describe('the inbox of a consumer with a SQLite file of its own', () => {
  let folder: string;
  let module: TestingModule;
  let inbox: InboxService;
  let stock: Repository<Stock>;

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'inbox-sqlite-'));
    module = await Test.createTestingModule({
      imports: [
        TypeOrmModule.forRoot({
          type: 'better-sqlite3',
          driver: Database,
          database: join(folder, 'inventory.sqlite'),
          entities: [Stock],
          synchronize: true,
        }),
        TypeOrmModule.forFeature([Stock]),
        InboxModule.forRoot({ allowUnsigned: true, migrate: 'auto' }),
      ],
    }).compile();
    await module.init();
    inbox = module.get(InboxService);
    stock = module.get(getRepositoryToken(Stock));
    await stock.save({ product: 'A', quantity: 100 });
  });
  afterEach(async () => {
    await module.close();
    await rm(folder, { recursive: true });
  });

  /** Moves stock, and refuses to go below zero. */
  const move = async (delta: number): Promise<number> => {
    const { quantity } = await stock.findOneByOrFail({ product: 'A' });
    if (quantity + delta < 0) throw new Error('not enough in stock');
    await stock.update({ product: 'A' }, { quantity: quantity + delta });
    return quantity + delta;
  };
  const deliver = async (id: string, delta: number, cut?: Cut): Promise<void> => {
    await inbox.process(message(id, delta), async () => {
      if (cut === 'after the record') throw new Error('cut off');
      await move(delta);
      if (cut === 'after the effect') throw new Error('cut off');
    });
    if (cut === 'between the commit and the response') throw new Error('cut off');
  };
  const state = async (): Promise<{ quantity: number; records: number }> => {
    const [row] = await module.get(DataSource).query('select count(*) as records from processed_events');
    return { quantity: (await stock.findOneByOrFail({ product: 'A' })).quantity, records: row.records };
  };

  it('an event is not reported as processed if a stub replaces the commit with a rollback', async () => {
    const runner = module.get(DataSource).createQueryRunner();
    const stub = vi.spyOn(Object.getPrototypeOf(runner), 'commitTransaction');
    stub.mockImplementationOnce(() => runner.rollbackTransaction());
    onTestFinished(() => stub.mockRestore());
    await expect(inbox.process(message('stubbed', -1), () => move(-1))).rejects.toThrow(TransactionNotCommittedError);
    expect(await inbox.process(message('stubbed', -1), () => move(-1))).toEqual({ outcome: 'processed', result: 99 });
  });

  it('rolls back only the failed process() call if the caller catches the error and commits its own transaction', async () => {
    await module.get(DataSource).transaction(async (manager) => {
      const failing = inbox.process(message('E1', -3), () => move(-3).then(() => move(-1000)), { manager });
      await expect(failing).rejects.toThrow('not enough');
      await inbox.process(message('E2', -5), () => move(-5), { manager });
    });
    expect(await state()).toEqual({ quantity: 95, records: 1 });
  });

  it('commits a handler that catches a constraint violation of save()', async () => {
    await inbox.process(message('E1', -3), async () => {
      await expect(stock.save({ product: 'B' })).rejects.toThrow('NOT NULL');
      await move(-3);
    });
    expect(await state()).toEqual({ quantity: 97, records: 1 });
  });

  it('waits for an unrelated transaction on the shared connection', async () => {
    const runner = module.get(DataSource).createQueryRunner();
    await runner.startTransaction();
    await move(-50);
    const rolledBack = setImmediate().then(() => runner.rollbackTransaction());
    await Promise.all([deliver('E1', -3), rolledBack]);
    expect(await state()).toEqual({ quantity: 97, records: 1 });
  });

  it('continues after SQLite rolled a transaction back automatically', async () => {
    const conflict = () => stock.query("insert or rollback into stock values ('A', 1)");
    await expect(inbox.process(message('E1', -3), conflict)).rejects.toThrow(/UNIQUE/);
    await deliver('E1', -3);
    expect(await state()).toEqual({ quantity: 97, records: 1 });
  });

  it('keeps a parked message even if the concurrent transaction of another message rolls back', async () => {
    const { failed } = inboxDatabaseOf(module.get(DataSource), {}, { preparesStatements: false });
    const started = gate();
    const failing = inbox.process(message('E1', -1000), async () => {
      started.open();
      await setImmediate();
      await move(-1000);
    });
    await started.opened;
    const parking = failed.park(
      { consumer: 'inventory', messageId: 'E2', eventType: undefined, error: 'unreadable' },
      { source: 'queue', contentType: 'text/plain', headers: {}, body: Buffer.from('?') },
    );
    await Promise.all([parking, expect(failing).rejects.toThrow('not enough')]);
    expect(await failed.list({}, 10)).toHaveLength(1);
  });

  for (const cut of ['after the record', 'after the effect', 'between the commit and the response'] as const) {
    it(`has one effect when the first delivery is interrupted ${cut}`, async () => {
      await expect(deliver('E42', -3, cut)).rejects.toThrow('cut off');
      const isCommitted = cut === 'between the commit and the response';
      expect(await state()).toEqual(isCommitted ? { quantity: 97, records: 1 } : { quantity: 100, records: 0 });
      await deliver('E42', -3);
      await deliver('E42', -3);
      expect(await state()).toEqual({ quantity: 97, records: 1 });
    });
  }

  it('rejects the same id with different content, and records nothing for a rejected operation', async () => {
    await deliver('E42', -3);
    await expect(deliver('E42', -4)).rejects.toBeInstanceOf(InboxConflictError);
    await expect(deliver('E43', -200)).rejects.toThrow('not enough in stock');
    expect(await state()).toEqual({ quantity: 97, records: 1 });
  });

  it('returns the first result for a duplicate, if results are stored', async () => {
    const first = await inbox.process(message('E42', -3, true), () => move(-3));
    const second = await inbox.process(message('E42', -3, true), () => move(-3));
    expect([first, second]).toEqual([
      { outcome: 'processed', result: 97 },
      { outcome: 'duplicate', result: 97 },
    ]);
  });

  it('applies twenty concurrent deliveries of one event once, and each of twenty different events once', async () => {
    await Promise.all(Array.from({ length: 20 }, () => deliver('E42', -3)));
    expect(await state()).toEqual({ quantity: 97, records: 1 });
    await Promise.all(Array.from({ length: 20 }, (_, index) => deliver(`E${index + 100}`, -1)));
    expect(await state()).toEqual({ quantity: 77, records: 21 });
  });

  it('requests a retry while another process writes to the file, and processes the event afterwards', async () => {
    const other = new Database(join(folder, 'inventory.sqlite'));
    other.exec('begin immediate');
    await module.get(DataSource).query('pragma busy_timeout = 20');
    await expect(deliver('E42', -3)).rejects.toBeInstanceOf(InboxUnavailableError);
    other.exec('rollback');
    other.close();
    await deliver('E42', -3);
    expect(await state()).toEqual({ quantity: 97, records: 1 });
  });

  it('can be created and dropped by a migration', async () => {
    const dataSource = new DataSource({
      type: 'better-sqlite3',
      driver: Database,
      database: join(folder, 'migrated.sqlite'),
      migrations: inboxMigrations({ database: 'sqlite' }),
    });
    await dataSource.initialize();
    await dataSource.runMigrations();
    expect(await dataSource.query('select * from processed_events')).toEqual([]);
    for (const _ of inboxMigrations()) await dataSource.undoLastMigration();
    await expect(dataSource.query('select * from processed_events')).rejects.toThrow('no such table');
    await dataSource.runMigrations();
    expect(await dataSource.query('select * from processed_events')).toEqual([]);
    await dataSource.destroy();
  });

  it('rejects a schema, which SQLite does not have', () => {
    expect(() => inboxMigrations({ database: 'sqlite', schema: 'messaging' })).toThrow('SQLite has no schemas');
  });
});
