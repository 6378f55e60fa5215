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
