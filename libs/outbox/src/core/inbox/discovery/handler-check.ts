import { isGeneratorFunction } from 'node:util/types';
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

/** Ensures that each method that is declared as a handler can get its events, or that the startup fails. */
export class HandlerCheck {
  private readonly wrappers: readonly ProviderWrapper[];
  private readonly lost: readonly LostDeclaration[];

  /** Create it when `methods` are discovered. A spy or an instrumentation that replaces a method later does no harm. */
  constructor(
    discovery: DiscoveryService,
    private readonly methods: readonly HandlerMethod[],
  ) {
    this.wrappers = [...discovery.getControllers(), ...discovery.getProviders()];
    this.lost = [...new Set(this.wrappers.map(({ metatype }) => metatype))].flatMap(findLostDeclarations);
  }

  /**
   * Call it when the providers exist.
   *
   * @param options.isUnitTest an overriding subclass under another token is then taken for a fake, and a method may
   *   still get its route or pattern.
   * @throws ConfigurationError naming each handler that would miss events.
   */
  verify({ isUnitTest }: { readonly isUnitTest: boolean }): void {
    const isFake = ({ cause, controller }: LostDeclaration): boolean =>
      isUnitTest &&
      (cause === 'never called' ||
        (cause === 'overridden' && !this.wrappers.some(({ token }) => token === controller)));
    const lost = [...this.lost, ...this.lostByCustomProviders()].filter((one) => !this.isHarmless(one) && !isFake(one));
    const called = this.methods.filter((method) => method.isGuarded && isCalled(method));
    const problems = [
      ...lost.map(({ message }) => message),
      ...called.flatMap(
        (method) => problemOfGenerator(method) ?? this.problemOfScope(method) ?? this.problemOfRoute(method) ?? [],
      ),
    ];
    if (problems.length > 0) throw new ConfigurationError(problems.join('\n'));
  }

  /**
   * Call it when Nest registers the handler. Nest takes a path or a pattern from the prototype, but its guards from the
   * function that the instance has at that moment.
   *
   * @throws ConfigurationError if that function has lost the inbox.
   */
  refuseIfReplaced(method: HandlerMethod): void {
    const { controller, name } = method;
    const own: unknown = this.wrappers.find(({ metatype }) => metatype === controller)?.instance?.[name];
    if (typeof own !== 'function' || own === Reflect.get(controller.prototype, name)) return;
    if (isMock(own) || hasInboxInterceptor(own)) return;
    throw replacedMethodError(method);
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
    if (cause === 'never called') return isCalled(describeMethod(controller, name)) || this.hasSuccessor(lost);
    if (cause !== 'overridden') return cause === 'mocked';
    if (this.replacesBaseClass(lost)) return true;
    return !isUnprotected && (this.isHandledElsewhere(lost) || this.hasSuccessor(lost));
  }

  /** Whether a handler of the same class and consumer name takes the method's events. */
  private hasSuccessor({ controller, declaration, types }: LostDeclaration): boolean {
    return this.methods.some(
      (other) =>
        other.controller === controller &&
        (declaration.decorator === '@Inbox' ? isCalled(other) : other.isInProcess) &&
        consumerOf(other)?.consumer === declaration.consumer &&
        (handledTypesOf(other).length === 0 ||
          (types.length > 0 && types.every((type) => handledTypesOf(other).includes(type)))),
    );
  }

  /** A subclass that stands for the listener's class gets its events. See replaced-listeners.ts. */
  private replacesBaseClass({ controller, name, declaration }: LostDeclaration): boolean {
    return (
      declaration.decorator !== '@Inbox' &&
      this.wrappers
        .filter((one) => [one.metatype, classOfInstance(one), one.isAlias && one.inject?.[0]].includes(controller))
        .flatMap(classesBehind)
        .some((type) => hasListener(type, name))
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

  private problemOfScope(method: HandlerMethod): string | undefined {
    const wrapper = this.wrappers.find(({ metatype }) => metatype === method.controller);
    if (
      !(isDispatched(method) || method.isOfController) ||
      !wrapper?.isTransient ||
      !wrapper.isDependencyTreeStatic()
    ) {
      return undefined;
    }
    return `${method.where} would get ${quoteTypes(handledTypesOf(method))} on an object whose constructor has not run, because its class is transient. Remove Scope.TRANSIENT, or move the method to a singleton.`;
  }

  private problemOfRoute(method: HandlerMethod): string | undefined {
    const { controller, where, isRoute, isOfController } = method;
    if (!isRoute || !this.servesHttp() || isOfController || isDispatched(method) || method.subscription)
      return undefined;
    if (this.isInheritedByController(method) || isInjectedController(method, this.methods)) return undefined;
    return `${where} will not get ${quoteTypes(handledTypesOf(method))}, because Nest registers only the routes of controllers. List ${controller.name} in "controllers".`;
  }

  private isInheritedByController({ method }: HandlerMethod): boolean {
    return this.methods.some((other) => other.isOfController && other.method === method);
  }

  /** False in a worker or a script, which can import controllers without registering their routes. */
  private servesHttp(): boolean {
    return this.wrappers.some(({ token, instance }) => token === HttpAdapterHost && Boolean(instance?.httpAdapter));
  }
}

export function replacedMethodError(method: HandlerMethod): ConfigurationError {
  return new ConfigurationError(
    `${method.where} would get ${quoteTypes(handledTypesOf(method))} without verification or deduplication, because the instance has another function in its place. Do not bind the method, or replace it with a property or a proxy.`,
  );
}

function hasListener(type: unknown, name: string): boolean {
  return (
    typeof type === 'function' && typeof type.prototype?.[name] === 'function' && describeMethod(type, name).isInProcess
  );
}

function isDispatched(method: HandlerMethod): boolean {
  return method.isInProcess || (method.isRoute && Boolean(consumerOf(method)?.background));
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
