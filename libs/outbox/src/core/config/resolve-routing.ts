import {
  type EventClass,
  type EventDefinition,
  findEventDefinition,
  requireEventDefinition,
} from '../event/definition.js';
import { refuseSharedTypes } from '../event/shared-types.js';
import { refuseUnknownSensitivePaths } from '../event/unknown-sensitive-paths.js';
import { refuseUnreadableFields } from '../event/unreadable-fields.js';
import { ConfigurationError } from '../support/errors.js';
import type { Transport } from '../transport/transport.js';
import type {
  DestinationOptions,
  ListenerForm,
  ListenerOptions,
  OutboxRootOptions,
  RouteOptions,
} from './module-options.js';
import { optionalFunction } from './option-checks.js';
import { isListener, type ResolvedDestination, resolveDestination } from './resolve-destination.js';

/** An event type that a listener or a background route takes. */
export interface AcceptedType {
  readonly type: string;
  /** The type of its events in the outbox, which differs for a background route. */
  readonly queuedType: string;
  /** Undefined if the method names the type without a class. */
  readonly definition: EventDefinition | undefined;
}

/** One `@OnOutboxEvent` method. */
export interface DeclaredListener {
  readonly consumer: string;
  /** The class that has the method. */
  readonly owner: object;
  readonly form: ListenerForm;
  readonly events: readonly EventClass[];
  /** Empty for a background route that takes every type. */
  readonly accepted: readonly AcceptedType[];
  readonly hasSource: boolean;
  /** The classes of which the application's code gets instances. */
  readonly takenClasses: readonly EventClass[];
  /** `Class.method`, for messages. */
  readonly where: string;
  /** False if the class is listed in `listeners.classes`, but is not a provider in this process. */
  readonly isProvided: boolean;
  readonly isBackgroundRoute: boolean;
  /** For a replaced provider: whether the replacement has the method. It is known only when all providers exist. */
  readonly isImplemented?: () => boolean;
}

/** What the modules of an application add to the options of `forRoot`. */
export interface DiscoveredRouting {
  /** The routes of each `forFeature` call. */
  readonly features: readonly (readonly RouteOptions[])[];
  /** The destinations of `forRoot` and of all features. */
  readonly destinations?: OutboxRootOptions['destinations'];
  /** The listeners to route automatically. Empty without the `listeners` option. */
  readonly listeners: readonly DeclaredListener[];
  /** The listeners of an application without the `listeners` option. */
  readonly unrouted?: readonly DeclaredListener[];
  /** By consumer: the decorator options of its listeners, whether they are routed automatically or manually. */
  readonly forms?: ReadonlyMap<string, readonly { readonly where: string; readonly form: ListenerForm }[]>;
}

export interface Routing {
  readonly destinations: ReadonlyMap<string, ResolvedDestination>;
  readonly routes: RouteTable;
  /** The event types that the application routes `to: []`. */
  readonly typesRoutedToNone: ReadonlySet<string>;
  /** The aggregate types of the event classes that routes and listeners name. */
  readonly aggregateTypes: ReadonlySet<string>;
  /** Destinations of listeners that run in other processes. This one queues their events and does not dispatch them. */
  readonly remoteDestinations: Pick<ReadonlySet<string>, 'has'>;
  /** The event classes of which a listener, in any process, gets instances. */
  readonly listenerClasses: Pick<ReadonlySet<EventClass>, 'has'>;
  /** True when listeners add destinations but no application is loaded to discover them, as in the CLI. */
  readonly hasUnknownListeners: boolean;
  /** The settings of the `listeners` option, as a destination of that name. */
  readonly listenerDefaults: ResolvedDestination | undefined;
  /** Whether the application has a route that stores received events in an outbox. */
  readonly hasBackgroundRoutes: boolean;
}

/** Whether `listeners` is set without a transport. OutboxModule then supplies the transport and the inbox. */
export function hasBuiltInListeners({ listeners }: OutboxRootOptions): boolean {
  if (typeof listeners !== 'object' || listeners === null) return listeners === true;
  // A list of classes or a bare transport is a mistake, not an object of settings.
  return listeners.transport === undefined && !Array.isArray(listeners) && !('publish' in listeners);
}

