import { isDeepStrictEqual } from 'node:util';
import type { HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { quoteTypes } from '../../../core/inbox/discovery/lost-declarations.js';
import { ConfigurationError, InboxRefusedError } from '../../../core/support/errors.js';
import { declaredType } from '../../../formats/declared-type.js';
import type { RawMessage } from '../../../formats/message.js';
import { peekMessage } from '../../../formats/read-message.js';
import { AggregateQueues } from '../aggregate-queues.js';
import type { BrokerMessage } from '../broker-message.js';
import { mayTake, parkFor } from '../parking/park-undecoded.js';
import { type Routing, UNREADABLE } from './routing.js';

/** The transports' default place is this prefix and the aggregate type. */
const DEFAULT_PLACE = /^outbox\.event\.([^*>]+)$/;

/** One pattern of a server. */
export interface Subscription {
  readonly pattern: unknown;
  /** False for `@MessagePattern`. */
  readonly isEvent: boolean;
  /** Its inbox handlers. */
  readonly methods: readonly HandlerMethod[];
}

export interface RoutedServer {
  readonly subscriptions: readonly Subscription[];
  /** Undefined if the meaning of the server's patterns is not known. */
  readonly routing: Routing | undefined;
  /** True for the library's servers, on which a pattern is a type or a place. On others, a sender can choose any pattern. */
  readonly routesByType: boolean;
  readonly queues: AggregateQueues;
}

/**
 * Keeps a server's patterns from hiding events from an inbox handler. The start fails where that is certain, and a
 * message is parked where it shows only on arrival.
 */
export class RoutingCheck {
  /** The handlers that name their types and subscribe to no place. A handler for one place may be meant to miss another. */
  private typeHandlers: readonly HandlerMethod[] = [];
  /** Whether one of them names a type that is no pattern of the server. */
  private hasUnroutedType = false;

  /** @param servers all servers of the application. Nest gives a handler to each, although its pattern is meant for one. */
  constructor(
    private readonly server: RoutedServer,
    private readonly servers: readonly RoutedServer[],
    private readonly handlers: InboxHandlers,
  ) {}

  /** Call it before the server receives. @throws ConfigurationError naming a handler that would miss events. */
  async verify(): Promise<void> {
    const { subscriptions, routing } = this.server;
    if (routing === undefined) return;
    const subscribesToPlace = await Promise.all(this.methods.map((method) => this.maySubscribeToPlace(method)));
    // The pattern of a request need not be its type.
    this.typeHandlers = this.methods.filter(
      (method, index) =>
        !subscribesToPlace[index] && !method.subscription?.isRequest && this.typesOf(method).length > 0,
    );
    this.hasUnroutedType = this.typeHandlers
      .flatMap((method) => this.typesOf(method))
      .some((type) => !subscriptions.some(({ pattern }) => pattern === type));

    const problems: string[] = [];
    for (const method of this.methods) {
      const isHiding = await Promise.all(subscriptions.map((other) => this.hides(other, method, routing)));
      const hidden = subscriptions.filter((_, index) => isHiding[index]).map(({ pattern }) => String(pattern));
      // A mistyped pattern is the cause of what it seems to hide, so those problems come first.
      problems.unshift(...describeMissed(method, await this.unsubscribedTypes(method, routing)));
      problems.push(...describeMissed(method, hidden));
    }
    if (problems[0] !== undefined) throw new ConfigurationError(problems[0]);
  }

  /**
   * Parks a message that would be skipped although a handler names its type. Returns undefined for any other message.
   *
   * @param receivers the handlers that the server has selected for the message.
   */
  parkIfMissed(broker: BrokerMessage, receivers: readonly HandlerMethod[]): Promise<void> | undefined {
    if (receivers.length > 0 ? !this.hasUnroutedType : this.typeHandlers.length === 0) return undefined;
    const type = typeOf(broker.raw());
    if (type === undefined || receivers.some((method) => mayTake(this.handlers.require(method), type)))
      return undefined;
    const takers = this.typeHandlers.filter((method) => this.typesOf(method).includes(type));
    return this.park(broker, takers, type, this.server.queues);
  }

  /**
   * Returns the message in a form that is also parked, when its handlers have accepted it, for those that it has bypassed.
   *
   * @param bypassed the handlers that subscribe to the message's place, where the server has preferred another pattern.
   * @param queues where the parking waits for its turn. By default it does not, because the message still has its turn.
   */
  withParkingFor(broker: BrokerMessage, bypassed: readonly HandlerMethod[], queues?: AggregateQueues): BrokerMessage {
    const type = bypassed.length > 0 ? typeOf(broker.raw()) : undefined;
    if (type === undefined) return broker;
    const takers = bypassed.filter((method) => this.handlers.require(method).types?.has(type) ?? true);
    // A reservation would replace the members of a context that other handlers are still using.
    const unreserved: BrokerMessage = Object.create(broker, { reserve: { value: undefined } });
    const accept = (): void | Promise<void> =>
      this.park(unreserved, takers, type, queues ?? new AggregateQueues()) ?? broker.accept?.();
    return Object.create(broker, { accept: { value: accept } });
  }

  /**
   * Parks the message for the handlers that it has bypassed, without acknowledging it.
   *
   * @returns false if it has gone back to the broker instead, as at a shutdown.
   */
  async parkAhead(broker: BrokerMessage, bypassed: readonly HandlerMethod[]): Promise<boolean> {
    let isKept = false;
    const accept = (): void => {
      isKept = true;
    };
    await this.withParkingFor(
      Object.create(broker, { accept: { value: accept } }),
      bypassed,
      this.server.queues,
    ).accept?.();
    return isKept;
  }

  /** The handlers that have a wildcard that matches the message's topic. */
  wildcardHandlersOf({ topic }: BrokerMessage): HandlerMethod[] {
    const { subscriptions, routing } = this.server;
    return subscriptions
      .filter(({ pattern }) => topic !== undefined && routing?.yieldsTo(pattern, topic))
      .flatMap(({ methods }) => methods);
  }

  private park(
    broker: BrokerMessage,
    methods: readonly HandlerMethod[],
    type: string,
    queues: AggregateQueues,
  ): Promise<void> | undefined {
    if (methods.length === 0) return undefined;
    const handlers = methods.map((method) => this.handlers.require(method));
    const error = new InboxRefusedError(
      `no pattern of the handler selects this message. Add "${broker.topic ?? type}" to the list in its @EventPattern, and redrive.`,
      422,
    );
    return parkFor(
      broker,
      handlers,
      queues,
      error,
      handlers.some(({ source }) => source) ? undefined : peekMessage(broker.raw()),
    );
  }

  private get methods(): HandlerMethod[] {
    return [...new Set(this.server.subscriptions.flatMap(({ methods }) => methods))];
  }

  private typesOf(method: HandlerMethod): string[] {
    return [...(this.handlers.require(method).types ?? [])];
  }

  /** The types that the handler names, and that no message can bring to it. */
  private async unsubscribedTypes(method: HandlerMethod, routing: Routing): Promise<string[]> {
    const { subscriptions, routesByType } = this.server;
    // Another server or a source can deliver a type under any pattern.
    const isCertain = routesByType && this.servers.length === 1 && !this.handlers.require(method).source;
    if (!isCertain || !this.typeHandlers.includes(method)) return [];
    const types = this.typesOf(method);
    const patterns = patternsOf(method, this.server);
    if (patterns.every((pattern) => types.includes(String(pattern))) && this.dividesTypes(method)) return [];
    const isPlace = await Promise.all(subscriptions.map(({ pattern }) => routing.isPlace(pattern)));
    const isFallback = subscriptions.some(({ pattern, methods }) => pattern === UNREADABLE && methods.includes(method));
    return isFallback && !isPlace.includes(true) ? [] : types.filter((type) => !patterns.includes(type));
  }

  /** Handlers can share a list of types, and subscribe to a different part of it each. */
  private dividesTypes(method: HandlerMethod): boolean {
    const { types } = this.handlers.require(method);
    const subscribed = (one: HandlerMethod): Set<unknown> => new Set(patternsOf(one, this.server));
    return this.methods
      .filter((other) => isDeepStrictEqual(this.handlers.require(other).types, types))
      .some((other) => !isDeepStrictEqual(subscribed(other), subscribed(method)));
  }

  private async maySubscribeToPlace(method: HandlerMethod): Promise<boolean> {
    const answers = this.servers.flatMap((server) =>
      patternsOf(method, server).map(
        (pattern) => DEFAULT_PLACE.test(String(pattern)) || (server.routing?.isPlace(pattern) ?? false),
      ),
    );
    return (await Promise.all(answers)).some((isPlace) => isPlace !== false);
  }

  /** Whether the other pattern certainly takes messages that the method subscribes to and would handle. */
  private async hides(other: Subscription, method: HandlerMethod, routing: Routing): Promise<boolean> {
    const name = other.pattern;
    const patterns = patternsOf(method, this.server);
    if (typeof name !== 'string' || name === UNREADABLE || patterns.includes(name)) return false;
    if (await this.mayBeUnrelated(other, routing)) return false;
    const { routesByType } = this.server;
    const isTaken = (type: string): boolean =>
      type === name ||
      (routing.yieldsTo(name, type) && patterns.some((one) => routing.yieldsTo(one, type)) && !patterns.includes(type));
    const { types, knownClasses = [] } = this.handlers.require(method);
    const isDefaultTopic =
      !routesByType && knownClasses.some(({ aggregateType }) => name === `outbox.event.${aggregateType}`);
    if (types && !isDefaultTopic && ![...types].some(isTaken)) return false;
    if (patterns.some((pattern) => routing.yieldsTo(pattern, name))) return true;
    if (!routesByType || (await this.isAnyPlace(name))) return false;
    for (const pattern of patterns) {
      if ((await routing.isPlace(pattern)) && (await this.arrivesIn(String(pattern), other))) return true;
    }
    return false;
  }

  /** A handler without the inbox may be meant for requests, or for a server such as Nest's TCP server. */
  private async mayBeUnrelated({ pattern, isEvent, methods }: Subscription, routing: Routing): Promise<boolean> {
    if (methods.length > 0) return false;
    if (!isEvent) return true;
    // Nest's servers subscribe to every pattern, and the library's servers read their places in any case.
    const isReceived = !this.server.routesByType || (await routing.isPlace(pattern)) === true;
    return !isReceived && this.servers.some((one) => !one.routing);
  }

  /** Whether the pattern's type is known to arrive in this place. */
  private async arrivesIn(place: string, { pattern, methods }: Subscription): Promise<boolean> {
    const [, aggregateType] = DEFAULT_PLACE.exec(place) ?? [];
    const classes = methods.flatMap((method) => this.handlers.require(method).knownClasses ?? []);
    const event = classes.find(({ type }) => type === pattern);
    if (aggregateType !== undefined && event !== undefined) return event.aggregateType === aggregateType;
    const isOnlyServer = this.servers.every((server) => server === this.server || !server.routing);
    return isOnlyServer && (await this.server.routing?.isOnlyPlace?.(place)) === true;
  }

  private async isAnyPlace(pattern: string): Promise<boolean> {
    if (DEFAULT_PLACE.test(pattern)) return true;
    return (await Promise.all(this.servers.map(({ routing }) => routing?.isPlace(pattern)))).includes(true);
  }
}

function typeOf(raw: RawMessage): string | undefined {
  return declaredType(raw.headers, undefined) ?? peekMessage(raw)?.type;
}

function describeMissed({ where }: HandlerMethod, patterns: readonly string[]): string[] {
  if (patterns.length === 0) return [];
  const missed = quoteTypes(patterns);
  // Adding another wildcard can give the handler events that it has not asked for.
  if (patterns.some((pattern) => /[*#>]/.test(pattern))) {
    return [
      `${where} would miss the messages that also match ${missed}, because only one pattern gets each message. If it should get every message of ${missed}, add that to the list in its @EventPattern. Otherwise, replace its wildcard with the exact types that it takes, and add those that match ${missed} to the other handler's list too.`,
    ];
  }
  return [
    `${where} would miss ${missed}, because its patterns do not select those messages. Add ${missed} to the list in its @EventPattern, unless it should not get them: then list in "events" only what it takes.`,
  ];
}

function patternsOf(method: HandlerMethod, { subscriptions }: RoutedServer): unknown[] {
  return subscriptions
    .filter(({ pattern, methods }) => pattern !== UNREADABLE && methods.includes(method))
    .map(({ pattern }) => pattern);
}
