import type { InjectionToken } from '@nestjs/common';
import type { ReceivedEvent } from '../event/envelope.js';

/** An HTTP request or a broker message, as a source sees it. */
export interface SourceMessage {
  /** By name in lower case. */
  readonly headers: Readonly<Record<string, string | undefined>>;
  /** The body as text. Reading it rejects a message that is neither UTF-8 nor valid in its declared charset. */
  readonly body: string;
  /** The body as bytes, after HTTP decompression. The inbox always sets it; a message built in a test may omit it. */
  readonly bytes?: Buffer;
  /** The parsed body, with a string for each number that would be rounded. Reading it rejects a body that is not JSON. */
  // biome-ignore lint/suspicious/noExplicitAny: like the result of JSON.parse, so that a source needs no casts.
  readonly json: any;
  /** Where the message arrived, such as `HTTP` or `Kafka topic "orders", partition 0, offset 7`. */
  readonly origin: string;
}

/** What a source finds in a message. The guard checks the id and the type. */
export interface SourceEvent extends Partial<Omit<ReceivedEvent, 'id' | 'type'>> {
  /** A string or an integer that is the same in every delivery of the event. */
  readonly id: unknown;
  /** A string. It may be absent if the handler takes all types. */
  readonly type?: unknown;
  readonly payload: unknown;
}

/** Tells the guard how to verify the messages of one sender, and where their id, type and payload are. */
export interface InboxSource {
  /**
   * Returns true for an authentic message. Any other result or exception rejects it with 401, except for a
   * RetryLaterError. Without this method, HTTP requests are verified with the `secret` of InboxModule.
   */
  verify?(message: SourceMessage): boolean | Promise<boolean>;
  /**
   * Called after verification. An exception rejects the message with 400. For a message that cannot be read, it is
   * called again to find only the type, so it must have no side effects.
   */
  read(message: SourceMessage): SourceEvent;
}

/** Creates a source at startup from providers of the application, such as `ConfigService`. */
export interface InboxSourceFactory {
  readonly inject?: readonly InjectionToken[];
  /** Called once, with the providers in the order of `inject`. */
  readonly useFactory: (...providers: never[]) => InboxSource;
}

/** Replaces fields that a built-in source has found. */
export interface SourceOptions {
  /** Receives the payload and returns the fields to replace, for example `(order) => ({ id: order.eventId })`. */
  readonly map?: (payload: SourceMessage['json'], message: SourceMessage) => Partial<SourceEvent>;
}

/** Options of a source that verifies signatures. */
export interface SignedSourceOptions extends SourceOptions {
  /** The signing secret, or several during a rotation. Startup fails if it is undefined or empty. */
  readonly secret: string | readonly string[] | undefined;
}

/** Options of a source whose signatures expire. */
export interface TimestampedSourceOptions extends SignedSourceOptions {
  /** Maximum age of a signature; default 300 seconds. */
  readonly toleranceSeconds?: number;
}

/**
 * The event type behind each read error. It is not a property of the error, because a source can throw its own errors,
 * and applications see them.
 */
const DECLARED_TYPES = new WeakMap<object, string | undefined>();

/**
 * The type of the message that a reader rejected with this error, so that a handler of other types can ignore it.
 * Undefined if the type is not certain, and for any error of verification.
 */
export function declaredTypeOf(error: unknown): string | undefined {
  return DECLARED_TYPES.get(Object(error));
}

/** Calls `read`. If it throws, calls `findType`, which may throw too, and keeps the result for `declaredTypeOf`. */
export function withDeclaredType<Result>(read: () => Result, findType: () => unknown): Result {
  try {
    return read();
  } catch (error) {
    DECLARED_TYPES.set(Object(error), certainType(findType));
    throw error;
  }
}

function certainType(findType: () => unknown): string | undefined {
  try {
    const type = findType();
    // U+FFFD stands for bytes that could not be decoded.
    return typeof type === 'string' && type.trim() !== '' && !type.includes('\uFFFD') ? type : undefined;
  } catch {
    return undefined; // The type is unreadable too. The error of the reader is reported.
  }
}

/** The type of an event in which its source found none. */
export const NO_TYPE = '(untyped)';

/** The type of a Debezium record that declares none. */
export const UNTYPED = 'debezium.outbox';

/** Whether the sender named a type. Only then can a consumer know that a message is not meant for it. */
export function isRealType(type: string | undefined): type is string {
  return type !== undefined && type !== UNTYPED && type !== NO_TYPE && type.trim() !== '';
}
