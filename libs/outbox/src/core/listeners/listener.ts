import { hash } from 'node:crypto';
import type { ListenerForm } from '../config/module-options.js';
import { isInaccessible } from '../database/sql-state.js';
import type { ReceivedEvent } from '../event/envelope.js';
import type { HandlerAttempt, ListenerAttempt } from '../event/handlers.js';
import { type ApplyEvent, applyInTransaction, applyWithoutTransaction } from '../inbox/apply-event.js';
import { ContentionError, DatabaseOutageError, logFailure, maskerOf } from '../inbox/failure.js';
import type { GuardedHandler, InboxServices } from '../inbox/guarded-handler.js';
import { InboundMessage, type Sender } from '../inbox/inbound-message.js';
import type { GlobalEnhancerWatch, HandlerCall } from '../inbox/nest/handler-caller.js';
import { abandonmentOf, hasCommitted, setCommitCheck, statedLimitOf, wasCutOff } from '../support/abandonment.js';
import { ConfigurationError, DestinationUnavailableError, RetryLaterError } from '../support/errors.js';
import { describeError } from '../support/log-text.js';
import { wallClockMs } from '../support/timing.js';
import { commitCheckOf } from '../transaction/outer-transaction.js';
import { readingFromPrimary } from '../transaction/typeorm/primary-reads.js';
import { BatchEligibility } from './batch-eligibility.js';
import { IdleTransactionWatch } from './diagnostics/idle-transaction-watch.js';
import { ListenerFailureLog } from './diagnostics/listener-failure-log.js';
import { REQUEST_SCOPE_RECIPE } from './diagnostics/request-scoped.js';

const UNFINISHED_AFTER_COMMIT = 'listener committed, but a callback of afterCommit() or an interceptor did not finish';

/** One method that the dispatcher calls. The dispatcher gets every failure and decides about a retry, so nothing is parked. */
export class Listener {
  readonly eligibility: BatchEligibility;
  private readonly failures = new ListenerFailureLog();
  private readonly idleWatch = new IdleTransactionWatch();

  /** @param callHandler undefined for a request-scoped listener, which cannot be called. */
  constructor(
    readonly handler: GuardedHandler,
    readonly form: ListenerForm,
    private readonly callHandler: HandlerCall | undefined,
    private readonly enhancers: GlobalEnhancerWatch,
  ) {
    this.eligibility = new BatchEligibility(handler.where, callHandler?.hasEnhancers === true);
  }

  takes({ type }: ReceivedEvent): boolean {
    return this.handler.types?.has(type) ?? true;
  }

  /**
   * A listener may return early when its signal aborts. With a transaction, that signal therefore aborts only together with
   * the rollback. After a lost lease the run goes on, because its inbox record holds back a second one.
   */
  handle(
    event: ReceivedEvent,
    { number, signal }: HandlerAttempt = firstAttempt(),
  ): Promise<'processed' | 'duplicate'> {
    const { transaction } = this.form;
    const context = new InProcessContext(event, { number, signal: transaction ? abandonmentOf(signal) : signal });
    return this.call(context, event.payload, transaction ? applyInTransaction : applyWithoutTransaction, signal);
  }

  /** Takes one message through the method's enhancers. @param data the value of `@Payload()`. */
  async call(
    context: InProcessContext,
    data: unknown,
    apply: ApplyEvent,
    signal: AbortSignal,
  ): Promise<'processed' | 'duplicate'> {
    const { where } = this.handler;
    const { callHandler } = this;
    if (callHandler === undefined) {
      throw new ConfigurationError(
        `${where} is request-scoped, or depends on a provider that is. Put it on a singleton provider or controller. ${REQUEST_SCOPE_RECIPE}`,
      );
    }
    const payloads: unknown[] = this.form.batch !== undefined && Array.isArray(data) ? data : [data];
    const hasSeveralEvents = payloads.length > 1;
    const report = (phrase: string, error: unknown): void => {
      const events = payloads.map((payload) => ({ ...context.event, payload }));
      const mask = maskerOf(this.handler, ...events);
      const event = hasSeveralEvents ? undefined : context.event;
      this.failures.report(phrase, { handler: this.handler, event, attempt: context.attempt.number, error }, mask);
    };
    let lastError: unknown;
    const fail: Sender['fail'] = ({ error }) => {
      lastError = error;
      return Promise.reject(error);
    };
    const message = new InboundMessage(this.handler, this.senderFor(context, apply, fail, signal));
    const reportUnfinished = (): void => {
      if (hasCommitted(signal)) report(UNFINISHED_AFTER_COMMIT, signal.reason);
    };
    signal.addEventListener('abort', reportUnfinished);
    try {
      await readingFromPrimary(() => callHandler(message, data, context));
      if (message.isJoined) await message.confirmCommit();
      if (context.outcome === undefined) throw interceptedError(where, lastError);
      return context.outcome;
    } catch (thrown) {
      if (wasCutOff(signal)) throw signal.reason;
      const error = this.enhancers.explain(thrown, where) ?? thrown;
      const committed = message.isJoined ? undefined : context.outcome;
      const failure = hasSeveralEvents ? 'batch failed' : 'listener failed';
      report(committed ? 'interceptor failed after the listener committed' : failure, error);
      if (!committed) throw toDeliveryError(error);
      return committed;
    } finally {
      signal.removeEventListener('abort', reportUnfinished);
      setCommitCheck(signal, undefined);
    }
  }

