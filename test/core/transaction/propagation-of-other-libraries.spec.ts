import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Injectable, Logger } from '@nestjs/common';
import { getDataSourceToken } from '@nestjs/typeorm';
import { ClsPluginTransactional, Propagation as ClsPropagation, TransactionHost } from '@nestjs-cls/transactional';
import { TransactionalAdapterTypeOrm } from '@nestjs-cls/transactional-adapter-typeorm';
import { ClsModule, ClsServiceManager } from 'nestjs-cls';
import { EmitsEvent, InboxModule, InboxService, outsideTransaction } from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource, type EntityManager } from 'typeorm';
import {
  addTransactionalDataSource,
  deleteDataSourceByName,
  IsolationLevel,
  initializeTransactionalContext,
  Propagation,
  runInTransaction,
  runOnTransactionCommit,
  runOnTransactionComplete,
  runOnTransactionRollback,
  StorageDriver,
} from 'typeorm-transactional';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { runDetached } from '../../../libs/outbox/src/core/support/background.js';
import { eventually } from '../../support/eventually.js';
import { gate } from '../../support/gate.js';
import { noted, OrderNoted, type OutboxApp, startOutboxApp } from '../../support/outbox-app.js';

type Work = () => Promise<unknown>;
type Mode = 'REQUIRED' | 'REQUIRES_NEW' | 'NOT_SUPPORTED' | 'MANDATORY' | 'SUPPORTS' | 'NEVER' | 'NESTED';

interface Library {
  transactional(mode: Mode, work: Work, isolationLevel?: 'SERIALIZABLE' | 'READ COMMITTED'): Promise<unknown>;
  /** The manager that the library's documentation tells applications to write with. */
  manager(dataSource: DataSource): EntityManager;
}

@Injectable()
class Decorated {
  @EmitsEvent(OrderNoted, () => noted(randomUUID()))
  call(work: Work): Promise<unknown> {
    return work();
  }
}

const host = (): TransactionHost<TransactionalAdapterTypeOrm> => TransactionHost.getInstance();
const LIBRARIES: Record<string, Library> = {
  'nestjs-cls': {
    transactional: (mode, work, isolationLevel) =>
      host().withTransaction(mode as ClsPropagation, (isolationLevel ? { isolationLevel } : {}) as never, work),
    manager: () => host().tx,
  },
  'typeorm-transactional': {
    transactional: (mode, work, isolationLevel) =>
      runInTransaction(work, { propagation: Propagation[mode], isolationLevel: isolationLevel as IsolationLevel }),
    manager: (dataSource) => dataSource.manager,
  },
};

function recordAttempt(write: Work): Promise<unknown> {
  return runInTransaction(write, { propagation: Propagation.REQUIRES_NEW });
}

// The package's default must be named: an undefined driver would select AsyncLocalStorage.
const STORAGE_DRIVER = (process.env.TRANSACTIONAL_STORAGE ?? StorageDriver.CLS_HOOKED) as StorageDriver;

// It loads only typeorm-transactional. An import of node:module would make the runner build the library.
const load = process.getBuiltinModule('module').createRequire(import.meta.url);

const failure = new Error('the work failed');
const fail = () => Promise.reject(failure);

