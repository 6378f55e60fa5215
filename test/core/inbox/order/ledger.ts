import { Controller, type ExecutionContext, type INestMicroservice, UseGuards } from '@nestjs/common';
import { EventPattern, type MicroserviceOptions } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import {
  type HandlerAttempt,
  Inbox,
  InboxAttempt,
  type InboxConsumerOptions,
  InboxEnvelope,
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

export async function openLedger(): Promise<Ledger> {
  const database = await createMigratedDatabase();
  onTestFinished(() => database.drop());
  await database.query('create table effects (id serial, step text)');
  return {
    async effects() {
      return (await database.query<{ step: string }>('select step from effects order by id')).map(({ step }) => step);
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
          await manager.query('insert into effects (step) values ($1)', [step]);
          return step;
        }
      }
      const limits = { redeliveryBaseMs: 40, redeliveryCapMs: 100, retryAfterSeconds: 1, parkAfter: 1000 };
      const imports = inboxImports(database, { database, inbox: { ...limits, ...inbox } }) ?? [];
      const module = await Test.createTestingModule({ imports, controllers: [Handlers] }).compile();
      const service = module.createNestMicroservice({ ...server, logger: false });
      onTestFinished(() => service.close());
      await service.listen();
      return service;
    },
  };
}
