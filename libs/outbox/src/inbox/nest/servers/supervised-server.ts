import type { ModulesContainer } from '@nestjs/core';
import { defaultIfEmpty, from, mergeAll } from 'rxjs';
import { runDetached, runIsolated } from '../../../runtime/index.js';
import type { BrokerMessage } from '../../core/broker-message.js';
import type { ServerState } from '../../core/consumer-health.js';
import type { GuardedHandler, InboxServices } from '../../core/guarded-handler.js';
import { AggregateQueues } from '../../core/order/aggregate-queues.js';
import { RetryLoop } from '../../core/retry-loop.js';
import { attachMessages } from '../attached-messages.js';
import { type HandlerMethod, isRegisteredAs } from '../discovery/handler-method.js';
import type { InboxHandlers } from '../discovery/inbox-handlers.js';
import { valuesOf } from '../inbox.interceptor.js';
import { wrapMethod } from '../wrap-method.js';
import type { BrokerAdapter, GuardedServer } from './broker-adapter.js';
import { BrokerRequest } from './broker-request.js';
import { microserviceServers } from './microservice-servers.js';

/** A handler with its guards, interceptors and filters. Nest links the event handlers of one pattern through `next`. */
type NestHandler = ((...args: unknown[]) => Promise<unknown>) & { readonly next?: unknown };

/** The members of Nest's `Server` that are used here, and the optional one of the library's servers. */
interface MicroserviceServer {
  addHandler(pattern: unknown, handler: NestHandler, isEventHandler?: boolean, extras?: unknown): void;
  listen(...args: unknown[]): unknown;
  stopReceiving?(): void;
}

/** The handlers of one pattern. The server calls the first one, which calls the others. */
interface Route {
  readonly isEvent: boolean;
  readonly guarded: HandlerMethod[];
  last: NestHandler;
  /** Resolved for the first message, because a hybrid application delivers messages before `onModuleInit`. */
  handlers?: readonly GuardedHandler[];
}

/** Several inboxes can share a server, which is wrapped once for all of them. */
const SUPERVISED = new WeakSet<object>();

/** Supervises each microservice server of the application. Call it before any lifecycle hook, which servers can precede. */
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
  private readonly eventPatterns = new Set<unknown>();
  private readonly inboxes = new Set<InboxServices>();
  private readonly routes: Route[] = [];
  private readonly queues = new AggregateQueues();
  private readonly healthChecks = new Map<string, () => ServerState>();

  constructor(
    private readonly server: MicroserviceServer,
    private readonly handlers: InboxHandlers,
    private readonly adapters: readonly BrokerAdapter[],
  ) {}

  wrapHandlers(): void {
    wrapMethod(this.server, 'addHandler', (addHandler) => (pattern, handler, isEventHandler, extras) => {
      const own: Route = { isEvent: isEventHandler === true, guarded: [], last: handler };
      // A proxy, because the handler reads the `next` property that Nest sets on its replacement.
      const proxy = new Proxy(handler, { apply: (_, __, args) => this.receive(own, handler, args) });
      addHandler(pattern, proxy, isEventHandler, extras);
      const route = this.routes.find(({ last }) => last.next === proxy) ?? own;
      route.last = handler;
      if (route === own) this.routes.push(own);
      for (const method of this.handlers.guardedMethods) {
        if (isRegisteredAs(method, pattern, extras)) this.guard(route, method, pattern);
      }
    });
  }

  private guard(route: Route, method: HandlerMethod, pattern: unknown): void {
    if (!route.guarded.includes(method)) route.guarded.push(method);
    if (route.isEvent) this.eventPatterns.add(pattern);
    if (this.inboxes.size === 0) this.attachAdapter(method);
    const { inbox } = this.handlers.inboxOf(method);
    if (this.inboxes.has(inbox)) return;
    this.inboxes.add(inbox);
    for (const [name, read] of this.healthChecks) inbox.health.watch(name, read);
  }

  private attachAdapter(first: HandlerMethod): void {
    // Keeps the async context of the startup from the connection, and so from its messages.
    wrapMethod(
      this.server,
      'listen',
      (listen) =>
        (...args) =>
          runDetached(() => listen(...args)),
    );
    const guarded: GuardedServer = {
      eventPatterns: this.eventPatterns,
      inboxes: this.inboxes,
      firstHandler: () => this.handlers.require(first),
      reportHealth: (name, read) => this.healthChecks.set(name, read),
    };
    for (const adapter of this.adapters) adapter.attach(this.server, guarded);
  }

  /** A message keeps the async context in which its client delivers it, because tracing libraries put its span there. */
  private receive(route: Route, handler: NestHandler, args: unknown[]): Promise<unknown> {
    const [data, context, ...others] = args;
    const broker = route.guarded.length === 0 ? undefined : this.brokerMessageOf(context, data);
    // If the server is not supported, InboxGuard reports that.
    if (broker === undefined) return runIsolated(() => handler(...args));

    route.handlers ??= route.guarded.map((method) => this.handlers.require(method));
    const handlers = route.handlers as [GuardedHandler, ...GuardedHandler[]]; // `guarded` is not empty
    if (!route.isEvent) {
      const request = new BrokerRequest(broker, handlers.at(-1) ?? handlers[0]);
      attachMessages(Object(context), [request.message]);
      return request.reply(() => runIsolated(() => handler(...args)));
    }
    const loop = new RetryLoop(broker, handlers, this.queues);
    attachMessages(Object(context), loop.messages);
    const values = loop.run(data, async (input) => valuesOf(await handler(input, context, ...others)));
    const emitted = values.then((all) => all ?? []);
    emitted.catch(() => undefined); // The server gets the error when it subscribes.
    return Promise.resolve(from(emitted).pipe(mergeAll(), defaultIfEmpty(undefined)));
  }

  private brokerMessageOf(context: unknown, data: unknown): BrokerMessage | undefined {
    for (const adapter of this.adapters) {
      const message = adapter.messageOf(Object(context), data);
      if (message !== undefined) return message;
    }
    return undefined;
  }
}
