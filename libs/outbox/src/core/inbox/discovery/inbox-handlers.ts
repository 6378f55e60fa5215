import type { InjectionToken } from '@nestjs/common';
import { type DiscoveryService, MetadataScanner, ModuleRef } from '@nestjs/core';
import { DataSource } from 'typeorm';
import { nameOfToken } from '../../config/tokens.js';
import { ConfigurationError } from '../../support/errors.js';
import type { GuardedHandler, InboxServices } from '../guarded-handler.js';
import { methodOf } from '../inbound-message.js';
import { addBrokerErrorFilter, addInboxInterceptor } from '../nest/inbox.interceptor.js';
import {
  checkListener,
  consumerOf,
  describeHandler,
  groupForms,
  refuseSharedEvents,
  refuseUnsafeMethods,
} from './describe-handler.js';
import { HandlerCheck } from './handler-check.js';
import { discoverMethods, type HandlerMethod, isCalled } from './handler-method.js';
import type { ProviderWrapper } from './overridden-class.js';
import { findReplacedListeners, isReplacementOf, type ReplacedListener } from './replaced-listeners.js';

export interface RegisteredHandler {
  readonly method: HandlerMethod;
  readonly handler: GuardedHandler;
  /** Set for a listener whose provider is replaced. */
  readonly replaced?: ReplacedListener | undefined;
}

/** Finds the guarded handlers of the application, and describes those that belong to this inbox. */
export class InboxHandlers {
  /** Identifies this inbox even if instrumentation has wrapped it in a proxy. */
  private readonly identity = Symbol('inbox');
  /** The methods of the whole application, with or without the guard. */
  readonly methods: readonly HandlerMethod[];
  readonly check: HandlerCheck;
  /** By class, then by method. Empty until `register()`. */
  private readonly byClass = new Map<unknown, Map<unknown, GuardedHandler>>();
  private registered: readonly RegisteredHandler[] | undefined;

  /** Adds the interceptors in the constructor, because Nest registers routes before any lifecycle hook. */
  constructor(
    private readonly discovery: DiscoveryService,
    readonly inbox: InboxServices,
    /** Token of this inbox's DataSource. */
    readonly dataSource: InjectionToken,
    /** Quoted name of this inbox's table, for messages. */
    private readonly table: string,
  ) {
    this.methods = discoverMethods(discovery, new MetadataScanner());
    this.check = new HandlerCheck(discovery, this.methods);
    for (const { method, where, isRoute, subscription } of this.guardedMethods) {
      addInboxInterceptor(method);
      if (!isRoute && subscription?.isRequest === false) addBrokerErrorFilter(method, where);
    }
  }

  /** The guarded methods of the whole application, whichever inbox they belong to. */
  get guardedMethods(): readonly HandlerMethod[] {
    return this.methods.filter(({ isGuarded }) => isGuarded);
  }

  /** The routes, listeners and broker handlers of this inbox. Empty until `register()`. */
  get all(): readonly RegisteredHandler[] {
    return this.registered ?? [];
  }

  /**
   * Checks and describes the handlers, once. Call it when every module has been created.
   *
   * @throws ConfigurationError if the inbox could not protect a handler.
   */
  register({ isUnitTest = false } = {}): void {
    if (this.registered !== undefined) return;
    const inboxes = this.allInboxes();
    this.refuseSecondInbox(inboxes);
    const tokens = inboxes.map((inbox) => inbox.dataSource);
    const replaced = findReplacedListeners(this.discovery);
    // A method that overrides a listener inherits its parameter decorators, but not its guard.
    refuseUnsafeMethods(this.methods.filter((method) => !replaced.some((one) => isReplacementOf(one, method))));
    // A process that replaces a listener need not have its inbox.
    const callable = replaced
      .map(({ method }) => method)
      .filter((method) => tokens.includes(wantedInbox(consumerOf(method)?.dataSource, tokens)));
    for (const { method } of callable) addInboxInterceptor(method);
    const own = [...this.guardedMethods, ...callable]
      .filter((method) => isCalled(method) || consumerOf(method) !== undefined)
      .filter((method) => chooseInbox(method.where, consumerOf(method)?.dataSource, tokens) === this.dataSource)
      .map((method) => ({
        method,
        handler: describeHandler(method, this.inbox, (token) => this.providerFor(method, token)),
        replaced: replaced.find((one) => one.method === method),
      }));
    const called = own.filter(({ method }) => isCalled(method));
    refuseSharedEvents(called);
    for (const { method } of called) checkListener(method);
    groupForms(
      called.flatMap(({ handler: { consumer, where, form, isBackground } }) =>
        form ? { consumer, where, form, isBackgroundRoute: isBackground } : [],
      ),
    );
    for (const { method, handler } of own) {
      const ofClass = this.byClass.get(method.controller) ?? new Map<unknown, GuardedHandler>();
      this.byClass.set(method.controller, ofClass.set(method.method, handler));
    }
    // The check covers the whole application, so only the first inbox to register runs it.
    if (inboxes.every(({ registered }) => registered === undefined)) this.check.verify({ isUnitTest });
    this.registered = called;
  }

