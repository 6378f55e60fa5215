import type { EventDefinition, OnDead } from '../event/definition.js';
import { type ResolvedDestination, WEBHOOK_LISTENERS } from './resolve-destination.js';
import type { RouteTable, Routing } from './resolve-routing.js';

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
export type OnDeadRule = (
  event: { readonly type: string | undefined; readonly sequence?: bigint | undefined } | undefined,
) => OnDead;

/** A listener without a transaction has an outside effect, such as a mail, which a rejected earlier one must not stop. */
export function onDeadAt(
  { recordsInInbox }: ResolvedDestination,
  routes: Pick<RouteTable, 'definitionOf'>,
): OnDeadRule {
  return (event) => {
    if (event?.type === undefined) return 'block';
    const chosen = routes.definitionOf(event.type)?.onDead;
    return chosen ?? (recordsInInbox === false && event.sequence === undefined ? 'skip' : 'block');
  };
}
