import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Controller, type ExecutionContext, type INestMicroservice, UseGuards } from '@nestjs/common';
import { EventPattern, type MicroserviceOptions } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import { TypeOrmModule } from '@nestjs/typeorm';
import Database from 'libsql';
import {
  type HandlerAttempt,
  Inbox,
  InboxAttempt,
  type InboxConsumerOptions,
  InboxEnvelope,
  InboxModule,
  type InboxModuleOptions,
  InboxTransaction,
  type OutgoingEvent,
  type ReceivedEvent,
} from 'nestjs-transactional-outbox';
import type { EntityManager } from 'typeorm';
import { expect, onTestFinished } from 'vitest';
import { createMigratedDatabase } from '../../../support/database.js';
import { outgoingEvent, publishOne } from '../../transport/transport-events.js';
import { inboxImports } from '../inbox-app.js';
import type { Queue } from './brokers.js';

interface Behavior {
  work?(step: string, attempt: HandlerAttempt): unknown;
  guard?(step: string): boolean | Promise<boolean>;
  readonly inbox?: InboxModuleOptions;
  readonly consumer?: InboxConsumerOptions;
}

/** A database that lists the effects of its consumers. Everything is closed when the test ends. */
export interface Ledger {
  start(server: MicroserviceOptions, behavior?: Behavior): Promise<INestMicroservice>;
  effects(): Promise<string[]>;
}

/** `a:2` is the second ordered event of aggregate `a`; `a` is an unordered one. */
export function eventOf(step: string): OutgoingEvent {
  const [aggregateId = '', sequence] = step.split(':');
  return outgoingEvent({ aggregateId, sequence: sequence ? BigInt(sequence) : undefined, payload: { step } });
}

export async function publish({ transport }: Pick<Queue, 'transport'>, ...steps: string[]): Promise<void> {
  for (const step of steps) expect(await publishOne(transport, eventOf(step))).toEqual({ kind: 'delivered' });
}

async function onPostgres() {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table effects (id serial, step text)');
  return {
    imports: (inbox: InboxModuleOptions) => inboxImports(database, { database, inbox }) ?? [],
    read: (sql: string): Promise<{ step: string }[]> => database.query<{ step: string }>(sql),
    insert: 'insert into effects (step) values ($1)',
  };
}

async function onSqlite() {
  const folder = await mkdtemp(join(tmpdir(), 'ledger-'));
  const database = join(folder, 'inbox.sqlite');
  const reader = new Database(database);
  onTestFinished(() => {
    reader.close();
    return rm(folder, { recursive: true });
  });
  reader.exec('pragma journal_mode = wal; create table effects (id integer primary key, step text)');
  return {
    imports: (inbox: InboxModuleOptions) => [
      TypeOrmModule.forRoot({ type: 'better-sqlite3', driver: Database, database, retryAttempts: 0 }),
      InboxModule.forRoot({ migrate: 'auto', ...inbox }),
    ],
    read: async (sql: string) => reader.prepare(sql).all() as { step: string }[],
    insert: 'insert into effects (step) values (?)',
  };
}

export async function openLedger(kind?: 'SQLite'): Promise<Ledger> {
  const database = await (kind === 'SQLite' ? onSqlite() : onPostgres());
  return {
    async effects() {
      return (await database.read('select step from effects order by id')).map(({ step }) => step);
    },
    async start(server, { work, guard, inbox, consumer } = {}) {
      @Controller()
      @UseGuards({ canActivate: (context: ExecutionContext) => guard?.(context.getArgByIndex(0).step) ?? true })
      class Handlers {
        @Inbox('ledger', consumer)
        @EventPattern<string[]>(['order.placed', 'outbox.event.order'])
        async apply(
          @InboxEnvelope() { payload }: ReceivedEvent,
          @InboxTransaction() manager: EntityManager,
          @InboxAttempt() attempt: HandlerAttempt,
        ): Promise<string> {
          const { step } = Object(payload);
          await work?.(step, attempt);
          await manager.query(database.insert, [step]);
          return step;
        }
      }
      const limits = { redeliveryBaseMs: 40, redeliveryCapMs: 100, retryAfterSeconds: 1, parkAfter: 1000 };
      const imports = database.imports({ ...limits, ...inbox });
      const module = await Test.createTestingModule({ imports, controllers: [Handlers] }).compile();
      const service = module.createNestMicroservice({ ...server, logger: false });
      onTestFinished(() => service.close());
      await service.listen();
      return service;
    },
  };
}
