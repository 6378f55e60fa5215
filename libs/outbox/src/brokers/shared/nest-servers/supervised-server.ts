import { isDeepStrictEqual } from 'node:util';
import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import type { ServerState } from '../../../core/inbox/consumer-health.js';
import { handledTypesOf } from '../../../core/inbox/discovery/handler-check.js';
import {
  type HandlerMethod,
  isInjectedController,
  isRegisteredAs,
} from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { quoteTypes } from '../../../core/inbox/discovery/lost-declarations.js';
import type { GuardedHandler, InboxServices } from '../../../core/inbox/guarded-handler.js';
import { wrapRequiredMethod } from '../../../core/inbox/nest/wrap-required-method.js';
import { runDetached, runIsolated } from '../../../core/support/background.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import { AggregateQueues } from '../aggregate-queues.js';
import type { BrokerAdapter, BrokerMessage, GuardedServer } from '../broker-message.js';
import { joinHandlers, type Routing, type Supervisor, UNREADABLE } from '../routing/routing.js';
import { RoutingCheck, type Subscription } from '../routing/routing-check.js';
import { SkippedTypes } from '../routing/skipped-types.js';
import type { UnorderedQueue } from '../unordered-queue.js';
import { MessageHandlerGroup, type NestHandler } from './message-handler-group.js';
import { microserviceServers } from './server-registry.js';
import { adviceForOtherHandlers, findUnsafeSettings } from './server-settings.js';
import { type QueueServer, refuseMissingOrder } from './stated-order.js';

/** The members of Nest's `Server` that are used here, and the optional ones of the library's servers. */
interface MicroserviceServer {
  readonly transportId?: unknown;
  addHandler(pattern: unknown, handler: NestHandler, ...rest: [isEventHandler?: boolean, extras?: unknown]): unknown;
  listen(callback: (error?: unknown) => void, ...rest: unknown[]): unknown;
  handleEvent?(pattern: string, packet: { readonly data?: unknown }, context: unknown): unknown;
  /** Only in the TCP server. */
  dispatchMessage?(socket: unknown, packet: { readonly id?: unknown }, pattern: unknown, context: unknown): unknown;
  getHandlers(): ReadonlyMap<unknown, unknown>;
  getHandlerByPattern(pattern: string): unknown;
  stopReceiving?(): void;
  attachSupervisor?(supervisor: Supervisor): Routing;
}

interface Member {
  readonly call: NestHandler;
  readonly isEvent: boolean;
  readonly extras: unknown;
  readonly methods: readonly HandlerMethod[];
}

/** The handlers that Nest has registered for one pattern. The server calls the first one. */
interface Registration extends Subscription {
  readonly members: Member[];
  readonly methods: HandlerMethod[];
  /** Built for the first message, because a hybrid application delivers messages before `onModuleInit`. */
  group?: MessageHandlerGroup;
}

/** `Transport.NATS` of `@nestjs/microservices`, which is optional. */
const NEST_NATS = 2;

/** Several inboxes can share a server, which is wrapped once for all of them. */
const SUPERVISED = new WeakSet<object>();

/** Supervises each microservice server. Must run before the lifecycle hooks, because a server can start earlier. */
export async function superviseServers(
  modules: ModulesContainer,
  handlers: InboxHandlers,
  adapters: readonly BrokerAdapter[],
): Promise<void> {
  const servers = await microserviceServers<MicroserviceServer>(modules);
  const hasBrokerHandlers = handlers.guardedMethods.some(
    ({ subscription, isRoute, isInProcess }) => subscription !== undefined || !(isRoute || isInProcess),
  );
  const supervised: SupervisedServer[] = [];
  servers.subscribe((server) => {
    handlers.inbox.shutdown.signal.addEventListener('abort', () => server.stopReceiving?.());
    if (SUPERVISED.has(server)) return;
    const one = new SupervisedServer(server, handlers, adapters, supervised);
    supervised.push(one);
    one.attach();
    if (!hasBrokerHandlers) return;
    SUPERVISED.add(server);
    one.wrapHandlers();
  });
}

/** Nest gives a server only the methods of controllers. */
function describeProviders({ guardedMethods, methods }: InboxHandlers): string[] {
  return guardedMethods
    .filter(({ subscription, golevelup, isInProcess }) => subscription && !golevelup && !isInProcess)
    .filter(({ method }) => !methods.some((other) => other.isOfController && other.method === method))
    .filter((method) => !isInjectedController(method, methods))
    .map(
      (method) =>
        `${method.where} will not get ${quoteTypes(handledTypesOf(method))}, because it is in a provider. List its class in "controllers".`,
    );
}

