import { ConfigurationError } from '../support/errors.js';
import { type OptionNames, warnAboutUnknownOptions } from '../support/options.js';
import {
  aggregateIdProperty,
  type EventClass,
  type OnDead,
  requireUpcastChain,
  setAggregateIdProperty,
  setEventDefinition,
  type Upcast,
} from './event-definition.js';
import { findSchema, type SchemaInput } from './event-schema.js';
import { Sensitive } from './sensitive/sensitive.decorator.js';

/** The aggregate type, version and ordering of an event class. */
export interface OutboxEventOptions {
  /** The aggregate type, for example `order`. Debezium reads it as `aggregatetype`. */
  readonly aggregate: string;
  /** The property that holds the aggregate id. It replaces `@AggregateId()` in a class that declares no properties. */
  readonly aggregateId?: string;
  /** Properties to mask as `@Sensitive()` does, such as `'email'` or `'address.street'`; default none. */
  readonly sensitive?: readonly string[];
  /** Version of the payload's shape; default 1. */
  readonly version?: number;
  /** Lets a handler of this class receive older versions: `{ 1: (v1) => v2, 2: (v2) => v3 }`; default none. */
  readonly upcast?: Upcast;
  /** Publish the events of one aggregate in commit order, one at a time; default false. */
  readonly ordered?: boolean;
  /** Whether an ordered dead letter blocks the later events of its aggregate: `block` (default) or `skip`. */
  readonly onDead?: OnDead;
}

const OPTION_NAMES: OptionNames<OutboxEventOptions> = {
  aggregate: true,
  aggregateId: true,
  sensitive: 'opaque',
  version: true,
  upcast: 'opaque',
  ordered: true,
  onDead: true,
};

/**
 * Declares a class as an event of the given type.
 *
 * @throws ConfigurationError at class definition if a name is empty or options conflict.
 */
export function OutboxEvent(type: string, options: OutboxEventOptions): (target: EventClass) => void {
  return (target) => {
    const where = `@OutboxEvent of ${target.name}`;
    warnAboutUnknownOptions(where, options, OPTION_NAMES);
    if (type.trim() === '')
      throw new ConfigurationError(`${where}: the type is empty. Specify an event type, for example 'order.placed'.`);
    if (!options?.aggregate?.trim())
      throw new ConfigurationError(`${where}: "aggregate" is empty. Specify the aggregate type, for example 'order'.`);
    const version = options.version ?? 1;
    if (!Number.isSafeInteger(version) || version < 1 || version > 2_147_483_647) {
      throw new ConfigurationError(`${where}: "version" is ${version}; it must be a whole number from 1.`);
    }
    if (options.onDead !== undefined && options.ordered !== true) {
      throw new ConfigurationError(`${where}: "onDead" requires "ordered: true".`);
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
      schema: findSchema(target),
      eventClass: target,
      type,
      aggregateType: options.aggregate,
      version,
      upcast: options.upcast,
      ordered: options.ordered ?? false,
      onDead: options.onDead ?? 'block',
    });
  };
}

/** Marks the property that holds the id of the aggregate: a string or a safe integer. (A bigint has no JSON form.) */
export function AggregateId(): PropertyDecorator {
  return (prototype, property) => setAggregateIdProperty(prototype, property);
}

/** The fields of an event class, without its methods. */
export type EventFields<E> = { [K in keyof E as E[K] extends (...args: never[]) => unknown ? never : K]: E[K] };

/**
 * The JSON form of an event: its fields, with each `Date` as a string. As the return type of an `upcast` function, it makes a missing
 * or misspelled field a compile error.
 */
export type EventPayload<E> =
  E extends Record<'toJSON', () => infer Json>
    ? Json
    : E extends readonly (infer Item)[]
      ? readonly EventPayload<Item>[]
      : E extends object
        ? { [K in keyof EventFields<E>]: EventPayload<EventFields<E>[K]> }
        : E;

/**
 * Creates an event from its fields. A missing or misspelled field is a compile error; the validation rules run when the event is emitted.
 * The class's constructor must need no arguments.
 */
export function createEvent<E extends object, Schema = never>(
  eventClass: (new () => E) & { readonly schema?: Schema },
  fields: NoInfer<EventFields<E> | SchemaInput<Schema>>,
): E {
  return Object.assign(new eventClass(), fields);
}
