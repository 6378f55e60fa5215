import { Injectable, type Type } from '@nestjs/common';
import type { TestingModule } from '@nestjs/testing';
import { IsString } from 'class-validator';
import {
  AggregateId,
  type EmitOptions,
  InboxTransaction,
  OnOutboxEvent,
  type OnOutboxEventOptions,
  OutboxEvent,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { DataSource, EntityManager } from 'typeorm';
import type { Setup } from './listener-app.js';

@OutboxEvent('entry.posted', { aggregate: 'account' })
export class Posted {
  @AggregateId()
  @IsString()
  account!: string;

  @IsString()
  name!: string;
}

/** The first letter of an entry's name is its account: `a2` is the second entry of `a`. */
export function posted(name: string): Posted {
  return Object.assign(new Posted(), { account: name.charAt(0), name });
}

export interface Ledger {
  /** The names of each call, including the calls that were rolled back. */
  readonly calls: string[][];
  /** Runs after the call has inserted its rows. */
  work: (names: string[], manager: EntityManager) => unknown;
}

/** A batch listener that inserts a row into `entries` for each event. */
export function ledgerWith(options: OnOutboxEventOptions): Type<Ledger> {
  @Injectable()
  class BatchLedger implements Ledger {
    readonly calls: string[][] = [];
    work: Ledger['work'] = () => undefined;

    @OnOutboxEvent('ledger', Posted, { batch: {}, ...options })
    async post(events: Posted[], @InboxTransaction() manager: EntityManager): Promise<void> {
      const names = events.map(({ name }) => name);
      this.calls.push(names);
      await manager.query('insert into entries (name) select unnest($1::text[])', [names]);
      await this.work(names, manager);
    }
  }
  return BatchLedger;
}

/** Routes the listeners automatically, and keeps the attempts of finished deliveries. By default only `drain()` dispatches. */
export function listening(dispatcher: OutboxRootOptions['dispatcher'] = { schedule: false }): OutboxRootOptions {
  return { listeners: { transport: new InProcessTransport() }, dispatcher, completion: 'archive' };
}

/** Binds the helpers to the `start` of `useApplications()`. */
export function ledgerStarter(start: (setup: Setup) => Promise<TestingModule>) {
  return async (options: OnOutboxEventOptions = {}, setup: Setup = {}) => {
    const provider = ledgerWith(options);
    const app = await start({ outbox: listening(), ...setup, providers: [provider, ...(setup.providers ?? [])] });
    await query(
      app,
      'create table if not exists entries (id serial, name text, transaction_id xid8 default pg_current_xact_id())',
    );
    return { app, ledger: app.get(provider) };
  };
}

export function query<Row>(app: TestingModule, sql: string, parameters?: unknown[]): Promise<Row[]> {
  return app.get(DataSource).query(sql, parameters);
}

/** Emits in one transaction. */
export async function emit(app: TestingModule, events: object[], options?: EmitOptions): Promise<void> {
  const outbox = app.get(OutboxService);
  await outbox.transaction(() => outbox.emit(events, options));
}

export function post(app: TestingModule, names: string[], options?: EmitOptions): Promise<void> {
  return emit(app, names.map(posted), options);
}

/** `count` entries for each account, in turns: a1, b1, a2, b2. */
export function entriesOf(accounts: string, count: number): string[] {
  return Array.from({ length: count }, (_, index) => [...accounts].map((account) => `${account}${index + 1}`)).flat();
}

/** The committed entries, in the order of their insertion. */
export async function applied(app: TestingModule): Promise<string[]> {
  return (await query<{ name: string }>(app, 'select name from entries order by id')).map(({ name }) => name);
}

/** Sorts by account, and keeps the order within each. */
export function byAccount(names: readonly string[]): string[] {
  return [...names].sort((one, other) => one.charCodeAt(0) - other.charCodeAt(0));
}

/** The state and the attempts of each delivery to the ledger, such as `{ a1: 'done 1' }`. */
export async function deliveries(app: TestingModule): Promise<Record<string, string>> {
  const rows = await query<{ name: string; status: string }>(
    app,
    `select e.payload ->> 'name' as name, s.state || ' ' || s.attempts as status
     from outbox_event_status s join outbox_event e on e.id = s.event_id where s.destination = 'ledger'`,
  );
  return Object.fromEntries(rows.map(({ name, status }) => [name, status]));
}
