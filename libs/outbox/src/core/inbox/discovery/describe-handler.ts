import { isDeepStrictEqual } from 'node:util';
import type { InjectionToken } from '@nestjs/common';
import type { ListenerForm } from '../../config/module-options.js';
import { type EventClass, type EventDefinition, findEventDefinition } from '../../event/definition.js';
import { BEFORE_CALL } from '../../event/handlers.js';
import { ConfigurationError, UnexpectedStateError } from '../../support/errors.js';
import { describeError } from '../../support/log-text.js';
import type { GuardedHandler, InboxServices } from '../guarded-handler.js';
import type { InboxSource, InboxSourceFactory } from '../inbox-source.js';
import { type ConsumerDeclaration, findConsumer } from '../nest/inbox.decorator.js';
import { hasOtherInterceptors } from '../nest/inbox.interceptor.js';
import { inboxDecoratorsOf, inboxParametersOf, parameterEntriesOf } from '../nest/parameter.decorators.js';
import { type HandlerMethod, isCalled, throwIfNack } from './handler-method.js';
import { explainLoss } from './lost-declarations.js';
import 'reflect-metadata';
import {
  REDIRECT_METADATA,
  RENDER_METADATA,
  RESPONSE_PASSTHROUGH_METADATA,
  SSE_METADATA,
} from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';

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
      explainLoss(handler) ??
        `${handler.where} names the type "${surplus}" in "events", but its @InboxEvent has no class for it. Add the class there, or receive the message with @InboxEnvelope().`,
    );
  }
  const named = declaration.events?.flatMap((event) => findEventDefinition(event) ?? []) ?? [];
  const knownClasses = [...new Set([...[...classes.values()].flat(), ...named])];
  const types = declared ?? (classes.size === 0 ? undefined : [...classes.keys()]);
  const isUnordered = (declaration.ordered ?? declaration.form?.settings.ordered) === false;
  return {
    inbox,
    controller: handler.controller,
    method: handler.method,
    where: handler.where,
    consumer: declaration.consumer,
    onStale: declaration.onStale ?? (isUnordered || (handler.isInProcess && inbox.isInMemory) ? 'apply' : undefined),
    ordered: declaration.ordered,
    keepResult: declaration.keepResult ?? false,
    form: handler.isInProcess || handler.isRoute ? declaration.form : undefined,
    isBackground: handler.isRoute && Boolean(declaration.background),
    maxBodyBytes: declaration.maxBodyBytes,
    types: types && new Set(types),
    classesOf: (type) => classes.get(type),
    knownClasses,
    source: declaration.source && lazySource(handler.where, declaration.source, find),
    checkResult: handler.golevelup && throwIfNack,
  };
}

/** The declaration on the method overrides the one on the class. */
export function consumerOf({ method, controller }: HandlerMethod): ConsumerDeclaration | undefined {
  return findConsumer(method) ?? findConsumer(controller);
}

/** The classes of which a listener gets instances. The library's own listener makes webhooks, whose data is JSON anyway. */
export function takenClassesOf(prototype: object, name: string): readonly EventClass[] {
  return BEFORE_CALL in prototype ? [] : (inboxParametersOf(prototype, name) ?? []);
}

