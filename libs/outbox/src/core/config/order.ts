import type { EventDefinition, OnDead } from '../event/definition.js';
import { type ResolvedDestination, WEBHOOK_LISTENERS } from './resolve-destination.js';
import type { DeclaredListener, RouteTable, Routing } from './resolve-routing.js';

/**
 * The destinations at which an event keeps its order, for the column `ordered_for`. Undefined if the class alone decides:
 * it is unordered, or it is numbered and no destination opts out.
 */
export function orderedFor(
  { ordered }: Pick<EventDefinition, 'ordered'>,
  names: readonly string[],
  destinations: Routing['destinations'],
): readonly string[] | undefined {
  if (ordered === false) return undefined;
  const keeping = names.filter((name) => {
    const destination = destinations.get(name);
    return destination?.ordered ?? ordered ?? (destination === undefined || isOrderedByDefault(destination));
  });
  return ordered && keeping.length === names.length ? undefined : keeping;
}

/** The events of one aggregate can go to different endpoints, which must not wait for each other. */
function isOrderedByDefault({ name, transport }: ResolvedDestination): boolean {
  return transport.locate === undefined && !WEBHOOK_LISTENERS.includes(name);
}

/** Decides whether a dead letter blocks its aggregate. The event is undefined if it cannot be read. */
export type OnDeadRule = (event: { readonly type: string | undefined } | undefined) => OnDead;

/** The event's class decides. If no route names that class, the class that a listener or a background route takes does. */
export function resolveOnDead(
  routes: Pick<RouteTable, 'definitionOf'>,
  listeners: readonly DeclaredListener[],
): OnDeadRule {
  const ofListeners = new Map<string, OnDead | undefined>();
  for (const { accepted, isBackgroundRoute } of listeners) {
    for (const { queuedType, definition } of accepted) {
      // A background route queues an event as its sender has ordered it, whatever the route's class says.
      const onDead = isBackgroundRoute && definition?.ordered === false ? 'skip' : definition?.onDead;
      ofListeners.set(queuedType, ofListeners.get(queuedType) ?? onDead);
    }
  }
  return (event) => {
    if (event?.type === undefined) return 'block';
    const routed = routes.definitionOf(event.type);
    return (routed === undefined ? ofListeners.get(event.type) : routed.onDead) ?? 'block';
  };
}
