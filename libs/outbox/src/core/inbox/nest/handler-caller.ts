import 'reflect-metadata';
import {
  type CanActivate,
  ForbiddenException,
  type InjectionToken,
  type NestInterceptor,
  type PipeTransform,
  ValidationPipe,
} from '@nestjs/common';
import { PIPES_METADATA, ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import type { ContextId, ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { concatWith, defer, EMPTY, lastValueFrom, isObservable as looksObservable, mergeAll, tap } from 'rxjs';
import { memberAt } from '../../event/json.js';
import { ConfigurationError, OutboxError, UnexpectedStateError } from '../../support/errors.js';
import { describeError } from '../../support/log-text.js';
import { isObservable } from '../../transaction/refuse-lazy-result.js';
import { guardsOf, type HandlerMethod, withMetadataOf } from '../discovery/handler-method.js';
import { attachMessages, type InboundMessage, messagesOf, methodOf } from '../inbound-message.js';
import { GlobalEnhancerMark } from './global-enhancer-mark.js';
import { InboxGuard, RequestReceiver } from './inbox.guard.js';
import { hasOtherInterceptors, valuesOf } from './inbox.interceptor.js';
import { parameterEntriesOf, readerOf } from './parameter.decorators.js';

/** `RpcParamtype` of `@nestjs/microservices`, which is optional. */
const PAYLOAD = 3;
const CONTEXT = 6;

/** Fills in `@Payload()` and `@Ctx()` as Nest's servers do. */
const PARAMETERS = {
  exchangeKeyForValue(kind: number, property: unknown, [data, context]: readonly unknown[]): unknown {
    if (kind === CONTEXT) return context;
    if (kind !== PAYLOAD) return null;
    return typeof property === 'string' && property !== ''
      ? (data as Record<string, unknown> | undefined)?.[property]
      : data;
  },
};

/** golevelup's kinds of parameters. Its payload has the number of `PAYLOAD`. */
const AMQP_HEADERS = 4;
const AMQP_MESSAGE = 5;

/** Fills in golevelup's parameters, from its arguments: the payload, the message and the headers. */
export const GOLEVELUP_PARAMETERS = {
  exchangeKeyForValue(kind: number, property: unknown, args: readonly unknown[]): unknown {
    const value = args[kind === AMQP_MESSAGE ? 1 : kind === AMQP_HEADERS ? 2 : 0];
    return PARAMETERS.exchangeKeyForValue(PAYLOAD, property, [value]);
  },
};

/** Identifies a request-scoped instance, and the provider or controller that it was created for. */
export type CallScope = readonly [contextId: ContextId, inquirerId: string];

interface CallOptions {
  /** For a route, whose guards and interceptors have seen its request. */
  readonly skipsEnhancers?: boolean;
  /** Whether the global enhancers apply. Default: the option `globalEnhancers`. */
  readonly withGlobals?: boolean | undefined;
  /** A method can be a listener and also golevelup's handler. A redrive calls it as the latter. */
  readonly isRedrive?: boolean;
  readonly scope?: CallScope | undefined;
}

/** Takes a message through its handler. `data` and `context` are the values of `@Payload()` and `@Ctx()`. */
export interface HandlerCall {
  (message: InboundMessage, data: unknown, context: object): Promise<unknown>;
  /** Whether guards or interceptors of the application run for each call. */
  readonly hasEnhancers?: boolean;
}

/** One of the objects in which Nest collects the guards, interceptors or pipes of a handler. */
interface EnhancerCreator<Enhancer> {
  getGlobalMetadata(...args: unknown[]): Enhancer[];
}

/** Calls listeners and the handlers of redriven messages as Nest would, with their guards, interceptors and pipes. */
export class HandlerCaller {
  readonly watch = new GlobalEnhancerWatch();
  private readonly creator: ExternalContextCreator;
  private readonly guards: EnhancerCreator<CanActivate>;
  private readonly interceptors: EnhancerCreator<NestInterceptor>;
  private readonly pipes: EnhancerCreator<PipeTransform>;
  /** The options of the call that is being built. Nest reads the global enhancers meanwhile. */
  private building: CallOptions = {};

  /** Overrides members on a derived object, because Nest's shared context creator has no options for them. */
  constructor(
    private readonly original: ExternalContextCreator,
    modules: ModulesContainer,
    private readonly options: { readonly globalEnhancers: boolean },
  ) {
    const { watch } = this;
    this.guards = this.withGlobals('guardsContextCreator', 'canActivate', (guard) => watch.guard(guard));
    this.interceptors = this.withGlobals('interceptorsContextCreator', 'intercept', (one) => watch.interceptor(one));
    this.pipes = this.withGlobals('pipesContextCreator', 'transform', (pipe) => watch.pipe(pipe));
    this.creator = Object.assign(Object.create(original), {
      guardsContextCreator: this.guards,
      interceptorsContextCreator: this.interceptors,
      pipesContextCreator: this.pipes,
      interceptorsConsumer: withoutMockedObservables(Reflect.get(original, 'interceptorsConsumer')),
      // Nest looks for the module of a class only among the providers.
      getContextModuleKey: (target: unknown) =>
        original.getContextModuleKey(target as never) || moduleOf(modules, target),
      // Nest rejects an Observable that completes without a value.
      transformToResult: async (result: unknown) => (await valuesOf(result)).at(-1),
    });
  }

  /**
   * Resolves the enhancers and parameters of a handler once. The returned function serves all of its messages.
   */
  prepare(instance: object, handler: HandlerMethod, options: CallOptions = {}): HandlerCall {
    let method: unknown = Reflect.get(instance, handler.name);
    let call = this.build(instance, handler, options);
    const callCurrent: HandlerCall = (message, data, context) => {
      // A test or an instrumentation can replace the method after startup.
      if (Reflect.get(instance, handler.name) !== method) {
        method = Reflect.get(instance, handler.name);
        call = this.build(instance, handler, options);
      }
      return call(message, data, context);
    };
    return Object.assign(callCurrent, { hasEnhancers: call.hasEnhancers });
  }

  private build(instance: object, handler: HandlerMethod, options: CallOptions): HandlerCall {
    this.building = options;
    const { skipsEnhancers, scope = [] } = options;
    const isForGolevelup = handler.golevelup !== undefined && options.isRedrive;
    const { name, controller, method: declared } = handler;
    const method = (instance as Record<string, (...args: unknown[]) => unknown>)[name];
    if (method === undefined) throw new UnexpectedStateError(`${controller.name} no longer has the method ${name}.`);
    const targets = [controller, declared, method];
    const hasEnhancers = !skipsEnhancers && (this.hasGlobalEnhancers(scope) || targets.some(hasOwnEnhancers));
    const direct = hasEnhancers || this.hasPipes(targets, scope) ? undefined : directCall(instance, method, handler);
    if (direct !== undefined) return (message, _, context) => message.process(() => direct(message, context));

    const call = this.creator.create(
      instance as Parameters<ExternalContextCreator['create']>[0],
      hasEnhancers && methodOf(method) !== declared ? withMetadataOf(declared, method) : method,
      name,
      ROUTE_ARGS_METADATA,
      isForGolevelup ? GOLEVELUP_PARAMETERS : PARAMETERS,
      scope[0],
      scope[1],
      { guards: hasEnhancers, interceptors: hasEnhancers, filters: false },
      isForGolevelup ? 'rmq' : 'rpc',
    );
    const callInContext: HandlerCall = (message, data, context) => {
      attachMessages(context, [message]);
      // Without other enhancers, bypass InboxGuard and InboxInterceptor: `process()` does all their work.
      const args = isForGolevelup ? [data, context, memberAt(context, 'properties', 'headers')] : [data, context];
      return hasEnhancers ? call(...args) : message.process(() => call(...args));
    };
    return Object.assign(callInContext, { hasEnhancers });
  }

  private hasGlobalEnhancers(scope: readonly unknown[]): boolean {
    return this.guards.getGlobalMetadata(...scope).length + this.interceptors.getGlobalMetadata(...scope).length > 0;
  }

  private hasPipes(targets: readonly object[], scope: readonly unknown[]): boolean {
    return (
      this.pipes.getGlobalMetadata(...scope).length > 0 ||
      targets.some((one) => Reflect.hasMetadata(PIPES_METADATA, one))
    );
  }

  /** Leaves the global enhancers out or wraps them. The inbox's own global guards concern only arriving messages. */
  private withGlobals<Enhancer extends object>(
    field: string,
    method: keyof Enhancer,
    wrap: (enhancer: Enhancer) => Enhancer,
  ): EnhancerCreator<Enhancer> {
    const creator: EnhancerCreator<Enhancer> = Reflect.get(this.original, field);
    const getGlobalMetadata = (...args: unknown[]): Enhancer[] =>
      ((this.building.withGlobals ?? this.options.globalEnhancers) ? creator.getGlobalMetadata(...args) : [])
        .filter((enhancer) => !(enhancer instanceof RequestReceiver || enhancer instanceof GlobalEnhancerMark))
        .map((enhancer) => (typeof enhancer?.[method] === 'function' ? wrap(enhancer) : enhancer));
    return Object.assign(Object.create(creator), { getGlobalMetadata });
  }
}

/** The object through which Nest runs the interceptors of a call. `next` calls the method. */
interface InterceptorsConsumer {
  intercept(...args: [unknown, unknown, unknown, unknown, next: () => Promise<unknown>, type: unknown]): unknown;
}

/** Nest would subscribe to an automatic mock that the method returns, and wait forever. */
function withoutMockedObservables(consumer: InterceptorsConsumer): InterceptorsConsumer {
  const unlessMocked = (result: unknown): unknown =>
    isObservable(result) || !looksObservable(result) ? result : undefined;
  return {
    intercept: (interceptors, args, instance, method, next, type) =>
      consumer.intercept(interceptors, args, instance, method, async () => unlessMocked(await next()), type),
  };
}

/** Whether a class or method has a guard or interceptor of the application. A subclass of InboxGuard is one. */
function hasOwnEnhancers(target: object): boolean {
  return guardsOf(target).some((guard) => guard !== InboxGuard) || hasOtherInterceptors(target);
}

function moduleOf(modules: ModulesContainer, controller: unknown): string {
  return [...modules.entries()].find(([, { controllers }]) => controllers.has(controller as InjectionToken))?.[0] ?? '';
}

/**
 * Calls a method without building a Nest context. Only for a method without guards, interceptors and pipes.
 *
 * @returns undefined if a parameter has a decorator other than those of the inbox, or none has one.
 */
function directCall(
  instance: object,
  method: (...args: unknown[]) => unknown,
  { controller, name }: HandlerMethod,
): ((message: InboundMessage, context: object) => Promise<unknown>) | undefined {
  const entries = parameterEntriesOf(controller, name);
  const parameters = Object.values(entries).map(({ index, factory }) => ({ index, read: readerOf(factory) }));
  if (parameters.length === 0 || parameters.some(({ read }) => read === undefined)) return undefined;
  return async (message, context) => {
    const args: unknown[] = [];
    for (const { index, read } of parameters) {
      const value = read?.(message, context);
      args[index] = value instanceof Promise ? await value : value;
    }
    const result = await method.apply(instance, args);
    return isObservable(result) ? (await valuesOf(result)).at(-1) : result;
  };
}

/** Wraps global enhancers, and remembers which of them caused an error. The errors pass unchanged. */
export class GlobalEnhancerWatch {
  private readonly culprits = new WeakMap<object, string>();

  /**
   * An error that names the enhancer; undefined if none caused this one.
   *
   * @param where `Class.method`.
   */
  explain(error: unknown, where: string): ConfigurationError | undefined {
    const culprit = this.culprits.get(Object(error));
    if (culprit === undefined) return undefined;
    return new ConfigurationError(
      `The global ${culprit} in a call of ${where}, which has no HTTP request. Set "globalEnhancers: false" in InboxModule, or make it skip contexts of type "rpc".`,
      error,
    );
  }

  guard(guard: CanActivate): CanActivate {
    return {
      canActivate: (context) =>
        this.watching('guard', guard, async () => {
          const result = guard.canActivate(context);
          if (await (isObservable(result) ? lastValueFrom(result) : result)) return true;
          // What Nest throws for a guard that returns false.
          throw this.blame(new ForbiddenException('Forbidden resource'), 'guard', guard, 'denied access');
        }),
    };
  }

  pipe(pipe: PipeTransform): PipeTransform {
    return {
      transform: (value: unknown, metadata) => {
        // Skip the `@Ctx()` value: `validateCustomDecorators` with `whitelist` would strip its fields.
        if (pipe instanceof ValidationPipe && messagesOf(value).length > 0) return value;
        return this.watching('pipe', pipe, async () => pipe.transform(value, metadata));
      },
    };
  }

  /** An interceptor that skips the handler or swallows its error must not make the call look successful. */
  interceptor(interceptor: NestInterceptor): NestInterceptor {
    return {
      intercept: (context, next) => {
        let inner: 'not-called' | 'called' | { readonly error: unknown } = 'not-called';
        const handle = () =>
          next.handle().pipe(
            tap({
              subscribe: () => {
                inner = 'called';
              },
              error: (error: unknown) => {
                inner = { error };
              },
            }),
          );
        const onError = (error: unknown): void => {
          if (error instanceof OutboxError) return;
          if (typeof inner === 'string') this.blame(error, 'interceptor', interceptor, 'failed');
          else if (inner.error !== error)
            this.blame(error, 'interceptor', interceptor, `replaced the error (${describeError(inner.error)})`);
        };
        const requireSuccess = defer(() => {
          if (inner === 'called') return EMPTY;
          if (inner !== 'not-called') throw inner.error;
          const error = new UnexpectedStateError('The interceptor did not call the handler.');
          throw this.blame(error, 'interceptor', interceptor, 'failed');
        });
        return defer(async () => interceptor.intercept(context, { handle })).pipe(
          mergeAll(),
          concatWith(requireSuccess),
          tap({ error: onError }),
        );
      },
    };
  }

  private async watching<T>(kind: string, enhancer: object, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      // The library's errors select an outcome, such as a dead letter, and keep their class.
      if (!(error instanceof OutboxError)) this.blame(error, kind, enhancer, 'failed');
      throw error;
    }
  }

  /** Attributes the error to the innermost enhancer, and returns the error. */
  private blame(error: unknown, kind: string, enhancer: object, action: string): unknown {
    const key: object = Object(error);
    if (!this.culprits.has(key)) this.culprits.set(key, `${kind} ${enhancer.constructor.name} ${action}`);
    return error;
  }
}
