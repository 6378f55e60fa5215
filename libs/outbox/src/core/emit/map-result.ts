import type { EventClass } from '../event/event-definition.js';
import { InvalidEventError } from '../support/errors/event-errors.js';
import { EMIT_OPTION_NAMES, type EmitOptions } from './emit-options.js';
import type { EmitsEventSpec } from './emits-event-metadata.js';
import type { Emission } from './outbox.service.js';
import { runCallback } from './run-callback.js';

const OPTIONS = Object.keys(EMIT_OPTION_NAMES) as (keyof EmitOptions)[]; // Object.keys forgets the type of the keys

/** The events of one declaration with their options. Option functions are not called if there is no event. */
export function emissionOf(spec: EmitsEventSpec, result: unknown, args: readonly unknown[]): Emission {
  const events = eventsOf(spec, result, args);
  const options: Record<string, unknown> = {};
  for (const name of events.length === 0 ? [] : OPTIONS) {
    const option: unknown = spec.options[name];
    options[name] =
      typeof option === 'function'
        ? runCallback(`The "${name}" function of @EmitsEvent on ${spec.className}.${spec.method}`, () =>
            option(result, ...args),
          )
        : option;
  }
  return { events, options };
}

/** The events that one declaration makes of a call: none, one or several. */
function eventsOf(spec: EmitsEventSpec, result: unknown, args: readonly unknown[]): readonly object[] {
  const mapped = spec.map(result, ...args);
  if (mapped === undefined || mapped === null) return [];
  if (mapped instanceof Promise) {
    // Nobody will look at it any more, and its rejection must not end the process.
    mapped.catch(() => undefined);
    throw notAnEvent(spec, 'a promise');
  }
  return (Array.isArray(mapped) ? (mapped as readonly unknown[]) : [mapped]).map((one) => toEvent(spec, one));
}

/** Fields become an instance, so that its validation rules and its definition apply. */
function toEvent(spec: EmitsEventSpec, value: unknown): object {
  if (value instanceof spec.eventClass) return value;
  if (typeof value !== 'object' || value === null) throw notAnEvent(spec, value === null ? 'null' : typeof value);
  return Object.assign(construct(spec.eventClass, spec), value);
}

function notAnEvent(spec: EmitsEventSpec, given: string): InvalidEventError {
  return new InvalidEventError(
    `@EmitsEvent(${spec.eventClass.name}) on ${spec.className}.${spec.method}: the mapping returned ${given}. Return the event, its fields, a list of them, or undefined for no event. The mapping must be synchronous.`,
  );
}

function construct(eventClass: EventClass, spec: EmitsEventSpec): object {
  try {
    return new eventClass();
  } catch (error) {
    throw new InvalidEventError(
      `@EmitsEvent(${eventClass.name}) on ${spec.className}.${spec.method}: the class cannot be constructed without arguments. Return an instance from the mapping.`,
      error,
    );
  }
}
