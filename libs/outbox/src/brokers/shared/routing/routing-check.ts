import { isDeepStrictEqual } from 'node:util';
import { Logger } from '@nestjs/common';
import type { HandlerMethod } from '../../../core/inbox/discovery/handler-method.js';
import type { InboxHandlers } from '../../../core/inbox/discovery/inbox-handlers.js';
import { quoteTypes } from '../../../core/inbox/discovery/lost-declarations.js';
import { type Routing, UNREADABLE } from './routing.js';
import { SkippedTypes } from './skipped-types.js';

/** The transports' default place is this prefix and the aggregate type. */
const DEFAULT_PLACE = /^outbox\.event\.([^*>]+)$/;

const LEVELS = ['warn', 'log'] as const;
type Level = (typeof LEVELS)[number];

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
}

/** Logs the events that a server does not give to an inbox handler. It never changes where a message goes. */
export class RoutingCheck {
  private readonly logger = new Logger('Inbox');
  private readonly skipped = new SkippedTypes();
  /** The skipped types that a handler names. They are examined once, whatever the limit of `skipped`. */
  private readonly examined = new Set<string>();

  /** @param servers all servers of the application. Nest gives a handler to each, although its pattern is meant for one. */
  constructor(
    private readonly server: RoutedServer,
    private readonly servers: readonly RoutedServer[],
    private readonly handlers: InboxHandlers,
  ) {}

  /** Logs the first skip of a type: as an error if a handler waits for it in vain, and otherwise as information. */
  noteSkip(type: string, source: string): void {
    if (this.examined.has(type) || this.skipped.isLogged(type)) return;
    // Only an invalid handler makes this fail, and the startup reports that.
    this.examineSkip(type, source).catch(() => this.skipped.note(type, source));
  }

  /** Reports the handlers whose messages go to other handlers, and so are never logged as skipped. */
  async reportHiddenHandlers(): Promise<void> {
    const mistyped = await this.reportMistypedPatterns();
    const others = this.server.subscriptions.filter(({ pattern }) => !mistyped.includes(pattern));
    for (const method of this.methods) {
      const hiding: Record<Level, string[]> = { warn: [], log: [] };
      for (const other of others) {
        const level = await this.hides(other, method);
        if (level !== undefined) hiding[level].push(String(other.pattern));
      }
      const own = quoteTypes(patternsOf(method, this.server).map(String));
      for (const level of LEVELS.filter((one) => hiding[one].length > 0)) {
        const hidden = quoteTypes(hiding[level]);
        this.logger[level](
          `${method.where} subscribes to ${own}, but any messages for ${hidden} go only to the handlers with those patterns. If it should get them too, add ${hidden} to the list in its @EventPattern.`,
        );
      }
    }
  }

  private get methods(): HandlerMethod[] {
    return [...new Set(this.server.subscriptions.flatMap(({ methods }) => methods))];
  }

  /** Reports the handlers that leave one of their types to a handler for a whole place. Returns their useless patterns. */
  private async reportMistypedPatterns(): Promise<unknown[]> {
    const { subscriptions, routing } = this.server;
    const mistyped: unknown[] = [];
    // Another server or a source can deliver a type under any pattern.
    for (const method of this.servers.length === 1 ? this.methods : []) {
      const { types, source } = this.handlers.require(method);
      const patterns = patternsOf(method, this.server).map(String);
      const useless = patterns.filter((pattern) => !types?.has(pattern));
      if (useless.length === 0 && this.dividesTypes(method)) continue;
      const covered = useless.length > 0 ? patterns : subscriptions.map(({ pattern }) => pattern);
      const uncovered = [...(types ?? [])].filter((type) => !covered.includes(type));
      if (uncovered.length === 0 || source || (await this.maySubscribeToPlace(method))) continue;
      const isPlace = await Promise.all(subscriptions.map(({ pattern }) => routing?.isPlace(pattern)));
      const places = subscriptions.filter((_, index) => isPlace[index]);
      // A type that no handler takes is reported when it is skipped.
      const missed = uncovered.filter((type) => places.some((place) => useless.length > 0 || this.takes(place, type)));
      if (missed.length === 0 || patterns.length === 0) continue;
      mistyped.push(...useless);
      this.logger.error(
        `${method.where} takes ${quoteTypes(missed)}, but subscribes only to ${quoteTypes(patterns)}, so those events go only to other handlers. Add ${quoteTypes(missed)} to its @EventPattern if it should get them.`,
      );
    }
    return mistyped;
  }

