import { setTimeout as sleep } from 'node:timers/promises';
import { DataSource } from 'typeorm';

export const NOTE = 'x'.repeat(250);
export const INSERT_ORDER = 'insert into orders (id) values ($1)';
export const INSERT_SHIPMENT = 'insert into shipments (id) values ($1)';
export const INSERT_SHIPMENT_IF_NEW = `${INSERT_SHIPMENT} on conflict do nothing`;
export const INSERT_SHIPMENTS = 'insert into shipments (id) select unnest($1::int[])';
export const MAIL_CALL_MS = 200;
/** Calls of the mail service at once: the library's default. */
export const MAIL_CALLS = 32;

/** TypeORM's default. */
export const POOL_SIZE = 10;

/** What the handler does for an order. */
export type Effect = 'insert' | 'mail';

/** Runs the effect of some orders and notes when it began and ended. */
export type Apply = (orders: readonly number[], effect: () => Promise<unknown>) => Promise<void>;

/** An application that places orders and applies the effect of each. It runs until its process ends. */
export interface Shop {
  /** Inserts the order and stores its event in one transaction. */
  place(order: number): Promise<unknown>;
  /** Stores many events in one transaction. */
  fill(orders: readonly number[]): Promise<unknown>;
}

export type StartShop = (url: string, effect: Effect, apply: Apply) => Promise<Shop>;

export function callMailService(): Promise<void> {
  return sleep(MAIL_CALL_MS);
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
