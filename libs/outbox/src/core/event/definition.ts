import 'reflect-metadata';
import { ConfigurationError, InvalidEventError } from '../support/errors.js';
import { checkOptions, isWholeBetween, type OptionNames } from '../support/options.js';
import type { EventFields, OnlyDeclared } from './event-fields.js';
import { findSchema, type SchemaInput, type StandardSchema } from './event-schema.js';
import { copyJson, isObject, isPlainObject } from './json.js';
import { Sensitive } from './sensitive.js';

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
  /** Validates the event instead of class-validator, unless the event is `parsed`. */
  readonly schema?: StandardSchema | undefined;
  /** Whether the event holds the schema's output. Undefined if the application has not said. */
  readonly parsed?: boolean | undefined;
  /** Undefined for the default: in order, but without a sequence. */
  readonly ordered: boolean | undefined;
  /** Undefined if the application has not said, which blocks. */
  readonly onDead: OnDead | undefined;
}

const DEFINITION = Symbol('nestjs-transactional-outbox:event');
const DESCENDANTS = Symbol('nestjs-transactional-outbox:descendants');
const AGGREGATE_ID = Symbol('nestjs-transactional-outbox:aggregate-id');

/** What has been found in the metadata. Every emit reads it several times, and reflect-metadata is slow. */
const knownDefinitions = new WeakMap<object, EventDefinition | undefined>();
const knownAggregateIds = new WeakMap<object, string | symbol | undefined>();

export function setEventDefinition(definition: EventDefinition): void {
  const { eventClass } = definition;
  Reflect.defineMetadata(DEFINITION, definition, eventClass);
  knownDefinitions.delete(eventClass);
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
  knownAggregateIds.delete(prototype);
}

