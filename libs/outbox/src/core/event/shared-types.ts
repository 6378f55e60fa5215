import { isBundledName } from '../support/class-name.js';
import { ConfigurationError } from '../support/errors.js';
import { type EventClass, type EventDefinition, findEventDefinition } from './definition.js';

/** @throws ConfigurationError if two of the classes are different events with one type and version. */
export function refuseSharedTypes(events: readonly (EventClass | string)[]): void {
  // The shortest name is the one that a bundler has not extended.
  const definitions = events
    .flatMap((event) => findEventDefinition(event) ?? [])
    .sort((one, other) => one.eventClass.name.length - other.eventClass.name.length);
  for (const one of definitions) {
    refuseSharedType(
      one,
      definitions.find(({ type, version }) => type === one.type && version === one.version),
    );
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
  const isCopy = isBundledName(name, otherName) || isBundledName(otherName, name);
  if (isCopy && definition.aggregateType === known.aggregateType) return;
  throw new ConfigurationError(
    `event type "${definition.type}" is declared by two classes, ${otherName} and ${name}, so each would reach the listeners of the other. Give each its own type or version, or use one class if they are the same event.`,
  );
}
