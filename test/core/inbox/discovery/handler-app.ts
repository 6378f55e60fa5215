import { randomUUID } from 'node:crypto';
import { Controller, type Type } from '@nestjs/common';
import {
  enableInboxRoutes,
  OutboxDispatcher,
  OutboxModule,
  type OutboxRootOptions,
  OutboxService,
  standardWebhooksSource,
} from 'nestjs-transactional-outbox';
import { afterAll, beforeAll, beforeEach, onTestFinished } from 'vitest';
import { captureLog } from '../../../support/capture-log.js';
import { createMigratedDatabase, type TestDatabase } from '../../../support/database.js';
import { type InboxAppOptions, OrderPaid, OrderPlaced, SECRET, startInboxApp } from '../inbox-app.js';

export const source = standardWebhooksSource({ secret: SECRET });

/** The handlers that have run in the current test. */
export const calls: string[] = [];

/** Replaces the method, and copies no metadata. */
export function Timed(): MethodDecorator {
  return (_target, _member, descriptor: PropertyDescriptor) => {
    const original = descriptor.value;
    descriptor.value = function (this: unknown, ...args: unknown[]) {
      return original.apply(this, args);
    };
  };
}

interface Shape {
  readonly base?: Type;
  readonly parameters?: readonly (ParameterDecorator | undefined)[];
  readonly onClass?: readonly ClassDecorator[];
}

/** A class with one method, `take`, which adds the name of the class to `calls`. The decorators are listed from the top. */
export function handler(name: string, decorators: readonly MethodDecorator[], shape: Shape = {}): Type {
  const { base = class {}, parameters = [], onClass = [Controller()] } = shape;
  const type = class extends base {
    take() {
      calls.push(name);
    }
  };
  Object.defineProperty(type, 'name', { value: name });
  Reflect.defineMetadata(
    'design:paramtypes',
    parameters.map(() => Object),
    type.prototype,
    'take',
  );
  for (const [index, decorate] of parameters.entries()) decorate?.(type.prototype, 'take', index);
  const descriptor = Object.getOwnPropertyDescriptor(type.prototype, 'take');
  Object.defineProperty(type.prototype, 'take', Reflect.decorate([...decorators], type.prototype, 'take', descriptor));
  Reflect.decorate([...onClass], type);
  return type;
}

export interface Program extends Partial<InboxAppOptions> {
  readonly outbox?: OutboxRootOptions;
}

/** Returns a function that starts an application with routes and listeners. The tests of a file share one database. */
export function usePrograms() {
  let database: TestDatabase;
  beforeAll(async () => {
    database = await createMigratedDatabase();
    await database.query('create table shipments (id serial primary key, "orderId" text, consumer text)');
  });
  beforeEach(async () => {
    calls.length = 0;
    await database.query('delete from outbox_delivery; delete from shipments; delete from processed_events');
  });
  afterAll(() => database.drop());

  return async function start({ outbox, imports = [], prepare, ...options }: Program) {
    let log = { errors: [] as string[], warnings: [] as string[] };
    const routes = [{ events: [OrderPlaced, OrderPaid], to: [] }];
    const started = await startInboxApp({
      controllers: [],
      database,
      bodyParser: false,
      imports: [
        OutboxModule.forRoot({ listeners: true, routes, dispatcher: { schedule: false }, ...outbox }),
        ...imports,
      ],
      prepare(app) {
        log = { errors: captureLog('error'), warnings: captureLog('warn') };
        if (!options.bodyParser) enableInboxRoutes(app);
        prepare?.(app);
      },
      ...options,
    });
    onTestFinished(() => started.close());
    const drain = () => started.app.get(OutboxDispatcher).drain();
    return {
      ...started,
      ...log,
      drain,
      send: (path = '/events', type = 'order.placed', headers = {}) =>
        started.deliver({ id: randomUUID(), type, data: { orderId: randomUUID(), amountCents: 1 } }, { path, headers }),
      async emit(eventClass: Type<object> = OrderPlaced) {
        const service = started.app.get(OutboxService);
        const fields = { orderId: randomUUID(), ...(eventClass === OrderPlaced && { amountCents: 1 }) };
        await service.transaction(() => service.emit(Object.assign(new eventClass(), fields)));
      },
    };
  };
}
