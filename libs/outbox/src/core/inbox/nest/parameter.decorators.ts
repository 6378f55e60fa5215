import 'reflect-metadata';
import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import { type EventClass, findEventDefinition } from '../../event/definition.js';
import { ConfigurationError } from '../../support/errors.js';
import { type InboundMessage, messageOf } from '../inbound-message.js';

/** Metadata key that marks a method with inbox parameters. It holds the classes of `@InboxEvent`. */
const PARAMETERS = Symbol('nestjs-transactional-outbox:inbox-parameters');

/** The DecoratedParameters of a method. */
const DECORATORS = Symbol('nestjs-transactional-outbox:inbox-decorators');

interface DecoratedParameter {
  readonly name: string;
  readonly index: number;
  /** As TypeScript has declared it; undefined without `emitDecoratorMetadata`. */
  readonly type: unknown;
}

/** Called at startup, when every class is defined. */
type EventClasses = () => readonly EventClass[];

/** Finds the value of a parameter. `context` is the value of `@Ctx()`, for a handler that is not a route. */
type Reader = (message: InboundMessage, context: unknown) => unknown;

/** The Reader of each inbox parameter decorator, keyed by the factory that Nest stores in its metadata. */
const READERS = new Map<unknown, Reader>();

const EventParameter = parameterOf((message) => message.requireInput('instance'));
const EnvelopeParameter = parameterOf((message) => message.requireInput('envelope'));
const AttemptParameter = parameterOf((message) => message.requireAttempt());
const TransactionParameter = parameterOf((message) => message.requireInput('manager'));
export const ContextParameter: () => ParameterDecorator = parameterOf((_, context) => context);

/**
 * The event's payload as an instance of the class whose `@OutboxEvent` matches the type and version of the message,
 * validated. A message of another type, or with fields that break the rules of class-validator, is rejected with 422
 * and nothing is recorded. A property that the class does not declare stays on the instance.
 *
 * @throws ConfigurationError at class definition if an event class has no `@OutboxEvent`.
 */
export function InboxEvent(first: EventClass, ...others: EventClass[]): ParameterDecorator {
  const classes = [first, ...others];
  for (const eventClass of classes) {
    if (typeof eventClass === 'function' && findEventDefinition(eventClass) !== undefined) continue;
    throw new ConfigurationError(
      `@InboxEvent(${eventClass?.name ?? String(eventClass)}): the class has no @OutboxEvent, so its event type is unknown.`,
    );
  }
  return InboxEventOf(() => classes);
}

/** `@InboxEvent` for the decorators that add it themselves. The classes are checked at startup. */
export function InboxEventOf(classes: EventClasses): ParameterDecorator {
  return parameter('@InboxEvent', EventParameter(), classes);
}

/** The whole message as a ReceivedEvent: id, type, source, payload, headers, aggregate. */
export function InboxEnvelope(): ParameterDecorator {
  return parameter('@InboxEnvelope', EnvelopeParameter());
}

/** The attempt number and an abort signal, as a HandlerAttempt. A listener gets a ListenerAttempt, with an idempotency key. */
export function InboxAttempt(): ParameterDecorator {
  return parameter('@InboxAttempt', AttemptParameter());
}

/** The EntityManager of the transaction in which the event is recorded and the handler runs. */
export function InboxTransaction(): ParameterDecorator {
  return parameter('@InboxTransaction', TransactionParameter());
}

/**
 * The classes that `@InboxEvent` names on a method, an inherited one included; an empty list when it has only other
 * parameters of the inbox; undefined when it has none.
 */
export function inboxParametersOf(prototype: object, member: string): readonly EventClass[] | undefined {
  return (Reflect.getMetadata(PARAMETERS, prototype, member) as EventClasses | undefined)?.();
}

export function inboxDecoratorsOf(prototype: object, member: string): readonly DecoratedParameter[] {
  return Reflect.getMetadata(DECORATORS, prototype, member) ?? [];
}

/** Adds event classes to a method. They hide the event classes of a method that it overrides. */
export function addEventClasses(prototype: object, member: string | symbol, classes: EventClasses): void {
  const earlier = Reflect.getOwnMetadata(PARAMETERS, prototype, member) as EventClasses | undefined;
  Reflect.defineMetadata(PARAMETERS, () => [...(earlier?.() ?? []), ...classes()], prototype, member);
}

/** Undefined for the factory of another decorator. */
export function readerOf(factory: unknown): Reader | undefined {
  return READERS.get(factory);
}

function parameterOf(read: Reader): () => ParameterDecorator {
  const factory = (_: unknown, context: ExecutionContext): unknown =>
    read(requireMessage(context), context.getArgByIndex(1));
  READERS.set(factory, read);
  return createParamDecorator(factory);
}

function parameter(name: string, decorate: ParameterDecorator, classes: EventClasses = () => []): ParameterDecorator {
  return (prototype, member, index) => {
    if (member === undefined) {
      throw new ConfigurationError(`${name} must decorate a handler parameter, not a constructor parameter.`);
    }
    addEventClasses(prototype, member, classes);
    const earlier: readonly object[] = Reflect.getOwnMetadata(DECORATORS, prototype, member) ?? [];
    const type: unknown = Reflect.getOwnMetadata('design:paramtypes', prototype, member)?.[index];
    Reflect.defineMetadata(DECORATORS, [...earlier, { name, index, type }], prototype, member);
    decorate(prototype, member, index);
    hideTypeFromPipes(prototype, member, index);
  };
}

/** With `validateCustomDecorators`, a ValidationPipe would clone the EntityManager and transform the event a second time. */
export function hideTypeFromPipes(prototype: object, member: string | symbol, index: number): void {
  const types: unknown[] | undefined = Reflect.getOwnMetadata('design:paramtypes', prototype, member);
  if (types !== undefined) types[index] = Object;
}

function requireMessage(context: ExecutionContext): InboundMessage {
  const message = messageOf(context);
  if (message !== undefined) return message;
  throw new ConfigurationError(
    `${context.getClass().name}.${context.getHandler().name} has an inbox parameter decorator, but InboxGuard does not guard it. Add @Inbox('consumer').`,
  );
}

/** Nest's metadata of a method: one entry for each parameter decorator. */
export function parameterEntriesOf(
  controller: object,
  member: string | symbol,
): Readonly<Record<string, { readonly index: number; readonly factory?: unknown }>> {
  return Reflect.getMetadata(ROUTE_ARGS_METADATA, controller, member) ?? {};
}
