import type { ReceivedEvent } from '../event/envelope.js';
import type { EventClass, EventDefinition } from '../event/event-definition.js';
import { instantiate } from '../event/instantiate.js';
import { isObject } from '../event/json-object.js';
import { maskText, sensitiveValues } from '../event/sensitive/mask.js';
import { type FieldPath, marksOf, sensitivePaths } from '../event/sensitive/sensitive.decorator.js';

/** A handler, as far as its event classes are known. */
export interface WithClasses {
  readonly knownClasses?: readonly EventDefinition[];
}

/**
 * Where the payload of a received event is sensitive, by the marks of the handler's classes. The fields of another version
 * may have other names, so the whole payload is sensitive if a class has marks and none has the event's version.
 */
export function receivedPaths(handler: WithClasses, { type, version, payload }: ReceivedEvent): FieldPath[] {
  const classes = handler.knownClasses?.filter((known) => known.type === type) ?? [];
  const paths = classes.flatMap(({ eventClass }) => pathsOf(eventClass, payload));
  return paths.length === 0 || classes.some((known) => known.version === version) ? paths : [[]];
}

/** Masks the sensitive values of these events in a text that is logged or stored. */
export function maskReceived(
  text: string,
  handler: WithClasses,
  ...events: readonly (ReceivedEvent | undefined)[]
): string {
  const values = events.flatMap((event) =>
    event ? sensitiveValues(event.payload, receivedPaths(handler, event)) : [],
  );
  return maskText(text, values);
}

/** Only an instance reveals the classes that `@Type` nests. */
function pathsOf(eventClass: EventClass, payload: unknown): readonly FieldPath[] {
  try {
    if (isObject(payload)) return sensitivePaths(instantiate(eventClass, payload).instance);
  } catch {
    // The handler reports a payload that cannot be converted. The marks of the class itself still apply.
  }
  return marksOf(eventClass.prototype);
}
