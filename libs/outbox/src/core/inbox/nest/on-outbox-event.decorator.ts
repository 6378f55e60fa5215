import 'reflect-metadata';
import { applyDecorators, UseGuards } from '@nestjs/common';
import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import type { EventClass } from '../../event/definition.js';
import { ConfigurationError } from '../../support/errors.js';
import { checkOptions, type OptionNames } from '../../support/options.js';
import { type ConsumerDeclaration, DeclareConsumer } from './inbox.decorator.js';
import { InboxGuard } from './inbox.guard.js';
import { BACKGROUND_OPTION_NAMES, type OnOutboxEventOptions, toListenerForm } from './listener-options.js';
import {
  addEventClasses,
  ContextParameter,
  hideTypeFromPipes,
  InboxEventOf,
  inboxParametersOf,
  parameterEntriesOf,
} from './parameter.decorators.js';

/** An unknown name in `batch` is an error. */
const OPTION_NAMES: OptionNames<OnOutboxEventOptions> = {
  ...BACKGROUND_OPTION_NAMES,
  onStale: true,
  batch: 'opaque',
  dataSource: true,
};

const IN_PROCESS = Symbol('nestjs-transactional-outbox:in-process');

/**
 * Makes a method of a provider or controller the handler of events that a destination with InProcessTransport delivers.
 * By default the event is recorded and the method runs in one transaction; guards, interceptors and pipes apply as elsewhere in
 * Nest. A first parameter without a decorator receives the validated event, as with `@InboxEvent`.
 *
 * @param consumer Name of the destination. The `listeners` option of OutboxModule creates and routes it.
 * @param parts The event types, optionally followed by options: `transaction`, `batch`, `onStale` and the settings of a destination.
 * @throws ConfigurationError at class definition if no event is named, or the options contradict each other.
 */
export function OnOutboxEvent(
  consumer: string,
  ...parts: readonly [EventClass, ...EventClass[]] | readonly [EventClass, ...EventClass[], OnOutboxEventOptions]
): MethodDecorator {
  const events = [...parts].filter((part): part is EventClass => typeof part !== 'object');
  const options = [...parts].find((part): part is OnOutboxEventOptions => typeof part === 'object');
  if (events.length === 0) {
    throw new ConfigurationError(`@OnOutboxEvent('${consumer}') names no event. Pass at least one event class.`);
  }
  const typeName = events.find((event) => typeof event === 'string');
  if (typeName !== undefined) {
    throw new ConfigurationError(
      `@OnOutboxEvent('${consumer}') names "${typeName}" with a string. Pass the event classes; there are no wildcards.`,
    );
  }
  return applyDecorators(
    Listener(consumer, options, events),
    (prototype: object, member: string | symbol, descriptor: PropertyDescriptor) =>
      addDefaultParameters(prototype, member, descriptor.value, events, options),
  );
}

/** Marks a listener. A durable handler has no `events`, and takes the classes of its event parameter. */
export function Listener(
  consumer: string,
  options: OnOutboxEventOptions = {},
  events?: readonly EventClass[],
): MethodDecorator {
  const decorator = events === undefined ? '@DurableHandler' : '@OnOutboxEvent';
  checkOptions(`${decorator}('${consumer}')`, options, OPTION_NAMES);
  const form = toListenerForm(`${decorator}('${consumer}')`, options);
  const declaration: ConsumerDeclaration = { ...options, consumer, events, form, background: false, keepResult: false };
  return applyDecorators(
    UseGuards(InboxGuard),
    DeclareConsumer(decorator, consumer, declaration),
    (_: object, __: string | symbol, descriptor: PropertyDescriptor) => {
      Reflect.defineMetadata(IN_PROCESS, true, descriptor.value);
    },
  );
}

export function isInProcessHandler(method: object): boolean {
  return Reflect.hasMetadata(IN_PROCESS, method);
}

/** The entries that `addDefaultParameters` added to a method. */
const DEFAULTS = Symbol('nestjs-transactional-outbox:default-parameters');

/**
 * Injects the event into a listener's undecorated first parameter, as `@InboxEvent` would. If no parameter is
 * decorated, the second gets the context, because Nest stops passing arguments by position once any is decorated.
 */
function addDefaultParameters(
  prototype: object,
  member: string | symbol,
  method: { readonly length: number },
  events: readonly EventClass[],
  { transaction }: { readonly transaction?: boolean } = {},
): void {
  dropInheritedDefaults(prototype, member);
  const explicit = Object.values(parameterEntriesOf(prototype.constructor, member));
  // `length` omits parameters with a default, and the types are missing without `emitDecoratorMetadata`.
  const types: readonly unknown[] = Reflect.getOwnMetadata('design:paramtypes', prototype, member) ?? [];
  if (transaction === false && method.length > 1 && !explicit.some(({ index }) => index === 1)) {
    throw new ConfigurationError(
      `${prototype.constructor.name}.${String(member)}: the second parameter has no decorator. Add @InboxAttempt() for the idempotency key and the signal, or @Ctx().`,
    );
  }
  if (Math.max(method.length, types.length) === 0 || explicit.some(({ index }) => index === 0)) return;

  // An `@InboxEvent` on another parameter has chosen the classes already.
  const hasClasses = (inboxParametersOf(prototype, String(member))?.length ?? 0) > 0;
  InboxEventOf(() => (hasClasses ? [] : events))(prototype, member, 0);
  if (explicit.length === 0) {
    ContextParameter()(prototype, member, 1);
    hideTypeFromPipes(prototype, member, 1);
  }
  const added = Object.values(parameterEntriesOf(prototype.constructor, member)).filter(
    (entry) => !explicit.includes(entry),
  );
  Reflect.defineMetadata(DEFAULTS, added, prototype, member);
}

/** Removes default parameters that Nest inherits from an overridden method, because they are for other events. */
function dropInheritedDefaults(prototype: object, member: string | symbol): void {
  const defaults: readonly unknown[] | undefined = Reflect.getMetadata(DEFAULTS, prototype, member);
  if (defaults === undefined) return;
  const explicit = Object.entries(parameterEntriesOf(prototype.constructor, member)).filter(
    ([, entry]) => !defaults.includes(entry),
  );
  Reflect.defineMetadata(ROUTE_ARGS_METADATA, Object.fromEntries(explicit), prototype.constructor, member);
  addEventClasses(prototype, member, () => []);
}
