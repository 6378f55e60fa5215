import { setTimeout } from 'node:timers/promises';
import type { DataSource, EntityManager } from 'typeorm';
import { type Database, POOL_SIZE } from '../worker/database.js';
import type { Library } from '../worker/library.js';
import { Entry } from './entry.js';
import type { Action, ComparedProgram, Outcome, SimpleAction, Transaction } from './program.js';

/** The `databaseTimeoutMs` of the decorated run. */
export const SHORT_TIMEOUT_MS = 1000;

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
  private readonly audits: Promise<void>[] = [];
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
    const method = (): Promise<unknown> => library?.service.method(work) ?? work().then(() => this.emit('returned'));
    try {
      await (caller === 'none' ? method() : dataSource.transaction(() => method().then(() => deposit(dataSource))));
    } catch (error) {
      this.error = error;
    }
    await Promise.all(occupied.map((runner) => runner.release()));
    await Promise.all(this.audits);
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
      await manager.query("select set_config('app.tenant', $1, true)", [tenant]);
      const [account] = locks ? await manager.query('select balance from model_account for update') : [];
      await this.runBody(body, path, manager);
      if (locks) await manager.query('update model_account set balance = $1', [account.balance + 10]);
      await manager.insert(Entry, { name: `${path}end` });
    });
  }

  private async runSimple(action: SimpleAction, name: string, manager: EntityManager): Promise<unknown> {
    const { library } = this;
    const entries = this.dataSource.getRepository(Entry);
    switch (action) {
      case 'write':
        return manager.insert(Entry, { name });
      case 'deposit':
        return deposit(manager);
      case 'slow':
        return setTimeout(SHORT_TIMEOUT_MS * 1.2);
      case 'stall':
        return setTimeout(SHORT_TIMEOUT_MS * 2.2);
      case 'throw':
        throw new Error('planned');
      case 'vetoed save':
        return entries.save({ name }).catch(() => undefined);
      case 'outside write': {
        const write = (): Promise<unknown> => entries.insert({ name });
        return library?.outsideTransaction(write) ?? write();
      }
      case 'unawaited audit':
        return this.startAudit(() => entries.count().then(() => entries.save({ name })));
      case 'concurrent emits':
        return Promise.all([`${name} slow`, name].map((one) => this.emit(one)));
      case 'unawaited invalid emit':
        if (library === undefined) throw new Error('an event is missing');
        void this.emit('');
        return entries.count();
      case 'error under session lock':
        return this.failUnderSessionLock();
    }
  }

  /** The run waits for the audit without handling its rejection. */
  private startAudit(audit: () => Promise<unknown>): void {
    this.audits.push(new Promise((resolve) => void audit().finally(resolve)));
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

function deposit(on: Pick<EntityManager, 'query'>): Promise<unknown> {
  return on.query('update model_account set balance = balance + 10');
}
