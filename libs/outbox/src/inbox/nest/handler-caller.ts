import {
  type CanActivate,
  type InjectionToken,
  Logger,
  type NestInterceptor,
  type PipeTransform,
} from '@nestjs/common';
import { ROUTE_ARGS_METADATA } from '@nestjs/common/constants.js';
import type { ExternalContextCreator, ModulesContainer } from '@nestjs/core';
import { UnexpectedStateError } from '../../errors/index.js';
import type { HandlerMethod } from './discovery/handler-method.js';
import { GlobalEnhancerWatch } from './global-enhancer-watch.js';

/** `RpcParamtype` of `@nestjs/microservices`, which not everybody has installed. */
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

/** Calls the handlers of messages as Nest would, with their guards, interceptors and pipes. */
export class HandlerCaller {
  private readonly creator: ExternalContextCreator;

  /** Nest looks for what stands around a handler in the module of its class, but among the providers only. */
  constructor(
    creator: ExternalContextCreator,
    modules: ModulesContainer,
    private readonly options: { readonly globalEnhancers: boolean },
  ) {
    const moduleOf = (controller: unknown): string => {
      const entries = [...modules.entries()];
      return entries.find(([, { controllers }]) => controllers.has(controller as InjectionToken))?.[0] ?? '';
    };
    this.creator = Object.create(creator, {
      getContextModuleKey: {
        value: (target: unknown) => creator.getContextModuleKey(target as never) || moduleOf(target),
      },
    });
  }

  async call(
    instance: object,
    { name, controller, where }: HandlerMethod,
    data: unknown,
    context: object,
  ): Promise<void> {
    const method = (instance as Record<string, (...args: unknown[]) => unknown>)[name];
    if (method === undefined) throw new UnexpectedStateError(`${controller.name} no longer has the method ${name}.`);
    const watch = new GlobalEnhancerWatch(where, context);
    const call = this.creatorFor(watch).create(
      instance as Parameters<ExternalContextCreator['create']>[0],
      method,
      name,
      ROUTE_ARGS_METADATA,
      PARAMETERS,
      undefined,
      undefined,
      { guards: true, interceptors: true, filters: false },
      'rpc',
    );
    await call(data, context).catch((error: unknown) => {
      throw watch.explain(error) ?? error;
    });
    // When a pipe fails, a redriven message is parked again and the call resolves.
    const failure = watch.explain();
    if (failure !== undefined) new Logger('Inbox').warn(failure.message);
  }

  /** Nest has no option for global enhancers alone, so this overrides where its context creators read them. */
  private creatorFor(watch: GlobalEnhancerWatch): ExternalContextCreator {
    const creator = Object.create(this.creator);
    const override = <T extends object>(field: string, method: keyof T, wrap: (enhancer: T) => T): void => {
      const original: { getGlobalMetadata(...args: unknown[]): T[] } = creator[field];
      creator[field] = Object.create(original);
      creator[field].getGlobalMetadata = (...args: unknown[]): T[] => {
        const enhancers = this.options.globalEnhancers ? original.getGlobalMetadata(...args) : [];
        return enhancers.map((enhancer) => (typeof enhancer?.[method] === 'function' ? wrap(enhancer) : enhancer));
      };
    };
    override<CanActivate>('guardsContextCreator', 'canActivate', (guard) => watch.guard(guard));
    override<NestInterceptor>('interceptorsContextCreator', 'intercept', (one) => watch.interceptor(one));
    override<PipeTransform>('pipesContextCreator', 'transform', (pipe) => watch.pipe(pipe));
    return creator;
  }
}