  private senderFor(context: InProcessContext, apply: ApplyEvent, fail: Sender['fail'], signal: AbortSignal): Sender {
    return {
      hasTimeout: statedLimitOf(signal) !== undefined,
      isBatch: this.form.batch !== undefined,
      read: () => context.event,
      apply: (handler, event, call) => {
        let isCalled = false;
        const watched: typeof call = (input) => {
          isCalled = true;
          setCommitCheck(signal, input.manager && commitCheckOf(input.manager));
          return this.idleWatch.during(handler.where, input.manager, () => call(input));
        };
        return apply(handler, event, watched, signal).catch((error: unknown) => {
          // The listener may have done part of its work, so a transient error of the database is a failure like any other.
          const isTransient = error instanceof ContentionError || error instanceof DatabaseOutageError;
          throw isCalled && isTransient ? error.cause : error;
        });
      },
      attemptOf: async ({ consumer }) => (this.form.batch ? context.attempt : withKey(consumer, context)),
      succeed(outcome) {
        if (outcome !== 'ignored') context.outcome = outcome;
      },
      fail,
    };
  }
}

/** For a call that resolved although its event was not processed. @param cause the listener's error, if it has failed. */
function interceptedError(where: string, cause: unknown): ConfigurationError {
  return new ConfigurationError(
    cause === undefined
      ? `An interceptor of ${where} did not call the listener, or did not wait for it. Return the Observable of next.handle(), and let its errors pass.`
      : `${where} failed, and an interceptor caught the error, which it should rethrow`,
    cause,
  );
}

function withKey(consumer: string, { attempt, event }: InProcessContext): ListenerAttempt {
  const idempotencyKey = hash('sha256', JSON.stringify([consumer, event.id]), 'base64url');
  return { number: attempt.number ?? 1, signal: attempt.signal, idempotencyKey };
}

function firstAttempt(): HandlerAttempt {
  return { number: 1, signal: new AbortController().signal };
}

/** Inaccessible inbox tables need an operator, so the destination is reported as down. Other outages only defer. */
function toDeliveryError(error: unknown): unknown {
  if (!(error instanceof DatabaseOutageError && isInaccessible(error.cause))) return error;
  return new DestinationUnavailableError(`the inbox cannot use its tables: ${describeError(error.cause)}`, {
    cause: error,
  });
}

/** The `@Ctx()` value for an event that is delivered in process. For a batch, it describes the first event. */
export class InProcessContext {
  /** The inbox's outcome; undefined until the commit. */
  outcome: 'processed' | 'duplicate' | undefined;

  constructor(
    readonly event: ReceivedEvent,
    /** The attempt number and the abort signal. */
    readonly attempt: HandlerAttempt = firstAttempt(),
  ) {}
}

const SHORTEST_WAIT_MS = 1000;
const LONGEST_WAIT_MS = 60_000;

/**
 * Settles an event of a type that no listener of the consumer takes. Without a record, it is left to a process of another
 * release, which may have a handler for its type. The wait grows with the event's age, and `maxDeferAgeMs` ends it.
 *
 * @param received what the inbox would have recorded, if `event` holds the request of a background route.
 * @throws RetryLaterError unless the event is a duplicate.
 */
export async function deferUnlessDuplicate(
  { service }: InboxServices,
  consumer: string,
  event: ReceivedEvent,
  received = event,
): Promise<'duplicate'> {
  const ageMs = wallClockMs() - (event.createdAt?.getTime() ?? 0);
  const error = new RetryLaterError(
    `no handler of consumer "${consumer}" accepts "${event.type}" in this process. Deploy a release that has one. Discard the event only if no release will take it.`,
    Math.min(LONGEST_WAIT_MS, Math.max(SHORTEST_WAIT_MS, ageMs)),
  );
  const message = { consumer, event: received, isDelivery: true } as const;
  if (await service.hasProcessed(message)) {
    // It is counted and traced like any other duplicate.
    await service.process(message, () => Promise.reject(error));
    return 'duplicate';
  }
  logFailure({ error, handler: { consumer, where: 'none' }, event });
  throw error;
}
