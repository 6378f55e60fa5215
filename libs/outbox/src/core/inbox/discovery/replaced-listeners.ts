import { type DiscoveryService, MetadataScanner } from '@nestjs/core';
import { findEventDefinition } from '../../event/definition.js';
import { consumerOf } from './describe-handler.js';
import { type HandlerMethod, methodsOf } from './handler-method.js';

export type ProviderWrapper = ReturnType<DiscoveryService['getProviders']>[number];

/** A listener of a class that is only the token of another provider, as after `overrideProvider()`. */
export interface ReplacedListener {
  /** The method of the replaced class. Its decorators declare the listener. */
  readonly method: HandlerMethod;
  readonly provider: ProviderWrapper;
}

/** Leaves out the listeners whose events a provided class takes with its own or inherited decorators. */
export function findReplacedListeners(discovery: DiscoveryService): ReplacedListener[] {
  const scanner = new MetadataScanner();
  const listenersOf = (type: unknown): HandlerMethod[] =>
    methodsOf(type, scanner).filter(({ isInProcess }) => isInProcess);
  const providers = discovery.getProviders();
  const provided = new Set<unknown>([...discovery.getControllers(), ...providers].map(({ metatype }) => metatype));
  const byToken = new Map(providers.filter(({ token }) => !provided.has(token)).map((one) => [one.token, one]));
  const replaced = [...byToken].flatMap(([token, provider]) =>
    listenersOf(token).map((method) => ({ method, provider })),
  );
  const declared = replaced.length === 0 ? [] : [...provided].flatMap(listenersOf);
  return replaced.filter(
    (one) => !declared.some((other) => isReplacementOf(one, other) || sharesEvents(one.method, other)),
  );
}

/** Whether `other` is the method of the replacing class. */
export function isReplacementOf({ method, provider }: ReplacedListener, other: HandlerMethod): boolean {
  return other.controller === provider.metatype && other.name === method.name;
}

/** Whether the replacement has the method. Call it when all providers exist. */
export function isImplemented({ method, provider }: ReplacedListener): boolean {
  return typeof provider.instance?.[method.name] === 'function';
}

/**
 * An object of the replaced class whose method calls the replacement, because Nest reads the parameter decorators from the
 * class of an instance.
 *
 * @param whenMissing is called instead if the replacement lacks the method.
 */
export function standInFor(replaced: ReplacedListener, whenMissing: () => never): object {
  const { method, provider } = replaced;
  // A mock records every argument, so omit the context that a listener gets without declaring it.
  const count = Reflect.get(method.method, 'length') === 1 ? 1 : undefined;
  const forward = (...args: unknown[]): unknown =>
    isImplemented(replaced) ? provider.instance[method.name](...args.slice(0, count)) : whenMissing();
  return Object.create(method.controller.prototype, { [method.name]: { value: forward } });
}

function sharesEvents(one: HandlerMethod, other: HandlerMethod): boolean {
  if (consumerOf(one)?.consumer !== consumerOf(other)?.consumer) return false;
  const [types, otherTypes] = [typesOf(one), typesOf(other)];
  return types === undefined || otherTypes === undefined || types.some((type) => otherTypes.includes(type));
}

function typesOf(method: HandlerMethod): unknown[] | undefined {
  return consumerOf(method)?.events?.map((event) =>
    typeof event === 'string' ? event : findEventDefinition(event)?.type,
  );
}
