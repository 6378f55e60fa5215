import { type EventDefinition, requireEventDefinition } from '../event/event-definition.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';
import { optionalFunction } from './function-option.js';
import type { RouteOptions } from './module-options.js';
import type { RouteTable } from './resolved-options.js';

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
    }
  }
  return {
    destinationsOf: (type) => destinationsByType.get(type),
    conditionalRoutesOf: (type) => (conditionalTypes.has(type) ? routesByType.get(type) : undefined),
    typesTo: (destination) =>
      [...destinationsByType].flatMap(([type, destinations]) => (destinations.includes(destination) ? [type] : [])),
    definitionOf: (type) => definitionsByType.get(type)?.[0],
  };
}

function requireLists(where: string, route: RouteOptions): void {
  if (!Array.isArray(route?.events) || route.events.length === 0) {
    throw new ConfigurationError(`${where}.events is empty. List the event classes of this route.`);
  }
  // A class of a file that imports this one, directly or not, is undefined while the options are made.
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
      eventClass !== definition.eventClass && (version === definition.version || onDead !== definition.onDead),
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