export function resolveRouting(
  options: OutboxRootOptions,
  discovered: DiscoveredRouting | undefined,
  listenerTransport?: Transport,
): Routing {
  const { features = [], listeners = [], unrouted = [], forms } = discovered ?? {};
  const destinations = new Map(
    Object.entries(discovered?.destinations ?? options.destinations ?? {}).map(([name, given]) => [
      name,
      withListenerForm(name, { configured: given }, forms),
    ]),
  );
  const configured = new Set(destinations.keys());
  // Each list is checked separately, so that an error gives the position that the user wrote.
  resolveRoutes(options.routes ?? [], configured);
  for (const routes of features) resolveRoutes(routes, configured, 'forFeature().routes');
  const routes = [...(options.routes ?? []), ...features.flat()];

  const eventClasses = [...routes, ...listeners, ...unrouted].flatMap(({ events }) => events);
  refuseSharedTypes(eventClasses);
  const emitted = [...routes, ...listeners.filter((one) => !one.isBackgroundRoute)].flatMap(({ events }) => events);
  for (const definition of emitted.flatMap((event) => findEventDefinition(event) ?? []))
    refuseUnknownSensitivePaths(definition);
  const listenerClasses = new Set([...listeners, ...unrouted].flatMap(({ takenClasses }) => takenClasses));
  for (const eventClass of listenerClasses) refuseUnreadableFields(eventClass);

  const shared = listenerOptionsOf(options, listenerTransport);
  const listenerDefaults = shared && resolveDestination('listeners', shared, 'listeners');
  if (shared !== undefined) {
    for (const { consumer, where } of listeners) {
      const destination = destinations.get(consumer) ?? withListenerForm(consumer, { defaults: shared }, forms);
      if (destination.transport.attach === undefined) {
        throw new ConfigurationError(
          `${where} listens as "${consumer}", but the destination with that name does not use InProcessTransport. Rename one of them.`,
        );
      }
      destinations.set(consumer, destination);
    }
  }
  return {
    destinations,
    routes: resolveRoutes([...routes, ...listenerRoutes(listeners, routes)], new Set(destinations.keys())),
    typesRoutedToNone: new Set(routes.flatMap(({ events, to }) => (to.length === 0 ? events.map(typeOf) : []))),
    aggregateTypes: new Set(eventClasses.flatMap((event) => findEventDefinition(event)?.aggregateType ?? [])),
    remoteDestinations: { has: (name) => isRemote(listeners.filter(({ consumer }) => consumer === name)) },
    listenerClasses,
    hasUnknownListeners: shared !== undefined && discovered === undefined,
    listenerDefaults,
    hasBackgroundRoutes: [...listeners, ...unrouted].some(({ isBackgroundRoute }) => isBackgroundRoute),
  };
}

function typeOf(event: EventClass | string): string {
  return typeof event === 'string' ? event : requireEventDefinition(event).type;
}

function isRemote(listeners: readonly DeclaredListener[]): boolean {
  return listeners.length > 0 && !listeners.some(({ isProvided, isImplemented }) => isImplemented?.() ?? isProvided);
}

/** `timeoutMs` and `publishTimeoutMs` state the same limit, so the first level that has either one decides. */
function chooseTimeout(...levels: readonly (ListenerForm['settings'] | undefined)[]): number | undefined {
  return levels.find((level) => level?.timeoutMs !== undefined || level?.publishTimeoutMs !== undefined)?.timeoutMs;
}

/** Merges settings: an entry of `destinations` overrides the listener's decorator, which overrides `listeners`. */
function withListenerForm(
  name: string,
  { defaults, configured }: { readonly defaults?: DestinationOptions; readonly configured?: DestinationOptions },
  forms: DiscoveredRouting['forms'],
): ResolvedDestination {
  const base = (configured ?? defaults) as DestinationOptions; // resolveDestination() reports one that is missing
  const declared = base?.transport?.attach === undefined ? undefined : forms?.get(name);
  if (declared === undefined) return resolveDestination(name, base);
  const layers = [
    { where: 'listeners', settings: defaults },
    ...declared.map(({ where, form }) => ({ where: `${where}: options`, settings: form.settings })),
    { where: `destinations.${name}`, settings: configured },
  ];
  const given = layers.flatMap(({ where, settings }) =>
    Object.entries(settings ?? {}).flatMap(([key, value]) => (value === undefined ? [] : { where, key, value })),
  );
  const batch = declared[0]?.form.batch;
  const settings = Object.fromEntries(given.map(({ key, value }) => [key, value]));
  const timeoutMs = chooseTimeout(
    configured,
    Object.assign({}, ...declared.map(({ form }) => form.settings)),
    defaults,
  );
  const merged = { ...settings, timeoutMs, transport: base.transport, ...(batch && { batchSize: batch.size }) };
  const origins = new Map(given.map(({ key, where }) => [key, where]));
  return {
    ...resolveDestination(name, merged, undefined, origins),
    ...(isListener(base) && { recordsInInbox: declared.every(({ form }) => form.transaction) }),
    ...(batch && { listenerBatch: { waitMs: batch.waitMs, overlaps: settings.batchesInFlight !== undefined } }),
  };
}

function listenerOptionsOf(options: OutboxRootOptions, builtIn: Transport | undefined): ListenerOptions | undefined {
  const { listeners = false } = options;
  if (listeners === false) return undefined;
  const given = listeners === true ? {} : listeners;
  const settings = hasBuiltInListeners(options) ? { ...given, transport: builtIn } : given;
  if (typeof settings?.transport?.attach === 'function') return settings as ListenerOptions; // only `transport` is required
  throw new ConfigurationError(
    settings?.transport === undefined
      ? '"listeners" must be true, false or an object of settings, such as { maxAttempts } or { classes }.'
      : '"listeners" needs an in-process transport. Remove its "transport", or pass an InProcessTransport.',
  );
}

