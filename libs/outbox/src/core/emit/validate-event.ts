import { Logger } from '@nestjs/common';
import { warnAboutAbsentMarks } from '../event/absent-marks.js';
import { declaresField } from '../event/declared-fields.js';
import type { EventDefinition } from '../event/definition.js';
import type { StandardSchema } from '../event/event-schema.js';
import { type Instantiated, instantiate } from '../event/instantiate.js';
import { isComposite, isPlainObject } from '../event/json.js';
import { withDeclaredDates } from '../event/schema-dates.js';
import { findViolations, type Violation } from '../event/violations.js';
import { InvalidEventError } from '../support/errors.js';
import { logLine } from '../support/log-text.js';
import { checkParsedKeys, validateWithSchema } from './validate-with-schema.js';

const REPORTED = new WeakSet<EventDefinition>();

/** Paths, written as in a Violation, at which a handler's instance differs from the emitted event. */
interface Differences {
  readonly changed: Set<string>;
  /** Whether a plain object became an instance, whose rules have not been run yet. */
  hasNewInstances: boolean;
}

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
  warnAboutAbsentMarks(definition);
  if (schema !== undefined && !parsed) return readWithSchema(schema, event, json, definition);
  if (schema !== undefined) checkParsedKeys(schema, json, definition);
  if (!Object.values(event).some(isComposite)) return {};
  const { instance: received, requiresArguments } = readBack(definition, json) ?? {};
  if (received === undefined) return {};
  const differences: Differences = { changed: new Set(), hasNewInstances: false };
  compare(event, received, '', differences);
  const { changed, hasNewInstances } = differences;
  const validate = async (): Promise<void> => {
    // Earlier versions accepted the nested objects of a class that requires arguments, so only its handlers check them.
    const violations = hasNewInstances && !requiresArguments ? await findViolations(received) : [];
    rejectViolations(
      definition.type,
      violations.filter(({ path }) => !overlaps(path, changed)),
    );
    warnAboutChange(definition, changed);
  };
  return { received, validate };
}

/** The schema checks its own fields. Those that the class adds are read back as in a class without a schema. */
function readWithSchema(schema: StandardSchema, event: object, json: string, definition: EventDefinition): AsReceived {
  const nested = Object.entries(event).filter(
    ([key, value]) => isComposite(value) && declaresField(definition.eventClass, key),
  );
  const received = nested.length === 0 ? undefined : readBack(definition, json)?.instance;
  const differences: Differences = { changed: new Set(), hasNewInstances: false };
  if (received !== undefined) compare(Object.fromEntries(nested), received, '', differences);
  const validate = async (): Promise<void> => {
    const added = await validateWithSchema(schema, json, definition);
    const isAdded = (path: string): boolean => added.some((key) => path.startsWith(`${key}.`));
    warnAboutChange(definition, [...differences.changed].filter(isAdded));
  };
  return { received, validate };
}

function warnAboutChange(definition: EventDefinition, [path]: Iterable<string>): void {
  if (path === undefined || REPORTED.has(definition)) return;
  REPORTED.add(definition);
  // A class-validator rule would replace a schema that validates the event.
  const decorators = `${definition.schema && !definition.parsed ? '' : '@IsDate(), '}@Type() or @Transform()`;
  new Logger('Outbox').warn(
    logLine(
      `a handler of this class receives a different value; declare it with ${decorators}, or convert it before the emit, as with date.toISOString()`,
      {
        event: definition.eventClass.name,
        property: path.slice(0, -1),
      },
    ),
  );
}

function readBack({ eventClass, schema }: EventDefinition, json: string): Instantiated | undefined {
  try {
    return instantiate(eventClass, Object(withDeclaredDates(schema, JSON.parse(json), 'output')));
  } catch {
    return undefined; // A class that is only emitted need not be readable.
  }
}

function compare(sent: unknown, received: unknown, path: string, differences: Differences): void {
  if (sent === undefined || sent === received || (typeof sent === 'string' && sent.toWellFormed() === received)) return;
  if (!isComposite(sent) || !isComposite(received)) differences.changed.add(path);
  else if (typeof sent.toJSON === 'function') {
    if (JSON.stringify(sent) !== JSON.stringify(received) || isPlainObject(received)) differences.changed.add(path);
  } else {
    differences.hasNewInstances ||= isPlainObject(sent) && !isPlainObject(received);
    for (const key of Object.keys(sent)) {
      if (!(key in Object.prototype)) compare(sent[key], received[key], `${path}${key}.`, differences);
    }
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
