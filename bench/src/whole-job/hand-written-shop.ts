import { setTimeout as sleep } from 'node:timers/promises';
import type { DataSource } from 'typeorm';
import {
  type Apply,
  CREATE_PROCESSED,
  connect,
  INSERT_ORDER,
  INSERT_SHIPMENT,
  type Shop,
  type StartShop,
  shipOnce,
} from './job.js';
import { JOB } from './own-job.js';
import { type Fields, fieldsOf } from './payload.js';
import { emitterOf } from './rounds.js';

const WORKERS = 5;
const POLL_MS = 20;

export interface Row {
  readonly id: string;
  readonly payload: Fields;
}

export type Deliver = (row: Row) => Promise<unknown>;

/** Connects the polling loop to the receiver, and returns what the loop calls for each row. */
type Wire = (receive: Deliver) => Promise<Pick<Shop, 'close'> & { readonly send: Deliver }>;

const { rules } = JOB;
const validate: (fields: Fields) => Fields =
  rules === undefined ? (fields) => fields : (await import('./rules.js')).validate.bind(undefined, rules);

export const startHandWritten: StartShop = handWrittenOver(async (receive) => ({ send: receive }));

export const startHandWrittenEmitter: StartShop = async (url, apply) => {
  const dataSource = await connectWithOutbox(url);
  return emitterOf((order) => apply([order], () => store(dataSource, INSERT_SHIPMENT, order)));
};

/** An outbox table, one polling loop, and a transaction with a dedupe record for each event. It has no lease and no retry. */
export function handWrittenOver(wire: Wire): StartShop {
  return async (url: string, apply: Apply) => {
    const dataSource = await connectWithOutbox(url);
    await dataSource.query(CREATE_PROCESSED);
    const { send, ...closing } = await wire(({ id, payload }) =>
      shipOnce(dataSource, apply, validate(payload).order, id),
    );
    void poll(dataSource, send);
    return {
      place: (order) => store(dataSource, INSERT_ORDER, order),
      fill: (orders) =>
        dataSource.query('insert into outbox (payload) select * from jsonb_array_elements($1)', [
          JSON.stringify(orders.map(fieldsOf)),
        ]),
      unfinishedSql: 'select from outbox',
      ...closing,
    };
  };
}

async function connectWithOutbox(url: string): Promise<DataSource> {
  const dataSource = await connect(url);
  await dataSource.query('create table outbox (id bigserial primary key, payload jsonb)');
  return dataSource;
}

function store(dataSource: DataSource, insertSql: string, order: number): Promise<void> {
  return dataSource.transaction(async (manager) => {
    await manager.query(insertSql, [order]);
    await manager.query('insert into outbox (payload) values ($1)', [validate(fieldsOf(order))]);
  });
}

async function poll(dataSource: DataSource, send: Deliver): Promise<never> {
  for (;;) {
    const rows: Row[] = await dataSource.query('select * from outbox order by id limit 100');
    const left = rows.values();
    const work = async (): Promise<void> => {
      for (const row of left) await send(row);
    };
    await Promise.all(Array.from({ length: WORKERS }, work));
    if (rows.length === 0) await sleep(POLL_MS);
    else await dataSource.query('delete from outbox where id = any($1)', [rows.map(({ id }) => id)]);
  }
}
