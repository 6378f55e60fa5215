import type { EventDefinition } from '../event/definition.js';
import { warnAboutUnknownSensitivePaths } from '../event/diagnostics/unknown-sensitive-paths.js';
import type { StandardSchema } from '../event/event-schema.js';
import { isComposite } from '../event/json.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { type Instantiated, instantiate, mayConvert } from '../event/validation/instantiate.js';
import { withDeclaredDates } from '../event/validation/schema-dates.js';
import { findViolations, type Violation } from '../event/validation/violations.js';
import { InvalidEventError } from '../support/errors.js';
import { compareReceived } from './compare-received.js';
import { mayLoseValues, refuseLostValues } from './lost-values.js';
import { checkParsedKeys, validateWithSchema } from './validate-with-schema.js';

const MOST_LISTED = 100;

interface AsReceived {
  readonly received?: object;
  /** Resolves with another payload to store, if the schema has added defaults. */
  readonly validate?: () => Promise<unknown>;
}

/**
 * Runs the class-validator rules of the event's class; a class without rules passes.
 *
 * @throws InvalidEventError with every message.
 */
export async function validateEvent(event: object, type: string): Promise<void> {
  rejectViolations(type, await findViolations(event));
}

interface ReadOptions {
  /** Whether a listener takes the event's class. Any other receiver may use another class or language. */
  readonly hasListener: boolean;
}

/**
 * Reads the payload back as a handler of the same class would.
 *
 * @returns the handler's instance, if it can differ from the event, and a function that validates what the handler would.
 * @throws InvalidEventError if a listener would not get a field's value.
 */
export function readAsReceived(
  event: object,
  json: string,
  definition: EventDefinition,
  options: ReadOptions,
): AsReceived {
  const { schema, parsed } = definition;
  const { hasListener } = options;
  // Startup has not seen a class that is routed by the name of its type.
  warnAboutUnknownSensitivePaths(definition);
  if (schema !== undefined && !parsed) return readWithSchema(schema, event, json, definition, options);
  if (schema !== undefined) checkParsedKeys(schema, json, definition);
  if (!Object.values(event).some(isComposite) && !(hasListener && mayLoseValues(event))) return {};
  const { instance: received, requiresArguments } = readBack(definition, json, options) ?? {};
  if (received === undefined) return {};
  if (hasListener) refuseLostValues(definition, { sent: event, stored: JSON.parse(json), received });
  const { changed, hasNewInstances } = compareReceived(event, received);
  // Another class may accept a changed value, or an instance whose constructor got no arguments.
  const needsValidation = hasListener ? hasNewInstances || changed.size > 0 : hasNewInstances && !requiresArguments;
  if (!needsValidation) return { received };
  const isCertain = ({ path }: Violation): boolean => hasListener || !overlaps(path, changed);
  const validate = async (): Promise<void> =>
    rejectViolations(definition.type, (await findViolations(received)).filter(isCertain));
  return { received, validate };
}

/** The schema checks its own fields. Those that the class adds are read back as in a class without a schema. */
function readWithSchema(
  schema: StandardSchema,
  event: object,
  json: string,
  definition: EventDefinition,
  { hasListener }: ReadOptions,
): AsReceived {
  const own = Object.entries(event).filter(([key]) => declaresField(definition.eventClass, key));
  const mayDiffer = own.some(
    ([key, value]) => isComposite(value) || (hasListener && mayConvert(definition.eventClass, key)),
  );
  // A decorator that fails on one of the schema's fields does not fail a handler.
  const received = mayDiffer ? readBack(definition, json, { hasListener: false })?.instance : undefined;
  const sent = Object.fromEntries(own);
  const validate = async (): Promise<unknown> => {
    const { added, completed } = await validateWithSchema(schema, json, definition);
    if (hasListener && received !== undefined) {
      const stored = Object.entries(JSON.parse(json)).filter(([key]) => added.includes(key));
      refuseLostValues(definition, { sent, stored: Object.fromEntries(stored), received });
    }
    return completed;
  };
  return { received, validate };
}

function readBack(
  { eventClass, schema }: EventDefinition,
  json: string,
  { hasListener }: ReadOptions,
): Instantiated | undefined {
  try {
    return instantiate(eventClass, Object(withDeclaredDates(schema, JSON.parse(json), 'output')));
  } catch (error) {
    if (!hasListener) return undefined; // A class that is only emitted need not be readable.
    throw new InvalidEventError(
      `a listener could not convert the JSON of ${eventClass.name} back, so nothing was stored. Correct the @Transform(), @Type() or setter that threw; see the cause.`,
      error,
    );
  }
}

function overlaps(path: string, others: ReadonlySet<string>): boolean {
  return others.has(path) || [...others].some((other) => other.startsWith(path) || path.startsWith(other));
}

function rejectViolations(type: string, violations: readonly Violation[]): void {
  if (violations.length === 0) return;
  const messages = violations.slice(0, MOST_LISTED).map(({ message }) => message);
  throw new InvalidEventError(`event ${type} is not valid: ${messages.join('; ')}. Nothing was stored.`);
}
