import type { StandardSchema } from '../event/event-schema.js';
import 'reflect-metadata';
import { Inject, type InjectionToken } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { outboxToken } from '../config/tokens.js';
import { assignFields, type EventClass, requireEventDefinition } from '../event/definition.js';
import type { EventFields, OnlyDeclared } from '../event/event-fields.js';
import { ConfigurationError, InvalidEventError } from '../support/errors.js';
import { checkOptions, type OptionNames } from '../support/options.js';
import { refuseLazyResult } from '../transaction/refuse-lazy-result.js';
import { type Emission, OutboxService } from './outbox.service.js';
import { EMIT_OPTION_NAMES, type EmitOptions, runCallback } from './prepare-event.js';
import { refuseOtherResult } from './undeclared-fields.js';

/** The result of a mapping: an event, its fields, a list of either, or nothing to emit no event. */
export type MappedEvent<E> = E | EventFields<E> | readonly (E | EventFields<E>)[] | undefined | null;

const OPTION_NAMES: OptionNames<ComputedEmitsEventOptions<never>> = {
  ...EMIT_OPTION_NAMES,
  moduleHeaders: true,
  dataSource: true,
};

/** What a mapping can return for an event class with a schema. */
type MappedInput<Schema> = Schema extends StandardSchema<infer Input> ? Input | readonly Input[] : never;

type Mapping<R, E, Schema, Given> = (
  result: R,
  // biome-ignore lint/suspicious/noExplicitAny: the arguments' types are those that the user writes in `map`.
  ...args: any[]
) => NoInfer<MappedEvent<E> | MappedInput<Schema>> & OnlyDeclared<Given, E, Schema>;

type AsyncMethod<R> = (...args: never[]) => Promise<R>;

type Wrapped = (this: Record<symbol, unknown> | undefined, ...args: unknown[]) => Promise<unknown>;

/** The declarations of each wrapper, so that a second decorator on a method reuses the wrapper of the first. */
const specsByWrapper = new WeakMap<object, EmitsEventSpec[]>();

/** Decorates a method that resolves to `R`, and keeps its signature. */
type EmitsEventDecorator<R> = <M extends AsyncMethod<R>>(
  target: object,
  member: string | symbol,
  descriptor: TypedPropertyDescriptor<M>,
) => void;

/** Decorates a method whose result is stored as the event `E`. */
type ResultDecorator<R, E, Schema> = <M extends AsyncMethod<R>>(
  target: object,
  member: string | symbol,
  descriptor: TypedPropertyDescriptor<M> & NoInfer<OnlyResultOf<M, E, Schema>>,
) => void;

/** An alias that is not exported, so that a user's declarations inline it. */
type OnlyResultOf<M extends AsyncMethod<unknown>, E, Schema> = OnlyDeclared<Awaited<ReturnType<M>>, E, Schema>;

/**
 * Runs the method and stores its event in a managed transaction. It joins an open transaction (ambient, an enclosing
 * `dataSource.transaction()`, or an active EntityManager among the arguments) or opens one, and injected repositories
 * use it. If the method throws, nothing is stored and the error propagates. Repeat the decorator to emit several
 * events.
 *
 * It must decorate an instance method that returns a promise.
 *
 * @param map receives the method's result, then its arguments. If omitted, the result is the event. A field that the event's
 * class does not declare is a compile error.
 */
export function EmitsEvent<E extends object, R = unknown, Schema = never, Given = never>(
  eventClass: EventClass<E> & { readonly schema?: Schema },
  map: Mapping<R, E, Schema, Given>,
  options?: ComputedEmitsEventOptions<R>,
): EmitsEventDecorator<R>;
export function EmitsEvent<E extends object, Schema = never>(
  eventClass: EventClass<E> & { readonly schema?: Schema },
): ResultDecorator<MappedEvent<E> | MappedInput<Schema>, E, Schema>;
export function EmitsEvent<E extends object, R extends MappedEvent<E> = MappedEvent<E>, Schema = never>(
  eventClass: EventClass<E> & { readonly schema?: Schema },
  map: undefined,
  options: ComputedEmitsEventOptions<R>,
): ResultDecorator<NoInfer<R>, E, Schema>;
// Repeats the first overload, because TypeScript 7 reports only the error of the last.
export function EmitsEvent<E extends object, R = unknown, Schema = never, Given = never>(
  eventClass: EventClass<E> & { readonly schema?: Schema },
  map: Mapping<R, E, Schema, Given>,
  options: ComputedEmitsEventOptions<R>,
): EmitsEventDecorator<R>;
export function EmitsEvent(
  eventClass: EventClass,
  map?: (result: never, ...args: unknown[]) => unknown,
  options: ComputedEmitsEventOptions<never> = {},
): EmitsEventDecorator<never> {
  return (target, member, descriptor) => {
    const method = requireMethod(target, member, descriptor);
    requireEventDefinition(eventClass);
    checkOptions(`@EmitsEvent on ${target.constructor.name}.${String(member)}`, options, OPTION_NAMES);
    const spec: EmitsEventSpec = {
      eventClass,
      map: (map as EmitsEventSpec['map'] | undefined) ?? ((result) => result),
      storesResult: map === undefined,
      options,
      owner: target.constructor,
      className: target.constructor.name,
      method: String(member),
    };
    const token = outboxToken(OutboxService, options.dataSource);
    const property = injectOutbox(target, token);
    addSpec(target, spec);
    const earlier = specsByWrapper.get(method);
    // Decorators apply bottom-up; the events are emitted in the order in which they are written.
    if (earlier?.every((other) => other.options.dataSource === options.dataSource)) {
      earlier.unshift(spec);
      return;
    }
    descriptor.value = wrap(method as Wrapped, property, [spec]) as unknown as typeof descriptor.value;
  };
}

