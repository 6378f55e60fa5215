import { AsyncResource } from 'node:async_hooks';
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { EntityManager } from 'typeorm';
import { type ReceivedEvent, runCausedByBatch } from '../event/envelope.js';
import { type EnterContext, keepContext } from '../event/event-context.js';
import { type AroundHandler, runInEventContext } from '../inbox/handler-context.js';
import { runIsolated } from '../support/background.js';
import { ConfigurationError } from '../support/errors.js';
import { whenSettled } from '../support/timing.js';
import { inTraceOf } from '../telemetry/inbox-telemetry.js';
import { ambient, currentContext } from '../transaction/ambient-context.js';
import { statementActivityOf } from '../transaction/outer-transaction.js';

interface SharedCall {
  readonly around: AroundHandler | undefined;
  readonly manager: EntityManager;
  /** Counts the unfinished calls of `runForEvent()`. */
  readonly eventWork: { running: number };
}

/** Hooks that were seen to wait or to use the transaction before `next()`. */
const hooksWithIo = new WeakSet<AroundHandler>();

export function needsOwnTransaction(around: AroundHandler | undefined): boolean {
  return around !== undefined && hooksWithIo.has(around);
}

/**
 * Calls `aroundHandler` for each event, and runs the handler once while all of those calls wait in `next()`. The handler
 * enters their contexts with `runForEvent()`.
 *
 * That is safe only for a hook that sets async context. A statement such as `set local` would apply to every event, and a
 * hook that waits may need a lock that its call for an earlier event holds. Either fails the call before the handler starts.
 */
export async function runInSeparateContexts<T>(
  events: readonly ReceivedEvent[],
  { around, manager, eventWork }: SharedCall,
  handler: () => Promise<T>,
): Promise<T> {
  const hooks: Promise<unknown>[] = [];

  const enter = (event: ReceivedEvent): Promise<'entered'> =>
    new Promise((resolve, reject) => {
      const next = (): Promise<T> => {
        resolve('entered');
        return handled.finally(keepContext(event, captureContext(eventWork)));
      };
      const hook = runIsolated(() => inTraceOf(event, () => runInEventContext({ event }, around, next)));
      hook.catch(reject);
      hooks.push(hook);
    });

  const entersWithoutIo = async (): Promise<boolean> => {
    const activity = statementActivityOf(manager);
    const sent = activity?.sent;
    const nextTurn = yieldToEventLoop('waited');
    for (const event of events) if ((await Promise.race([enter(event), nextTurn])) === 'waited') return false;
    await nextTurn; // for a statement that the hook has not awaited
    return activity?.sent === sent;
  };

  // Starts in a later microtask, because `next` refers to it.
  const handled: Promise<T> = Promise.resolve().then(async () => {
    if ((await entersWithoutIo()) || around === undefined) return runCausedByBatch(handler);
    hooksWithIo.add(around);
    throw new ConfigurationError(
      '"aroundHandler" waits or uses the transaction before next(), so each event gets its own transaction from now on. No attempt was spent.',
    );
  });

  // Every hook must end before the transaction does.
  await handled.finally(() => Promise.allSettled(hooks));
  await Promise.all(hooks);
  return handled;
}

/** The current async context, except for the transaction: the code that enters it may be in a nested one. */
function captureContext(eventWork: SharedCall['eventWork']): EnterContext {
  const resource = new AsyncResource('OutboxEventContext');
  return (work) => {
    const transactions = currentContext();
    eventWork.running += 1;
    const result = resource.runInAsyncScope(() => ambient.run(transactions, work));
    return whenSettled(result, () => {
      eventWork.running -= 1;
    });
  };
}
