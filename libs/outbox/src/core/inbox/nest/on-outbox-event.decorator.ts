import 'reflect-metadata';
import { applyDecorators, UseGuards } from '@nestjs/common';
import type { EventClass } from '../../event/event-definition.js';
import type { OptionNames } from '../../support/errors/option-names.js';
import { ConfigurationError } from '../../support/errors/startup-errors.js';
import { warnAboutUnknownOptions } from '../../support/errors/unknown-options.js';
import { type ConsumerDeclaration, DeclareConsumer, type InboxConsumerOptions } from './consumer.decorator.js';
import { InboxGuard } from './inbox.guard.js';
import { BACKGROUND_OPTION_NAMES, type OnOutboxEventOptions, toListenerForm } from './listener-options.js';
import { addDefaultParameters } from './listener-parameters.js';

/**
 * Earlier versions passed every option on to `@Inbox`, so two of its options work without being declared.
 * An unknown name in `batch` is an error.
 */
const OPTION_NAMES: OptionNames<OnOutboxEventOptions & Pick<InboxConsumerOptions, 'dataSource' | 'keepResult'>> = {
  ...BACKGROUND_OPTION_NAMES,
  onStale: true,
  batch: 'opaque',
  dataSource: true,
  keepResult: true,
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
  return applyDecorators(
    Listener(consumer, options, events),
    (prototype: object, member: string | symbol, descriptor: PropertyDescriptor) =>
      addDefaultParameters(prototype, member, descriptor.value, events, options),
  );
}

/** Marks a listener. Without `events`, it takes the classes of its event parameter. */
export function Listener(
  consumer: string,
  options: OnOutboxEventOptions = {},
  events?: readonly EventClass[],
): MethodDecorator {
  warnAboutUnknownOptions(`@OnOutboxEvent('${consumer}')`, options, OPTION_NAMES);
  const form = toListenerForm(`@OnOutboxEvent('${consumer}')`, options);
  const declaration: ConsumerDeclaration = { ...options, consumer, events, form, background: false };
  return applyDecorators(
    UseGuards(InboxGuard),
    DeclareConsumer(consumer, declaration),
    (_: object, __: string | symbol, descriptor: PropertyDescriptor) => {
      Reflect.defineMetadata(IN_PROCESS, true, descriptor.value);
    },
  );
}

export function isInProcessHandler(method: object): boolean {
  return Reflect.hasMetadata(IN_PROCESS, method);
}