/** The comment on OutboxService lists the steps from this wrapper to the commit. */
function wrap(method: Wrapped, property: symbol, specs: EmitsEventSpec[]): Wrapped {
  const name = `${specs[0]?.className}.${specs[0]?.method}()`;
  const wrapper: Wrapped = async function (...args) {
    const outbox = requireOutbox(this?.[property], specs);
    return outbox.runEmitting(name, args.filter(isEntityManager), async () => {
      const result = refuseLazyResult(name, await method.apply(this, args));
      return { result, emissions: specs.map((spec) => emissionOf(spec, result, args)) };
    });
  };
  Object.defineProperties(wrapper, {
    name: { value: method.name, configurable: true },
    length: { value: method.length, configurable: true },
  });
  for (const key of Reflect.getOwnMetadataKeys(method)) {
    Reflect.defineMetadata(key, Reflect.getOwnMetadata(key, method), wrapper);
  }
  specsByWrapper.set(wrapper, specs);
  return wrapper;
}

/** Property injection works for every scope, for inherited methods, and leaves the constructor alone. */
function injectOutbox(target: object, token: ReturnType<typeof outboxToken>): symbol {
  const property = propertyFor(token);
  const isInjected = specsOf(target).some((spec) => outboxToken(OutboxService, spec.options.dataSource) === token);
  if (!isInjected) Inject(token)(target, property);
  return property;
}

/** Nest prints this key when it cannot resolve the property, so the key names the missing import. */
function propertyFor(token: ReturnType<typeof outboxToken>): symbol {
  const outbox = typeof token === 'function' ? 'OutboxService' : String(token);
  return Symbol.for(
    `${outbox} for @EmitsEvent: import OutboxModule.forRoot(), or in a unit test OutboxTestingModule from nestjs-transactional-outbox/testing`,
  );
}

/** Sets the properties that Nest would inject, on an instance that it did not create. */
export function attachOutbox(instance: object, outbox: OutboxService): void {
  for (const { options } of specsOf(instance)) {
    Object.assign(instance, { [propertyFor(outboxToken(OutboxService, options.dataSource))]: outbox });
  }
}

function requireOutbox(injected: unknown, specs: readonly EmitsEventSpec[]): OutboxService {
  if (injected instanceof OutboxService) return injected;
  const [spec] = specs;
  throw new ConfigurationError(
    `${spec?.className}.${spec?.method}() has @EmitsEvent, but its instance was not created by Nest, or it was called without one. List the class in the providers of a module with access to OutboxModule. In a unit test, import OutboxTestingModule or call new RecordingOutbox().attach(instance); both are in nestjs-transactional-outbox/testing.`,
  );
}

function requireMethod(target: object, member: unknown, descriptor: PropertyDescriptor | undefined): object {
  if (typeof member === 'object') {
    const { name } = (member ?? {}) as { name?: unknown };
    throw new ConfigurationError(
      `@EmitsEvent on ${String(name)}: called as a standard decorator. Compile with "experimentalDecorators": true, which Nest also requires.`,
    );
  }
  const isStatic = typeof target === 'function';
  const owner = isStatic ? target.name : target.constructor.name;
  const refuse = (problem: string): never => {
    throw new ConfigurationError(
      `@EmitsEvent on ${owner}.${String(member)}: ${problem}. Use it on an instance method that returns a promise.`,
    );
  };
  if (isStatic) return refuse('a static method has no provider to emit through');
  if (descriptor === undefined) return refuse('a property is not a method');
  if (descriptor.get !== undefined || descriptor.set !== undefined) return refuse('an accessor is not a method');
  const method: unknown = descriptor.value;
  if (typeof method !== 'function') return refuse('this is not a method');
  if (/Generator/.test(method.constructor.name)) return refuse('a generator has no single result');
  return method;
}

