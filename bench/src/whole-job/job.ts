import { hash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { DataSource } from 'typeorm';

export const NOTE = 'x'.repeat(250);
export const SECRET = `whsec_${Buffer.alloc(32, 7).toString('base64')}`;
export const INSERT_ORDER = 'insert into orders (id) values ($1)';
export const INSERT_SHIPMENT = 'insert into shipments (id) values ($1)';
export const INSERT_SHIPMENT_IF_NEW = `${INSERT_SHIPMENT} on conflict do nothing`;
export const INSERT_SHIPMENTS = 'insert into shipments (id) select unnest($1::int[])';
export const MAIL_CALL_MS = 200;
/** Calls of the mail service at once: the library's default. */
export const MAIL_CALLS = 32;

/** TypeORM's default. */
export const POOL_SIZE = 10;

/** With an order, a fetch of pg-boss reads the whole backlog, so it needs large batches. */
export const BATCH_SIZE = { ordered: 1000, unordered: 100 } as const;

export const NATS_URL: string = process.env.NATS_URL ?? 'nats://127.0.0.1:4222';

/** How orders share aggregates. With `three each`, three orders in a row have the same one. */
export type Aggregates = 'one each' | 'three each' | 'ten aggregates';

export const SPREADS: readonly Aggregates[] = ['one each', 'three each', 'ten aggregates'];

export interface Job {
  /** What the handler does for an order. `varied` is a call of varying length, followed by the insert. */
  readonly effect: 'insert' | 'mail' | 'varied';
  readonly order: 'default' | 'none';
  readonly aggregates: Aggregates;
  readonly load: 'sustained' | 'backlog' | 'paced';
  /** What validates the event when it is emitted, and again when it is received. Default: nothing. */
  readonly rules?: 'class-validator' | 'zod';
}

export function aggregateIn(aggregates: Aggregates, order: number): string {
  if (aggregates === 'one each') return `o${order}`;
  if (aggregates === 'three each') return `o${Math.floor(order / 3)}`;
  return `o${order % 10}`;
}

/** Runs the effect of some orders and notes when it began and ended. */
export type Apply = (orders: readonly number[], effect: () => Promise<unknown>) => Promise<void>;

/** An application that places orders and applies the effect of each. It runs until its process ends. */
export interface Shop {
  /** Inserts the order and stores its event in one transaction. */
  place(order: number): Promise<unknown>;
  /** Stores many events in one transaction. */
  fill(orders: readonly number[]): Promise<unknown>;
  /** Its effects are the writers' transactions, which have no order. */
  readonly onlyEmits?: true;
  /** A query for the events or jobs that the side has yet to mark as done. */
  readonly unfinishedSql?: string;
  /** The maintenance that the side's manual recommends. It is not timed. */
  tidy?(): Promise<unknown>;
  /** Removes what the side has created outside its database. */
  close?(): Promise<unknown>;
}

export type StartShop = (url: string, apply: Apply) => Promise<Shop>;

export function callMailService(): Promise<void> {
  return sleep(MAIL_CALL_MS);
}

export const MEAN_CALL_MS = 15;

/** The times are exponentially distributed. A hash of the order gives every side the same ones. */
export function callVaryingService(order: number): Promise<void> {
  const share = (hash('md5', String(order), 'buffer').readUInt16BE() + 1) / 65_536;
  return sleep(-MEAN_CALL_MS * Math.log(share));
}

export const CREATE_PROCESSED = 'create table processed (id bigint primary key)';

/** A hand-written inbox: inserts the shipment in one transaction with a dedupe record of the job. */
export function shipOnce(dataSource: DataSource, apply: Apply, order: number, jobId: string): Promise<void> {
  return dataSource.transaction(async (manager) => {
    const recorded = await manager.query('insert into processed values ($1) on conflict do nothing returning id', [
      jobId,
    ]);
    if (recorded.length > 0) await apply([order], () => manager.query(INSERT_SHIPMENT, [order]));
  });
}

/** With TypeORM's default pool of 10. */
export function connect(url: string): Promise<DataSource> {
  return new DataSource({ type: 'postgres', url }).initialize();
}
