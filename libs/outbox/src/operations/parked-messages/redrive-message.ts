import { Logger } from '@nestjs/common';
import { AttemptWatch } from '../../brokers/shared/attempt-watch.js';
import { readBrokerMessage } from '../../brokers/shared/broker-message.js';
import { restore } from '../../brokers/shared/parking/arrival.js';
import { brokerServicesOf } from '../../brokers/shared/parking/failed-messages.js';
import type { HoldStore, RedrivenMessage } from '../../brokers/shared/parking/hold-store.js';
import type { ParkedMessage } from '../../brokers/shared/parking/parked-rows.js';
import { throwStopped } from '../../brokers/shared/retry-loop.js';
import type { ReceivedEvent } from '../../core/event/envelope.js';
import { peekJson, quoteRoundedNumbers } from '../../core/event/json.js';
import { allowedOutOfOrder, HeldEventError, STALE_STEP } from '../../core/event/out-of-order.js';
import { type ApplyEvent, applyWith } from '../../core/inbox/apply-event.js';
import type { InboxHandlers, RegisteredHandler } from '../../core/inbox/discovery/inbox-handlers.js';
import { concernsEveryEvent, type HandlerFailure, InboxOutageError } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { orderedDigestOf } from '../../core/inbox/hold-rules.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import { isRealType } from '../../core/inbox/inbox-source.js';
import type { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { noteOutsideError } from '../../core/inbox/nest/inbox.interceptor.js';
import { applyWithoutRequest, readUncommitted, sourceOfRoute } from '../../core/inbox/routes/uncommitted-event.js';
import { ConfigurationError, InboxUnavailableError, RetryLaterError } from '../../core/support/errors.js';
import { logLine } from '../../core/support/log-text.js';
import { fullJitterMs, systemRandom, waitFor } from '../../core/support/timing.js';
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
 * - `failed`: it stays parked.
 * - `left out`: not run because of its order, and unchanged.
 * - `gone`: someone has removed it meanwhile.
 */
export type RedriveOutcome = 'done' | 'failed' | 'left out' | 'gone';

/** This application cannot redrive the message. Applications see a ConfigurationError. */
export class NoHandlerError extends ConfigurationError {
  override readonly name = 'ConfigurationError';

  constructor({ id, source, consumer, eventType }: ParkedMessage) {
    super(
      `parked message ${id} (${source}) is for consumer "${consumer}", for which this application has no handler for the type ${JSON.stringify(eventType ?? '')}. Redrive it in the application that has the handler. Discard it only if no application will take it.`,
    );
  }
}

class GoneError extends HeldEventError {}

/** How often a message is tried while it meets contention, or while a follower asks for a short delay. */
const MAX_TRIES = 8;
const MAX_DELAY_MS = 5000;

/**
 * Takes a parked message through its handler, and leaves its row to the caller if it is done.
 *
 * @throws NoHandlerError; the error of a guard or interceptor, except for a message that was never tried, which fails with it.
 */
export async function redriveMessage(
  parked: RedrivenMessage,
  services: RedriveServices,
  allowOutOfOrder: boolean,
): Promise<RedriveOutcome> {
  const { handlers } = services;
  const candidates = handlersFor(parked, handlers);
  if (candidates.length === 0) throw new NoHandlerError(parked);
  let isIgnoredByAll = true;
  for (const candidate of candidates) {
    const { shutdown, failures } = brokerServicesOf(candidate.handler.inbox);
    let { message, failure } = await tryOnce(parked, candidate, services, allowOutOfOrder);
    for (let tries = 1; failure !== undefined && tries < MAX_TRIES; tries += 1) {
      const delayMs = retryDelayMs(failure, parked, tries);
      if (delayMs === undefined) break;
      await waitFor(delayMs, shutdown.signal);
      if (shutdown.signal.aborted) break;
      ({ message, failure } = await tryOnce(parked, candidate, services, allowOutOfOrder));
    }
    if (failure?.error instanceof GoneError) return 'gone';
    if (failure?.error instanceof HeldEventError) return leaveOut(parked, failure.error);
    // A follower stays untried if it is not at fault, so that only its id can discard it.
    const isExcused = shutdown.signal.aborted || failure?.error instanceof InboxOutageError;
    if (failure !== undefined && !(parked.isUntried && isExcused)) await failures.parkAgain(failure, parked);
    if (message.stoppedBy !== undefined) {
      const { where } = candidate.handler;
      const error = services.caller.watch.explain(message.stoppedBy, where) ?? message.stoppedBy;
      // As on arrival, an error after the commit does not keep the message, which would block its aggregate for good.
      if (message.outcome !== undefined) noteOutsideError([], where, error);
      else if (!parked.isUntried) throw error;
    }
    if (message.event !== undefined) return message.outcome === undefined ? 'failed' : 'done';
    isIgnoredByAll &&= message.outcome === 'ignored';
  }
  return isIgnoredByAll ? 'done' : 'failed';
}

/** Undefined for a failure that is stored. */
function retryDelayMs({ error }: HandlerFailure, { isUntried }: RedrivenMessage, tries: number): number | undefined {
  if (error instanceof RetryLaterError) return isUntried && error.delayMs <= MAX_DELAY_MS ? error.delayMs : undefined;
  const isContention =
    error instanceof InboxUnavailableError && !(error instanceof HeldEventError || concernsEveryEvent(error));
  return isContention ? fullJitterMs(tries, 20, 1000, systemRandom) : undefined;
}

async function tryOnce(
  parked: RedrivenMessage,
  { method, handler }: RegisteredHandler,
  { holds, handlers, caller }: RedriveServices,
  allowOutOfOrder: boolean,
): Promise<{ message: InboundMessage; failure: HandlerFailure | undefined }> {
  const { arrival, isUntried } = parked;
  const uncommitted = readUncommitted(parked);
  const apply = applyInItsPlace(parked, holds);
  const attempts = new AttemptWatch(
    handler.inbox,
    {},
    uncommitted ? applyWithoutRequest({ method, handler }, uncommitted, apply) : apply,
  );
  // Signatures expire, so a message that was verified on arrival is not verified again.
  const read: Sender['read'] = (source) =>
    uncommitted?.event ?? readBrokerMessage(parked, source && arrival ? { read: (one) => source.read(one) } : source);
  let failure: HandlerFailure | undefined;
  const message = new InboundMessage(handler, {
    ...parkedAsSender(parked, handler, attempts),
    read: allowOutOfOrder ? async (source) => allowedOutOfOrder(await read(source)) : read,
    async fail(cause) {
      failure = cause;
      const explanation = caller.watch.explain(cause.error, handler.where);
      if (explanation !== undefined) new Logger('Inbox').warn(explanation.message);
      return undefined;
    },
  });
  const data = arrival?.data ? restore(arrival.data) : payloadOf(parked);
  const context = contextOf(parked, () => attempts.reject([handler]), arrival?.extras);
  try {
    const receiver = await receiverOf(handlers, method, { pattern: parked.eventType, data, context });
    if (receiver === undefined) throw new NoHandlerError(parked);
    const withGlobals = isUntried ? arrival?.withGlobals : undefined;
    const options = { isRedrive: true, skipsEnhancers: uncommitted !== undefined, withGlobals, scope: receiver.scope };
    await caller.prepare(receiver.instance, method, options)(message, data, context);
  } catch (error) {
    if (error instanceof NoHandlerError) throw error;
    message.stoppedBy = error;
  } finally {
    attempts.end();
  }
  // As on arrival, this waits for a handler that an interceptor has left running, and fails a follower that has not reached it.
  if (isUntried || message.hasReachedInbox)
    await message.process(() => throwStopped(message, 'the handler was not called'));
  await message.confirmCommit({ isRedrive: true });
  return { message, failure };
}

/**
 * Locks the message's row in the handler's transaction, and checks its order. A message in a line runs when it is the first.
 * Any other could have been passed, which only a sequence can disprove.
 */
function applyInItsPlace(parked: RedrivenMessage, holds: HoldStore): ApplyEvent {
  return applyWith((handler, event) => ({
    async admit(manager) {
      const digest = orderedDigestOf(handler, event);
      const place = await holds.lock(manager, parked, digest);
      if (place === undefined) throw new GoneError();
      if (place.isBehind) throw new HeldEventError();
      if (!place.isInLine && digest !== undefined && mayHaveBeenPassed(handler, event))
        throw new HeldEventError(`later events of its aggregate may have been applied. ${STALE_STEP}`);
    },
  }));
}

/** For an ordered event that is in no line. */
export function mayHaveBeenPassed(
  { onStale }: Partial<Pick<GuardedHandler, 'onStale'>>,
  { sequence }: ReceivedEvent,
): boolean {
  return sequence === undefined && onStale !== 'apply';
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

/** Finds the handlers to try. */
export function handlersFor(parked: ParkedMessage, handlers: InboxHandlers): readonly RegisteredHandler[] {
  return readUncommitted(parked) ? routesFor(parked, handlers) : candidatesFor(parked, handlers);
}

/** A message parked without a type may be readable now, so any handler may fit. */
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