/**
 * Stands between a server and its complete handlers, so that the inbox sees each message before the application's guards
 * and after its interceptors. Events go through a RetryLoop, and requests through a BrokerRequest. A message for a
 * `@MessagePattern` handler is a request only if a caller waits for the reply, and so can retry.
 */
class SupervisedServer implements QueueServer {
  subscriptions: Registration[] = [];
  routing: Routing | undefined;
  readonly routesByType: boolean;
  readonly queues = new AggregateQueues();
  private readonly patterns = new Set<unknown>();
  private readonly eventPatterns = new Set<unknown>();
  private readonly inboxes = new Set<InboxServices>();
  private readonly healthChecks = new Map<string, () => ServerState>();
  private readonly check: RoutingCheck;
  private readonly skipped = new SkippedTypes();
  /** Describes the inbox handlers that another handler has replaced. */
  private readonly replacements: string[] = [];
  /** By the context of a message: the patterns of its place. */
  private readonly bypassed = new WeakMap<object, readonly string[]>();
  /** For messages that match several patterns, by those patterns. */
  private readonly joinedGroups = new Map<string, MessageHandlerGroup>();
  /** The contexts of the messages that Nest has dispatched as events. Needed only for `@MessagePattern` handlers. */
  private eventContexts: WeakSet<object> | undefined;

  constructor(
    private readonly server: MicroserviceServer,
    private readonly handlers: InboxHandlers,
    private readonly adapters: readonly BrokerAdapter[],
    private readonly allServers: readonly SupervisedServer[],
  ) {
    this.routesByType = server.attachSupervisor !== undefined;
    this.check = new RoutingCheck(this, allServers, handlers);
  }

  get transportId(): unknown {
    return this.server.transportId;
  }

  get unorderedQueue(): UnorderedQueue | undefined {
    return this.adapters.flatMap((adapter) => adapter.findUnorderedQueue?.(this.server) ?? [])[0];
  }

  /** Has no effect on Nest's servers. */
  attach(): void {
    this.routing = this.server.attachSupervisor?.({
      isLeftToNest: (pattern) => this.isServedByNest(pattern) && !this.patterns.has(pattern),
      receive: (patterns, data, context) => this.receiveJoined(patterns, data, context),
      noteSkip: (type, source) => this.skipped.note(type, source),
      noteBypassed: (patterns, context) => void this.bypassed.set(context, patterns),
      verifyPatterns: () => this.check.verify(),
    });
  }

  wrapHandlers(): void {
    this.refuseUnsafeStart();
    wrapRequiredMethod(this.server, 'addHandler', (addHandler) => (pattern, handler, ...rest) => {
      const [isEventHandler, extras] = rest;
      const isEvent = isEventHandler === true;
      const own: Registration = { pattern, isEvent, members: [], methods: [] };
      // Nest sets `next` on the function that it is given, and the handler reads it. A proxy forwards that write.
      const proxy = new Proxy(handler, { apply: (_, self, args) => this.receive(own, handler, self, args) });
      const result = addHandler(pattern, proxy, ...rest);
      const methods = this.handlers.guardedMethods.filter((method) => isRegisteredAs(method, pattern, extras));
      const registration = this.subscriptions.find(({ members }) => members.at(-1)?.call.next === proxy) ?? own;
      if (registration === own) {
        if (!isEvent) this.forgetReplaced(pattern, methods);
        this.subscriptions.push(own);
      }
      registration.members.push({ call: handler, isEvent, extras, methods });
      registration.methods.push(...methods);
      if (methods.length === 0) return result;
      this.patterns.add(pattern);
      if (registration.isEvent) this.eventPatterns.add(pattern);
      else this.recordEvents();
      for (const method of methods) this.guard(method);
      return result;
    });
  }

  private refuseUnsafeStart(): void {
    wrapRequiredMethod(this.server, 'listen', (listen) => (...args) => {
      const unsafe = this.inboxes.size > 0 ? findUnsafeSettings(this.server, this.handlers, this.adapters) : [];
      const problems = [...unsafe, ...describeProviders(this.handlers), ...this.replacements];
      if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
      // The library's servers verify the patterns when they have connected.
      const verifiesPatterns = this.routing !== undefined && !this.routesByType;
      if (!verifiesPatterns && !this.allServers.some(({ unorderedQueue }) => unorderedQueue)) return listen(...args);
      const [callback] = args;
      return refuseMissingOrder(this.allServers, this.handlers)
        .then(() => (verifiesPatterns ? this.check.verify() : undefined))
        .then(() => listen(...args), callback);
    });
  }

