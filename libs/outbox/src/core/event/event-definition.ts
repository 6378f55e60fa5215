import 'reflect-metadata';
import { ConfigurationError } from '../support/errors/startup-errors.js';

/** A class decorated with `@OutboxEvent`, with any constructor parameters. */
// biome-ignore lint/suspicious/noExplicitAny: a class type must accept every constructor signature.
export type EventClass<T extends object = object> = new (...args: any[]) => T;

/** What happens to the later events of an aggregate when an ordered event becomes a dead letter. */
export type OnDead = 'block' | 'skip';

/** Functions that convert a payload to the next version, by version. Each converts the JSON payload of that version to the next version. */
// biome-ignore lint/suspicious/noExplicitAny: the payload has the shape of a class that may no longer exist.
export type Upcast = Readonly<Record<number, (payload: any) => object>>;

export interface EventDefinition {
  readonly eventClass: EventClass;
  readonly type: string;
  readonly aggregateType: string;
  readonly version: number;
  readonly upcast?: Upcast | undefined;
  readonly ordered: boolean;
  readonly onDead: OnDead;
}

const DEFINITION = Symbol('nestjs-transactional-outbox:event');
const DESCENDANTS = Symbol('nestjs-transactional-outbox:descendants');
const AGGREGATE_ID = Symbol('nestjs-transactional-outbox:aggregate-id');

export function setEventDefinition(definition: EventDefinition): void {
  const { eventClass } = definition;
  Reflect.defineMetadata(DEFINITION, definition, eventClass);
  for (
    let base = Object.getPrototypeOf(eventClass);
    base?.prototype !== undefined;
    base = Object.getPrototypeOf(base)
  ) {
    Reflect.defineMetadata(DESCENDANTS, [...eventSubclassesOf(base), eventClass], base);
  }
}

/** The `@OutboxEvent` classes defined so far that extend a class, directly or not. */
export function eventSubclassesOf(base: EventClass): readonly EventClass[] {
  return Reflect.getOwnMetadata(DESCENDANTS, base) ?? [];
}

export function setAggregateIdProperty(prototype: object, property: string | symbol): void {
  const earlier: unknown = Reflect.getOwnMetadata(AGGREGATE_ID, prototype);
  if (earlier !== undefined) {
    throw new ConfigurationError(
      `${prototype.constructor.name} has two @AggregateId() properties, "${String(earlier)}" and "${String(property)}". Keep one.`,
    );
  }
  Reflect.defineMetadata(AGGREGATE_ID, property, prototype);
}

/** The definition that `@OutboxEvent` gave this very class, or undefined. A subclass needs a decorator of its own. */
export function findEventDefinition(eventClass: unknown): EventDefinition | undefined {
  // What stands in a property "constructor" need not be a class.
  if (typeof eventClass !== 'function') return undefined;
  return Reflect.getOwnMetadata(DEFINITION, eventClass) as EventDefinition | undefined;
}

/** @throws ConfigurationError when the class has no `@OutboxEvent` or no `@AggregateId`. */
export function requireEventDefinition(eventClass: EventClass): EventDefinition {
  if (eventClass === undefined) {
    throw new ConfigurationError(
      'the event class is undefined where a decorator or route names it. Check for a circular import.',
    );
  }
  const definition = findEventDefinition(eventClass);
  if (definition === undefined) {
    throw new ConfigurationError(
      `${eventClass.name || 'this class'} is not an outbox event. Decorate it with @OutboxEvent('type', { aggregate: '…' }).`,
    );
  }
  if (aggregateIdProperty(eventClass) === undefined) {
    throw new ConfigurationError(
      `${eventClass.name} has no aggregate id. Put @AggregateId() on the property that holds the id.`,
    );
  }
  return definition;
}

/** Name of the property that carries `@AggregateId`, its own or an inherited one. */
export function aggregateIdProperty(eventClass: EventClass): string | symbol | undefined {
  return Reflect.getMetadata(AGGREGATE_ID, eventClass.prototype) as string | symbol | undefined;
}