  /** Undefined if the method belongs to another inbox, or its module was loaded after startup. */
  find(controller: unknown, method: object): GuardedHandler | undefined {
    return this.byClass.get(controller)?.get(methodOf(method));
  }

  /** The inbox of a guarded method. Unlike `find`, it works before `register()`, which reports a wrong DataSource. */
  inboxOf(method: HandlerMethod): InboxHandlers {
    const token = consumerOf(method)?.dataSource ?? DataSource;
    return this.allInboxes().find(({ dataSource }) => dataSource === token) ?? this;
  }

  /**
   * The handler for a guarded method of any inbox. A hybrid application needs it before `onModuleInit`.
   *
   * @throws ConfigurationError
   */
  require(method: HandlerMethod): GuardedHandler {
    const owner = this.inboxOf(method);
    owner.register();
    const handler = owner.find(method.controller, method.method);
    if (handler !== undefined) return handler;
    throw new ConfigurationError(`${method.where} is guarded by InboxGuard, but has no consumer name.`);
  }

  /** The singleton that Nest created for a class. Undefined if the class is request-scoped or not provided. */
  instanceOf(controller: unknown): object | undefined {
    const wrappers = [...this.discovery.getControllers(), ...this.discovery.getProviders()];
    const instances = wrappers.filter(
      (wrapper) => wrapper.metatype === controller && !wrapper.isNotMetatype && wrapper.isDependencyTreeStatic(),
    );
    return instances.map(({ instance }) => instance as object | undefined).find((instance) => instance !== undefined);
  }

  /** Nest's record of the provider or controller of a class. */
  wrapperOf(controller: unknown): ProviderWrapper | undefined {
    const wrappers = [...this.discovery.getControllers(), ...this.discovery.getProviders()];
    return wrappers.find(({ metatype }) => metatype === controller);
  }

  /** A provider of the handler's module or its imports takes precedence over others with the same token. */
  private providerFor({ controller }: HandlerMethod, token: InjectionToken): unknown {
    const host = this.wrapperOf(controller)?.host;
    const owner =
      [...(host?.imports ?? [])].find(({ exports }) => !host?.hasProvider(token) && exports.has(token)) ?? host;
    return owner?.getProviderByKey<ModuleRef>(ModuleRef).instance.get(token, { strict: owner.hasProvider(token) });
  }

  private allInboxes(): InboxHandlers[] {
    const instances = this.discovery.getProviders().map(({ instance }) => instance as unknown);
    return instances.filter((instance) => instance instanceof InboxHandlers);
  }

  private refuseSecondInbox(inboxes: readonly InboxHandlers[]): void {
    const other = inboxes.find(
      ({ identity, dataSource }) => identity !== this.identity && dataSource === this.dataSource,
    );
    if (other === undefined) return;
    const tables = other.table === this.table ? `table ${this.table}` : `tables ${this.table} and ${other.table}`;
    throw new ConfigurationError(
      `InboxModule is registered twice for the DataSource ${nameOfToken(this.dataSource)} (${tables}), so the inbox of a handler is ambiguous. Import it once; it is global by default.`,
    );
  }
}

/** The inbox that a handler names, else the only inbox, else the default DataSource's inbox. */
function wantedInbox(named: InjectionToken | undefined, inboxes: readonly InjectionToken[]): InjectionToken {
  return named ?? (inboxes.length === 1 ? inboxes[0] : undefined) ?? DataSource;
}

/**
 * Chooses a handler's inbox.
 * @param inboxes tokens of the DataSources that have an inbox.
 * @throws ConfigurationError when there is no such inbox.
 */
function chooseInbox(
  where: string,
  named: InjectionToken | undefined,
  inboxes: readonly InjectionToken[],
): InjectionToken {
  const chosen = wantedInbox(named, inboxes);
  if (inboxes.includes(chosen)) return chosen;
  throw new ConfigurationError(
    `${where} uses the DataSource ${nameOfToken(chosen)}, which has no inbox. There are inboxes for: ${inboxes.map(nameOfToken).join(', ')}. Import InboxModule.forRoot({ dataSource }) for it, or set one of those as "dataSource" in the options of the handler's decorator.`,
  );
}