  /** In Nest, a `@MessagePattern` handler replaces the earlier handlers of its pattern. */
  private forgetReplaced(pattern: unknown, successors: readonly HandlerMethod[]): void {
    if (pattern instanceof RegExp) return; // Kafka's server keeps each of them.
    const replaced = this.subscriptions.filter((one) => isDeepStrictEqual(one.pattern, pattern));
    this.subscriptions = this.subscriptions.filter((one) => !replaced.includes(one));
    for (const { where } of replaced.flatMap(({ methods }) => methods).filter((one) => !successors.includes(one))) {
      this.replacements.push(
        `${where} will not get ${JSON.stringify(pattern)}, because a @MessagePattern handler with the same pattern has replaced it. Use @EventPattern on both.`,
      );
    }
  }

  private recordEvents(): void {
    if (this.eventContexts !== undefined || this.server.handleEvent === undefined) return;
    const contexts = new WeakSet<object>();
    this.eventContexts = contexts;
    wrapRequiredMethod(this.server, 'handleEvent', (handleEvent) => (...args) => {
      const [, , context] = args;
      contexts.add(Object(context));
      return handleEvent(...args);
    });
    // Over TCP, Nest 12.6 dispatches an event like a request, and discards the reply.
    if (!('getSocketInstance' in this.server) || this.server.dispatchMessage === undefined) return;
    wrapRequiredMethod(this.server, 'dispatchMessage', (dispatchMessage) => (...args) => {
      const [, packet, , context] = args;
      if (packet?.id === undefined) contexts.add(Object(context));
      return dispatchMessage(...args);
    });
  }

  private guard(method: HandlerMethod): void {
    this.handlers.check.refuseIfReplaced(method);
    if (this.inboxes.size === 0) this.attachAdapter(method);
    const { inbox } = this.handlers.inboxOf(method);
    if (this.inboxes.has(inbox)) return;
    this.inboxes.add(inbox);
    for (const [name, read] of this.healthChecks) inbox.health.watch(name, read);
  }

  private attachAdapter(first: HandlerMethod): void {
    // Listen detached, so that the connection and its messages do not inherit the async context of the startup.
    wrapRequiredMethod(this.server, 'listen', (listen) => (...args) => {
      for (const advice of adviceForOtherHandlers(this.server, this.handlers, this.adapters))
        new Logger('Inbox').log(advice);
      return runDetached(() => listen(...args));
    });
    const guarded: GuardedServer = {
      patterns: this.patterns,
      eventPatterns: this.eventPatterns,
      hasOtherHandler: (pattern) =>
        this.subscriptions.some(
          (one) => one.pattern === pattern && one.members.some(({ methods }) => methods.length === 0),
        ),
      inboxes: this.inboxes,
      queues: this.queues,
      firstHandler: () => this.handlers.require(first),
      handlersFor: (name) => this.handlersFor(name),
      countSkip: (type, source) => {
        this.handlers.inboxOf(first).inbox.health.countIgnored();
        this.skipped.note(type, source);
      },
      describeRouting: (routing) => {
        this.routing = routing;
      },
      reportHealth: (name, read) => this.healthChecks.set(name, read),
    };
    for (const adapter of this.adapters) adapter.attach(this.server, guarded);
    if (this.routing !== undefined && 'setupChannel' in this.server) this.parkUnselected();
  }

  /** Nest's RabbitMQ server discards a message whose pattern has no handler. */
  private parkUnselected(): void {
    wrapRequiredMethod(this.server, 'handleEvent', (handleEvent) => (...args) => {
      const [pattern, packet, context] = args;
      const broker = this.server.getHandlerByPattern(pattern) ? undefined : this.brokerMessageOf(context, packet.data);
      return (broker && this.check.parkIfMissed(broker, [])) ?? handleEvent(...args);
    });
  }

