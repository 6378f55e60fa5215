import type { AroundHandler } from '../event/around-handler.js';
import { runCausedBy } from '../event/envelope.js';
import { ConfigurationError } from '../support/errors.js';
import type { InboxMessage } from './inbox-message.js';

/** Runs a handler in the context of its event. The hook cannot skip the handler, repeat it or hide its failure. */
export function runInEventContext<T>(
  { event }: Pick<InboxMessage, 'event'>,
  around: AroundHandler | undefined,
  handler: () => Promise<T>,
): Promise<T> {
  if (around === undefined) return runCausedBy(event, handler);
  return runCausedBy(event, () => runAround({ ...event, headers: event.headers ?? {} }, around, handler));
}

export async function runAround<T>(
  event: Parameters<AroundHandler>[0],
  around: AroundHandler,
  handler: () => Promise<T>,
): Promise<T> {
  let handled: Promise<T> | undefined;
  let isOver = false;
  // A late call must not run the handler, which would then be outside the transaction.
  const start = async (): Promise<T> => (isOver ? throwNotCalled() : handler());
  const next = (): Promise<T> => {
    handled ??= start();
    handled.catch(() => undefined); // reported below, even if the hook ignores it
    return handled;
  };
  try {
    await around(event, next);
  } finally {
    isOver = true;
    await handled?.catch(() => undefined); // the handler must end before the rollback
  }
  return handled ?? throwNotCalled();
}

/** Runs `inner` inside `outer`. Either may be missing, and the same function runs once. */
export function nestAroundHandlers(outer?: AroundHandler, inner?: AroundHandler): AroundHandler | undefined {
  if (outer === undefined || inner === undefined || outer === inner) return outer ?? inner;
  return (event, next) => runAround(event, outer, () => runAround(event, inner, next));
}

function throwNotCalled(): never {
  throw new ConfigurationError(
    '"aroundHandler" returned without calling next(), so the event was not processed. Return the result of next().',
  );
}
