import { ConfigurationError } from '../errors/index.js';
import { type EventClass, requireEventDefinition } from '../event/index.js';
import type { ListenerOptions, OutboxModuleOptions, RouteOptions } from './module-options.js';
import { resolveDestination } from './resolve-destination.js';
import { resolveRoutes } from './resolve-routes.js';
import type { ResolvedOptions } from './resolved-options.js';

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
  readonly listeners: readonly DeclaredListener[];
}

type Routing = Pick<ResolvedOptions, 'destinations' | 'routes' | 'remoteDestinations' | 'hasUnknownListeners'>;

/** Merges the configured destinations and routes with those of features and listeners. */
export function resolveRouting(options: OutboxModuleOptions, discovered: DiscoveredRouting | undefined): Routing {
  const { features = [], listeners = [] } = discovered ?? {};
  const destinations = new Map(
    Object.entries(options.destinations ?? {}).map(([name, given]) => [name, resolveDestination(name, given)]),
  );
  const configured = new Set(destinations.keys());
  // Each list is checked separately, so that an error gives the position that the user wrote.
  resolveRoutes(options.routes ?? [], configured);
  for (const routes of features) resolveRoutes(routes, configured, 'forFeature().routes');
  const routes = [...(options.routes ?? []), ...features.flat()];

  if (options.listeners !== undefined) {
    checkListenerOptions(options.listeners);
    for (const { consumer, where } of listeners) {
      const destination = destinations.get(consumer) ?? resolveDestination(consumer, options.listeners);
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
