import type { InjectionToken } from '@nestjs/common';
import { type EventClass, type EventDefinition, findEventDefinition } from '../../event/event-definition.js';
import { ConfigurationError, UnexpectedStateError } from '../../support/errors.js';
import { describeError } from '../../support/log-text.js';
import type { GuardedHandler, InboxServices } from '../guarded-handler.js';
import type { InboxSource, InboxSourceFactory } from '../inbox-source.js';
import { type ConsumerDeclaration, findConsumer } from '../nest/consumer.decorator.js';
import { inboxParametersOf } from '../nest/parameter.decorators.js';
import { type HandlerMethod, throwIfNack } from './handler-method.js';

/** @throws ConfigurationError when the consumer has no name, or the decorators contradict each other. */
export function describeHandler(handler: HandlerMethod, inbox: InboxServices, find: FindProvider): GuardedHandler {
  const declaration = requireConsumer(handler);
  const classes = new Map<string, EventDefinition[]>();
  for (const eventClass of inboxParametersOf(handler.controller.prototype, handler.name) ?? []) {
    const definition = definitionOf(handler.where, eventClass);
    const others = classes.get(definition.type)?.filter(({ version }) => version !== definition.version) ?? [];
    classes.set(
      definition.type,
      [...others, definition].sort((one, other) => one.version - other.version),
    );
  }
  const declared = declaration.events?.map((event) =>
    typeof event === 'string' ? event : definitionOf(handler.where, event).type,
  );
  const surplus = classes.size === 0 ? undefined : declared?.find((type) => !classes.has(type));
  if (surplus !== undefined) {
    throw new ConfigurationError(
      `${handler.where} names the type "${surplus}" in "events", but its @InboxEvent has no class for it. Add the class there, or receive the message with @InboxEnvelope().`,
    );
  }
  const named = declaration.events?.flatMap((event) => findEventDefinition(event) ?? []) ?? [];
  const types = declared ?? (classes.size === 0 ? undefined : [...classes.keys()]);
  return {
    inbox,
    controller: handler.controller,
    method: handler.method,
    where: handler.where,
    consumer: declaration.consumer,
    onStale: declaration.onStale,
    keepResult: declaration.keepResult ?? false,
    form: handler.isInProcess || handler.isRoute ? declaration.form : undefined,
    isBackground: handler.isRoute && Boolean(declaration.background),
    maxBodyBytes: declaration.maxBodyBytes,
    types: types && new Set(types),
    classesOf: (type) => classes.get(type),
    knownClasses: [...new Set([...[...classes.values()].flat(), ...named])],
    source: declaration.source && lazySource(handler.where, declaration.source, find),
    checkResult: handler.golevelup && throwIfNack,
  };
}

/** The declaration on the method overrides the one on the class. */
export function consumerOf({ method, controller }: HandlerMethod): ConsumerDeclaration | undefined {
  return findConsumer(method) ?? findConsumer(controller);
}

function requireConsumer(handler: HandlerMethod): ConsumerDeclaration {
  const declaration = consumerOf(handler);
  if (declaration !== undefined) return declaration;
  throw new ConfigurationError(
    `${handler.where} is guarded by InboxGuard, but has no consumer name. Add @InboxConsumer('name'), or use @Inbox('name') for both.`,
  );
}

function definitionOf(where: string, eventClass: EventClass): EventDefinition {
  const definition = findEventDefinition(eventClass);
  if (definition !== undefined) return definition;
  throw new ConfigurationError(`${where} names ${eventClass.name} in "events", which has no @OutboxEvent.`);
}

type FindProvider = (token: InjectionToken) => unknown;

/** Returns a function that creates the source once. Handlers can be discovered before their providers exist. */
export function lazySource(
  where: string,
  declared: InboxSource | InboxSourceFactory,
  find: FindProvider,
): () => InboxSource {
  let source: InboxSource | undefined;
  return () => {
    try {
      source ??= createSource(declared, find);
      return source;
    } catch (error) {
      throw new ConfigurationError(`The source of ${where} could not be created: ${describeError(error)}`, error);
    }
  };
}

function createSource(declared: InboxSource | InboxSourceFactory, find: FindProvider): InboxSource {
  const source: InboxSource =
    'useFactory' in declared
      ? Reflect.apply(declared.useFactory, declared, (declared.inject ?? []).map(find))
      : declared;
  if (typeof source?.read === 'function') return source;
  throw new UnexpectedStateError(
    'Expected an object with a read() method, or a useFactory that returns one synchronously.',
  );
}
