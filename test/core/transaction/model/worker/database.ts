import { setTimeout } from 'node:timers/promises';
import pg from 'pg';
import { DataSource, EntitySchema } from 'typeorm';
import { Entry } from '../compared/entry.js';
import type { Stored } from '../trace.js';

export interface Row {
  id: number;
  isValid: boolean;
  children?: Child[];
}

interface Child {
  id: number;
  isValid: boolean;
  row?: Row;
}

const columns = { id: { type: 'int', primary: true }, isValid: { type: 'boolean', name: 'is_valid' } } as const;

export const Row = new EntitySchema<Row>({
  name: 'model_row',
  columns,
  checks: [{ expression: 'is_valid' }],
  relations: { children: { type: 'one-to-many', target: 'model_child', inverseSide: 'row', cascade: true } },
});

const Child = new EntitySchema<Child>({
  name: 'model_child',
  columns,
  checks: [{ expression: 'is_valid' }],
  relations: { row: { type: 'many-to-one', target: 'model_row', createForeignKeyConstraints: false } },
});

/** Empties the tables for the next program and returns what they held. */
const TAKE_STORED = `
  with rows as (delete from model_row returning id),
    children as (delete from model_child returning id),
    deliveries as (delete from outbox_delivery),
    events as (delete from outbox_event returning aggregateid::int as id),
    records as (delete from processed_events returning event_id::int as id)
  select array(select id from rows order by id) as rows,
    array(select id from children order by id) as children,
    array(select id from events order by id) as events,
    array(select id from records order by id) as "inboxRecords"`;

const SESSIONS_IN_TRANSACTION = `
  select 1 from pg_stat_activity where datname = current_database() and state like 'idle in transaction%'`;

export const POOL_SIZE = 12;
const RELEASE_TIMEOUT_MS = 10_000;

/** The application's DataSource, and a separate connection that observes what it has committed. */
export class Database {
  private constructor(
    readonly dataSource: DataSource,
    readonly observer: pg.Client,
  ) {}

  static async connect(url: string): Promise<Database> {
    const options = '-c synchronous_commit=off';
    const dataSource = new DataSource({
      type: 'postgres',
      url,
      entities: [Row, Child, Entry],
      synchronize: true,
      poolSize: POOL_SIZE,
      extra: { options },
    });
    const observer = new pg.Client({ connectionString: url, options });
    await Promise.all([dataSource.initialize(), observer.connect()]);
    return new Database(dataSource, observer);
  }

  async takeStored(): Promise<Stored> {
    const { rows } = await this.observer.query<Stored>(TAKE_STORED);
    const [stored] = rows;
    if (stored === undefined) throw new Error('The statement returned no row.');
    return stored;
  }

  /** Waits until every connection is back in the pool and out of its transaction, or reports which is not. */
  async findLeaks(): Promise<string[]> {
    const deadline = performance.now() + RELEASE_TIMEOUT_MS;
    let leaks = await this.currentLeaks();
    while (leaks.length > 0 && performance.now() < deadline) {
      await setTimeout(5);
      leaks = await this.currentLeaks();
    }
    return leaks;
  }

  private async currentLeaks(): Promise<string[]> {
    // TypeORM does not export the type of its PostgreSQL driver.
    const pool = (this.dataSource.driver as unknown as { master: pg.Pool }).master;
    if (pool.idleCount < pool.totalCount) return ['a connection was not returned to the pool'];
    const { rowCount } = await this.observer.query(SESSIONS_IN_TRANSACTION);
    return rowCount === 0 ? [] : ['a connection was left in a transaction'];
  }
}
