import { setTimeout as sleep } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import { type Apply, CREATE_PROCESSED, connect, INSERT_ORDER, NOTE, type StartShop, shipOnce } from './job.js';

const WORKERS = 5;
const POLL_MS = 20;

interface Row {
  readonly id: string;
  readonly payload: { readonly order: number };
}

/** An outbox table, one polling loop, and a transaction with a dedupe record for each event. It has no lease and no retry. */
export const startHandWritten: StartShop = async (url, apply) => {
  const dataSource = await connect(url);
  await dataSource.query('create table outbox (id bigserial primary key, payload jsonb)');
  await dataSource.query(CREATE_PROCESSED);
  void poll(dataSource, apply);
  return {
    place: (order) =>
      dataSource.transaction(async (manager) => {
        await manager.query(INSERT_ORDER, [order]);
        await manager.query('insert into outbox (payload) values ($1)', [{ order, note: NOTE }]);
      }),
    fill: (orders) =>
      dataSource.query('insert into outbox (payload) select * from jsonb_array_elements($1)', [
        JSON.stringify(orders.map((order) => ({ order, note: NOTE }))),
      ]),
  };
};

async function poll(dataSource: DataSource, apply: Apply): Promise<never> {
  for (;;) {
    const rows: Row[] = await dataSource.query('select * from outbox order by id limit 100');
    const left = rows.values();
    const work = async (): Promise<void> => {
      for (const { id, payload } of left) await shipOnce(dataSource, apply, payload.order, id);
    };
    await Promise.all(Array.from({ length: WORKERS }, work));
    if (rows.length === 0) await sleep(POLL_MS);
    else await dataSource.query('delete from outbox where id = any($1)', [rows.map(({ id }) => id)]);
  }
}