  /** A message keeps the async context in which its client delivers it, because tracing libraries put its span there. */
  private receive(registration: Registration, handler: NestHandler, self: unknown, args: unknown[]): Promise<unknown> {
    if (this.inboxes.size === 0) return handler.apply(self, args);
    const [data, context] = args;
    const ofPlace = this.takeBypassed(context);
    const callPlainly = (): Promise<unknown> => runIsolated(() => handler.apply(self, args));
    const concernsInbox = registration.methods.length > 0 || ofPlace.length > 0;
    const broker = concernsInbox ? this.brokerMessageOf(context, data) : undefined;
    // If the server is not supported, InboxGuard reports that.
    if (broker === undefined) return callPlainly();
    if (registration.methods.length === 0) {
      // A handler without the inbox can acknowledge the message at any time, so it runs after the parking.
      return this.check.parkAhead(broker, ofPlace).then((isKept) => (isKept ? callPlainly() : undefined));
    }

    registration.group ??= this.groupOf(registration.members);
    const { group } = registration;
    const isEvent = registration.isEvent || this.hasNoCaller(broker, context);
    if (!isEvent) return group.reply(broker, handler, args);
    const bypassed = ofPlace
      .concat(this.check.wildcardHandlersOf(broker))
      .filter((method) => !registration.methods.includes(method));
    const parking = this.parkIfMissed(broker, registration.members);
    return parking ?? Promise.resolve(group.receiveEvent(this.check.withParkingFor(broker, bypassed), args));
  }

  /** The inbox handlers of a message's place that the server has not selected. Only the first handler of a pattern gets them. */
  private takeBypassed(context: unknown): HandlerMethod[] {
    const patterns = this.bypassed.get(Object(context)) ?? [];
    this.bypassed.delete(Object(context));
    return this.registrationsOf(patterns).flatMap(({ methods }) => methods);
  }

  private registrationsOf(patterns: readonly string[]): Registration[] {
    return this.subscriptions.filter(({ pattern }) => patterns.some((one) => one === pattern));
  }

  /** A message that a handler without the inbox gets is not skipped. */
  private parkIfMissed(broker: BrokerMessage, members: readonly Member[]): Promise<void> | undefined {
    if (members.some(({ methods }) => methods.length === 0)) return undefined;
    return this.check.parkIfMissed(
      broker,
      members.flatMap(({ methods }) => methods),
    );
  }

  private hasNoCaller(broker: BrokerMessage, context: unknown): boolean {
    // The library's servers never reply.
    return this.routesByType || Boolean(broker.hasNoCaller || this.eventContexts?.has(Object(context)));
  }

  private receiveJoined(patterns: readonly string[], data: unknown, context: object): unknown {
    const registrations = this.registrationsOf(patterns);
    const broker = this.brokerMessageOf(context, data);
    if (broker === undefined) return undefined;
    const parking = this.parkIfMissed(
      broker,
      registrations.flatMap(({ members }) => members),
    );
    if (parking !== undefined || registrations.every(({ methods }) => methods.length === 0)) return parking;
    const key = JSON.stringify(patterns);
    const membersOf = ({ pattern, members }: Registration): Member[] =>
      members.filter(({ methods }) => methods.length > 0 || !this.isServedByNest(pattern));
    const group = this.joinedGroups.get(key) ?? this.groupOf(joinHandlers(registrations.map(membersOf)));
    this.joinedGroups.set(key, group);
    return group.receiveEvent(broker, [data, context]);
  }

  /** Nest's NATS server gets the messages of a stream too, so a handler without the inbox would run twice. */
  private isServedByNest(pattern: unknown): boolean {
    return (
      pattern !== UNREADABLE &&
      this.allServers.some(({ server }) => server.transportId === NEST_NATS && server.getHandlers().has(pattern))
    );
  }

  private groupOf(members: readonly Member[]): MessageHandlerGroup {
    const resolved = members.map(({ call, isEvent, methods }) => ({
      call,
      isEvent,
      guarded: methods.map((method) => this.handlers.require(method)),
    }));
    return new MessageHandlerGroup(resolved, this.queues, (type, source) => this.skipped.note(type, source));
  }

  private handlersFor(name: string | undefined): GuardedHandler[] {
    const { server } = this;
    const selected = name === undefined ? undefined : server.getHandlerByPattern(name);
    // Nest stores a string or a RegExp as it is, and any other pattern as JSON.
    const isSelected = ({ pattern }: Registration): boolean =>
      selected === (server.getHandlers().get(pattern) ?? server.getHandlerByPattern(JSON.stringify(pattern)));
    return this.subscriptions
      .filter((one) => name === undefined || (selected && isSelected(one)))
      .flatMap(({ methods }) => methods.map((method) => this.handlers.require(method)));
  }

  private brokerMessageOf(context: unknown, data: unknown): BrokerMessage | undefined {
    for (const adapter of this.adapters) {
      const message = adapter.messageOf(Object(context), data);
      if (message !== undefined) return message;
    }
    return undefined;
  }
}
