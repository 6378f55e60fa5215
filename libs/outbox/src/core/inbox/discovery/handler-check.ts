import { isGeneratorFunction } from 'node:util/types';
import { Logger } from '@nestjs/common';
import { type DiscoveryService, HttpAdapterHost } from '@nestjs/core';
import { ConfigurationError } from '../../support/errors.js';
import { memberDeclarationsOf } from '../nest/inbox.decorator.js';
import { hasInboxInterceptor } from '../nest/inbox.interceptor.js';
import { inboxParametersOf } from '../nest/parameter.decorators.js';
import { consumerOf } from './describe-handler.js';
import { describeMethod, type HandlerMethod, isCalled, isInjectedController } from './handler-method.js';
import { findLostDeclarations, isMock, type LostDeclaration, quoteTypes, typeNamesOf } from './lost-declarations.js';
import type { ProviderWrapper } from './overridden-class.js';
import { classesBehind } from './replaced-listeners.js';

/** Ensures that each method that is declared as a handler can get its events, or that the startup says why it cannot. */
export class HandlerCheck {
  private readonly wrappers: readonly ProviderWrapper[];
  private readonly lost: readonly LostDeclaration[];
  private readonly reportedAsReplaced = new Set<HandlerMethod>();

  /** Create it when `methods` are discovered. A spy or an instrumentation that replaces a method later does no harm. */
  constructor(
    discovery: DiscoveryService,
    private readonly methods: readonly HandlerMethod[],
  ) {
    this.wrappers = [...discovery.getControllers(), ...discovery.getProviders()];
    this.lost = [...new Set(this.wrappers.map(({ metatype }) => metatype))].flatMap(findLostDeclarations);
  }

  /** @throws ConfigurationError if a decorator has removed InboxGuard from a route that Nest registers. */
  refuseOpenRoutes(): void {
    const open = this.lost.find((lost) => {
      const method = this.methods.find(({ controller, name }) => controller === lost.controller && name === lost.name);
      return lost.cause === 'wrapped' && lost.isUnprotected && method?.isRoute && method.isOfController;
    });
    if (open !== undefined && this.servesHttp()) throw new ConfigurationError(open.message);
  }

  /**
   * Logs one error for each handler that misses events. Call it when the providers exist.
   *
   * @param options.isUnitTest a subclass that overrides a handler is then taken for a fake.
   */
  report({ isUnitTest }: { readonly isUnitTest: boolean }): void {
    const lost = [...this.lost, ...this.lostByCustomProviders()].filter(
      (one) => !this.isHarmless(one) && !(isUnitTest && one.cause === 'overridden'),
    );
    const misplaced = this.methods.flatMap(
      (method) =>
        (method.isGuarded && isCalled(method) && (problemOfGenerator(method) ?? this.problemOfProvider(method))) || [],
    );
    for (const problem of [...lost.map(({ message }) => message), ...misplaced]) new Logger('Inbox').error(problem);
  }

  /**
   * Call it when Nest registers the handler. Nest takes a path or a pattern from the prototype, but its guards from the
   * function that the instance has at that moment.
   */
  reportIfReplaced(method: HandlerMethod): void {
    const { controller, name, where } = method;
    const own: unknown = this.wrappers.find(({ metatype }) => metatype === controller)?.instance?.[name];
    if (typeof own !== 'function' || own === Reflect.get(controller.prototype, name)) return;
    if (isMock(own) || hasInboxInterceptor(own) || this.reportedAsReplaced.has(method)) return;
    this.reportedAsReplaced.add(method);
    new Logger('Inbox').error(
      `${where} would get ${quoteTypes(handledTypesOf(method))} without verification or deduplication, because the instance has another function in its place. Do not bind the method, or replace it with a property or a proxy.`,
    );
  }

  /** The classes behind `useFactory` and `useValue` are known only from their instances. */
  private lostByCustomProviders(): LostDeclaration[] {
    const classes = new Set(this.wrappers.map(classOfInstance));
    for (const { metatype } of this.wrappers) classes.delete(metatype);
    return [...classes]
      .flatMap(findLostDeclarations)
      .filter(({ declaration }) => declaration.decorator !== '@Inbox')
      .map((lost) => ({
        ...lost,
        message: `${lost.message} Unless the class is its own token, provide it with useClass.`,
      }));
  }

  private isHarmless(lost: LostDeclaration): boolean {
    const { cause, controller, name, isUnprotected } = lost;
    // An application can add a route or a pattern while it starts.
    if (cause === 'never called') return isCalled(describeMethod(controller, name)) || this.hasSuccessor(lost);
    if (cause !== 'overridden') return cause === 'mocked';
    if (this.replacesBaseClass(lost)) return true;
    if (isUnprotected) return false;
    // An empty override turns an inherited handler off.
    return isEmpty(describeMethod(controller, name).method) || this.isHandledElsewhere(lost) || this.hasSuccessor(lost);
  }