/** The class's own `@OutboxEvent` definition. A subclass does not inherit it. */
export function findEventDefinition(eventClass: unknown): EventDefinition | undefined {
  // An object's "constructor" property need not be a class.
  if (typeof eventClass !== 'function') return undefined;
  return (
    knownDefinitions.get(eventClass) ??
    remember(knownDefinitions, eventClass, Reflect.getOwnMetadata(DEFINITION, eventClass))
  );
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
export function aggregateIdProperty({ prototype }: EventClass): string | symbol | undefined {
  return (
    knownAggregateIds.get(prototype) ??
    remember(knownAggregateIds, prototype, Reflect.getMetadata(AGGREGATE_ID, prototype))
  );
}

function remember<Value>(known: WeakMap<object, Value>, target: object, value: Value): Value {
  known.set(target, value);
  return value;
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

/** Any string, with the fields of the event as the editor's suggestions. */
type KeyHint<E> = (keyof EventFields<E> & string) | (string & {});

/** The aggregate type, version and ordering of an event class. */
export interface OutboxEventOptions<Key extends string = string> {
  /** The aggregate type, for example `order`. Debezium reads it as `aggregatetype`. */
  readonly aggregate: string;
  /** The property that holds the aggregate id. It replaces `@AggregateId()` in a class that declares no properties. */
  readonly aggregateId?: Key;
  /** Properties to mask as `@Sensitive()` does, such as `'email'` or `'address.street'`; default none. */
  readonly sensitive?: readonly Key[];
  /**
   * True if the emitted values are already the output of the class's schema, which then neither validates nor transforms them.
   * False if they are the input of its transforms. If unset, an emit is rejected if a transform would change a value.
   */
  readonly parsed?: boolean;
  /** Version of the payload's shape; default 1. */
  readonly version?: number;
  /** Converts older versions: `{ 1: (v1) => v2, 2: (v2) => v3 }`; `{}` rejects them. Required above version 1 in a handler's only class. */
  readonly upcast?: Upcast;
  /**
   * If unset, the events of an aggregate arrive one at a time and in order. `true` also gives each a gapless `sequence`, and
   * locks the aggregate's counter until the commit. `false` lets them run in parallel and overtake each other.
   */
  readonly ordered?: boolean;
  /** Whether a dead letter blocks the later events of its aggregate: `block` or `skip`; default `block`. */
  readonly onDead?: OnDead;
}

const OPTION_NAMES: OptionNames<OutboxEventOptions> = {
  aggregate: true,
  aggregateId: true,
  sensitive: 'opaque',
  parsed: 'boolean',
  version: true,
  upcast: 'opaque',
  ordered: 'boolean',
  onDead: true,
};

/**
 * Declares a class as an event of the given type.
 *
 * @throws ConfigurationError at class definition if a name is empty or options conflict.
 */
export function OutboxEvent<E extends object = object>(
  type: string,
  options: OutboxEventOptions<NoInfer<KeyHint<E>>>,
): (target: EventClass<E> | EventClass) => void {
  return (target) => {
    const where = `@OutboxEvent of ${target.name}`;
    checkOptions(where, options, OPTION_NAMES);
    if (type.trim() === '')
      throw new ConfigurationError(`${where}: the type is empty. Specify an event type, for example 'order.placed'.`);
    if (!options?.aggregate?.trim())
      throw new ConfigurationError(`${where}: "aggregate" is empty. Specify the aggregate type, for example 'order'.`);
    const version = options.version ?? 1;
    if (!isWholeBetween(version, 1, 2_147_483_647)) {
      throw new ConfigurationError(`${where}: "version" is ${version}; it must be a whole number from 1.`);
    }
    const { ordered } = options;
    if (options.onDead !== undefined && ordered === false) {
      throw new ConfigurationError(`${where}: "onDead" has no effect with "ordered: false". Remove one of them.`);
    }
    if (options.upcast !== undefined) requireUpcastChain(where, version, options.upcast);
    if (options.aggregateId !== undefined && options.aggregateId !== aggregateIdProperty(target)) {
      setAggregateIdProperty(target.prototype, options.aggregateId);
    }
    for (const path of [options.sensitive ?? []].flat()) {
      const [property = '', ...members] = String(path).split('.');
      const mark = members.length === 0 ? Sensitive() : Sensitive(members.join('.'));
      mark(target.prototype, property);
    }
    setEventDefinition({
      schema: findSchema(target, options),
      parsed: options.parsed,
      eventClass: target,
      type,
      aggregateType: options.aggregate,
      version,
      upcast: options.upcast,
      ordered,
      onDead: options.onDead ?? undefined,
    });
  };
}

/** Marks the property that holds the id of the aggregate: a string or a safe integer. (A bigint has no JSON form.) */
export function AggregateId(): PropertyDecorator {
  return (prototype, property) => {
    setAggregateIdProperty(prototype, property);
    // Any metadata shows that the class declares the field, also without `emitDecoratorMetadata`.
    Reflect.defineMetadata(AGGREGATE_ID, true, prototype, property);
  };
}

/**
 * The JSON form of an event: its fields, with each `Date` as a string. As the return type of an `upcast` function, it makes a missing
 * or misspelled field a compile error. For a class with a schema, pass `typeof` the class, which gives the schema's input.
 */
export type EventPayload<E> =
  E extends Record<'toJSON', () => infer Json>
    ? Json
    : E extends readonly (infer Item)[]
      ? readonly EventPayload<Item>[]
      : E extends EventClass<infer Instance>
        ? JsonFields<EmittedFields<E, Instance>>
        : E extends object
          ? { [K in keyof EventFields<E>]: EventPayload<EventFields<E>[K]> }
          : E;

type JsonFields<Fields> = { [K in keyof Fields]: EventPayload<Fields[K]> };

/** The input of the class's schema, if it has one, and the fields that the class adds. */
type EmittedFields<Class, Instance> = Class extends { readonly schema: StandardSchema<infer Input, infer Output> }
  ? Input & Omit<EventFields<Instance>, Output extends unknown ? keyof Output : never>
  : EventFields<Instance>;

/**
 * Creates an event from its fields. A missing or undeclared field is a compile error; the validation rules run when the event is emitted.
 * The class's constructor must need no arguments.
 */
export function createEvent<E extends object, Schema = never, Given = never>(
  eventClass: (new () => E) & { readonly schema?: Schema },
  fields: NoInfer<EventFields<E> | SchemaInput<Schema>> & OnlyDeclared<Given, E, Schema>,
): E {
  return assignFields(new eventClass(), fields);
}

const FIELD_SOURCES = new WeakMap<object, unknown>();

export function assignFields<E extends object>(event: E, fields: unknown): E {
  if (isObject(fields) && !isPlainObject(fields))
    FIELD_SOURCES.set(event, Object.create(Object.getPrototypeOf(fields), Object.getOwnPropertyDescriptors(fields)));
  const defaults = Object.entries(event);
  Object.assign(event, fields);
  // A default that is not stored would be generated again for each handler.
  for (const [key, value] of defaults) if (Reflect.get(event, key) === undefined) Reflect.set(event, key, value);
  return event;
}

/** The instance, such as an entity, whose fields `assignFields()` has copied into the event, as it was then. */
export function fieldSourceOf(event: object): unknown {
  return FIELD_SOURCES.get(event);
}
