import type { InjectionToken } from '@nestjs/common';
import { type DiscoveryService, type MetadataScanner, ModuleRef } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { nameOfToken } from '../../../config/index.js';
import { ConfigurationError } from '../../../errors/index.js';
import type { GuardedHandler, GuardedHandlers } from '../../core/guarded-handler.js';
import { isRealType } from '../../sources/read-message.js';
import { putInboxInterceptor } from '../inbox.interceptor.js';
import { refuseHalfSharedPatterns } from '../startup/refuse-half-shared-patterns.js';
import { refuseSharedEvents } from '../startup/refuse-shared-events.js';
import { refuseUnsafeMethods } from '../startup/refuse-unsafe-methods.js';
import { putStoppedMessageFilter } from '../stopped-messages.js';
import { chooseInbox } from './choose-inbox.js';
import { consumerOf, describeHandler } from './describe-handler.js';
import { methodOf } from './handler-identity.js';
import { discoverMethods, type HandlerMethod } from './handler-method.js';

/** Finds the guarded handlers of the application and prepares those that belong to this inbox. */
export class InboxHandlers implements GuardedHandlers {
  /** Tells this inbox from others also where Nest has put a proxy around it, as instrumentation does. */
  private readonly identity = Symbol('inbox');
  private readonly methods: readonly HandlerMethod[];
  private called: readonly { readonly method: HandlerMethod; readonly handler: GuardedHandler }[] = [];
  private readonly handlers = new Map<unknown, Map<unknown, GuardedHandler>>();
  private isTaken = false;
  private hasServer = false;

  constructor(
    private readonly discovery: DiscoveryService,
    scanner: MetadataScanner,
    /** Token of this inbox's DataSource. */
    readonly dataSource: InjectionToken,
    /** Quoted name of this inbox's table, for messages. */
    private readonly table: string,
  ) {
    this.methods = discoverMethods(discovery, scanner);
  }

  /** Must be called while the module is constructed: routes are registered before any lifecycle hook. */
  putInterceptors(): void {
    for (const { method, where, isGuarded, isRoute, subscription } of this.methods) {
      if (!isGuarded) continue;
      putInboxInterceptor(method);
      if (!isRoute && subscription?.answersRequests === false) putStoppedMessageFilter(method, where);
    }
  }

  /** Whether any inbox of the application has an HTTP route. Known before `takeHandlers()`. */
  get hasRoutes(): boolean {
    return this.methods.some(({ isGuarded, isRoute }) => isGuarded && isRoute);
  }

  /** The same for broker handlers. */
  get hasSubscriptions(): boolean {
    return this.methods.some(({ isGuarded, subscription }) => isGuarded && subscription !== undefined);
  }

  /**
   * Called when every module is there and nothing is served yet.
   *
   * @throws ConfigurationError when a handler could not keep what the inbox promises.
   */
  takeHandlers(): void {
    const inboxes = this.allInboxes();
    this.refuseTwin(inboxes);
    refuseUnsafeMethods(this.methods);
    const tokens = inboxes.map((inbox) => inbox.dataSource);
    const own = this.methods.filter(
      (method) =>
        method.isGuarded &&
        (method.isRoute || method.subscription !== undefined || consumerOf(method) !== undefined) &&
        chooseInbox(method.where, consumerOf(method)?.dataSource, tokens) === this.dataSource,
    );
    const handlers = own.map((method) => ({
      method,
      handler: describeHandler(method, takersOf(method, this.methods), (token) => this.providerFor(method, token)),
    }));
    this.called = handlers.filter(
      ({ method }) => method.isRoute || method.isInProcess || method.subscription !== undefined,
    );
    refuseSharedEvents(this.called.map(({ handler }) => handler));
    refuseHalfSharedPatterns(this.subscribed);
    for (const { method, handler } of handlers) {
      const ofClass = this.handlers.get(method.controller) ?? new Map<unknown, GuardedHandler>();
      this.handlers.set(method.controller, ofClass.set(method.method, handler));
    }
    this.isTaken = true;
  }

  /** A server was connected after `putInterceptors()`. In a hybrid application it delivers before `onModuleInit`. */
  expectMessages(): void {
    this.hasServer = true;
  }

  /** Everybody who processes events here. */
  get consumers(): readonly string[] {
    return [...new Set(this.called.map(({ handler }) => handler.consumer))];
  }

  /** Those that messages of brokers come to. */
  get subscribed(): readonly HandlerMethod[] {
    return this.called.map(({ method }) => method).filter(({ subscription }) => subscription !== undefined);
  }

