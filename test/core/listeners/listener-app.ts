import { Injectable, type ModuleMetadata } from '@nestjs/common';
import { Test, type TestingModule } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import {
  AggregateId,
  InboxEvent,
  InboxModule,
  type InboxModuleOptions,
  InboxTransaction,
  OnOutboxEvent,
  OutboxEvent,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
} from 'nestjs-transactional-outbox';
import { InProcessTransport } from 'nestjs-transactional-outbox/in-process';
import { EntityManager } from 'typeorm';
import { afterAll, afterEach, beforeEach } from 'vitest';
import { createMigratedDatabase, NO_RETRY, type TestDatabase } from '../../support/database.js';

@OutboxEvent('item.sold', { aggregate: 'item', ordered: false })
export class ItemSold {
  @AggregateId()
  sku!: string;
}

@Injectable()
export class Stock {
  readonly seen: string[] = [];
  work = async (): Promise<void> => undefined;

  @OnOutboxEvent('stock', ItemSold)
  async onSold(@InboxEvent(ItemSold) { sku }: ItemSold, @InboxTransaction() manager: EntityManager): Promise<void> {
    await manager.query('select 1');
    await this.work();
    this.seen.push(sku);
  }
}

@Injectable()
export class Mail {
  readonly seen: string[] = [];

  @OnOutboxEvent('mail', ItemSold)
  async onSold(@InboxEvent(ItemSold) { sku }: ItemSold): Promise<void> {
    this.seen.push(sku);
  }
}

export interface Setup extends ModuleMetadata {
  readonly outbox?: Partial<OutboxRootOptions>;
  readonly inbox?: InboxModuleOptions;
  /** Further options of the DataSource. */
  readonly typeOrm?: { readonly url?: string; readonly poolSize?: number; readonly extra?: object };
}

/** Explicit in-process destinations for ItemSold. */
export function routedTo(to: string[], settings: object = {}): OutboxRootOptions {
  return {
    destinations: Object.fromEntries(
      to.map((name) => [name, { transport: new InProcessTransport(), maxAttempts: 1, ...settings }]),
    ),
    routes: [{ events: [ItemSold], to }],
  };
}

export async function sell(app: TestingModule, count = 1): Promise<void> {
  const outbox = app.get(OutboxService);
  await outbox.transaction(() =>
    outbox.emit(Array.from({ length: count }, () => Object.assign(new ItemSold(), { sku: 'lamp' }))),
  );
}

/**
 * Gives each test a database, and closes the applications that it starts.
 *
 * @param sharesDatabase empties the queue of one database instead, for tests that change nothing else.
 */
export function useApplications({ sharesDatabase = false } = {}): {
  start(setup: Setup): Promise<TestingModule>;
  readonly logs: string[];
} {
  let database: TestDatabase;
  const apps: TestingModule[] = [];
  const logs: string[] = [];
  const log = (...parts: unknown[]): void => void logs.push(parts.join('\n'));
  beforeEach(async () => {
    logs.length = 0;
    if (!sharesDatabase || database === undefined) database = await createMigratedDatabase();
    else await database.query('delete from outbox_delivery; delete from outbox_event; delete from outbox_destination');
  });
  afterEach(async () => {
    // close() repeats the error of a failed startup.
    await Promise.allSettled(apps.splice(0).map((app) => app.close()));
    if (!sharesDatabase) await database.drop();
  });
  afterAll(() => database?.drop());
  const start = async ({ outbox, inbox = {}, typeOrm, imports = [], ...metadata }: Setup): Promise<TestingModule> => {
    const app = await Test.createTestingModule({
      ...metadata,
      imports: [
        TypeOrmModule.forRoot({ type: 'postgres', url: database.url, ...NO_RETRY, ...typeOrm }),
        InboxModule.forRoot({ migrate: 'auto', ...inbox }),
        OutboxModule.forRoot({ destinations: {}, routes: [], dispatcher: { schedule: false }, ...outbox }),
        ...imports,
      ],
    })
      .setLogger({ log, warn: log, error: log })
      .compile();
    apps.push(app);
    return app.init();
  };
  return { start, logs };
}
