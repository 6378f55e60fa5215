import { type EventClass, requireEventDefinition } from '../event/event-definition.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import type { ListenerForm } from './listener-form.js';
import type { DestinationOptions, ListenerOptions, OutboxModuleOptions, RouteOptions } from './module-options.js';
import { resolveDestination } from './resolve-destination.js';
import { resolveRoutes } from './resolve-routes.js';
import type { ResolvedDestination, ResolvedOptions } from './resolved-options.js';

/** One `@OnOutboxEvent` method. */
export interface DeclaredListener {
  readonly consumer: string;
  readonly events: readonly EventClass[];
  /** `Class.method`, for messages. */
  readonly where: string;
  /** False when only `listeners.classes` names its class. */
  readonly isProvided: boolean;
}

/** What the modules of an application add to the options of `forRoot`. */
export interface DiscoveredRouting {
  /** The routes of each `forFeature` call. */
  readonly features: readonly (readonly RouteOptions[])[];
  /** Empty unless the `listeners` option routes them. */
  readonly listeners: readonly DeclaredListener[];
  /** The listeners of an application without the `listeners` option. */
  readonly unrouted?: readonly DeclaredListener[];
  /** What the listeners of each consumer declare, however they are routed. */
  readonly forms?: ReadonlyMap<string, readonly { readonly where: string; readonly form: ListenerForm }[]>;
}

type Routing = Pick<
  ResolvedOptions,
  'destinations' | 'routes' | 'remoteDestinations' | 'hasUnknownListeners' | 'unroutedListeners'
>;

/** Merges the configured destinations and routes with those of features and listeners. */
export function resolveRouting(options: OutboxModuleOptions, discovered: DiscoveredRouting | undefined): Routing {
  const { features = [], listeners = [], forms } = discovered ?? {};
  const destinations = new Map(
    Object.entries(options.destinations ?? {}).map(([name, given]) => [
      name,
      withListenerForm(name, { configured: given }, forms),
    ]),
  );
  const configured = new Set(destinations.keys());
  // Each list is checked separately, so that an error gives the position that the user wrote.
  resolveRoutes(options.routes ?? [], configured);
  for (const routes of features) resolveRoutes(routes, configured, 'forFeature().routes');
  const routes = [...(options.routes ?? []), ...features.flat()];

  if (options.listeners !== undefined) {
    checkListenerOptions(options.listeners);
    for (const { consumer, where } of listeners) {
      const destination =
        destinations.get(consumer) ?? withListenerForm(consumer, { defaults: options.listeners }, forms);
      if (destination.transport.attach === undefined) {
        throw new ConfigurationError(
          `${where} listens as "${consumer}", but the destination with that name does not use InProcessTransport. Rename one of them.`,
        );
      }
      destinations.set(consumer, destination);
    }
  }
  const local = new Set(listeners.filter(({ isProvided }) => isProvided).map(({ consumer }) => consumer));
  return {
    destinations,
    routes: resolveRoutes([...routes, ...listenerRoutes(listeners, routes)], new Set(destinations.keys())),
    remoteDestinations: new Set(listeners.map(({ consumer }) => consumer).filter((name) => !local.has(name))),
    hasUnknownListeners: options.listeners !== undefined && discovered === undefined,
    unroutedListeners: discovered?.unrouted ?? [],
  };
}

/** Settings beside a listener replace those of the `listeners` option, and yield to an entry of `destinations`. */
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
  const merged = { ...settings, transport: base.transport, ...(batch && { batchSize: batch.size }) };
  const origins = new Map(given.map(({ key, where }) => [key, where]));
  return {
    ...resolveDestination(name, merged, undefined, origins),
    ...(batch && { listenerBatch: { waitMs: batch.waitMs, overlaps: settings.batchesInFlight !== undefined } }),
  };
}

function checkListenerOptions(options: ListenerOptions): void {
  if (typeof options?.transport?.attach !== 'function') {
    throw new ConfigurationError(
      '"listeners" needs an in-process transport. Use listeners: { transport: new InProcessTransport() }.',
    );
  }
  resolveDestination('listeners', options, 'listeners');
}

/** A listener may read a type with a different class. The first class that is routed defines the type. */
function listenerRoutes(listeners: readonly DeclaredListener[], configured: readonly RouteOptions[]): RouteOptions[] {
  const classes = configured.flatMap(({ events }) => events).filter((event) => typeof event !== 'string');
  const defined = new Set(classes.map((event) => requireEventDefinition(event).type));
  const explicit = resolveRoutes(configured, new Set(configured.flatMap(({ to }) => to)));
  return listeners.flatMap(({ consumer, events }) =>
    events.map((event) => {
      const { type } = requireEventDefinition(event);
      const isDefined = defined.has(type);
      defined.add(type);
      // An automatic route would override the `when` of an explicit one.
      return {
        events: [isDefined ? type : event],
        to: explicit.destinationsOf(type)?.includes(consumer) ? [] : [consumer],
      };
    }),
  );
}
