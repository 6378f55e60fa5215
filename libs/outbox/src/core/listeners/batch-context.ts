import { isDeepStrictEqual } from 'node:util';
import { isPerEventHeader } from '../event/causation.js';
import type { EventHeaders, ReceivedEvent } from '../event/envelope.js';
import { isPlainObject } from '../event/json-object.js';
import { type AroundHandler, runAround, runInEventContext } from '../inbox/handler-context.js';
import { ConfigurationError } from '../support/errors/startup-errors.js';

/** The default key with `aroundHandler`: the headers, apart from those that the library sets for each event. */
export function headersKey({ headers }: ReceivedEvent): string {
  return JSON.stringify(Object.entries(sharedHeaders(headers)).sort());
}

/**
 * Runs a batch listener in the context of its events. The hook must not apply one event's tenant to another, so it can read
 * only values that are equal in all of them. Reading any other fails the call, even if the hook catches the error.
 */
export async function runInBatchContext<T>(
  events: readonly [ReceivedEvent, ...ReceivedEvent[]],
  around: AroundHandler | undefined,
  handler: () => Promise<T>,
): Promise<T> {
  if (events.length === 1) return runInEventContext({ event: events[0] }, around, handler);
  if (around === undefined) return handler();
  let differing: string | undefined;
  const check = (): void => {
    if (differing !== undefined) throw notSharedError(differing);
  };
  const comparable = events.map((event) => ({ ...event, headers: sharedHeaders(event.headers) }));
  const shared = sharedView(comparable, 'event', (path) => {
    differing = path;
    check();
  });
  // It has the members of an event.
  const result = await runAround(shared as ReceivedEvent, around, () => {
    check();
    return handler();
  });
  check();
  return result;
}

/** The value, if all are equal. Objects that differ become one whose members are compared when they are read. */
function sharedView(values: readonly unknown[], path: string, onDifference: (path: string) => void): unknown {
  const [first] = values;
  if (values.every((value) => isDeepStrictEqual(value, first))) return first;
  if (!values.every(isPlainObject)) return onDifference(path);
  const view = {};
  for (const name of new Set(values.flatMap((value) => Object.keys(value)))) {
    const members = (): unknown[] => values.map((value) => value[name]);
    const get = (): unknown => sharedView(members(), `${path}.${name}`, onDifference);
    Object.defineProperty(view, name, { get, enumerable: true });
  }
  return view;
}

function notSharedError(path: string): ConfigurationError {
  return new ConfigurationError(
    `"aroundHandler" reads ${path}, which differs within a batch, so the batch is split. If that is the tenant, return it from "batch.groupBy".`,
  );
}

function sharedHeaders(headers: EventHeaders): EventHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !isPerEventHeader(name)));
}
