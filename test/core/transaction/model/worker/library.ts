import 'reflect-metadata';
import { Injectable, type LogLevel } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { IsNotEmpty, ValidateBy } from 'class-validator';
import {
  AggregateId,
  EmitsEvent,
  InboxModule,
  InboxService,
  OutboxEvent,
  OutboxModule,
  OutboxService,
  outsideTransaction,
} from 'nestjs-transactional-outbox';
import { MemoryTransport } from 'nestjs-transactional-outbox/memory';
import { DataSource, type EntityManager } from 'typeorm';
import { sleep } from '../../../../support/skipping-clock.js';
import { SLOW_MS } from '../compared/program.js';

@OutboxEvent('step.done', { aggregate: 'step' })
class StepDone {
  @AggregateId()
  stepId: string;
}

@OutboxEvent('entry.noted', { aggregate: 'entry', ordered: true })
class EntryNoted {
  @AggregateId()
  aggregate = 'one';

  @IsNotEmpty()
  @ValidateBy({
    name: 'slow',
    validator: { validate: (name) => !name.endsWith('slow') || sleep(SLOW_MS).then(() => true) },
  })
  name: string;
}

function event(id: number): StepDone {
  return Object.assign(new StepDone(), { stepId: String(id) });
}

@Injectable()
class Service {
  @EmitsEvent(StepDone)
  async emitsEvent(id: number, body: () => Promise<void>, _manager?: EntityManager): Promise<StepDone> {
    await body();
    return event(id);
  }

  @EmitsEvent(EntryNoted, () => ({ aggregate: 'one', name: 'returned' }))
  method(body: () => Promise<void>): Promise<void> {
    return body();
  }
}

export type Library = Awaited<ReturnType<typeof loadLibrary>>;

/** Starts both modules on the DataSource. No other file of the worker imports the library. */
export async function loadLibrary(dataSource: DataSource, logger: LogLevel[]) {
  const database = {
    module: class DatabaseModule {},
    global: true,
    providers: [{ provide: DataSource, useValue: dataSource }],
    exports: [DataSource],
  };
  const outboxModule = OutboxModule.forRoot({
    destinations: { memory: { transport: new MemoryTransport() } },
    routes: [{ events: [StepDone, EntryNoted], to: ['memory'] }],
    dispatcher: { enabled: false },
  });
  const root = {
    module: class RootModule {},
    imports: [database, outboxModule, InboxModule.forRoot({ allowUnsigned: true })],
    providers: [Service],
  };
  const app = await NestFactory.createApplicationContext(root, { logger });
  return {
    service: app.get(Service),
    outbox: app.get(OutboxService),
    inbox: app.get(InboxService),
    outsideTransaction,
    event,
    noted: (name: string) => Object.assign(new EntryNoted(), { name }),
    message: (id: number) => ({ consumer: 'model', event: { id: String(id), type: 'step.done', payload: {} } }),
  };
}
