import type { EntityManager } from 'typeorm';
import { datePathsOf } from '../event/date-marks.js';
import { type EventDefinition, type Upcast, upcastPayload } from '../event/definition.js';
import { describeNewerVersion, type ReceivedEvent } from '../event/envelope.js';
import { isObject, type JsonObject } from '../event/json.js';
import { MAX_DEPTH } from '../event/payload-json.js';
import { restoreDates, restoreValidDates } from '../event/restore-dates.js';
import { applySchema, describeIssues } from '../event/validation/apply-schema.js';
import { receivesField } from '../event/validation/declared-fields.js';
import { instantiate } from '../event/validation/instantiate.js';
import { countValues, exceedsDepth, findManyIssues } from '../event/validation/large-payloads.js';
import { withDeclaredDates } from '../event/validation/schema-dates.js';
import { instanceFromOutput } from '../event/validation/schema-instance.js';
import { findViolations } from '../event/validation/violations.js';
import { trackInstance } from '../event/values-to-mask.js';
import { InboxRefusedError, RetryLaterError, UnexpectedStateError } from '../support/errors.js';
import type { GuardedHandler } from './guarded-handler.js';
import { runInEventContext } from './handler-context.js';
import type { InboxMessage, InboxResult } from './inbox-message.js';

/** What the parameter decorators give a handler. A batch listener gets arrays. */
export interface HandlerInput {
  /** Undefined for a listener without a transaction. */
  readonly manager: EntityManager | undefined;
  /** Undefined if the handler has no class for the event. */
  readonly instance: object | undefined;
  readonly envelope: ReceivedEvent | readonly ReceivedEvent[];
}

/** Decides whether and in which transaction the handler of an admitted event is called. */
export type ApplyEvent = (
  handler: GuardedHandler,
  event: ReceivedEvent,
  call: (input: HandlerInput) => Promise<unknown>,
  signal?: AbortSignal,
) => Promise<InboxResult<unknown>>;

/** The default: the record and the handler's writes commit together. */
export const applyInTransaction: ApplyEvent = applyWith(() => undefined);

export type OrderChecks = Pick<InboxMessage, 'heldAggregate' | 'admit'>;

/** `applyInTransaction` with a check of the event's order. */
export function applyWith(
  checksOf: (handler: GuardedHandler, event: ReceivedEvent) => OrderChecks | undefined,
): ApplyEvent {
  return (handler, event, call, signal) => {
    const { inbox, consumer, keepResult, onStale } = handler;
    // Validate after the duplicate check, so that a duplicate is still acknowledged if the rules have become stricter.
    const work = async (manager: EntityManager): Promise<unknown> =>
      call({ manager, instance: await instanceFor(handler, event), envelope: event });
    const message = { consumer, event, keepResult, onStale, isDelivery: true, ...checksOf(handler, event) } as const;
    return inbox.service.process(message, work, { signal, method: handler });
  };
}

/** Records nothing and takes no connection, so a repeated delivery calls the handler again. */
export const applyWithoutTransaction: ApplyEvent = (handler, event, call) => {
  const { inbox, consumer } = handler;
  const message = { consumer, event };
  return inbox.telemetry.processing(message, async () => {
    const result = await runInEventContext(message, inbox.options.aroundHandler, async () =>
      call({ manager: undefined, instance: await instanceFor(handler, event), envelope: event }),
    );
    return { outcome: 'processed', result };
  });
};

/** Fails an event that is not a duplicate, before its upcast and validation. */
export function failUnlessDuplicate(error: Error): ApplyEvent {
  return ({ inbox, consumer, onStale }, event) =>
    inbox.service.process({ consumer, event, onStale, isDelivery: true }, () => Promise.reject(error));
}

/** The delay of an event that waits for a deployment of its handler. */
export const DEPLOYMENT_RETRY_MS = 5000;

/** No JSON of 1 MiB, a sender's default limit, has more values. */
const MOST_VALUES = 524_288;
const MAX_PROBLEM_CHARACTERS = 500;

/**
 * Builds and validates an instance of the class for the event's version. Undefined if the handler has no class for it.
 *
 * @throws InboxRefusedError (422) with a line for each of up to 100 wrong fields, which never contains a value; (413) if the
 *   payload has too many values.
 * @throws RetryLaterError if the event is newer than every class, so that it waits for a deployment.
 */
