import { Logger } from '@nestjs/common';
import type { ModulesContainer } from '@nestjs/core';
import { type Observable, ReplaySubject } from 'rxjs';
import type { ServerState } from '../../../core/inbox/consumer-health.js';
import { type HandlerMethod, isRegisteredAs } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import type { InboxServices } from '../../../core/inbox/guarded-handler.js';
import { wrapMethod } from '../../../core/inbox/nest/wrap-method.js';
import { runDetached, runIsolated } from '../../../core/support/background.js';
import { isOfRenamedClass } from '../../../core/support/class-name.js';
import { ConfigurationError } from '../../../core/support/errors.js';
import { wrapMethod as wrapPrototypeMethod } from '../../../core/support/wrap-method.js';
import type { BrokerAdapter, BrokerMessage, GuardedServer } from '../broker-message.js';
import { AggregateQueues } from '../retry-loop.js';
import { type NestHandler, Route } from './route.js';

/** The members of Nest's `Server` that are used here, and the optional one of the library's servers. */
interface MicroserviceServer {
  readonly transportId?: unknown;
  addHandler(pattern: unknown, handler: NestHandler, ...rest: [isEventHandler?: boolean, extras?: unknown]): unknown;
  listen(...args: unknown[]): unknown;
  stopReceiving?(): void;
}

/** The handlers that Nest has registered for one pattern. The server calls the first one. */
interface Registration {
  readonly isEvent: boolean;
  readonly members: { readonly call: NestHandler; readonly methods: readonly HandlerMethod[] }[];
  /** Built for the first message, because a hybrid application delivers messages before `onModuleInit`. */
  route?: Route;
}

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
  servers.subscribe((server) => {
    handlers.inbox.shutdown.signal.addEventListener('abort', () => server.stopReceiving?.());
    if (!hasBrokerHandlers || SUPERVISED.has(server)) return;
    SUPERVISED.add(server);
    new SupervisedServer(server, handlers, adapters).wrapHandlers();
  });
}

/**
 * Stands between a server and its complete handlers, so that the inbox sees each message before the application's guards
 * and after its interceptors. Events go through a RetryLoop, and requests through a BrokerRequest.
 */
class SupervisedServer {
  private readonly patterns = new Set<unknown>();
  private readonly eventPatterns = new Set<unknown>();
  private readonly inboxes = new Set<InboxServices>();
  private readonly registrations: Registration[] = [];
  private readonly queues = new AggregateQueues();
  private readonly healthChecks = new Map<string, () => ServerState>();

  constructor(
    private readonly server: MicroserviceServer,
    private readonly handlers: InboxHandlers,
    private readonly adapters: readonly BrokerAdapter[],
  ) {}

  wrapHandlers(): void {
    wrapMethod(this.server, 'addHandler', (addHandler) => (pattern, handler, ...rest) => {
      const [isEventHandler, extras] = rest;
      const own: Registration = { isEvent: isEventHandler === true, members: [] };
      // Nest sets `next` on the function that it is given, and the handler reads it. A proxy forwards that write.
      const proxy = new Proxy(handler, { apply: (_, self, args) => this.receive(own, handler, self, args) });
      const result = addHandler(pattern, proxy, ...rest);
      const registration = this.registrations.find(({ members }) => members.at(-1)?.call.next === proxy) ?? own;
      if (registration === own) this.registrations.push(own);
      const methods = this.handlers.guardedMethods.filter((method) => isRegisteredAs(method, pattern, extras));
      registration.members.push({ call: handler, methods });
      if (methods.length > 0) this.patterns.add(pattern);
      if (methods.length > 0 && registration.isEvent) this.eventPatterns.add(pattern);
      for (const method of methods) this.guard(method);
      return result;
    });
  }

  private guard(method: HandlerMethod): void {
    if (this.inboxes.size === 0) this.attachAdapter(method);
    const { inbox } = this.handlers.inboxOf(method);
    if (this.inboxes.has(inbox)) return;
    this.inboxes.add(inbox);
    for (const [name, read] of this.healthChecks) inbox.health.watch(name, read);
  }

  private attachAdapter(first: HandlerMethod): void {
    // Listen detached, so that the connection and its messages do not inherit the async context of the startup.
    wrapMethod(
      this.server,
      'listen',
      (listen) =>
        (...args) =>
          runDetached(() => listen(...args)),
    );
    const guarded: GuardedServer = {
      patterns: this.patterns,
      eventPatterns: this.eventPatterns,
      inboxes: this.inboxes,
      firstHandler: () => this.handlers.require(first),
      reportHealth: (name, read) => this.healthChecks.set(name, read),
    };
    for (const adapter of this.adapters) adapter.attach(this.server, guarded);
  }

