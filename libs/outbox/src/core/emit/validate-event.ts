import { isDeepStrictEqual } from 'node:util';
import { membersOf } from '../event/class-members.js';
import type { DatePath } from '../event/date-marks.js';
import type { EventDefinition } from '../event/definition.js';
import { isComposite, isInstance, isPlainObject } from '../event/json.js';
import { findDates, restoreDates } from '../event/restore-dates.js';
import { refuseUnknownSensitivePaths } from '../event/unknown-sensitive-paths.js';
import { refuseUnreadableFields } from '../event/unreadable-fields.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { hasConverters, hasRules, type Instantiated, instantiate } from '../event/validation/instantiate.js';
import { withDeclaredDates } from '../event/validation/schema-dates.js';
import { findViolations, type Violation } from '../event/validation/violations.js';
import { InvalidEventError } from '../support/errors.js';
import { refuseGeneratedIds } from './generated-values.js';
import { refuseLostValues } from './lost-values.js';
import { checkParsedKeys, validateWithSchema } from './validate-with-schema.js';

/** An event with the JSON that was taken from it. */
export interface Emitted {
  readonly event: object;
  readonly json: string;
  readonly definition: EventDefinition;
  /** Whether a listener takes the event's class. Any other receiver may use another class or language. */
  readonly hasListener: boolean;
}

interface AsReceived {
  /** The handler's instance, if it can differ from the event. */
  readonly received?: object | undefined;
  /** The dates that only the stored marks can restore. */
  readonly dates: readonly DatePath[];
  /** Whether a handler's instance differs from the event, so that it needs checks of its own. */
  readonly isChanged: boolean;
}

const UNCHANGED: AsReceived = { dates: [], isChanged: false };

/**
 * Reads the payload back as a handler of the same class would.
 *
 * @throws InvalidEventError if a listener would not get a field's value; ConfigurationError if it would get none of that field.
 */
export function readAsReceived(emitted: Emitted): AsReceived {
  const { event, json, definition, hasListener } = emitted;
  const { eventClass, schema, parsed } = definition;
  // Startup has not seen a class that is routed by the name of its type.
  refuseUnknownSensitivePaths(definition);
  if (hasListener) refuseUnreadableFields(eventClass);
  if (schema !== undefined && parsed) checkParsedKeys(schema, json, definition);
  const isParsedLater = schema !== undefined && !parsed;
  const sent = isParsedLater ? ownFieldsOf(emitted) : event;
  if (!mayDiffer(sent, emitted)) return UNCHANGED;
  // A decorator that fails on one of the schema's fields does not fail a handler.
  const received = readBack(isParsedLater ? { ...emitted, hasListener: false } : emitted)?.instance;
  if (received === undefined) return UNCHANGED;
  const journey = { sent, stored: JSON.parse(json), received };
  const dates = findDates(sent, received);
  const isChanged =
    (hasRules(eventClass.prototype) || hasConverters(eventClass)) && !isDeepStrictEqual(event, received);
  restoreDates(received, dates);
  if (hasListener && !isParsedLater) refuseLostValues(definition, journey);
  return { received, dates, isChanged };
}

/** The fields that a class declares beside its schema. They are read back as in a class without a schema. */
function ownFieldsOf({ event, definition }: Emitted): object {
  return Object.fromEntries(Object.entries(event).filter(([key]) => declaresField(definition.eventClass, key)));
}

function mayDiffer(sent: object, { definition: { eventClass }, hasListener }: Emitted): boolean {
  const values = Object.values(sent);
  if (values.some(hasInstance)) return true;
  if (values.some(isComposite) && (hasConverters(eventClass) || hasRules(eventClass.prototype))) return true;
  if (!hasListener) return false;
  return hasConverters(eventClass) || 'toJSON' in sent || membersOf(Object.getPrototypeOf(sent)).getters.length > 0;
}

function hasInstance(value: unknown): boolean {
  return Array.isArray(value) ? value.some(hasInstance) : isInstance(value);
}

function readBack({ definition: { eventClass, schema }, json, hasListener }: Emitted): Instantiated | undefined {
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

/**
 * Runs the class-validator rules of the event's class; a class without rules passes.
 *
 * @throws InvalidEventError with the messages.
 */
export async function validateEvent({ event, definition }: Emitted): Promise<void> {
  rejectViolations(definition.type, await findViolations(event));
}

/**
 * Validates the event, and then what a handler would get.
 *
 * @returns another payload to store, if a schema has added defaults or stripped keys.
 * @throws InvalidEventError
 */
export async function validateEmitted(emitted: Emitted, { dates, isChanged }: AsReceived): Promise<unknown> {
  const { json, definition, hasListener } = emitted;
  const { schema, parsed } = definition;
  if (schema !== undefined && !parsed) {
    const sent = ownFieldsOf(emitted);
    const { added, completed } = await validateWithSchema(schema, json, definition);
    const isCompared = hasListener && added.length > 0 && mayDiffer(sent, emitted);
    const received = isCompared ? readBack({ ...emitted, hasListener: false })?.instance : undefined;
    if (received === undefined) return completed;
    const payload = JSON.parse(json);
    const stored = Object.fromEntries(added.map((key) => [key, payload[key]]));
    refuseLostValues(definition, { sent, stored, received: restoreDates(received, dates) });
    return completed;
  }
  await validateEvent(emitted);
  if (isChanged) await validateReceived(emitted);
  return undefined;
}

/** A handler validates before it restores the marked dates, so this needs an instance of its own. */
async function validateReceived(emitted: Emitted): Promise<void> {
  const { event, definition, hasListener } = emitted;
  const { instance: received, requiresArguments } = readBack(emitted) ?? {};
  // Another class may accept an instance whose constructor got no arguments.
  if (received === undefined || (requiresArguments && !hasListener)) return;
  const isCertain = ({ path }: Violation): boolean => hasListener || isOfPlainObject(path, event, received);
  rejectViolations(definition.type, (await findViolations(received)).filter(isCertain));
  if (hasListener)
    await refuseGeneratedIds(definition, JSON.parse(emitted.json), received, () => readBack(emitted)?.instance);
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