export function instanceFor(handler: GuardedHandler, event: ReceivedEvent): Promise<object> | undefined {
  const classes = handler.classesOf(event.type);
  if (classes === undefined) return undefined;
  // A listener's event was measured and validated by its emit.
  if (handler.form === undefined || handler.isBackground) refuseLargePayload(handler, event);
  return validInstance(classes, event);
}

function refuseLargePayload({ maxBodyBytes, inbox }: GuardedHandler, { type, payload }: ReceivedEvent): void {
  if (exceedsDepth(payload, MAX_DEPTH)) {
    throw new InboxRefusedError(`the payload of "${type}" is nested deeper than ${MAX_DEPTH} levels. Flatten it.`, 422);
  }
  const limit = Math.max(MOST_VALUES, Math.floor((maxBodyBytes ?? inbox.options.maxBodyBytes) / 4));
  const count = countValues(payload);
  if (count <= limit) return;
  throw new InboxRefusedError(
    `the payload of "${type}" has ${count} values, but at most ${limit} are validated. To accept it, set "maxBodyBytes" to ${count * 4} or more.`,
    413,
  );
}

/** The class of the event's version, or one that converts it. Fields can change their meaning, so no other class may read it. */
function chooseClass(classes: readonly EventDefinition[], { type, version }: ReceivedEvent): EventDefinition {
  const chosen =
    classes.find((one) => one.version === version) ?? classes.find(({ upcast }) => upcast?.[version] !== undefined);
  if (chosen !== undefined) return chosen;
  if (classes.some((known) => known.version > version)) {
    throw new InboxRefusedError(
      `the handler has no class or upcast for version ${version} of "${type}". Add an upcast from that version.`,
      422,
    );
  }
  throw new RetryLaterError(describeNewerVersion({ type, version }), DEPLOYMENT_RETRY_MS);
}

async function validInstance(classes: readonly EventDefinition[], event: ReceivedEvent): Promise<object> {
  const { type } = event;
  const definition = chooseClass(classes, event);
  const { eventClass, schema, parsed, upcast } = definition;
  const invalid = (problems: readonly string[]): Error =>
    new InboxRefusedError(`the payload of "${type}" is not valid.`, 422, { problems: problems.map(shorten) });
  if (!isObject(event.payload)) throw new InboxRefusedError(`the payload of "${type}" is not a JSON object.`, 422);

  const payload = upcast === undefined ? event.payload : await currentPayload(definition, upcast, event);
  const dates = datePathsOf(event.headers);
  if (schema !== undefined && !parsed) {
    const issues = await findManyIssues(schema, payload);
    if (issues !== undefined) throw invalid(describeIssues(issues, payload, eventClass));
    const applied = await applySchema(schema, payload, eventClass, { isField: receivesField });
    if (applied.problems !== undefined) throw invalid(applied.problems);
    const own = dates.filter(([key]) => applied.added.includes(String(key)));
    const build = (): object => restoreDates(instanceFromOutput(definition, payload, applied), own);
    return converting(definition, () => trackInstance(event.payload, build()));
  }
  const fields: object = Object(withDeclaredDates(schema, payload, 'output'));
  const { instance, complete } = converting(definition, () => instantiate(eventClass, fields));
  const violations = await findViolations(instance);
  if (violations.length > 0) throw invalid(violations.map(({ message }) => message));
  if (dates.length > 0) await restoreValidDates(instance, dates, schema);
  return trackInstance(event.payload, complete());
}

/** A problem can list every unknown key, or quote a long text. */
function shorten(problem: string): string {
  return problem.length > MAX_PROBLEM_CHARACTERS
    ? `${problem.slice(0, MAX_PROBLEM_CHARACTERS).toWellFormed()}…`
    : problem;
}

async function currentPayload(definition: EventDefinition, steps: Upcast, event: ReceivedEvent): Promise<JsonObject> {
  try {
    const payload = await upcastPayload(steps, event.version, event.payload);
    if (!isObject(payload)) throw new UnexpectedStateError('the upcast did not return an object');
    return payload;
  } catch (error) {
    throw conversionError(definition, error);
  }
}

function converting<T>(definition: EventDefinition, convert: () => T): T {
  try {
    return convert();
  } catch (error) {
    throw conversionError(definition, error);
  }
}

function conversionError({ eventClass, type }: EventDefinition, cause: unknown): InboxRefusedError {
  return new InboxRefusedError(`the payload of "${type}" cannot be converted to ${eventClass.name}.`, 422, { cause });
}
