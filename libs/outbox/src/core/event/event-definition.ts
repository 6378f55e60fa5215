import 'reflect-metadata';
import { ConfigurationError, InvalidEventError } from '../support/errors.js';
import type { StandardSchema } from './event-schema.js';
import { copyJson } from './json-object.js';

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
  /** Set if a schema validates the event, instead of class-validator. */
  readonly schema?: StandardSchema | undefined;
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

/** The class's own `@OutboxEvent` definition. A subclass does not inherit it. */
export function findEventDefinition(eventClass: unknown): EventDefinition | undefined {
  // An object's "constructor" property need not be a class.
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
      `${eventClass.name} has no aggregate id. Put @AggregateId() on the property that holds the id, or name it in the option "aggregateId".`,
    );
  }
  return definition;
}

/** Name of the property that carries `@AggregateId`, its own or an inherited one. */
export function aggregateIdProperty(eventClass: EventClass): string | symbol | undefined {
  return Reflect.getMetadata(AGGREGATE_ID, eventClass.prototype) as string | symbol | undefined;
}

/** @throws ConfigurationError unless the steps lead to `version` without a gap. */
export function requireUpcastChain(where: string, version: number, upcast: Upcast): void {
  for (let from = version - Object.keys(upcast).length; from < version; from += 1) {
    if (from >= 1 && typeof upcast[from] === 'function') continue;
    throw new ConfigurationError(
      `${where}: "upcast" has the keys ${Object.keys(upcast).join(', ')}, but the class is version ${version}. Give it one function for each earlier version, without gaps; key 1 converts version 1 to version 2.`,
    );
  }
}

/**
 * Chooses among the classes of one type, given in ascending order of version. A class without `upcast` also reads older
 * versions, and newer ones if it is the only class, because most changes only add fields.
 */
export function chooseVersion(classes: readonly EventDefinition[], version: number): EventDefinition | undefined {
  return (
    classes.find((one) => one.version === version) ??
    classes.find(({ upcast }) => upcast?.[version] !== undefined) ??
    classes.find((one) => one.upcast === undefined && (one.version > version || classes.length === 1))
  );
}

/** Converts a copy of the payload to the version of the class. */
export async function upcastPayload(upcast: Upcast, version: number, payload: unknown): Promise<unknown> {
  const step = upcast[version];
  return step === undefined ? payload : upcastPayload(upcast, version + 1, await step(copyJson(payload)));
}

export function definitionOf(event: object): EventDefinition {
  const definition = findEventDefinition(event.constructor);
  if (definition !== undefined) return definition;
  throw new InvalidEventError(
    `${event.constructor?.name ?? 'this value'} is not an outbox event. Emit an instance of a class decorated with @OutboxEvent.`,
  );
}
