import 'reflect-metadata';
import { Inject } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { outboxToken } from '../config/tokens.js';
import { type EventClass, requireEventDefinition } from '../event/event-definition.js';
import type { EventFields } from '../event/event-fields.js';
import type { OptionNames } from '../support/errors/option-names.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import { warnAboutUnknownOptions } from '../support/errors/unknown-options.js';
import { EMIT_OPTION_NAMES } from './emit-options.js';
import { addSpec, type ComputedEmitsEventOptions, type EmitsEventSpec, specsOf } from './emits-event-metadata.js';
import { emissionOf } from './map-result.js';
import { OutboxService } from './outbox.service.js';

/** The result of a mapping: an event, its fields, a list of either, or nothing to emit no event. */
export type MappedEvent<E> = E | EventFields<E> | readonly (E | EventFields<E>)[] | undefined | null;

const OPTION_NAMES: OptionNames<ComputedEmitsEventOptions<never>> = { ...EMIT_OPTION_NAMES, dataSource: true };

type AsyncMethod<R> = (...args: never[]) => Promise<R>;

type Wrapped = (this: Record<symbol, unknown> | undefined, ...args: unknown[]) => Promise<unknown>;

/** Declarations of each wrapped method, by the wrapping function itself: a second decorator adds to the first. */
const specsByWrapper = new WeakMap<object, EmitsEventSpec[]>();

/** Takes a method whose promise gives `R`, and keeps its signature. */
type EmitsEventDecorator<R> = <M extends AsyncMethod<R>>(
  target: object,
  member: string | symbol,
  descriptor: TypedPropertyDescriptor<M>,
) => void;

/**
 * Runs the method and stores its event in one transaction. It joins an open transaction (ambient, an enclosing
 * `dataSource.transaction()`, or an active EntityManager among the arguments) or opens one, and injected repositories
 * use it. If the method throws, nothing is stored and the error propagates. Repeat the decorator to emit several
 * events.
 *
 * It must decorate an instance method that returns a promise.
 *
 * @param map receives the method's result, then its arguments. If omitted, the result is the event.
 */
export function EmitsEvent<E extends object, R = unknown>(
  eventClass: EventClass<E>,
  // biome-ignore lint/suspicious/noExplicitAny: the arguments' types are those that the user writes in `map`.
  map: (result: R, ...args: any[]) => MappedEvent<NoInfer<E>>,
  options?: ComputedEmitsEventOptions<R>,
): EmitsEventDecorator<R>;
export function EmitsEvent<E extends object>(eventClass: EventClass<E>): EmitsEventDecorator<MappedEvent<E>>;
export function EmitsEvent<E extends object, R extends MappedEvent<E> = MappedEvent<E>>(
  eventClass: EventClass<E>,
  map: undefined,
  options: ComputedEmitsEventOptions<R>,
): EmitsEventDecorator<NoInfer<R>>;
export function EmitsEvent(
  eventClass: EventClass,
  map?: (result: never, ...args: unknown[]) => unknown,
  options: ComputedEmitsEventOptions<never> = {},
): EmitsEventDecorator<never> {
  return (target, member, descriptor) => {
    const method = requireMethod(target, member, descriptor);
    requireEventDefinition(eventClass);
    warnAboutUnknownOptions(`@EmitsEvent on ${target.constructor.name}.${String(member)}`, options, OPTION_NAMES);
    const spec: EmitsEventSpec = {
      eventClass,
      map: (map as EmitsEventSpec['map'] | undefined) ?? ((result) => result),
      options,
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

function wrap(method: Wrapped, property: symbol, specs: EmitsEventSpec[]): Wrapped {
  const wrapper: Wrapped = async function (...args) {
    const outbox = requireOutbox(this?.[property], specs);
    return outbox.runEmitting(args.filter(isEntityManager), async () => {
      const result = await method.apply(this, args);
      return {
        result,
        emissions: specs.map((spec) => emissionOf(spec, result, args)),
      };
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
