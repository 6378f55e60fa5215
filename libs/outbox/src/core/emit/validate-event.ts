import { Logger } from '@nestjs/common';
import type { EventDefinition } from '../event/definition.js';
import { warnAboutUnknownSensitivePaths } from '../event/diagnostics/unknown-sensitive-paths.js';
import type { StandardSchema } from '../event/event-schema.js';
import { isComposite } from '../event/json.js';
import { declaresField } from '../event/validation/declared-fields.js';
import { type Instantiated, instantiate } from '../event/validation/instantiate.js';
import { withDeclaredDates } from '../event/validation/schema-dates.js';
import { findViolations, type Violation } from '../event/validation/violations.js';
import { InvalidEventError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';
import { compareReceived, findFlatChanges } from './compare-received.js';
import { checkParsedKeys, validateWithSchema } from './validate-with-schema.js';

const REPORTED = new WeakSet<EventDefinition>();

interface AsReceived {
  readonly received?: object;
  readonly validate?: () => Promise<void>;
}

/**
 * Runs the class-validator rules of the event's class; a class without rules passes.
 *
 * @throws InvalidEventError with every message.
 */
export async function validateEvent(event: object, type: string): Promise<void> {
  rejectViolations(type, await findViolations(event));
}

/**
 * Reads the payload back as a handler of the same class would. A value that arrives in another form is logged, not
 * rejected, because the receiver may use another class or language.
 *
 * @returns the handler's instance, if the event has nested values and can be read back, and a function that rejects with
 *   InvalidEventError if a nested plain object breaks the rules of the class that `@Type` names.
 */
export function readAsReceived(event: object, json: string, definition: EventDefinition): AsReceived {
  const { schema, parsed } = definition;
  // Startup has not seen a class that is routed by the name of its type.
  warnAboutUnknownSensitivePaths(definition);
  if (schema !== undefined && !parsed) return readWithSchema(schema, event, json, definition);
  if (schema !== undefined) checkParsedKeys(schema, json, definition);
  if (!Object.values(event).some(isComposite)) {
    const paths = findFlatChanges(event, json);
    return paths.length === 0 ? {} : { validate: async () => warnAboutChange(definition, paths) };
  }
  const { instance: received, requiresArguments } = readBack(definition, json) ?? {};
  if (received === undefined) return { validate: async () => warnAboutUnreadable(definition, json) };
  const { changed, indirect, hasNewInstances } = compareReceived(event, received);
  const validate = async (): Promise<void> => {
    // An instance whose constructor got no arguments may break its rules although the event is valid, so only handlers check it.
    const violations = hasNewInstances && !requiresArguments ? await findViolations(received) : [];
    rejectViolations(
      definition.type,
      violations.filter(({ path }) => !overlaps(path, changed)),
    );
    warnAboutChange(definition, [...changed, ...indirect]);
  };
  return { received, validate };
}

/** The schema checks its own fields. Those that the class adds are read back as in a class without a schema. */
function readWithSchema(schema: StandardSchema, event: object, json: string, definition: EventDefinition): AsReceived {
  const nested = Object.entries(event).filter(
    ([key, value]) => isComposite(value) && declaresField(definition.eventClass, key),
  );
  const received = nested.length === 0 ? undefined : readBack(definition, json)?.instance;
  const { changed = [], indirect = [] } = received ? compareReceived(Object.fromEntries(nested), received) : {};
  const validate = async (): Promise<void> => {
    const added = await validateWithSchema(schema, json, definition);
    const isAdded = (path: string): boolean => added.some((key) => path.startsWith(`${key}.`));
    warnAboutChange(definition, [...changed, ...indirect].filter(isAdded));
  };
  return { received, validate };
}

function warnAboutChange(definition: EventDefinition, paths: readonly string[]): void {
  if (paths.length === 0 || REPORTED.has(definition)) return;
  REPORTED.add(definition);
  // A class-validator rule would replace a schema that validates the event.
  const decorators = `${definition.schema && !definition.parsed ? '' : '@IsDate(), '}@Type() or @Transform()`;
  new Logger('Outbox').warn(
    logLine(
      `a handler of this class receives a different value; declare it with ${decorators}, or convert it before the emit, as with date.toISOString()`,
      {
        event: definition.eventClass.name,
        // The path is empty if the result of the event's own `toJSON()` differs.
        property: paths.find(Boolean)?.slice(0, -1) ?? 'toJSON()',
      },
    ),
  );
}

/** Names a field that no handler of this class could read, such as a declared value object that rejects its own JSON. */
function warnAboutUnreadable(definition: EventDefinition, json: string): void {
  if (REPORTED.has(definition)) return;
  const paths = Object.entries(Object(JSON.parse(json))).flatMap(([key, value]) =>
    readBack(definition, JSON.stringify({ [key]: value })) === undefined ? `${key}.` : [],
  );
  warnAboutChange(definition, paths);
}

function readBack({ eventClass, schema }: EventDefinition, json: string): Instantiated | undefined {
  try {
    return instantiate(eventClass, Object(withDeclaredDates(schema, JSON.parse(json), 'output')));
  } catch {
    return undefined; // A class that is only emitted need not be readable.
  }
}

function overlaps(path: string, others: ReadonlySet<string>): boolean {
  return others.has(path) || [...others].some((other) => other.startsWith(path) || path.startsWith(other));
}

function rejectViolations(type: string, violations: readonly Violation[]): void {
  if (violations.length === 0) return;
  const messages = violations.map(({ message }) => message);
  throw new InvalidEventError(`event ${type} is not valid: ${messages.join('; ')}. Nothing was stored.`);
}
