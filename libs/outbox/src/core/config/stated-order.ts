import type { EventDefinition } from '../event/definition.js';
import { ConfigurationError } from '../support/errors.js';
import type { AcceptedType, DeclaredListener, Routing } from './resolve-routing.js';

type Destinations = Pick<Routing, 'destinations' | 'routes'>;

/** A listener or a background route whose destination keeps an order. */
interface OrderedListener extends DeclaredListener {
  /** Whether its destination has `ordered: true`, from any of the places that can set it. */
  readonly statesOrder: boolean;
  /** Without the types that are unordered or not routed to it. */
  readonly orderedTypes: readonly AcceptedType[];
}

/**
 * Makes a listener state `ordered` where neither value is a safe default. Every process that knows the listener checks it,
 * because the order of an event is fixed when it is emitted.
 *
 * @throws ConfigurationError with a line for each listener or class.
 */
export function requireStatedOrder(listeners: readonly DeclaredListener[], routing: Destinations): void {
  const ordered = listeners.flatMap((listener) => asOrdered(listener, routing) ?? []);
  const owners = [...new Set(ordered.map(({ owner }) => owner))];
  const problems = [
    ...ordered.flatMap((listener) => findUnstatedWithoutTransaction(listener) ?? []),
    ...owners.flatMap((owner) => findSplitAggregate(ordered.filter((one) => one.owner === owner)) ?? []),
  ];
  if (problems.length > 0) throw new ConfigurationError(problems.join('\n'));
}

function asOrdered(listener: DeclaredListener, { destinations, routes }: Destinations): OrderedListener | undefined {
  const { consumer, accepted, isBackgroundRoute } = listener;
  const destination = destinations.get(consumer);
  if (destination?.transport.attach === undefined || destination.ordered === false) return undefined;
  // A listener may read a type with a copy of its class. The routed class decides the order.
  const types = isBackgroundRoute
    ? accepted
    : accepted
        .filter(({ type }) => routes.destinationsOf(type)?.includes(consumer))
        .map((one) => ({
          ...one,
          definition: routes.definitionOf(one.type, one.definition?.version) ?? one.definition,
        }));
  const orderedTypes = types.filter(({ definition }) => definition?.ordered !== false);
  return { ...listener, statesOrder: destination.ordered === true, orderedTypes };
}

/** A rejected mail must not stop later ones, but a rejected "created" must stop its "updated". */
function findUnstatedWithoutTransaction(listener: OrderedListener): string | undefined {
  const { where, form, statesOrder, hasSource, accepted, orderedTypes, isBackgroundRoute } = listener;
  if (form.transaction || statesOrder || hasSource) return undefined;
  const unstated = orderedTypes.filter(({ definition }) => !decidesOnDead(definition));
  if (unstated.length === 0 && accepted.length > 0) return undefined;
  const types = [...new Set(unstated.map(({ type }) => `"${type}"`))].join(', ') || 'its events';
  const place = isBackgroundRoute ? '"background"' : 'its options';
  return `${where} has "transaction: false", and must state "ordered" for ${types}. Add "ordered: true" to ${place} if an event depends on earlier ones of its aggregate: it then waits while one of them is retried or is a dead letter. Add "ordered: false" if the events are independent, as mails are: they then run in parallel and pass a failing one. Neither needs a migration. See docs/guides/ordering.md#listeners-that-must-state-their-order.`;
}

function decidesOnDead(definition: EventDefinition | undefined): boolean {
  return definition?.ordered !== undefined || definition?.onDead !== undefined;
}

/** Each name has its own queue, so an update under one name can run before the insert under another. */
function findSplitAggregate(methods: readonly OrderedListener[]): string | undefined {
  const listeners = methods.filter(({ isBackgroundRoute }) => !isBackgroundRoute);
  const aggregates = listeners.flatMap(({ orderedTypes }) => orderedTypes.map((one) => one.definition?.aggregateType));
  for (const aggregate of new Set(aggregates)) {
    const typesOf = ({ orderedTypes }: OrderedListener): string[] =>
      orderedTypes.filter(({ definition }) => definition?.aggregateType === aggregate).map(({ type }) => type);
    const takers = listeners.filter((listener) => typesOf(listener).length > 0);
    const typeCount = new Set(takers.flatMap(typesOf)).size;
    const isSplit = takers.some(
      ({ consumer }) => new Set(takers.filter((one) => one.consumer === consumer).flatMap(typesOf)).size < typeCount,
    );
    if (!isSplit || takers.every(({ statesOrder }) => statesOrder)) continue;
    const names = takers.map(({ where, consumer }) => `${where} ("${consumer}")`).join(' and ');
    return `${names} take different event types of the aggregate "${aggregate}" under different names, so a later event can run before an earlier one. If they do not depend on each other, state "ordered" in the options of each, which needs no migration: "ordered: true" keeps the order within each name only, and "ordered: false" keeps none. If one needs the work of another, give them one name, which has one order. For a deployed listener, that is a rename: see docs/guides/changing-listeners.md#rename-a-listener.`;
  }
  return undefined;
}