  private takes({ methods }: Subscription, type: string): boolean {
    return methods.length === 0 || methods.some((method) => this.handlers.require(method).types?.has(type) ?? true);
  }

  /** Handlers can share a list of types, and subscribe to a different part of it each. */
  private dividesTypes(method: HandlerMethod): boolean {
    const { types } = this.handlers.require(method);
    const subscribed = (one: HandlerMethod): Set<unknown> => new Set(patternsOf(one, this.server));
    return this.methods
      .filter((other) => isDeepStrictEqual(this.handlers.require(other).types, types))
      .some((other) => !isDeepStrictEqual(subscribed(other), subscribed(method)));
  }

  private async examineSkip(type: string, source: string): Promise<void> {
    // The pattern of a request need not be its type.
    const takers = this.methods.filter(
      (method) => !method.subscription?.isRequest && this.handlers.require(method).types?.has(type),
    );
    if (takers.length > 0) this.examined.add(type);
    for (const method of takers) {
      if (await this.maySubscribeToPlace(method)) continue;
      const patterns = quoteTypes(patternsOf(method, this.server).map(String));
      this.logger.error(
        `${method.where} takes "${type}", but such events are being skipped, because it subscribes only to ${patterns}. Add "${type}" to its @EventPattern if it should get them, and replay the skipped events from the sender's outbox. The first one came from ${source}.`,
      );
      return;
    }
    this.skipped.note(type, source);
  }

  /** A handler for one place may be meant to miss the same type in another. */
  private async maySubscribeToPlace(method: HandlerMethod): Promise<boolean> {
    const answers = this.servers.flatMap((server) =>
      patternsOf(method, server).map(
        (pattern) => DEFAULT_PLACE.test(String(pattern)) || server.routing?.isPlace(pattern),
      ),
    );
    return (await Promise.all(answers)).some((isPlace) => isPlace !== false);
  }

  /** `warn` if the other pattern takes messages from the method, and `log` if its type may arrive in another place. */
  private async hides(other: Subscription, method: HandlerMethod): Promise<Level | undefined> {
    const { routing } = this.server;
    const name = other.pattern;
    if (routing === undefined || typeof name !== 'string' || name === UNREADABLE) return undefined;
    const patterns = patternsOf(method, this.server);
    // An ordinary handler may be meant for requests, or for a server such as Nest's TCP server.
    const mayBeUnrelated = other.methods.length === 0 && (!other.isEvent || this.servers.some((one) => !one.routing));
    if (mayBeUnrelated || patterns.includes(name)) return undefined;
    const takesType = this.handlers.require(method).types?.has(name) ?? true;
    let level: Level | undefined;
    for (const pattern of patterns) {
      if (routing.yieldsTo(pattern, name) && (takesType || !(await this.isType(other)))) return 'warn';
      if (!takesType || !(await routing.isPlace(pattern)) || (await this.isAnyPlace(name))) continue;
      const arrives = await this.arrivesIn(String(pattern), other);
      if (arrives) return 'warn';
      if (arrives === undefined) level = 'log';
    }
    return level;
  }

  private async isType({ pattern, methods }: Subscription): Promise<boolean> {
    if ((await this.server.routing?.isPlace(pattern)) === false) return true;
    return methods.some((method) => this.handlers.require(method).types?.has(String(pattern)));
  }

  /** Whether the pattern's type arrives in this place. Undefined if there are other places, and its name does not tell. */
  private async arrivesIn(place: string, { pattern, methods }: Subscription): Promise<boolean | undefined> {
    const [, aggregateType] = DEFAULT_PLACE.exec(place) ?? [];
    const classes = methods.flatMap((method) => this.handlers.require(method).knownClasses ?? []);
    const event = classes.find(({ type }) => type === pattern);
    if (aggregateType !== undefined && event !== undefined) return event.aggregateType === aggregateType;
    if (String(pattern).startsWith(`${place.split('.').at(-1)}.`)) return true;
    const isOnlyServer = this.servers.every((server) => server === this.server || !server.routing);
    return (isOnlyServer && (await this.server.routing?.isOnlyPlace?.(place))) || undefined;
  }

  private async isAnyPlace(pattern: string): Promise<boolean> {
    if (DEFAULT_PLACE.test(pattern)) return true;
    return (await Promise.all(this.servers.map(({ routing }) => routing?.isPlace(pattern)))).includes(true);
  }
}

function patternsOf(method: HandlerMethod, { subscriptions }: RoutedServer): unknown[] {
  return subscriptions
    .filter(({ pattern, methods }) => pattern !== UNREADABLE && methods.includes(method))
    .map(({ pattern }) => pattern);
}