function isEntityManager(value: unknown): value is EntityManager {
  return (
    typeof value === 'object' &&
    value !== null &&
    (value as { '@instanceof'?: unknown })['@instanceof'] === Symbol.for('EntityManager')
  );
}

/** The arguments of one `@EmitsEvent`, and the method that it decorates. */
export interface EmitsEventSpec {
  readonly eventClass: EventClass;
  /** Maps the method's result and arguments to a MappedEvent. */
  readonly map: (result: unknown, ...args: unknown[]) => unknown;
  readonly storesResult: boolean;
  readonly options: ComputedEmitsEventOptions<never>;
  /** The class that declares the method. */
  readonly owner: object;
  readonly className: string;
  readonly method: string;
}

/** The options of `emit()`, and the outbox that stores the events. */
export interface EmitsEventOptions extends EmitOptions {
  /** Injection token of the DataSource, from `getDataSourceToken(name)`. Default: the unnamed DataSource. */
  readonly dataSource?: InjectionToken;
}

/** EmitsEventOptions in which each option of `emit()` may be a function of the method's result and arguments. */
export type ComputedEmitsEventOptions<R> = Pick<EmitsEventOptions, 'dataSource'> & {
  // biome-ignore lint/suspicious/noExplicitAny: the user declares the types of the arguments, as in `map`.
  readonly [K in keyof EmitOptions]?: EmitOptions[K] | ((result: R, ...args: any[]) => EmitOptions[K]);
};

const SPECS = Symbol('nestjs-transactional-outbox:emits-event');

function addSpec(prototype: object, spec: EmitsEventSpec): void {
  Reflect.defineMetadata(SPECS, [...specsOf(prototype), spec], prototype);
}

/** All declarations of a class, inherited ones included. */
export function specsOf(prototype: object): readonly EmitsEventSpec[] {
  return (Reflect.getMetadata(SPECS, prototype) as readonly EmitsEventSpec[] | undefined) ?? [];
}

const OPTIONS = Object.keys(EMIT_OPTION_NAMES) as (keyof EmitOptions)[]; // Object.keys forgets the type of the keys

/** The events of one declaration with their options. Option functions are not called if there is no event. */
function emissionOf(spec: EmitsEventSpec, result: unknown, args: readonly unknown[]): Emission {
  const events = eventsOf(spec, result, args);
  const options: Record<string, unknown> = {};
  for (const name of events.length === 0 ? [] : OPTIONS) {
    const option: unknown = spec.options[name];
    options[name] =
      typeof option === 'function'
        ? runCallback(`The "${name}" function of @EmitsEvent on ${spec.className}.${spec.method}`, () =>
            option(result, ...args),
          )
        : option;
  }
  return { events, options };
}

function eventsOf(spec: EmitsEventSpec, result: unknown, args: readonly unknown[]): readonly object[] {
  const mapped = spec.map(result, ...args);
  if (mapped === undefined || mapped === null) return [];
  if (mapped instanceof Promise) {
    // The promise is never awaited, and its rejection must not end the process.
    mapped.catch(() => undefined);
    throw notAnEvent(spec, 'a promise');
  }
  return (Array.isArray(mapped) ? (mapped as readonly unknown[]) : [mapped]).map((one) => toEvent(spec, one));
}

/** Turns plain fields into an instance of the event class, so that its validation rules and definition apply. */
function toEvent(spec: EmitsEventSpec, value: unknown): object {
  if (value instanceof spec.eventClass) return value;
  if (typeof value !== 'object' || value === null) throw notAnEvent(spec, value === null ? 'null' : typeof value);
  if (spec.storesResult) refuseOtherResult(`${spec.className}.${spec.method}()`, spec.eventClass, value);
  return assignFields(construct(spec.eventClass, spec), value);
}

function notAnEvent(spec: EmitsEventSpec, given: string): InvalidEventError {
  return new InvalidEventError(
    `@EmitsEvent(${spec.eventClass.name}) on ${spec.className}.${spec.method}: the mapping returned ${given}. Return the event, its fields, a list of them, or undefined for no event. The mapping must be synchronous.`,
  );
}

function construct(eventClass: EventClass, spec: EmitsEventSpec): object {
  try {
    return new eventClass();
  } catch (error) {
    throw new InvalidEventError(
      `@EmitsEvent(${eventClass.name}) on ${spec.className}.${spec.method}: the class cannot be constructed without arguments. Return an instance from the mapping.`,
      error,
    );
  }
}
