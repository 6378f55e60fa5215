import { isDeepStrictEqual } from 'node:util';
import type { EventDefinition } from '../event/definition.js';
import type { StandardSchema } from '../event/event-schema.js';
import { isComposite, isPlainObject } from '../event/json.js';
import { refuseUnknownSensitivePaths } from '../event/unknown-sensitive-paths.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { type Instantiated, instantiate, mayConvert } from '../event/validation/instantiate.js';
import { withDeclaredDates } from '../event/validation/schema-dates.js';
import { findViolations, type Violation } from '../event/validation/violations.js';
import { InvalidEventError } from '../support/errors.js';
import { mayLoseValues, refuseLostValues } from './lost-values.js';
import { refuseUnstableFallbacks } from './schema-defaults.js';
import { checkParsedKeys, validateWithSchema } from './validate-with-schema.js';

interface AsReceived {
  readonly received?: object;
  /** Resolves with another payload to store, if the schema has added defaults or does not use a key. */
  readonly validate?: () => Promise<unknown>;
}

/**
 * Runs the class-validator rules of the event's class; a class without rules passes.
 *
 * @throws InvalidEventError with the messages.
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
  refuseUnknownSensitivePaths(definition);
  if (schema !== undefined && !parsed) return readWithSchema(schema, event, json, definition, options);
  if (schema !== undefined) checkParsedKeys(schema, json, definition);
  if (!Object.values(event).some(isComposite) && !(hasListener && mayLoseValues(event))) return {};
  const { instance: received, requiresArguments } = readBack(definition, json, options) ?? {};
  if (received === undefined) return {};
  const stored: unknown = hasListener && JSON.parse(json);
  if (hasListener) refuseLostValues(definition, { sent: event, stored, received });
  // Another class may accept an instance whose constructor got no arguments.
  if ((requiresArguments && !hasListener) || isDeepStrictEqual(event, received)) return { received };
  const validate = async (): Promise<void> => {
    const isCertain = ({ path }: Violation): boolean => hasListener || isOfPlainObject(path, event, received);
    rejectViolations(definition.type, (await findViolations(received)).filter(isCertain));
    await refuseUnstableFallbacks(definition, stored, received, () => readBack(definition, json, options)?.instance);
  };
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
  const read = (): object | undefined => readBack(definition, json, { hasListener: false })?.instance;
  const received = mayDiffer ? read() : undefined;
  const sent = Object.fromEntries(own);
  const validate = async (): Promise<unknown> => {
    const { added, completed } = await validateWithSchema(schema, json, definition);
    if (hasListener && received !== undefined) {
      const addedOf = (all: unknown): object => Object.fromEntries(added.map((key) => [key, Object(all)[key]]));
      const stored = addedOf(JSON.parse(json));
      refuseLostValues(definition, { sent, stored, received });
      await refuseUnstableFallbacks(definition, stored, addedOf(received), () => addedOf(read()));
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

/** Whether a value was emitted in a plain object, whose rules have not run yet, and reaches any receiver unchanged. */
function isOfPlainObject(path: string, event: object, received: object): boolean {
  const keys = path.split('.').slice(0, -1);
  const at = (root: object, names: string[]): unknown => names.reduce((value, name) => Object(value)[name], root);
  return isPlainObject(at(event, keys.slice(0, -1))) && isDeepStrictEqual(at(event, keys), at(received, keys));
}

function rejectViolations(type: string, violations: readonly Violation[]): void {
  if (violations.length === 0) return;
  const messages = violations.map(({ message }) => message);
  throw new InvalidEventError(`event ${type} is not valid: ${messages.join('; ')}. Nothing was stored.`);
}