/** A listener may read a type with another version or copy of its class. The first class that is routed defines the type. */
function listenerRoutes(listeners: readonly DeclaredListener[], configured: readonly RouteOptions[]): RouteOptions[] {
  const classes = configured.flatMap(({ events }) => events).filter((event) => typeof event !== 'string');
  const defined = new Set(classes.map((event) => requireEventDefinition(event).type));
  const explicit = resolveRoutes(configured, new Set(configured.flatMap(({ to }) => to)));
  return listeners.flatMap(({ consumer, events, isImplemented }) =>
    events.map((event) => {
      const { type } = requireEventDefinition(event);
      const isDefined = defined.has(type);
      defined.add(type);
      // An automatic route would override the `when` of an explicit one.
      return {
        events: [isDefined ? type : event],
        to: explicit.destinationsOf(type)?.includes(consumer) ? [] : [consumer],
        ...(isImplemented && { when: isImplemented }),
      };
    }),
  );
}

/** Destinations of each event type; undefined for a type that no route names. */
export interface RouteTable {
  destinationsOf(type: string): readonly string[] | undefined;
  /** All routes of a type if any of them has `when`; otherwise undefined. */
  conditionalRoutesOf(type: string): readonly RouteOptions[] | undefined;
  /** Whether a route of the type has `debezium`, whatever its `when` returns. */
  isForDebezium(type: string): boolean;
  typesTo(destination: string): readonly string[];
  /** Definitions of the event classes that routes name; types given as text have none. Prefers the class of `version`. */
  definitionOf(type: string, version?: number): EventDefinition | undefined;
}

/** Joins all routes into one table and refuses destinations and classes that do not exist. */
export function resolveRoutes(
  routes: readonly RouteOptions[],
  destinations: ReadonlySet<string>,
  label = 'routes',
): RouteTable {
  const destinationsByType = new Map<string, string[]>();
  const definitionsByType = new Map<string, EventDefinition[]>();
  const routesByType = new Map<string, RouteOptions[]>();
  const conditionalTypes = new Set<string>();
  const debeziumTypes = new Set<string>();
  if (!Array.isArray(routes)) throw new ConfigurationError('"routes" must be an array of { events, to }.');
  for (const [index, route] of routes.entries()) {
    const where = `${label}[${index}]`;
    requireLists(where, route);
    optionalFunction(`${where}.when`, route.when);
    for (const name of route.to) requireKnown(where, name, destinations);
    for (const event of route.events) {
      const type = typeof event === 'string' ? event : addDefinition(definitionsByType, requireEventDefinition(event));
      const known = destinationsByType.get(type) ?? [];
      destinationsByType.set(type, [...new Set([...known, ...route.to])]);
      routesByType.set(type, [...new Set([...(routesByType.get(type) ?? []), route])]);
      if (route.when !== undefined) conditionalTypes.add(type);
      if (route.debezium === true) debeziumTypes.add(type);
    }
  }
  return {
    destinationsOf: (type) => destinationsByType.get(type),
    conditionalRoutesOf: (type) => (conditionalTypes.has(type) ? routesByType.get(type) : undefined),
    isForDebezium: (type) => debeziumTypes.has(type),
    typesTo: (destination) =>
      [...destinationsByType].flatMap(([type, destinations]) => (destinations.includes(destination) ? [type] : [])),
    definitionOf(type, version) {
      const versions = definitionsByType.get(type);
      return versions?.find((one) => one.version === version) ?? versions?.[0];
    },
  };
}

function requireLists(where: string, route: RouteOptions): void {
  if (!Array.isArray(route?.events) || route.events.length === 0) {
    throw new ConfigurationError(`${where}.events is empty. List the event classes of this route.`);
  }
  // A circular import leaves an event class undefined while the options are evaluated.
  if (route.events.some((event) => event === undefined || event === null || event === '')) {
    throw new ConfigurationError(
      `${where}.events contains an empty entry. Check for a circular import of an event class.`,
    );
  }
  if (!Array.isArray(route.to)) {
    throw new ConfigurationError(
      `${where}.to must be an array of destination names. Use [] to store the events in the event log only.`,
    );
  }
}

function addDefinition(definitions: Map<string, EventDefinition[]>, definition: EventDefinition): string {
  const versions = definitions.get(definition.type) ?? [];
  const other = versions.find(
    ({ eventClass, version, onDead }) =>
      eventClass !== definition.eventClass &&
      (version === definition.version || (onDead ?? 'block') !== (definition.onDead ?? 'block')),
  );
  if (other !== undefined) {
    throw new ConfigurationError(
      `event type "${definition.type}" is declared by two classes, ${other.eventClass.name} and ${definition.eventClass.name}. Give each its own type, or different versions and the same "onDead".`,
    );
  }
  definitions.set(definition.type, [...versions, definition]);
  return definition.type;
}

function requireKnown(where: string, name: string, destinations: ReadonlySet<string>): void {
  if (destinations.has(name)) return;
  const known = [...destinations].map((destination) => `"${destination}"`).join(', ') || 'none';
  throw new ConfigurationError(
    `${where}.to names the destination "${name}", which is not in "destinations". Known: ${known}.`,
  );
}