  /** A message keeps the async context in which its client delivers it, because tracing libraries put its span there. */
  private receive(registration: Registration, handler: NestHandler, self: unknown, args: unknown[]): Promise<unknown> {
    if (this.inboxes.size === 0) return handler.apply(self, args);
    const [data, context] = args;
    const isGuarded = registration.members.some(({ methods }) => methods.length > 0);
    const broker = isGuarded ? this.brokerMessageOf(context, data) : undefined;
    // If the server is not supported, InboxGuard reports that.
    if (broker === undefined) return runIsolated(() => handler.apply(self, args));

    registration.route ??= this.routeOf(registration);
    const { route, isEvent } = registration;
    return isEvent ? Promise.resolve(route.receiveEvent(broker, args)) : route.reply(broker, handler, args);
  }

  private routeOf({ members }: Registration): Route {
    const resolved = members.map(({ call, methods }) => ({
      call,
      guarded: methods.map((method) => this.handlers.require(method)),
    }));
    return new Route(resolved, this.queues);
  }

  private brokerMessageOf(context: unknown, data: unknown): BrokerMessage | undefined {
    for (const adapter of this.adapters) {
      const message = adapter.messageOf(Object(context), data);
      if (message !== undefined) return message;
    }
    return undefined;
  }
}

/** The members of `NestMicroservice` that are used here. Nest 11 renamed `server` to `serverInstance`. */
interface Microservice {
  readonly container: { getModules(): ModulesContainer };
  readonly server?: unknown;
  readonly serverInstance?: unknown;
  createServer(config: unknown): void;
}

/** Keyed by application, so two applications in one process stay separate. */
const REGISTRIES = new WeakMap<ModulesContainer, ReplaySubject<unknown>>();
const WRAPPED = new WeakSet<Microservice>();

/** Emits the application's existing microservice servers synchronously, then each new one before it listens. */
async function microserviceServers<Server>(modules: ModulesContainer): Promise<Observable<Server>> {
  if (typeof modules.getRpcTargetRegistry === 'function') return modules.getRpcTargetRegistry<Server>();
  const registry = REGISTRIES.get(modules) ?? new ReplaySubject<unknown>();
  REGISTRIES.set(modules, registry);
  await recordNewServers();
  return registry as Observable<Server>; // As with Nest's registry, the caller declares the members that it uses.
}

/** Records servers as they are created, because Nest 10 and early versions of Nest 11 have no server registry. */
async function recordNewServers(): Promise<void> {
  const prototype = await loadPrototype();
  if (prototype === undefined || WRAPPED.has(prototype)) return;
  WRAPPED.add(prototype);
  wrapPrototypeMethod(prototype, 'createServer', (createServer, self, args) => {
    const result = createServer.apply(self, args);
    REGISTRIES.get(self.container.getModules())?.next(self.serverInstance ?? self.server);
    return result;
  });
}

async function loadPrototype(): Promise<Microservice | undefined> {
  try {
    // A literal name, so that a bundler includes the application's copy.
    const { NestMicroservice } = await import('@nestjs/microservices');
    return NestMicroservice.prototype as unknown as Microservice; // The members are private.
  } catch {
    // Without this optional package the application cannot create a server.
    return undefined;
  }
}

/**
 * Rejects servers that acknowledge a message before it is processed, because a crash would lose it. For a server that
 * is connected after startup, or whose class a bundler has renamed, the problem is logged instead.
 *
 * @throws ConfigurationError
 */
export async function refuseUnsafeServers(
  modules: ModulesContainer,
  handlers: readonly HandlerMethod[],
  adapters: readonly BrokerAdapter[],
): Promise<void> {
  if (handlers.every(({ subscription }) => subscription === undefined)) return;
  const servers = await microserviceServers<MicroserviceServer>(modules);
  const problems: string[] = [];
  let isStarting = true;
  servers.subscribe((server) => {
    if (!hasHandlerOn(handlers, server)) return;
    for (const problem of adapters.flatMap((adapter) => adapter.findUnsafeSetting?.(server) ?? [])) {
      if (isStarting && !isOfRenamedClass(server)) problems.push(problem);
      else new Logger('Inbox').error(problem);
    }
  });
  isStarting = false;
  if (problems.length > 0) throw new ConfigurationError(problems.join(' '));
}

function hasHandlerOn(handlers: readonly HandlerMethod[], { transportId }: MicroserviceServer): boolean {
  return handlers.some(
    ({ subscription }) =>
      subscription !== undefined &&
      (subscription.transportId === undefined || subscription.transportId === transportId),
  );
}
