import { Injectable } from '@nestjs/common';
import { Test } from '@nestjs/testing';
import {
  AggregateId,
  EmitsEvent,
  OnOutboxEvent,
  OutboxDispatcher,
  OutboxEvent,
  OutboxModule,
  OutboxService,
} from 'nestjs-transactional-outbox';
import pg from 'pg';
import * as installedTypeorm from 'typeorm';
import { DataSource, type EntityManager, type QueryRunner } from 'typeorm';
import { onTestFinished } from 'vitest';
import { captureLog } from '../../../support/capture-log.js';
import { createMigratedDatabase } from '../../../support/database.js';

/** Code in the same process that changes how TypeORM or node-postgres behaves. */
export interface Neighbor {
  /** The library cannot tell what a nested call has written, and refuses to commit after its failure. */
  readonly hidesWrites?: boolean;
  /** Replaces the installed packages. */
  readonly load?: () => Promise<{ readonly typeorm?: typeof installedTypeorm; readonly pg?: typeof pg }>;
  readonly beforeStart?: (dataSource: DataSource) => unknown;
  readonly afterStart?: (dataSource: DataSource) => unknown;
  /** Runs in each outermost transaction. The function that it returns is called before the next one. */
  readonly inTransaction?: (dataSource: DataSource, runner: QueryRunner) => Promise<() => void>;
}

@OutboxEvent('sale.made', { aggregate: 'sale' })
export class SaleMade {
  @AggregateId()
  name: string;
}

export const saleMade = (name: string) => Object.assign(new SaleMade(), { name });

@Injectable()
class Sales {
  listener: (name: string) => Promise<unknown> = async () => undefined;

  @EmitsEvent(SaleMade)
  async make(name: string, work: () => Promise<unknown>): Promise<{ name: string }> {
    await work();
    return { name };
  }

  @OnOutboxEvent('receipts', SaleMade)
  async onSale({ name }: SaleMade): Promise<void> {
    await this.listener(name);
  }
}

/** A row in `conflict` makes PostgreSQL refuse the COMMIT of its transaction with a serialization failure. */
const TABLES = `create table sale (id serial primary key, name text);
  create table receipt (like sale including all);
  create table conflict ();
  create function refuse() returns trigger language plpgsql as 'begin raise serialization_failure; end';
  create constraint trigger refuse after insert on conflict initially deferred for each row execute function refuse()`;

export type Shop = Awaited<ReturnType<typeof startShop>>;

/** An application with one connection, so that each transaction meets what the previous one has left. */
export async function startShop(neighbor: Neighbor = {}) {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query(TABLES);
  const { typeorm = installedTypeorm, pg: driver = pg } = (await neighbor.load?.()) ?? {};
  const columns = { id: { type: 'int', primary: true, generated: true }, name: { type: 'text' } } as const;
  const dataSource = await new typeorm.DataSource({
    type: 'postgres',
    url: database.url,
    driver,
    poolSize: 1,
    entities: ['sale', 'receipt'].map((name) => new typeorm.EntitySchema({ name, columns })),
    // A wrapper of this class does not affect the connections of the test.
    extra: { Client: class extends (driver.native ?? driver).Client {} },
  }).initialize();
  onTestFinished(() => dataSource.destroy());
  const [sales, receipts] = [dataSource.getRepository('sale'), dataSource.getRepository('receipt')];

  await neighbor.beforeStart?.(dataSource);
  const errors = captureLog('error');
  const providers = [{ provide: DataSource, useValue: dataSource }];
  const module = await Test.createTestingModule({
    imports: [
      { module: class Database {}, global: true, providers, exports: providers },
      OutboxModule.forRoot({ listeners: true, dispatcher: { schedule: false, wakeUp: false } }),
    ],
    providers: [Sales],
  }).compile();
  await module.init();
  onTestFinished(() => module.close());
  await neighbor.afterStart?.(dataSource);

  let undo: (() => void) | undefined;
  const namesIn = async (sql: string) => (await database.query<{ name: string }>(sql)).map(({ name }) => name).sort();
  return {
    errors,
    database,
    dataSource,
    sales,
    receipts,
    service: module.get(Sales),
    outbox: module.get(OutboxService),
    dispatcher: module.get(OutboxDispatcher),
    /** Lets the neighbor act in the transaction. */
    async enter(manager: EntityManager = dataSource.manager) {
      undo?.();
      undo = await neighbor.inTransaction?.(dataSource, manager.queryRunner as QueryRunner);
    },
    leave() {
      undo?.();
      undo = undefined;
    },
    stored: async () => ({
      rows: await namesIn('select name from sale'),
      events: await namesIn('select aggregateid as name from outbox_event'),
    }),
    storedReceipts: () => namesIn('select name from receipt'),
  };
}
