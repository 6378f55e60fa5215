import type { DataSource, EntityManager } from 'typeorm';
import type { Scope, Statement, WriteVia } from '../program.js';
import { Row } from './database.js';
import type { Library } from './library.js';

const INSERT = 'insert into model_row (id, is_valid) values ($1, $2)';

type Body = (manager: EntityManager | undefined) => Promise<void>;

/** The application code behind each statement and scope. */
export class Operations {
  private readonly rows;

  constructor(
    private readonly dataSource: DataSource,
    private readonly loadedLibrary: Library | undefined,
  ) {
    this.rows = dataSource.getRepository(Row);
  }

  get library(): Library {
    if (this.loadedLibrary === undefined) throw new Error('The program calls the library, which is not loaded.');
    return this.loadedLibrary;
  }

  /** @returns for a read, the ids of the rows that it saw. */
  async send(step: Statement, manager: EntityManager | undefined): Promise<number[] | undefined> {
    switch (step.kind) {
      case 'write':
      case 'bad-write':
        await this.write(step.via, { id: step.id, isValid: step.kind === 'write' }, manager);
        return undefined;
      case 'emit': {
        const { outbox, event } = this.library;
        await (step.via === 'manager' ? outbox.emit(required(manager), event(step.id)) : outbox.emit(event(step.id)));
        return undefined;
      }
      case 'read': {
        const rows = await (step.via === 'manager' ? required(manager).find(Row) : this.rows.find());
        return rows.map(({ id }) => id).toSorted((one, other) => one - other);
      }
    }
  }

  open({ id, via }: Scope, manager: EntityManager | undefined, body: Body): Promise<unknown> {
    switch (via) {
      case 'emits-event':
        return this.library.service.emitsEvent(id, () => body(undefined));
      case 'emits-event-with-manager':
        return this.library.service.emitsEvent(id, () => body(manager), required(manager));
      case 'outbox-transaction':
        return this.library.outbox.transaction(body);
      case 'inbox':
        return this.library.inbox.process(this.library.message(id), body);
      case 'inbox-with-manager':
        return this.library.inbox.process(this.library.message(id), body, { manager: required(manager) });
      case 'data-source-transaction':
        return this.dataSource.transaction(body);
      case 'manager-transaction':
        return required(manager).transaction(body);
      case 'query-runner':
        return this.inQueryRunnerTransaction(body);
    }
  }

  isAmbient(manager: EntityManager | undefined): boolean {
    return manager === undefined || manager.queryRunner === this.dataSource.manager.queryRunner;
  }

  private write(via: WriteVia, row: Row, manager: EntityManager | undefined): Promise<unknown> {
    const withChild = { id: row.id, isValid: true, children: [{ ...row }] };
    switch (via) {
      case 'save':
        return this.rows.save(row);
      case 'cascade':
        return this.rows.save(withChild);
      case 'insert':
        return this.rows.insert(row);
      case 'query':
        return this.dataSource.query(INSERT, [row.id, row.isValid]);
      case 'query-builder':
        return this.dataSource.createQueryBuilder().insert().into(Row).values(row).execute();
      case 'root-manager':
        return this.dataSource.manager.insert(Row, row);
      case 'manager':
        return required(manager).insert(Row, row);
      case 'manager-cascade':
        return required(manager).save(Row, withChild);
      case 'manager-query':
        return required(manager).query(INSERT, [row.id, row.isValid]);
      case 'manager-repository':
        return required(manager).getRepository(Row).save(row);
      case 'proxy':
        return new Proxy(required(manager), {}).insert(Row, row);
      case 'derived':
        return Object.create(required(manager)).insert(Row, row);
    }
  }

  private async inQueryRunnerTransaction(body: Body): Promise<void> {
    const runner = this.dataSource.createQueryRunner();
    await runner.connect();
    await runner.startTransaction();
    try {
      await body(runner.manager);
      await runner.commitTransaction();
    } catch (error) {
      await runner.rollbackTransaction();
      throw error;
    } finally {
      await runner.release();
    }
  }
}

function required(manager: EntityManager | undefined): EntityManager {
  if (manager === undefined) throw new Error('The program uses a manager where there is none.');
  return manager;
}