function requireConsumer(handler: HandlerMethod): ConsumerDeclaration {
  const declaration = consumerOf(handler);
  if (declaration !== undefined) return declaration;
  throw new ConfigurationError(
    explainLoss(handler) ??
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

/** A method that the dispatcher calls. */
export interface FormedListener {
  readonly consumer: string;
  readonly where: string;
  readonly form: ListenerForm;
  readonly isBackgroundRoute: boolean;
}

/**
 * Groups listeners by consumer. A consumer's listeners share a destination, so their options must agree.
 * @throws ConfigurationError
 */
export function groupForms(listeners: readonly FormedListener[]): ReadonlyMap<string, readonly FormedListener[]> {
  const groups = new Map<string, readonly FormedListener[]>();
  for (const listener of listeners) {
    const { consumer, where, form } = listener;
    const group = groups.get(consumer) ?? [];
    for (const earlier of group) {
      const conflict = conflictOf(earlier.form, form);
      if (conflict === undefined) continue;
      const own = earlier.isBackgroundRoute && listener.isBackgroundRoute ? 'name and its own path' : 'name';
      throw new ConfigurationError(
        `${earlier.where} and ${where} are both consumer "${consumer}", and so share one destination, but ${conflict}. Give each its own ${own}. If they handle versions of one event type, use one method instead, because each name gets every version.`,
      );
    }
    groups.set(consumer, [...group, listener]);
  }
  return groups;
}

export function conflictOf(one: ListenerForm, other: ListenerForm): string | undefined {
  if (one.batch !== undefined || other.batch !== undefined) return 'a batch listener must be its only method';
  if (one.transaction !== other.transaction) return 'they differ in "transaction"';
  const [name] =
    Object.entries(one.settings).find(
      ([key, value]) => key in other.settings && !isDeepStrictEqual(value, Reflect.get(other.settings, key)),
    ) ?? [];
  return name && `they differ in "${name}"`;
}

/**
 * Checks that a method's parameters and decorators suit its `batch`, `transaction` and `background` options, and that its
 * classes read earlier versions.
 * @throws ConfigurationError
 */
export function checkListener(method: HandlerMethod): void {
  const problem = problemOf(method) ?? missingUpcastOf(method);
  const where = BEFORE_CALL in method.controller.prototype ? 'webhook()' : method.where;
  if (problem !== undefined) throw new ConfigurationError(`${where} ${problem}`);
  if (expectsArrayWithoutBatch(method)) {
    throw new ConfigurationError(`${method.where} declares an array, but gets one event. Add the option "batch".`);
  }
}

function expectsArrayWithoutBatch(method: HandlerMethod): boolean {
  const parameters = inboxDecoratorsOf(method.controller.prototype, method.name);
  const takesArray = parameters.some(({ name, type }) => name === '@InboxEvent' && type === Array);
  return method.isInProcess && takesArray && consumerOf(method)?.form?.batch === undefined;
}

/** Events of the earlier version can still be queued, and would become dead letters. */
function missingUpcastOf({ controller, name }: HandlerMethod): string | undefined {
  const classes = (inboxParametersOf(controller.prototype, name) ?? []).flatMap(
    (one) => findEventDefinition(one) ?? [],
  );
  const only = classes.find(
    ({ type, version, upcast }) =>
      version > 1 && upcast === undefined && classes.every((other) => other.type !== type || other.version === version),
  );
  if (only === undefined) return undefined;
  return `takes ${only.eventClass.name}, which is version ${only.version} of "${only.type}" and cannot read earlier versions. Add "upcast" to its @OutboxEvent: { ${only.version - 1}: (old) => … } converts them, and {} rejects them.`;
}

function problemOf(handler: HandlerMethod): string | undefined {
  const { controller, name, method, isRoute, subscription } = handler;
  const declaration = consumerOf(handler);
  const decorators = inboxDecoratorsOf(controller.prototype, name);
  if (declaration?.form === undefined) return undefined;
  if (declaration.form.transaction === false && decorators.some((one) => one.name === '@InboxTransaction')) {
    return 'has "transaction: false", so @InboxTransaction() has nothing to provide. Remove one of them.';
  }
  const { type } = decorators.find((one) => one.name === '@InboxEvent') ?? {};
  if (declaration.form.batch !== undefined && typeof type === 'function' && findEventDefinition(type) !== undefined) {
    return `has "batch", so it gets an array. Declare its parameter as ${type.name}[].`;
  }
  const hasOwnForm = !declaration.form.transaction || declaration.form.batch !== undefined;
  if (!declaration.background) {
    return hasOwnForm && (isRoute || subscription)
      ? 'is a listener with "batch" or "transaction: false", and cannot also be a route or a broker handler. Move that to a second method with its own consumer name.'
      : undefined;
  }
  if (subscription !== undefined)
    return 'has "background", which is for HTTP routes. A broker keeps its messages itself. Remove the option.';
  if (!isRoute) return undefined;

  const parameters = parameterEntriesOf(controller, name);
  const foreign = Object.values(parameters).find(({ index }) => !decorators.some((one) => one.index === index));
  if (foreign !== undefined) {
    return `runs in the background, where there is no request for its parameter ${foreign.index + 1}. Use @InboxEvent, @InboxEnvelope, @InboxTransaction and @InboxAttempt; a source can copy request headers into the event.`;
  }
  if (hasOtherInterceptors(method)) {
    return 'runs in the background, so an interceptor on the method would never run. Put it on the class to intercept the request, or use "aroundHandler".';
  }
  return undefined;
}

/**
 * Fails startup for methods that the inbox cannot protect: those with inbox decorators but without InboxGuard, and
 * guarded routes that send their own response.
 *
 * @throws ConfigurationError
 */
export function refuseUnsafeMethods(methods: readonly HandlerMethod[]): void {
  for (const method of methods) {
    if (!method.isGuarded) refuseUnguarded(method);
    else if (method.isRoute) refuseEarlyResponse(method);
  }
  for (const controller of new Set(methods.map((method) => method.controller)))
    refuseUnusedConsumerName(controller, methods);
}

function refuseUnguarded(handler: HandlerMethod): void {
  const { where, method, controller, name } = handler;
  const usesInbox = findConsumer(method) !== undefined || inboxParametersOf(controller.prototype, name) !== undefined;
  if (!usesInbox) return;
  const advice = isCalled(handler)
    ? "Put @UseGuards(InboxGuard) above its other decorators, or @Inbox('name') if it has no consumer name yet."
    : "For a listener, add @OnOutboxEvent('name', EventClass). For a route, add @Post() and @Inbox('name').";
  throw new ConfigurationError(
    explainLoss(handler) ??
      `${where} is an inbox handler, but InboxGuard does not guard it, so every delivery would be processed again. ${advice}`,
  );
}

/** A class with `@InboxConsumer` may have unguarded methods, but needs at least one guarded handler. */
function refuseUnusedConsumerName(controller: HandlerMethod['controller'], methods: readonly HandlerMethod[]): void {
  if (findConsumer(controller) === undefined) return;
  const own = methods.filter((method) => method.controller === controller);
  if (own.length === 0 || own.some((method) => method.isGuarded)) return;
  throw new ConfigurationError(
    `${controller.name} has @InboxConsumer, but InboxGuard guards none of its methods. Use @Inbox('name') on the class or on its handlers.`,
  );
}

function refuseEarlyResponse(method: HandlerMethod): void {
  const reason = findRespondingDecorator(method);
  if (reason === undefined) return;
  throw new ConfigurationError(
    `${method.where} uses ${reason}, so it would respond before the commit, and a duplicate would get no response. Return the response body instead; @Res({ passthrough: true }) may set headers.`,
  );
}

/** With these decorators, Nest responds regardless of the interceptor's result. */
const RESPONDING_DECORATORS = [
  [REDIRECT_METADATA, '@Redirect'],
  [SSE_METADATA, '@Sse'],
  [RENDER_METADATA, '@Render'],
] as const;

/**
 * Returns the decorator, if any, with which a handler sends its own response. The sender would then see success before
 * the commit, and a duplicate would get no response.
 */
function findRespondingDecorator({ controller, name, method }: HandlerMethod): string | undefined {
  const decorator = RESPONDING_DECORATORS.find(([key]) => Reflect.hasMetadata(key, method));
  if (decorator !== undefined) return decorator[1];
  if (Reflect.getMetadata(RESPONSE_PASSTHROUGH_METADATA, controller, name) === true) return undefined;
  const kinds = Object.keys(parameterEntriesOf(controller, name)).map((key) => Number(key.split(':')[0]));
  if (kinds.includes(RouteParamtypes.RESPONSE)) return '@Res() without { passthrough: true }';
  return kinds.includes(RouteParamtypes.NEXT) ? '@Next()' : undefined;
}

/**
 * Refuses two handlers that process the same event type under the same name: whichever gets an event second would take
 * it for a duplicate and never run.
 *
 * @throws ConfigurationError naming both.
 */
export function refuseSharedEvents(
  handlers: readonly { readonly method: HandlerMethod; readonly handler: GuardedHandler }[],
): void {
  for (const [index, { method, handler }] of handlers.entries()) {
    const rival = handlers.slice(index + 1).find((other) => sharesEvents(handler, other.handler));
    if (rival === undefined) continue;
    const forOneVersion =
      method.isRoute && rival.method.isRoute
        ? 'A request reaches only one route, so handle the events in one method, or give each its own name and its own path.'
        : 'Give each its own name, or handle the events in one method.';
    const advice = splitVersions(handler, rival.handler)
      ? 'Handle all versions in one method, and list the class of each version there. With a name for each, both would get every version.'
      : forOneVersion;
    throw new ConfigurationError(
      `${handler.where} and ${rival.handler.where} are both consumer "${handler.consumer}" of the same event type; one of them would only see duplicates. ${advice}`,
    );
  }
}

/** Whether the two handlers have classes for different versions of one event type. */
function splitVersions(one: GuardedHandler, other: GuardedHandler): boolean {
  return (one.knownClasses ?? []).some(({ type, version }) => {
    const rivals = other.knownClasses?.filter((known) => known.type === type) ?? [];
    return rivals.length > 0 && rivals.every((known) => known.version !== version);
  });
}

function sharesEvents(one: GuardedHandler, other: GuardedHandler): boolean {
  if (one.consumer !== other.consumer) return false;
  const { types } = other;
  return one.types === undefined || types === undefined || [...one.types].some((type) => types.has(type));
}
