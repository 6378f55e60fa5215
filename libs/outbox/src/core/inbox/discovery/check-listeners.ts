import { isDeepStrictEqual } from 'node:util';
import { Logger } from '@nestjs/common';
import type { ListenerForm } from '../../config/module-options.js';
import { findEventDefinition } from '../../event/event-definition.js';
import { ConfigurationError } from '../../support/errors.js';
import { consumerOf } from '../discovery/describe-handler.js';
import type { HandlerMethod } from '../discovery/handler-method.js';
import { hasOtherInterceptors } from '../nest/inbox.interceptor.js';
import { inboxDecoratorsOf, parameterEntriesOf } from '../nest/parameter.decorators.js';

/** A method that the dispatcher calls. */
export interface FormedListener {
  readonly consumer: string;
  readonly where: string;
  readonly form: ListenerForm;
}

/**
 * Groups listeners by consumer. Those of one consumer share a destination, so their forms must agree.
 *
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
      throw new ConfigurationError(
        `${earlier.where} and ${where} are both consumer "${consumer}", and so share one destination, but ${conflict}. Give each its own name.`,
      );
    }
    groups.set(consumer, [...group, listener]);
  }
  return groups;
}

function conflictOf(one: ListenerForm, other: ListenerForm): string | undefined {
  if (one.batch !== undefined || other.batch !== undefined) return 'a batch listener must be its only method';
  if (one.transaction !== other.transaction) return 'they differ in "transaction"';
  const [name] =
    Object.entries(one.settings).find(
      ([key, value]) => key in other.settings && !isDeepStrictEqual(value, Reflect.get(other.settings, key)),
    ) ?? [];
  return name && `they differ in "${name}"`;
}

/** Checks that a method can be called in the form that it declares. @throws ConfigurationError */
export function checkListener(method: HandlerMethod): void {
  const problem = problemOf(method);
  if (problem !== undefined) throw new ConfigurationError(`${method.where} ${problem}`);
  if (expectsArrayWithoutBatch(method)) {
    new Logger('OutboxListeners').warn(
      `${method.where} declares an array, but gets one event. Add the option "batch".`,
    );
  }
}

function expectsArrayWithoutBatch(method: HandlerMethod): boolean {
  const parameters = inboxDecoratorsOf(method.controller.prototype, method.name);
  const takesArray = parameters.some(({ name, type }) => name === '@InboxEvent' && type === Array);
  return method.isInProcess && takesArray && consumerOf(method)?.form?.batch === undefined;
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
      ? 'is a listener with "batch" or "transaction: false", and cannot also be a route or a broker handler.'
      : undefined;
  }
  if (subscription !== undefined)
    return 'has "background", which is for HTTP routes. A broker keeps its messages itself.';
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
