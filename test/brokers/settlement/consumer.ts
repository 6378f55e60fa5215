import { randomUUID } from 'node:crypto';
import { Controller, type DynamicModule, type ModuleMetadata, type Type } from '@nestjs/common';
import { Ctx, EventPattern, type MicroserviceOptions } from '@nestjs/microservices';
import { Test } from '@nestjs/testing';
import {
  Inbox,
  InboxHealthService,
  type InboxModuleOptions,
  ParkedMessageService,
  type Transport,
} from 'nestjs-transactional-outbox';
import { expect, onTestFinished, vi } from 'vitest';
import { inboxImports } from '../../core/inbox/inbox-app.js';
import { outgoingEvent, publishOne } from '../../core/transport/transport-events.js';
import { createMigratedDatabase, type TestDatabase } from '../../support/database.js';

/** A failed event returns to the broker only if it is not ordered. An ordered one is retried in the process. */
export const UNORDERED = { sequence: undefined };
export const PLACED = { events: ['order.placed'] };

/** A queue, stream or topic that exists for one test. */
export interface Queue {
  readonly transport: Transport;
  /** The name of the queue, stream, subject or topic. */
  readonly place: string;
  /** The pattern that the manual recommends for `order.placed`. */
  readonly pattern: string;
  /** Replaces `@EventPattern(pattern)`. */
  readonly decorator?: MethodDecorator;
  /** A new server, or a module that consumes without one. */
  consumer(options?: object): MicroserviceOptions | DynamicModule;
  publishRaw(body: string): Promise<unknown>;
  /** The messages that the broker still has for the consumer. RabbitMQ omits those that a consumer holds. */
  remaining(): Promise<number>;
}

export const on = (...patterns: unknown[]): MethodDecorator => EventPattern<unknown[]>(patterns);

/** A controller with one method, `handle`, which passes its `@Ctx()` to the spy `work`. */
export function controller(name: string, ...decorators: MethodDecorator[]) {
  const work = vi.fn();
  @Controller()
  class Handlers {
    async handle(context: unknown) {
      return work(context);
    }
  }
  Object.defineProperty(Handlers, 'name', { value: name });
  Ctx()(Handlers.prototype, 'handle', 0);
  const descriptor = Object.getOwnPropertyDescriptor(Handlers.prototype, 'handle') as PropertyDescriptor;
  for (const decorate of decorators) decorate(Handlers.prototype, 'handle', descriptor);
  return Object.assign(Handlers, { work });
}

/** A controller that has the same name as its consumer. It states `ordered`, which a standard SQS queue requires. */
export function inboxController(
  name: string,
  subscription: MethodDecorator,
  options: Parameters<typeof Inbox>[1] = PLACED,
  ...others: MethodDecorator[]
) {
  return controller(name, Inbox(name, { ordered: 'arrival-per-process', ...options }), subscription, ...others);
}

export async function publish(
  { transport }: { transport: Transport },
  envelope: Parameters<typeof outgoingEvent>[0] = {},
) {
  // Another destination has another deduplication id, so the broker passes a duplicate on.
  const event = { ...outgoingEvent(envelope), destination: randomUUID() };
  expect(await publishOne(transport, event)).toEqual({ kind: 'delivered' });
  return event.envelope;
}

type Consumer = MicroserviceOptions | DynamicModule;

interface ConsumerOptions extends Pick<ModuleMetadata, 'providers'>, Partial<InboxModuleOptions> {
  /** For an application that restarts. Default: a new database. */
  readonly database?: TestDatabase;
  readonly inheritAppConfig?: boolean;
}

/** Runs a hybrid application until the test ends. */
export async function startConsumer(
  consumer: Consumer | Consumer[],
  controllers: Type[],
  { providers = [], database: existing, inheritAppConfig = true, ...options }: ConsumerOptions = {},
) {
  const database = existing ?? (await createMigratedDatabase());
  if (existing === undefined) onTestFinished(() => database.drop());
  const inbox = { parkAfter: 2, redeliveryBaseMs: 20, redeliveryCapMs: 50, retryAfterSeconds: 1, ...options };
  const consumers = [consumer].flat();
  const module = await Test.createTestingModule({
    imports: [...(inboxImports(database, { inbox, database }) ?? []), ...consumers.filter((one) => 'module' in one)],
    controllers,
    providers,
  }).compile();
  const lines: string[] = [];
  const record = (level: string) => (line: unknown) => {
    // TypeORM also logs about the other applications of this process.
    if (!/^(A data source|Unable to connect to the database)/.test(String(line))) lines.push(`${level}: ${line}`);
  };
  const app = module.createNestApplication({
    logger: { log: record('log'), warn: record('warn'), error: record('error') },
  });
  let closed: Promise<void> | undefined;
  const close = () => {
    closed ??= app.close();
    return closed;
  };
  onTestFinished(close);
  for (const one of consumers) if (!('module' in one)) app.connectMicroservice(one, { inheritAppConfig });
  await app.init();
  await app.startAllMicroservices();
  return {
    app,
    close,
    database,
    parked: app.get(ParkedMessageService),
    health: () => app.get(InboxHealthService).check(),
    logged: (pattern: RegExp) => lines.filter((line) => pattern.test(line)),
    /** The consumer of each committed event, in alphabetical order. */
    committed: async () =>
      (await database.query('select consumer_name as consumer from processed_events order by 1')).map(
        (row) => row.consumer,
      ),
  };
}
