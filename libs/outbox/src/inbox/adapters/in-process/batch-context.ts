import { ConfigurationError } from '../../../errors/index.js';
import { type EventHeaders, isPerEventHeader, type ReceivedEvent } from '../../../event/index.js';
import { type AroundHandler, runAround, runInEventContext } from '../../core/handler-context.js';

/** A tenant can also be read from these, and equal headers say nothing about them. */
const OWN_MEMBERS = ['payload', 'aggregateId'] as const;

/** The default key with `aroundHandler`: the headers, apart from those that the library sets for each event. */
export function headersKey({ headers }: ReceivedEvent): string {
  return JSON.stringify(Object.entries(sharedHeaders(headers)).sort());
}

/**
 * Runs a batch listener in the context of its events. The hook gets the first event, and must not apply its tenant to
 * events of another one. Unless the application has grouped them itself, it can therefore read only what they share.
 */
export function runInBatchContext<T>(
  [first, ...others]: readonly [ReceivedEvent, ...ReceivedEvent[]],
  { around, isGrouped }: { readonly around: AroundHandler | undefined; readonly isGrouped: boolean },
  handler: () => Promise<T>,
): Promise<T> {
  if (others.length === 0) return runInEventContext({ event: first }, around, handler);
  if (around === undefined) return handler();
  return isGrouped ? runAround(first, around, handler) : runAroundSharedPart(first, around, handler);
}

/** Fails if a member that is not shared has been read, even if the hook has caught the error and chosen a default. */
async function runAroundSharedPart<T>(
  event: ReceivedEvent,
  around: AroundHandler,
  handler: () => Promise<T>,
): Promise<T> {
  let readMember: string | undefined;
  const check = (): void => {
    if (readMember !== undefined) throwNotShared(readMember);
  };
  const shared = { ...event, headers: sharedHeaders(event.headers) };
  for (const member of OWN_MEMBERS) {
    const get = (): void => {
      readMember = member;
      check();
    };
    Object.defineProperty(shared, member, { get });
  }
  const result = await runAround(shared, around, () => {
    check();
    return handler();
  });
  check();
  return result;
}

function throwNotShared(member: string): never {
  throw new ConfigurationError(
    `"aroundHandler" reads the event's ${member}, which differs within a batch, so the events are handled one by one. Set "batch.groupBy" to a function that returns the tenant.`,
  );
}

function sharedHeaders(headers: EventHeaders): EventHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([name]) => !isPerEventHeader(name)));
}