describe.each([
  ['nestjs-cls', 'with'],
  ['nestjs-cls', 'without'],
  ['typeorm-transactional', 'with'],
  ['typeorm-transactional', 'without'],
])('%s, %s currentManager', (name, setting) => {
  const { transactional, manager } = LIBRARIES[name] as Library;
  let app: OutboxApp;
  let storage: ReturnType<typeof initializeTransactionalContext>;
  let onPublish: Work | undefined;

  beforeAll(async () => {
    const currentManager = setting === 'with' ? manager : undefined;
    const adapter = new TransactionalAdapterTypeOrm({ dataSourceToken: getDataSourceToken() });
    app = await startOutboxApp({
      memory: new MemoryTransport({
        respond: () => Promise.resolve(onPublish?.()).then(() => ({ kind: 'delivered' })),
      }),
      providers: [Decorated],
      outbox: { currentManager },
      imports: [
        InboxModule.forRoot({ allowUnsigned: true, currentManager }),
        ...(name === 'nestjs-cls' ? [ClsModule.forRoot({ plugins: [new ClsPluginTransactional({ adapter })] })] : []),
      ],
    });
    await app.database.query('create table effects (name text)');
    if (name === 'nestjs-cls') return;
    storage = initializeTransactionalContext({ storageDriver: STORAGE_DRIVER });
    addTransactionalDataSource(app.dataSource);
  });
  afterAll(async () => {
    deleteDataSourceByName('default');
    await app.close();
  });
  beforeEach(() => app.database.query('truncate effects'));

  const write = (effect: unknown) => manager(app.dataSource).query('insert into effects values ($1)', [effect]);
  const effects = async () => (await app.database.query('select name from effects order by 1')).map((row) => row.name);
  const isolation = async () =>
    (await manager(app.dataSource).query('show transaction_isolation'))[0].transaction_isolation;
  const decorated = (work: Work) => app.module.get(Decorated).call(work);
  const receive = (work: Work) =>
    app.module.get(InboxService).process({ consumer: 'c', event: { id: randomUUID(), type: 't', payload: {} } }, work);

  it('serves thirty concurrent calls that each await a method with REQUIRES_NEW', async () => {
    const full = gate();
    let started = 0;
    const request = () =>
      decorated(async () => {
        if (++started === 10) full.open();
        await full.opened;
        await transactional('REQUIRES_NEW', () => write('audit'));
      });
    await Promise.all(Array.from({ length: 30 }, request));
    expect(await effects()).toHaveLength(30);
  });

  if (name === 'nestjs-cls') {
    describe.each<[string, (work: Work) => Promise<unknown>]>([
      ['a call', decorated],
      ['a plain transaction', (work) => app.dataSource.transaction(work)],
    ])('SUPPORTS inside %s', (_, enclose) => {
      const cls = ClsServiceManager.getClsService();
      const asSystem = () =>
        transactional('SUPPORTS', async () => {
          cls.set('user', 'system');
          return cls.get('user');
        });

      it("does not overwrite the values of the request's context", async () => {
        const users = await cls.runWith({ user: 'ada' } as never, async () => [
          await enclose(asSystem),
          cls.get('user'),
        ]);
        expect(users).toEqual(['system', 'ada']);
      });

      it('has a context without a request', async () => {
        expect(await enclose(asSystem)).toBe('system');
      });
    });
  }

  describe.each<[string, (work: Work) => Promise<unknown>]>([
    ['a decorated method', decorated],
    ['an inbox handler', receive],
    ['a decorated method in its own transaction', (work) => transactional('REQUIRED', () => decorated(work))],
  ])('inside %s', (where, call) => {
    it.each(['REQUIRES_NEW', 'NOT_SUPPORTED'] as const)('%s keeps its writes after a rollback', async (mode) => {
      const outer = call(async () => {
        await write('before');
        await transactional(mode, () => write('kept').then(() => decorated(() => write('kept too'))));
        await write('later');
        throw failure;
      });
      await expect(outer).rejects.toBe(failure);
      expect(await effects()).toEqual(['kept', 'kept too']);
    });

    it('REQUIRES_NEW can commit a write after an SQL error has aborted the enclosing transaction', async () => {
      const outer = call(() =>
        app.dataSource
          .query('select 1 / 0')
          .catch(() => transactional('REQUIRES_NEW', () => write('audit')).then(fail)),
      );
      await expect(outer).rejects.toBe(failure);
      expect(await effects()).toEqual(['audit']);
    });

    it('an unawaited REQUIRES_NEW does not delay the enclosing commit, and runs at its own isolation level', async () => {
      const committed = gate();
      let separate: Promise<unknown> | undefined;
      await call(async () => {
        separate = transactional('REQUIRES_NEW', () => isolation().finally(() => committed.opened), 'SERIALIZABLE');
      });
      committed.open();
      expect(await separate).toBe('serializable');
    });

    it.each(['REQUIRED', 'MANDATORY', 'SUPPORTS'] as const)(
      '%s commits or rolls back with the enclosing transaction',
      async (mode) => {
        await call(() => transactional(mode, () => write('committed')));
        await expect(call(() => transactional(mode, () => write('undone')).then(fail))).rejects.toBe(failure);
        expect(await effects()).toEqual(['committed']);
      },
    );

    it('a NESTED write rolls back with the caller under nestjs-cls, and commits independently under typeorm-transactional', async () => {
      await expect(call(() => transactional('NESTED', () => write('nested')).then(fail))).rejects.toBe(failure);
      expect(await effects()).toEqual(name === 'nestjs-cls' ? [] : ['nested']);
    });

    it("the callback of outsideTransaction() also runs outside the other library's transaction", async () => {
      const leave = async () => {
        await write('written');
        await decorated(() => write('called'));
        await transactional('REQUIRED', () => write('transactional'));
        await Promise.allSettled([transactional('REQUIRED', () => write('undone').then(fail))]);
      };
      const outer = call(() => transactional('REQUIRED', () => outsideTransaction(leave)).then(fail));
      await expect(outer).rejects.toBe(failure);
      expect(await effects()).toEqual(['called', 'transactional', 'written']);
    });

    it('NEVER is rejected', async () => {
      await expect(call(() => transactional('NEVER', () => write('never')))).rejects.toThrow(/NEVER/);
    });

    if (where.endsWith('own transaction')) return;

    it('REQUIRED is atomic when its failure is caught', async () => {
      const works = [() => write('a'), () => write('undone').then(fail), () => write('b')];
      await call(() => Promise.allSettled(works.map((work) => transactional('REQUIRED', work))));
      expect(await effects()).toEqual(['a', 'b']);
    });

    it('REQUIRED rejects if it starts after the enclosing rollback, and opens a new transaction if it starts after the commit', async () => {
      const over = gate();
      const late: Promise<unknown>[] = [];
      const leave = async (work: Work) => void late.push(over.opened.then(() => transactional('REQUIRED', work)));
      await expect(call(() => leave(() => write('undone')).then(fail))).rejects.toBe(failure);
      await call(() => leave(() => write('stored')).then(() => leave(() => write('half').then(fail))));
      over.open();
      expect(await Promise.allSettled(late)).toMatchObject([
        { reason: { code: 'OUTBOX_TRANSACTION_ENDED' } },
        { status: 'fulfilled' },
        { reason: failure },
      ]);
      expect(await effects()).toEqual(['stored']);
    });

    it('REQUIRED accepts the isolation level that the transaction has', async () => {
      await call(() => transactional('REQUIRED', () => write('a'), 'READ COMMITTED'));
      const inner = () => call(() => transactional('REQUIRED', isolation, 'SERIALIZABLE').then(write));
      await app.outbox.transaction(inner, { isolation: 'SERIALIZABLE' });
      expect(await effects()).toEqual(['a', 'serializable']);
    });

    it('REQUIRED rejects an isolation level that the transaction does not have', async () => {
      const outer = call(() => transactional('REQUIRED', () => write('weaker'), 'SERIALIZABLE'));
      await expect(outer).rejects.toThrow('isolation SERIALIZABLE was requested');
      expect(await effects()).toEqual([]);
    });
  });

  it(`a decorated method without a manager argument ${setting === 'with' ? 'cannot write inside' : 'joins'} a plain dataSource.transaction()`, async () => {
    const outer = app.dataSource.transaction(() => decorated(() => write('called')).then(fail));
    await expect(outer).rejects.toThrow(setting === 'with' ? "Pass the manager of the caller's transaction" : failure);
    expect(await effects()).toEqual([]);
  });

  it('a method of a second DataSource can write inside a call with REQUIRES_NEW, but not with REQUIRED', async () => {
    const second = await new DataSource({ type: 'postgres', url: app.database.url }).initialize();
    onTestFinished(() => second.destroy());
    let run: (mode: Mode) => Promise<unknown>;
    const audit = (on: EntityManager) => on.query("insert into effects values ('audit')");
    if (name === 'nestjs-cls') {
      const options = new TransactionalAdapterTypeOrm({ dataSourceToken: 'second' }).optionsFactory(second);
      const own = new TransactionHost<TransactionalAdapterTypeOrm>({ ...options, connectionName: 'second' } as never);
      run = (mode) => own.withTransaction(mode as ClsPropagation, () => audit(own.tx));
    } else {
      addTransactionalDataSource({ name: 'second', dataSource: second });
      onTestFinished(() => void deleteDataSourceByName('second'));
      run = (mode) =>
        runInTransaction(() => audit(second.manager), { connectionName: 'second', propagation: Propagation[mode] });
    }
    for (const mode of ['REQUIRED', 'SUPPORTS'] as const) {
      await expect(decorated(() => run(mode))).rejects.toThrow('in another DataSource');
    }
    await expect(decorated(() => run('REQUIRES_NEW').then(fail))).rejects.toBe(failure);
    expect(await effects()).toEqual(['audit']);
  });

  // typeorm-transactional 0.6 restores the runner's query() when its method returns.
  if (setting === 'with')
    it.each([false, true])(
      'an unawaited call that fails after its caller has returned leaves no writes (wrapped runner: %s)',
      async (isWrapped) => {
        if (isWrapped) {
          const create = app.dataSource.createQueryRunner.bind(app.dataSource);
          const spy = vi.spyOn(app.dataSource, 'createQueryRunner').mockImplementation((mode) => {
            const runner = create(mode);
            return Object.assign(runner, { query: runner.query.bind(runner) });
          });
          onTestFinished(() => spy.mockRestore());
        }
        const started = gate();
        const returned = gate();
        let outcome: Promise<unknown> | undefined;
        const outer = transactional('REQUIRED', async () => {
          await write('caller');
          outcome = decorated(async () => {
            started.open();
            await returned.opened;
            await write('failed').then(fail);
          }).catch((error) => error);
          await started.opened;
          setImmediate(returned.open);
        });
        await outer;
        expect([await outcome, await effects()]).toEqual([failure, ['caller']]);
      },
    );

  if (name === 'nestjs-cls') return;

  it.each(['0.4.1', '1.0.0'])('version %s fails the start, unless the DataSource is not registered', async (other) => {
    const manifest = load('typeorm-transactional/package.json');
    const { version } = manifest;
    manifest.version = other;
    onTestFinished(() => void Object.assign(manifest, { version }));
    const { database } = app;
    await (await startOutboxApp({ database })).close();

    const dataSource = await new DataSource({ type: 'postgres', url: database.url }).initialize();
    onTestFinished(async () => {
      deleteDataSourceByName('second');
      if (dataSource.isInitialized) await dataSource.destroy();
    });
    addTransactionalDataSource({ name: 'second', dataSource });
    await expect(startOutboxApp({ database, dataSource })).rejects.toThrow(
      new RegExp(`${other} is not supported.*npm install typeorm-transactional@0.6`),
    );
  });

  it('a copy of another version that the application has not loaded does not fail the start', async () => {
    const [manifest, main] = [load('typeorm-transactional/package.json'), load.resolve('typeorm-transactional')];
    const [{ version }, loaded] = [manifest, load.cache[main]];
    manifest.version = '0.4.1';
    delete load.cache[main];
    const dataSource = await new DataSource({ type: 'postgres', url: app.database.url }).initialize();
    onTestFinished(() => {
      Object.assign(manifest, { version });
      load.cache[main] = loaded;
      deleteDataSourceByName('second');
    });
    addTransactionalDataSource({ name: 'second', dataSource });
    const starting = startOutboxApp({ database: app.database, dataSource });
    await expect(starting.then((started) => started.close())).resolves.toBeUndefined();
  });

  it('is found beside the entry file if neither the library nor the working directory has it', async () => {
    const Module = process.getBuiltinModule('module');
    const { createRequire } = Module;
    const { argv } = process;
    const entry = join(import.meta.dirname, 'main.js');
    // In a monorepo, only the application's own folder has the package.
    const lookup = vi.spyOn(Module, 'createRequire');
    lookup.mockImplementation((base) => createRequire(base === entry ? base : join(tmpdir(), 'main.js')));
    const warn = vi.spyOn(Logger.prototype, 'warn').mockReturnValue();
    onTestFinished(() => {
      process.argv = argv;
      lookup.mockRestore();
      warn.mockRestore();
    });
    const warnsWith = async (file: string) => {
      process.argv = [process.execPath, file];
      warn.mockClear();
      const dataSource = await new DataSource({ type: 'postgres', url: app.database.url }).initialize();
      addTransactionalDataSource({ name: 'second', dataSource });
      const started = await startOutboxApp({ database: app.database, dataSource });
      await started.close();
      deleteDataSourceByName('second');
      return String(warn.mock.calls).includes('cannot be found');
    };
    expect([await warnsWith(entry), await warnsWith(join(tmpdir(), 'main.js'))]).toEqual([false, true]);
  });

  it("the commit and rollback hooks of a second DataSource fire for that DataSource's own transaction", async () => {
    const dataSource = await new DataSource({ type: 'postgres', url: app.database.url }).initialize();
    addTransactionalDataSource({ name: 'second', dataSource });
    const inSecond = (work: Work) => runInTransaction(work, { connectionName: 'second' });
    const fired: string[] = [];
    const register = async () => {
      runOnTransactionCommit(() => fired.push('commit'));
      runOnTransactionRollback(() => fired.push('rollback'));
    };
    try {
      await expect(inSecond(() => decorated(() => inSecond(register)).then(fail))).rejects.toBe(failure);
      await eventually(() => expect(fired).toEqual(['rollback']));
    } finally {
      deleteDataSourceByName('second');
      await dataSource.destroy();
    }
  });

  it.each<[string, () => unknown]>([
    ['sets a value', () => storage.set('user', 'ada')],
    ['reads a value', () => storage.get('user')],
    ['takes the manager', () => app.dataSource.manager],
  ])("the application's own callback of the package's storage runs once if it first %s", async (_, begin) => {
    await decorated(() =>
      storage.run(async () => {
        begin();
        await write('once');
      }),
    );
    expect(await effects()).toEqual(['once']);
  });

  it("background work does not see the other library's async context", async () => {
    const tenant = () => storage.get('tenant');
    const seen = await transactional('REQUIRED', async () => {
      storage.set('tenant', 'north');
      const inBackground = runDetached(() => new Promise((resolve) => setImmediate(() => resolve(tenant()))));
      const inCaller = tenant();
      return { inCaller, inBackground: (await inBackground) ?? 'none' };
    });
    expect(seen).toEqual({ inCaller: 'north', inBackground: 'none' });
  });

  it("a dispatch that starts inside the other library's transaction does not join it", async () => {
    await decorated(async () => undefined);
    const drainAndFail = () => app.dispatcher.drain().then(fail);
    onPublish = () => write('published');
    await expect(transactional('REQUIRED', drainAndFail)).rejects.toBe(failure);
    expect(await effects()).toContain('published');
  });

  it.each<[string, (register: Work) => Promise<unknown>, string[]]>([
    ['a commit', (register) => decorated(register), ['commit', 'complete']],
    ['a rollback', (register) => decorated(() => register().then(fail)), ['rollback: the work failed', 'complete']],
    [
      'a caught failure',
      (register) => transactional('REQUIRED', () => Promise.allSettled([decorated(() => register().then(fail))])),
      ['rollback: the work failed', 'complete'],
    ],
    [
      'the commit of REQUIRES_NEW',
      (register) => decorated(() => recordAttempt(register).then(fail)),
      ['commit', 'complete'],
    ],
  ])('the matching runOnTransaction*() hooks fire after %s', async (_, program, expected) => {
    const fired: string[] = [];
    const register = () =>
      transactional('REQUIRED', async () => {
        runOnTransactionCommit(() => fired.push('commit'));
        runOnTransactionRollback((error) => fired.push(`rollback: ${error.message}`));
        runOnTransactionComplete(() => void write('hook').then(() => fired.push('complete')));
      });
    await Promise.allSettled([program(register)]);
    await eventually(() => expect(fired).toEqual(expected));
    expect(await effects()).toEqual(['hook']);
  });
});
