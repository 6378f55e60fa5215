import type { DataSource, EntityManager } from 'typeorm';
import { gate } from '../../../../support/gate.js';
import { sleep } from '../../../../support/skipping-clock.js';
import { type Database, POOL_SIZE } from '../worker/database.js';
import type { Library } from '../worker/library.js';
import { Entry } from './entry.js';
import {
  type Action,
  type ComparedProgram,
  type Outcome,
  type SimpleAction,
  SLOW_MS,
  STALL_MS,
  type Transaction,
} from './program.js';

type Work = () => Promise<unknown>;

const LOCK_ACCOUNT = 'select balance from model_account for update';

const CREATE_TABLES = `
  create table model_entry (name text primary key, tenant text default current_setting('app.tenant', true));
  create table model_account as select 0 as balance`;

/** An audit is not awaited, so whether it is stored is a race. */
const READ_STORED = `select
  array(select concat(name, ' for ', coalesce(nullif(tenant, ''), 'no tenant')) from model_entry
    where name not like '%audit' order by name) as entries,
  (select balance from model_account),
  array(select payload ->> 'name' from outbox_event order by sequence) as events`;

const RESET = `delete from model_entry; delete from outbox_delivery; delete from outbox_event;
  update model_account set balance = 0`;

const SESSION_LOCKS = `select from pg_locks join pg_database on pg_database.oid = database
  where locktype = 'advisory' and objid = 9 and datname = current_database()`;

/** Runs one program: with the decorator if the library is loaded, and else as plain TypeORM code. */
export class ComparedRun {
  private readonly dataSource: DataSource;
  /** The plain run's stand-in for the outbox. */
  private readonly emitted: string[] = [];
  private readonly unawaited: Promise<void>[] = [];
  private error: unknown;
  private hasSettled = false;

  static async prepare({ dataSource, observer }: Database): Promise<void> {
    await observer.query(CREATE_TABLES);
    dataSource.subscribers.push({
      afterInsert({ entity }) {
        if (entity?.name?.endsWith('vetoed save')) throw new Error('vetoed');
      },
    });
  }

  constructor(
    private readonly database: Database,
    private readonly library: Library | undefined,
  ) {
    this.dataSource = database.dataSource;
  }

  async run({ pool, caller, body }: ComparedProgram): Promise<void> {
    const { dataSource, library } = this;
    const length = library !== undefined && pool === 'one free' ? POOL_SIZE - 1 : 0;
    const occupied = Array.from({ length }, () => dataSource.createQueryRunner());
    await Promise.all(occupied.map((runner) => runner.connect()));
    const work = (): Promise<void> => this.runBody(body, '', dataSource.manager);
    const method = (): Promise<unknown> => library?.service.method(work) ?? work().then(() => this.finishPlainMethod());
    try {
      await (caller === 'none' ? method() : dataSource.transaction(() => method().then(() => deposit(dataSource))));
    } catch (error) {
      this.error = error;
    }
    await Promise.all(occupied.map((runner) => runner.release()));
    await Promise.all(this.unawaited);
    this.hasSettled = true;
  }

  /** Also empties the tables for the next program. */
  async outcome(): Promise<Outcome> {
    const { observer } = this.database;
    const [stored] = (await observer.query(READ_STORED)).rows;
    const { rowCount: locks } = await observer.query(SESSION_LOCKS);
    if (this.hasSettled) await observer.query(RESET);
    return {
      error: this.error === undefined ? undefined : String(this.error),
      isRefused: String(Object(this.error).code).startsWith('OUTBOX_'),
      stored: this.library === undefined ? { ...stored, events: this.emitted } : stored,
      incidents: locks === 0 ? [] : ['a session lock is still held'],
    };
  }

  private async runBody(body: readonly Action[], path: string, manager: EntityManager): Promise<void> {
    for (const [index, action] of body.entries()) {
      if (typeof action === 'string') await this.runSimple(action, `${path}${index} ${action}`, manager);
      else await Promise.all(action.map((one, branch) => this.runTransaction(one, `${path}${index}.${branch}.`)));
    }
  }

