import { GUARDS_METADATA, INTERCEPTORS_METADATA, PIPES_METADATA } from '@nestjs/common/constants.js';
import { type DiscoveryService, MetadataScanner } from '@nestjs/core';
import { findEventDefinition } from '../../event/definition.js';
import { InboxGuard } from '../nest/inbox.guard.js';
import { consumerOf } from './describe-handler.js';
import { type HandlerMethod, methodsOf, withMetadataOf } from './handler-method.js';
import { overriddenClassOf, type ProviderWrapper } from './overridden-class.js';

/** A listener of a class that another provider stands for, as after `overrideProvider()`. */
export interface ReplacedListener {
  /** The method of the replaced class. Its decorators declare the listener. */
  readonly method: HandlerMethod;
  readonly provider: ProviderWrapper;
  /** Whether an alias or a factory has led to a provided class that makes this method a listener itself. */
  isSuperseded(): boolean;
}

/** Leaves out the listeners whose events a provided class takes with its own or inherited decorators. */
export function findReplacedListeners(discovery: DiscoveryService): ReplacedListener[] {
  const scanner = new MetadataScanner();
  const listenersOf = (type: unknown): HandlerMethod[] =>
    methodsOf(type, scanner).filter(({ isInProcess }) => isInProcess);
  const providers = discovery.getProviders();
  const provided = new Set<unknown>([...discovery.getControllers(), ...providers].map(({ metatype }) => metatype));
  const byClass = new Map(providers.flatMap((one) => classesBehind(one).map((type) => [type, one] as const)));
  // The provider whose token is the class precedes one that had it as `useClass`.
  for (const one of providers) byClass.set(one.token, one);
  const all = [...byClass]
    .filter(([type]) => !provided.has(type))
    .flatMap(([type, provider]) =>
      listenersOf(type).map((method) => ({ method, provider, isOfToken: type === provider.token })),
    );
  // The class of `useClass` has taken the place of its token's listeners, as it would without the override.
  const replaced = all.filter(
    ({ method, provider, isOfToken }) =>
      !isOfToken ||
      !all.some(
        (own) =>
          !own.isOfToken &&
          own.provider === provider &&
          (own.method.name === method.name || sharesEvents(method, own.method)),
      ),
  );
  const declared = replaced.length === 0 ? [] : [...provided].flatMap(listenersOf);
  return replaced
    .map((one) => ({ ...one, isSuperseded: () => declared.some((other) => isReplacementOf(one, other)) }))
    .filter((one) => !one.isSuperseded() && !declared.some((other) => sharesEvents(one.method, other)));
}

/** The classes whose listeners a provider may stand for. */
export function classesBehind(provider: ProviderWrapper): unknown[] {
  const overridden = overriddenClassOf(provider);
  return overridden === undefined ? [provider.token] : [provider.token, overridden];
}

/** Whether `other` is the method of the replacing class. That of an alias or a factory is known once it is resolved. */
export function isReplacementOf(
  { method, provider }: Pick<ReplacedListener, 'method' | 'provider'>,
  other: HandlerMethod,
): boolean {
  return other.name === method.name && [provider.metatype, provider.instance?.constructor].includes(other.controller);
}

/** Whether the replacement has the method, or may have it and cannot be inspected. Call it when all providers exist. */
export function isImplemented({ method, provider }: ReplacedListener): boolean {
  return !isSingleton(provider) || typeof provider.instance?.[method.name] === 'function';
}

export function isSingleton(provider: ProviderWrapper): boolean {
  return provider.isDependencyTreeStatic() && !provider.isTransient;
}

/** Whether the replacement is an instance of the class or of a subclass, and so runs with its guards and interceptors. */
export function isInstanceOfClass({ method, provider }: ReplacedListener): boolean {
  return Object.prototype.isPrototypeOf.call(method.controller.prototype, provider.instance);
}

/** The names of the guards, interceptors and pipes that Nest would skip, because it creates them only for a plain provider. */
export function findMissingEnhancers({ method, provider }: ReplacedListener): string[] {
  return [GUARDS_METADATA, INTERCEPTORS_METADATA, PIPES_METADATA]
    .flatMap((key) =>
      [method.controller, method.method].flatMap((one): unknown[] => Reflect.getMetadata(key, one) ?? []),
    )
    .filter((one) => typeof one === 'function')
    .filter((one) => one !== InboxGuard && !provider.host?.injectables.has(one))
    .map(({ name }) => name);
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
  const count = !isInstanceOfClass(replaced) && Reflect.get(method.method, 'length') === 1 ? 1 : undefined;
  const forward = (...args: unknown[]): unknown =>
    isImplemented(replaced) ? provider.instance[method.name](...args.slice(0, count)) : whenMissing();
  return Object.create(method.controller.prototype, {
    [method.name]: { value: withMetadataOf(method.method, forward) },
  });
}

function sharesEvents(one: HandlerMethod, other: HandlerMethod): boolean {
  if (consumerOf(one)?.consumer !== consumerOf(other)?.consumer) return false;
  const [types, otherTypes] = [declaredTypesOf(one), declaredTypesOf(other)];
  return types === undefined || otherTypes === undefined || types.some((type) => otherTypes.includes(type));
}

function declaredTypesOf(method: HandlerMethod): unknown[] | undefined {
  return consumerOf(method)?.events?.map((event) =>
    typeof event === 'string' ? event : findEventDefinition(event)?.type,
  );
}
