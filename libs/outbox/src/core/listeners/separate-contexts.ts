import { AsyncResource } from 'node:async_hooks';
import { setImmediate as yieldToEventLoop } from 'node:timers/promises';
import type { EntityManager } from 'typeorm';
import type { AroundHandler } from '../event/around-handler.js';
import { type ReceivedEvent, runCausedByBatch } from '../event/envelope.js';
import { type EnterContext, keepContext } from '../event/event-context.js';
import { runInEventContext } from '../inbox/handler-context.js';
import { runIsolated } from '../support/background.js';
import { ConfigurationError } from '../support/errors.js';
import { inTraceOf } from '../telemetry/inbox-telemetry.js';
import { ambient, currentContext } from '../transaction/ambient-context.js';
import { statementActivityOf } from '../transaction/outer-transaction.js';
import type { BatchEligibility } from './batch-eligibility.js';

interface SharedCall {
  readonly around: AroundHandler | undefined;
  readonly manager: EntityManager;
  readonly eligibility: BatchEligibility;
  /** The event of each unfinished call of `runForEvent()`. */
  readonly eventWork: ReceivedEvent[];
}

/**
 * Calls `aroundHandler` for each event, and runs the handler once while all of those calls wait in `next()`. The handler
 * enters their contexts with `runForEvent()`.
 *
 * That is safe only for a hook that sets async context. A statement such as `set local` would apply to every event, and a
 * hook that waits may need a lock that its call for an earlier event holds. Either fails the call before the handler starts.
 * A statement after `next()` or inside `runForEvent()` fails it too, even if the handler catches the error.
 */
export async function runInSeparateContexts<T>(
  events: readonly ReceivedEvent[],
  { around, manager, eligibility, eventWork }: SharedCall,
  handler: () => Promise<T>,
): Promise<T> {
  const hooks: Promise<unknown>[] = [];
  const activity = statementActivityOf(manager);
  let sentByHandlerEnd: number | undefined;
  let violation: ConfigurationError | undefined;

  const watch = async <Result>(event: ReceivedEvent, work: () => Promise<Result>): Promise<Result> => {
    const sent = activity?.sent;
    eventWork.push(event);
    const result = await work().finally(() => {
      eventWork.splice(eventWork.indexOf(event), 1);
      if (activity?.sent === sent) return;
      eligibility.ruleOutType(event);
      violation ??= notSharedError(
        `the work for an event of the type "${event.type}" uses the transaction, so each of them`,
      );
    });
    if (violation !== undefined) throw violation;
    return result;
  };

  const enter = (event: ReceivedEvent): Promise<'entered'> =>
    new Promise((resolve, reject) => {
      const next = (): Promise<T> => {
        resolve('entered');
        const inContext = captureContext();
        return handled.finally(keepContext(event, (work) => watch(event, () => inContext(work))));
      };
      const hook = runIsolated(() => inTraceOf(event, () => runInEventContext({ event }, around, next)));
      hook.catch(reject);
      hooks.push(hook);
    });

  const entersWithoutIo = async (): Promise<boolean> => {
    const sent = activity?.sent;
    const nextTurn = yieldToEventLoop('waited');
    for (const event of events) if ((await Promise.race([enter(event), nextTurn])) === 'waited') return false;
    await nextTurn; // for a statement that the hook has not awaited
    return activity?.sent === sent;
  };

  // Starts in a later microtask, because `next` refers to it.
  const handled: Promise<T> = Promise.resolve().then(async () => {
    if (!(await entersWithoutIo()) && around !== undefined) {
      eligibility.ruleOut();
      throw notSharedError('"aroundHandler" waits or uses the transaction before next(), so each event');
    }
    const result = await runCausedByBatch(handler);
    sentByHandlerEnd = activity?.sent;
    if (violation !== undefined) throw violation;
    return result;
  });

  // Every hook must end before the transaction does.
  await handled.finally(() => Promise.allSettled(hooks));
  await Promise.all(hooks);
  if (around !== undefined && activity?.sent !== sentByHandlerEnd) {
    eligibility.ruleOut();
    throw notSharedError('"aroundHandler" uses the transaction after next(), so each event');
  }
  return handled;
}

/** The current async context, except for the transaction: the code that enters it may be in a nested one. */
function captureContext(): EnterContext {
  const resource = new AsyncResource('OutboxEventContext');
  return (work) => {
    const transactions = currentContext();
    return resource.runInAsyncScope(() => ambient.run(transactions, work));
  };
}

function notSharedError(causeAndSubject: string): ConfigurationError {
  return new ConfigurationError(`${causeAndSubject} gets its own transaction from now on. No attempt was spent.`);
}
