import { Logger } from '@nestjs/common';
import { AttemptWatch } from '../../brokers/shared/attempt-watch.js';
import { readBrokerMessage } from '../../brokers/shared/broker-message.js';
import { brokerServicesOf } from '../../brokers/shared/parking/failed-messages.js';
import type { HoldStore, RedrivenMessage } from '../../brokers/shared/parking/hold-store.js';
import type { ParkedMessage } from '../../brokers/shared/parking/parked-rows.js';
import { throwStopped } from '../../brokers/shared/retry-loop.js';
import { peekJson, quoteRoundedNumbers } from '../../core/event/json.js';
import { allowedOutOfOrder, HeldEventError, STALE_STEP } from '../../core/event/out-of-order.js';
import { type ApplyEvent, applyInTransaction } from '../../core/inbox/apply-event.js';
import type { InboxHandlers, RegisteredHandler } from '../../core/inbox/discovery/inbox-handlers.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { orderedDigestOf } from '../../core/inbox/hold-rules.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import { isRealType } from '../../core/inbox/inbox-source.js';
import type { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { applyWithoutRequest, readUncommitted, sourceOfRoute } from '../../core/inbox/routes/uncommitted-event.js';
import { ConfigurationError } from '../../core/support/errors.js';
import { logLine } from '../../core/support/log-text.js';
import { isEncodedPacket, peekMessage } from '../../formats/read-message.js';
import { isNestPacket } from '../../formats/sources.js';
import { contextOf } from './parked-message-context.js';
import { receiverOf } from './receiver.js';

export interface RedriveServices {
  readonly holds: HoldStore;
  readonly handlers: InboxHandlers;
  readonly caller: HandlerCaller;
}

/**
 * - `done`: processed, a duplicate, or of a type that its consumer ignores.
 * - `failed`: parked again with the new reason.
 * - `left out`: not run because of its order, and unchanged.
 * - `gone`: someone has removed it meanwhile.
 */
export type RedriveOutcome = 'done' | 'failed' | 'left out' | 'gone';

/** This application cannot redrive the message. Applications see a ConfigurationError. */
export class NoHandlerError extends ConfigurationError {
  override readonly name = 'ConfigurationError';

  constructor({ id, source, consumer, eventType }: ParkedMessage) {
    super(
      `parked message ${id} (${source}) is for consumer "${consumer}", for which this application has no handler for the type ${JSON.stringify(eventType ?? '')}. Redrive it in the application that has the handler, or discard it.`,
    );
  }
}

class GoneError extends HeldEventError {}

/**
 * Takes a parked message through its handler, and leaves its row to the caller if it is done.
 *
 * @throws NoHandlerError; the error of a guard or interceptor, except for a message that was never tried, which fails with it.
 */
export async function redriveMessage(
  parked: RedrivenMessage,
  { holds, handlers, caller }: RedriveServices,
  allowOutOfOrder: boolean,
): Promise<RedriveOutcome> {
  const uncommitted = readUncommitted(parked);
  const candidates = uncommitted ? routesFor(parked, handlers) : candidatesFor(parked, handlers);
  if (candidates.length === 0) throw new NoHandlerError(parked);
  let isIgnoredByAll = true;
  for (const { method, handler } of candidates) {
    const applyEvent = uncommitted ? applyWithoutRequest({ method, handler }, uncommitted) : applyInTransaction;
    const attempts = new AttemptWatch(handler.inbox, {}, inItsPlace(applyEvent, parked, holds));
    const read: Sender['read'] = (source) => uncommitted?.event ?? readBrokerMessage(parked, source);
    let notRun: RedriveOutcome | undefined;
    const message = new InboundMessage(handler, {
      ...parkedAsSender(parked, handler, attempts),
      read: allowOutOfOrder ? async (source) => allowedOutOfOrder(await read(source)) : read,
      async fail(failure) {
        const { error } = failure;
        if (error instanceof HeldEventError) notRun = error instanceof GoneError ? 'gone' : leaveOut(parked, error);
        else await brokerServicesOf(handler.inbox).failures.parkAgain(failure, parked);
        const explanation = caller.watch.explain(error, handler.where);
        if (explanation !== undefined) new Logger('Inbox').warn(explanation.message);
        return undefined;
      },
    });
    const data = payloadOf(parked);
    const context = contextOf(parked, () => attempts.reject([handler]));
    try {
      const receiver = await receiverOf(handlers, method, { pattern: parked.eventType, data, context });
      if (receiver === undefined) throw new NoHandlerError(parked);
      const options = {
        isRedrive: true,
        skipsEnhancers: uncommitted !== undefined,
        ...parked.untried,
        scope: receiver.scope,
      };
      await caller.prepare(receiver.instance, method, options)(message, data, context);
    } catch (error) {
      if (parked.untried === undefined || error instanceof NoHandlerError)
        throw caller.watch.explain(error, handler.where) ?? error;
      message.stoppedBy = error;
    } finally {
      attempts.end();
    }
    // As on arrival, a message that has not reached its handler has failed.
    if (parked.untried) await message.process(() => throwStopped(message, 'the handler was not called'));
    // A test's transaction may end only after the redrive.
    await message.confirmCommit({ waits: false });
    if (message.event !== undefined) return notRun ?? (message.outcome === undefined ? 'failed' : 'done');
    isIgnoredByAll &&= message.outcome === 'ignored';
  }
  return isIgnoredByAll ? 'done' : 'failed';
}

/**
 * Locks the message's row in the handler's transaction, and checks its order. A message in a line runs when it is the first.
 * Any other could have been passed, which only a sequence can disprove.
 */
function inItsPlace(apply: ApplyEvent, parked: RedrivenMessage, holds: HoldStore): ApplyEvent {
  return (handler, event, call) =>
    apply(handler, event, async (input) => {
      const digest = orderedDigestOf(handler, event);
      const place = input.manager && (await holds.lock(input.manager, parked, digest));
      if (place === undefined) throw new GoneError();
      if (place.isBehind) throw new HeldEventError();
      if (!place.isInLine && digest !== undefined && event.sequence === undefined && handler.onStale !== 'apply')
        throw new HeldEventError(`later events of its aggregate may have been applied. ${STALE_STEP}`);
      return call(input);
    });
}

export function leaveOut({ consumer, id }: ParkedMessage, { message }: HeldEventError): 'left out' {
  new Logger('Inbox').warn(logLine('parked message left out', { consumer, parked: id, reason: message }));
  return 'left out';
}

function parkedAsSender(
  parked: ParkedMessage,
  handler: GuardedHandler,
  attempts: AttemptWatch,
): Omit<Sender, 'read' | 'fail'> {
  return {
    apply: attempts.apply,
    rejectsOtherTypes: handler.source === undefined && isEncodedPacket(parked),
    attemptOf: async ({ consumer, inbox }, event, manager) => ({
      number: await brokerServicesOf(inbox).failures.attemptNumber(manager(), consumer, event.id),
      signal: attempts.takeSignal(),
    }),
  };
}

/** Finds the handlers to try. A message parked without a type may be readable now, so any handler may fit. */
function candidatesFor({ consumer, eventType }: ParkedMessage, handlers: InboxHandlers): readonly RegisteredHandler[] {
  const own = handlers.all.filter(({ method, handler }) => method.subscription && handler.consumer === consumer);
  const takers = own.filter(({ handler }) => handler.types?.has(eventType ?? '') ?? true);
  return takers.length > 0 || isRealType(eventType) ? takers : own;
}

/** The route that acknowledged the event or, if it has been renamed, the consumer's only route for the type. */
function routesFor(
  { consumer, source, eventType }: ParkedMessage,
  handlers: InboxHandlers,
): readonly RegisteredHandler[] {
  const takers = handlers.all.filter(
    ({ method, handler }) =>
      method.isRoute && handler.consumer === consumer && (handler.types?.has(eventType ?? '') ?? true),
  );
  return takers.length === 1 ? takers : takers.filter(({ handler }) => sourceOfRoute(handler.where) === source);
}

/** What a handler gets as `@Payload()`; for a format that needs a source, what the server would have passed. */
function payloadOf(message: ParkedMessage): unknown {
  const event = isEncodedPacket(message) ? undefined : peekMessage(message);
  if (event !== undefined) return event.payload;
  const text = message.body.toString('utf8');
  const body = peekJson(quoteRoundedNumbers(text)) ?? text;
  return isNestPacket(body) ? body.data : body;
}
