import { Logger } from '@nestjs/common';
import { hasErrorCode } from '../database/sql-state.js';
import type { EventClass, EventDefinition } from '../event/definition.js';
import type { ReceivedEvent } from '../event/envelope.js';
import { isObject } from '../event/json.js';
import { HeldEventError } from '../event/out-of-order.js';
import { maskText, sensitivePaths, sensitiveValues } from '../event/sensitive.js';
import type { FieldPath } from '../event/sensitive-marks.js';
import { instantiate } from '../event/validation/instantiate.js';
import { valuesToMask } from '../event/values-to-mask.js';
import {
  DestinationUnavailableError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
} from '../support/errors.js';
import { describeError, logLine, storableText } from '../support/log-text.js';
import { withoutUrlPaths } from '../support/url-paths.js';

/** Why a handler did not process a message. */
export interface HandlerFailure {
  readonly error: unknown;
  readonly handler: FailedHandler;
  /** Undefined if the message could not be read. */
  readonly event: ReceivedEvent | undefined;
  /** Whether the handler threw the error, and not the inbox. */
  readonly isFromHandler?: boolean;
}

/** The part of a GuardedHandler that the treatment of a failure needs. */
interface FailedHandler extends WithClasses {
  readonly consumer: string;
  readonly where: string;
  readonly ordered?: boolean | 'arrival-per-process' | undefined;
  readonly source?: unknown;
}

/** When and why a handler gets a broker message again. */
export interface Retry {
  readonly delayMs: number;
  /** The end of the delay, on the monotonic clock. */
  readonly dueAtMs: number;
  /** In an `outage` the inbox's database is at fault; a `deferral` was requested with RetryLaterError. */
  readonly reason: 'failure' | 'outage' | 'deferral';
}

/**
 * Logs the inbox's own rejections and deferrals. An error of the handler is left to the application.
 *
 * `events` are those that the error may quote. The status is logged only if `isHttp`, because no other sender gets one.
 */
export function logFailure({ error, handler, event }: HandlerFailure, { events = [event], isHttp = false } = {}): void {
  const maskValues = maskerOf(handler, ...events);
  const mask = (text: string): string => maskValues(withoutUrlPaths(text));
  const logger = new Logger('Inbox');
  const fields = { consumer: handler.consumer, handler: handler.where, id: event?.id, type: event?.type };
  if (error instanceof InboxConflictError) {
    logger.error(logLine('event id reused with different content', fields));
  } else if (error instanceof InboxRefusedError) {
    // Only the class of the cause, because its message can quote a secret or the body.
    const details = {
      problems: storableText(mask(error.problems.join('; '))) || undefined,
      cause: Object(error.cause).name,
    };
    const status = isHttp ? error.status : undefined;
    logger.warn(logLine('message refused', { ...fields, status, reason: mask(error.message), ...details }));
  } else if (error instanceof InboxUnavailableError && !(error instanceof HeldEventError)) {
    const reason = error.cause === undefined ? error.message : describeError(error.cause);
    logger.warn(logLine('message deferred', { ...fields, reason: mask(reason) }));
  }
}

/** The part of a handler that masking needs. */
interface WithClasses {
  readonly knownClasses?: readonly EventDefinition[];
}

/**
 * The sensitive paths of a received payload, from `@Sensitive` on the handler's classes. Another version may name its
 * fields differently, so the whole payload is sensitive if there are paths but no class has the event's version.
 */
export function receivedPaths(handler: WithClasses, { type, version, payload }: ReceivedEvent): FieldPath[] {
  const classes = handler.knownClasses?.filter((known) => known.type === type) ?? [];
  const paths = classes.flatMap(({ eventClass }) => pathsOf(eventClass, payload));
  return paths.length === 0 || classes.some((known) => known.version === version) ? paths : [[]];
}

/** Returns a function that masks the sensitive values of these events in a text that is logged, stored or sent. */
export function maskerOf(
  handler: WithClasses,
  ...events: readonly (ReceivedEvent | undefined)[]
): (text: string) => string {
  let values: readonly string[] | undefined;
  return (text) => {
    values ??= events.flatMap((event) =>
      event ? [...sensitiveValues(event.payload, receivedPaths(handler, event)), ...valuesToMask(event.payload)] : [],
    );
    return maskText(text, values);
  };
}

/** Instantiates the event, because only an instance reveals `@Sensitive` in the classes that `@Type` nests. */
function pathsOf(eventClass: EventClass, payload: unknown): readonly FieldPath[] {
  try {
    if (isObject(payload)) return sensitivePaths(instantiate(eventClass, payload).instance);
  } catch {
    // The handler reports a payload that cannot be converted. The marks of the class itself still apply.
  }
  return sensitivePaths(Object.create(eventClass.prototype));
}

/** The inbox cannot take any event at present. Applications see it as an InboxUnavailableError. */
export class InboxOutageError extends InboxUnavailableError {
  override readonly name = 'InboxUnavailableError';
}

/** An outage in which the database cannot be reached or refuses writes. */
export class DatabaseOutageError extends InboxOutageError {}

/** The database has rejected the transaction of one event, and can take others. */
export class ContentionError extends InboxUnavailableError {
  override readonly name = 'InboxUnavailableError';
}

/** The error for an event that the database did not take. Without a cause, another delivery of it is in progress. */
export function toUnavailableError(message: string, retryAfterSeconds: number, cause: unknown): InboxUnavailableError {
  if (cause === undefined) return new InboxUnavailableError(message, retryAfterSeconds);
  if (isLimitedToEvent(cause)) return new ContentionError(message, retryAfterSeconds, cause);
  return new DatabaseOutageError(message, retryAfterSeconds, cause);
}

/** Whether the sender's other events would fail too. Any other InboxUnavailableError concerns only its own event. */
export function concernsEveryEvent(error: InboxUnavailableError): boolean {
  return error instanceof InboxOutageError || error instanceof DestinationUnavailableError;
}

/** Serialization failure, deadlock, lock not available, a canceled statement, and SQLite's busy timeout. */
const CONTENTION = /^(40001|40P01|55P03|57014)$|^SQLITE_(BUSY|LOCKED)/;

/** Data exception, integrity constraint violation, program limit exceeded. */
const CONTENT = /^(22|23|54)...$/;

/** Whether a database error concerns one event's transaction, so that the database can still take other events. */
function isLimitedToEvent(error: unknown): boolean {
  return hasErrorCode(error, CONTENTION) || hasErrorCode(error, CONTENT);
}
