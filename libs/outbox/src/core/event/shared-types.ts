import { declaredName } from '../support/class-name.js';
import { ConfigurationError } from '../support/errors.js';
import { type EventClass, type EventDefinition, findEventDefinition } from './definition.js';

/** @throws ConfigurationError if two of the classes are different events with one type and version. */
export function refuseSharedTypes(events: readonly (EventClass | string)[]): void {
  const seen = new Map<string, EventDefinition>();
  for (const definition of events.flatMap((event) => findEventDefinition(event) ?? [])) {
    const key = `${definition.version} ${definition.type}`;
    refuseSharedType(definition, seen.get(key));
    seen.set(key, definition);
  }
}

/**
 * Events are routed by type, so each class would reach the listeners of the other. A class with the same name and aggregate
 * is a module's own copy of the event.
 *
 * @param known a definition of the same type.
 * @throws ConfigurationError
 */
export function refuseSharedType(definition: EventDefinition, known: EventDefinition | undefined): void {
  if (known === undefined || known === definition || known.version !== definition.version) return;
  const [name, otherName] = [definition.eventClass.name, known.eventClass.name];
  if (declaredName(name) === declaredName(otherName) && definition.aggregateType === known.aggregateType) return;
  throw new ConfigurationError(
    `event type "${definition.type}" is declared by two classes, ${otherName} and ${name}, so each would reach the listeners of the other. Give each its own type, or use one class if they are the same event.`,
  );
}