  private runTransaction({ tenant, locks, body }: Transaction, path: string): Promise<void> {
    return this.dataSource.transaction(async (manager) => {
      await setTenant(manager, tenant);
      const [account] = locks ? await manager.query(LOCK_ACCOUNT) : [];
      await this.runBody(body, path, manager);
      if (locks) await manager.query('update model_account set balance = $1', [account.balance + 10]);
      await manager.insert(Entry, { name: `${path}end` });
    });
  }

  private async runSimple(action: SimpleAction, name: string, manager: EntityManager): Promise<unknown> {
    const { dataSource, library } = this;
    const entries = dataSource.getRepository(Entry);
    const write = (on: EntityManager): Promise<unknown> => on.insert(Entry, { name });
    const outside = (work: Work): Promise<unknown> => library?.outsideTransaction(work) ?? work();
    switch (action) {
      case 'write':
        return write(manager);
      case 'deposit':
        return deposit(manager);
      case 'slow':
        return sleep(SLOW_MS);
      case 'stall':
        return sleep(STALL_MS);
      case 'throw':
        throw new Error('planned');
      case 'vetoed save':
        return entries.save({ name }).catch(() => undefined);
      case 'outside write':
        return outside(() => entries.insert({ name }));
      case 'unawaited outside write':
        return this.startUnawaited(() => outside(() => entries.insert({ name })));
      case 'unawaited outside call':
        return this.startUnawaited(() =>
          outside(() => library?.outbox.transaction(write) ?? dataSource.transaction(write)),
        );
      case 'unawaited outside lock':
        return this.startUnawaited(() =>
          outside(() => dataSource.query(LOCK_ACCOUNT).then(() => entries.insert({ name }))),
        );
      case 'unawaited slow transaction':
        return this.startUnawaited(() => dataSource.transaction((own) => sleep(SLOW_MS).then(() => write(own))));
      case 'write beside same tenant': {
        const [{ tenant }] = await manager.query("select current_setting('app.tenant') as tenant");
        return this.runBeside(tenant, () => write(manager));
      }
      case 'write beside other tenant':
        return this.runBeside('west', () => write(manager));
      case 'unawaited audit':
        return this.startUnawaited(() => entries.count().then(() => entries.save({ name })));
      case 'concurrent emits':
        return Promise.all([`${name} slow`, name].map((one) => this.emit(one)));
      case 'unawaited invalid emit':
        void this.emit('');
        return entries.count();
      case 'error under session lock':
        return this.failUnderSessionLock();
    }
  }

  /** Runs `work` while a nested transaction of this tenant is open. */
  private runBeside(tenant: string, work: Work): Promise<unknown> {
    const [isSet, ended] = [gate(), gate()];
    const nested = this.dataSource.transaction(async (manager) => {
      await setTenant(manager, tenant);
      isSet.open();
      await ended.opened;
    });
    return Promise.all([nested, isSet.opened.then(work).finally(ended.open)]);
  }

  /** The run waits for the work without handling its rejection. */
  private startUnawaited(work: Work): void {
    this.unawaited.push(new Promise((resolve) => void work().finally(resolve)));
  }

  /** As in a call, an invalid emit that was not awaited fails the method only when it returns. */
  private finishPlainMethod(): void {
    if (this.emitted.includes('')) throw new Error('an event is missing');
    this.emitted.push('returned');
  }

  private async emit(name: string): Promise<unknown> {
    return this.library?.outbox.emit(this.library.noted(name)) ?? this.emitted.push(name);
  }

  /** Plain code needs a query runner to stay on one connection. */
  private async failUnderSessionLock(): Promise<void> {
    const runner = this.library === undefined ? this.dataSource.createQueryRunner() : undefined;
    const session = runner?.manager ?? this.dataSource.manager;
    await session.query('select pg_advisory_lock(9)');
    try {
      await session.query('select 1 / 0');
    } finally {
      await session.query('select pg_advisory_unlock(9)').finally(() => runner?.release());
    }
  }
}

function setTenant(manager: EntityManager, tenant: string): Promise<unknown> {
  return manager.query("select set_config('app.tenant', $1, true)", [tenant]);
}

function deposit(on: Pick<EntityManager, 'query'>): Promise<unknown> {
  return on.query('update model_account set balance = balance + 10');
}