  /** The broker handlers of this inbox. Unlike `subscribed`, it is known before `takeHandlers()`. */
  get candidates(): readonly HandlerMethod[] {
    const unnamed = this.allInboxes().length > 1 ? DataSource : this.dataSource;
    return this.methods.filter(
      (method) =>
        method.isGuarded &&
        method.subscription !== undefined &&
        (consumerOf(method)?.dataSource ?? unnamed) === this.dataSource,
    );
  }

  /** Those that are called with events of the outbox of the same application. */
  get inProcess(): readonly { readonly method: HandlerMethod; readonly handler: GuardedHandler }[] {
    return this.called.filter(({ method }) => method.isInProcess);
  }

  /** Those that answer HTTP requests, for messages. */
  get routes(): readonly string[] {
    return this.called.filter(({ method }) => method.isRoute).map(({ method }) => method.where);
  }

  /** The routes that depend on the module's secret. */
  get routesWithoutVerifier(): readonly string[] {
    const routes = this.called.filter(({ method, handler }) => method.isRoute && !handler.source?.().verify);
    return routes.map(({ method }) => method.where);
  }

  /** Makes a misconfigured source fail at startup. @throws ConfigurationError */
  createSources(): void {
    for (const { handler } of this.called) handler.source?.();
  }

  find(controller: unknown, handler: object): GuardedHandler | undefined {
    if (this.hasServer && !this.isTaken) this.takeHandlers();
    return this.handlers.get(controller)?.get(methodOf(handler));
  }

  /** The handler of messages that would get an event of this type for this consumer; undefined when there is none. */
  takerOf(consumer: string, eventType: string | undefined): HandlerMethod | undefined {
    const takes = ({ types, consumer: own }: GuardedHandler): boolean =>
      own === consumer && (types === undefined || (eventType !== undefined && types.has(eventType)));
    const subscribed = this.called.filter(({ method }) => method.subscription !== undefined);
    const taker = subscribed.find(({ handler }) => takes(handler));
    if (taker !== undefined || isRealType(eventType)) return taker?.method;
    // Any event handler of the consumer parks a message without a type again.
    return subscribed.find(({ handler }) => handler.consumer === consumer && !handler.answersRequests)?.method;
  }

  /** The instance that Nest made of a class; undefined when there is one for each request, or none. */
  instanceOf(controller: unknown): object | undefined {
    const wrappers = [...this.discovery.getControllers(), ...this.discovery.getProviders()];
    const instances = wrappers.filter(({ metatype, isNotMetatype }) => metatype === controller && !isNotMetatype);
    return instances.map(({ instance }) => instance as object | undefined).find((instance) => instance !== undefined);
  }

  /** A provider of the handler's module or its imports takes precedence over others with the same token. */
  private providerFor({ controller }: HandlerMethod, token: InjectionToken): unknown {
    const wrappers = [...this.discovery.getControllers(), ...this.discovery.getProviders()];
    const host = wrappers.find(({ metatype }) => metatype === controller)?.host;
    const owner =
      [...(host?.imports ?? [])].find(({ exports }) => !host?.hasProvider(token) && exports.has(token)) ?? host;
    return owner?.getProviderByKey<ModuleRef>(ModuleRef).instance.get(token, { strict: owner.hasProvider(token) });
  }

  private allInboxes(): InboxHandlers[] {
    const instances = this.discovery.getProviders().map(({ instance }) => instance as unknown);
    return instances.filter((instance) => instance instanceof InboxHandlers);
  }

  private refuseTwin(inboxes: readonly InboxHandlers[]): void {
    const twin = inboxes.find(
      ({ identity, dataSource }) => identity !== this.identity && dataSource === this.dataSource,
    );
    if (twin === undefined) return;
    const tables = twin.table === this.table ? `table ${this.table}` : `tables ${this.table} and ${twin.table}`;
    throw new ConfigurationError(
      `InboxModule is registered twice for the DataSource ${nameOfToken(this.dataSource)} (${tables}), so the inbox of a handler is ambiguous. Import it once; it is global by default.`,
    );
  }
}

/** How many guarded handlers of the application get the messages of this one, whichever inbox they belong to. */
function takersOf({ subscription }: HandlerMethod, methods: readonly HandlerMethod[]): number {
  // Of several @MessagePattern with one pattern Nest calls one.
  if (subscription === undefined || subscription.answersRequests) return 1;
  const sharesTopic = (other: HandlerMethod): boolean =>
    other.isGuarded &&
    other.subscription?.answersRequests === false &&
    other.subscription.topics.some((topic) => subscription.topics.includes(topic));
  return methods.filter(sharesTopic).length;
}
