import { Logger } from '@nestjs/common';
import { TransactionEndedError } from '../../support/errors.js';
import { withStack } from '../../support/log-text.js';
import { enclosingEntries } from '../ambient-context.js';
import { hasHooks, markHookedOnce, processWide } from '../process-state.js';

/** Returns false to let Node report the rejection. */
type Handler = () => boolean;

/** In this mode, Node first raises an unhandled rejection as an uncaught exception. */
const IS_STRICT = /--unhandled-rejections[= ]strict/.test([process.env.NODE_OPTIONS, ...process.execArgv].join(' '));

const handlers = processWide('rejection-handlers', () => new WeakMap<object, Handler>());
const thrownRefusals = processWide('thrown-refusals', () => new WeakSet<object>());

/**
 * Calls `handler` instead of Node's handling if this error becomes an unhandled rejection. The rejected promise is often
 * the application's, so the library cannot attach a handler to it. A listener for `unhandledRejection` would also keep
 * all other rejections from ending the process.
 */
export function onUnhandled(error: unknown, handler: Handler): void {
  const earlier = handlers.get(Object(error));
  handlers.set(Object(error), earlier ? () => handler() || earlier() : handler);
  interceptEmit();
}

function interceptEmit(): void {
  // Checked every time, because packages that wrap `emit` may restore the original.
  const { emit } = process;
  if (hasHooks(emit)) return;
  process.emit = function (this: NodeJS.Process, ...args: unknown[]) {
    return isHandled(args) || Reflect.apply(emit, this, args);
  } as typeof emit; // the arguments of all overloads pass through unchanged
  markHookedOnce(process.emit);
}

function isHandled([event, reason, origin]: readonly unknown[]): boolean {
  if (event !== 'unhandledRejection' && event !== 'uncaughtException') return false;
  // rxjs collects the errors of finalizers in `errors`.
  const errors = [Object(reason).errors ?? reason].flat();
  if (errors.length > 0 && errors.every((error) => thrownRefusals.has(error))) {
    logUnawaited(errors[0]);
    return true;
  }
  const isRaised = IS_STRICT && event === 'uncaughtException' && origin === 'unhandledRejection';
  if (event !== 'unhandledRejection' && !isRaised) return false;
  if (!handlers.get(Object(reason))?.()) return false;
  if (isRaised) handlers.set(Object(reason), () => true); // Node emits `unhandledRejection` next
  return true;
}

/** Marks an error that the library causes in work that may not be awaited. If it is unhandled, it is logged. */
export function asRefusal<E extends Error>(error: E): E {
  onUnhandled(error, () => {
    logUnawaited(error);
    return true;
  });
  return error;
}

/** Like `asRefusal`, for a synchronous call, which may also be in a timer or in rxjs's `finalize`. */
export function asThrownRefusal<E extends Error>(error: E): E {
  thrownRefusals.add(error);
  interceptEmit();
  return error;
}

/** Lets Node report an outermost transaction's error as unhandled, so that a script that ignores it still fails. */
export function leaveToNode(error: unknown): void {
  const isLateWork = error instanceof TransactionEndedError || enclosingEntries().length > 0;
  if (!isLateWork) handlers.delete(Object(error));
}

export function logUnawaited(error: unknown): void {
  new Logger('Outbox').error(...withStack('work that was not awaited has failed', error));
}