  /** Whether a handler of the same class and consumer name takes the method's events, and calls it. */
  private hasSuccessor({ controller, name, declaration, types }: LostDeclaration): boolean {
    return this.methods.some(
      (other) =>
        other.controller === controller &&
        (declaration.decorator === '@Inbox' ? isCalled(other) : other.isInProcess) &&
        consumerOf(other)?.consumer === declaration.consumer &&
        (handledTypesOf(other).length === 0 ||
          (types.length > 0 && types.every((type) => handledTypesOf(other).includes(type)))) &&
        String(other.method).includes(`this.${name}(`),
    );
  }

  /** A subclass that stands for the listener's class gets its events. See replaced-listeners.ts. */
  private replacesBaseClass({ controller, name, declaration }: LostDeclaration): boolean {
    const isListener = (type: unknown): boolean =>
      typeof type === 'function' &&
      typeof type.prototype?.[name] === 'function' &&
      describeMethod(type, name).isInProcess;
    return (
      declaration.decorator !== '@Inbox' &&
      this.wrappers
        .filter((one) => [one.metatype, classOfInstance(one), one.isAlias && one.inject?.[0]].includes(controller))
        .flatMap(classesBehind)
        .some(isListener)
    );
  }

  /** Whether the base class is provided too, or another listener takes the same events under the same name. */
  private isHandledElsewhere({ controller, name, declaration, types }: LostDeclaration): boolean {
    const namesakes = this.methods.filter((one) => isCalled(one) && consumerOf(one)?.consumer === declaration.consumer);
    return namesakes.some((other) =>
      declaration.decorator === '@Inbox'
        ? other.name === name && Object.prototype.isPrototypeOf.call(other.controller, controller)
        : other.isInProcess && types.every((type) => handledTypesOf(other).includes(type)),
    );
  }

  /** For a handler whose decorators are intact: what is wrong with the way in which its class is provided. */
  private problemOfProvider(method: HandlerMethod): string | undefined {
    const { controller, where, isRoute, isInProcess, isOfController } = method;
    const wrapper = this.wrappers.find(({ metatype }) => metatype === controller);
    const isDispatched = isInProcess || (isRoute && Boolean(consumerOf(method)?.background));
    const events = quoteTypes(handledTypesOf(method));
    if ((isDispatched || isOfController) && wrapper?.isTransient && wrapper.isDependencyTreeStatic()) {
      return `${where} would get ${events} on an object whose constructor has not run, because its class is transient. Remove Scope.TRANSIENT, or move the method to a singleton.`;
    }
    if (!isRoute || !this.servesHttp() || isOfController || isDispatched || method.subscription) return undefined;
    if (this.isInheritedByController(method) || isInjectedController(method, this.methods)) return undefined;
    return `${where} will not get ${events}, because Nest registers only the routes of controllers. List ${controller.name} in "controllers".`;
  }

  private isInheritedByController({ method }: HandlerMethod): boolean {
    return this.methods.some((other) => other.isOfController && other.method === method);
  }

  /** False in a worker or a script, which can import controllers without registering their routes. */
  private servesHttp(): boolean {
    return this.wrappers.some(({ token, instance }) => token === HttpAdapterHost && Boolean(instance?.httpAdapter));
  }
}

function isEmpty(method: object): boolean {
  const comments = /\/\/.*|\/\*[\s\S]*?\*\//g;
  const coverageCounters = /\bcov_\w+(\(\))?\.[fs]\[\d+\]\+\+;?/g;
  return /^[^{]*\{\s*(return;?\s*)?\}$/.test(String(method).replace(comments, '').replace(coverageCounters, ''));
}

function problemOfGenerator(method: HandlerMethod): string | undefined {
  const { controller } = method;
  const declaration = memberDeclarationsOf(controller.prototype).find(({ member }) => member === method.name);
  const name = declaration?.decorator === '@DurableHandler' ? 'handle' : method.name;
  // Do not call a getter, such as that of a decorator that binds the method.
  const own: unknown = Object.getOwnPropertyDescriptor(controller.prototype, name)?.value;
  if (!isGeneratorFunction(own ?? method.method)) return undefined;
  return `${controller.name}.${name} will not get ${quoteTypes(handledTypesOf(method))}, because it is a generator, which nothing iterates. The events would still count as processed. Use an ordinary async method.`;
}

function classOfInstance({ instance }: ProviderWrapper): unknown {
  return Object.getPrototypeOf(instance ?? {})?.constructor;
}

export function handledTypesOf(method: HandlerMethod): string[] {
  return typeNamesOf(consumerOf(method)?.events ?? inboxParametersOf(method.controller.prototype, method.name) ?? []);
}
