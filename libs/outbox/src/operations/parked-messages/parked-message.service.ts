import { Logger } from '@nestjs/common';
import { AttemptWatch } from '../../brokers/shared/attempt-watch.js';
import { readBrokerMessage } from '../../brokers/shared/broker-message.js';
import type {
  FailedMessageStore,
  FindNewer,
  ParkedGroup,
  ParkedKey,
  ParkedMessage,
  ParkedMessageFilter,
} from '../../brokers/shared/parking/failed-message-store.js';
import { brokerServicesOf } from '../../brokers/shared/parking/failed-messages.js';
import { peekJson, quoteRoundedNumbers } from '../../core/event/json.js';
import { allowedOutOfOrder, allowsOutOfOrder, STALE_STEP } from '../../core/event/out-of-order.js';
import { MASK, maskFields } from '../../core/event/sensitive.js';
import { marksOf } from '../../core/event/sensitive-marks.js';
import type { ApplyEvent } from '../../core/inbox/apply-event.js';
import type { InboxHandlers, RegisteredHandler } from '../../core/inbox/discovery/inbox-handlers.js';
import { receivedPaths } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { InboundMessage, type Sender } from '../../core/inbox/inbound-message.js';
import { isRealType } from '../../core/inbox/inbox-source.js';
import type { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { orderDigests } from '../../core/inbox/order-digests.js';
import { applyWithoutRequest, readUncommitted, sourceOfRoute } from '../../core/inbox/routes/uncommitted-event.js';
import { checkFilter, PARKED_FILTER } from '../../core/manual-changes/filters.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { runDetached } from '../../core/support/background.js';
import { ConfigurationError, NonRetryableError } from '../../core/support/errors.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { isEncodedPacket, peekMessage } from '../../formats/read-message.js';
import { isNestPacket } from '../../formats/sources.js';
import type { InboxAuditLog } from '../audit/inbox-audit-log.js';
import type { Operation, OperationRange } from '../audit/operation-log.service.js';
import { contextOf } from './parked-message-context.js';

/** The ids of redriven parked messages, by outcome. */
export interface RedriveResult {
  /** Messages that were processed or were duplicates. They are no longer parked. */
  readonly processed: readonly string[];
  /** Messages that failed again. They stay parked with the new reason. */
  readonly failed: readonly string[];
}

/** @inline */
interface RedriveOrder {
  /** Applies an event that would otherwise be parked as stale; default false. */
  readonly allowOutOfOrder?: boolean;
}

/** Lists, redrives and discards broker messages that a consumer could not process. */
export class ParkedMessageService {
  private readonly logger = new Logger('Inbox');
  private readonly warn = (text: string): void => this.logger.warn(text);

  constructor(
    private readonly store: FailedMessageStore,
    private readonly handlers: InboxHandlers,
    private readonly caller: HandlerCaller,
    private readonly audit: InboxAuditLog,
  ) {}

  /**
   * Lists parked messages, oldest first.
   *
   * @param filter with a `limit` of 1 to 10,000; default 100.
   */
  async list(filter: ParkedMessageFilter & { readonly limit?: number } = {}): Promise<readonly ParkedMessage[]> {
    return this.store.list(filter, wholeNumber('limit', filter.limit, 100, 1, 10_000));
  }

  /** @internal All matching messages without their content, oldest first. */
  keys(filter: ParkedMessageFilter): Promise<readonly ParkedKey[]> {
    return this.store.keys(filter);
  }

  /** The body of a parked message as text, with the sensitive fields of its handler's class masked. */
  maskedBody(message: ParkedMessage): string {
    return maskedBody(
      message,
      this.handlers.all.map(({ handler }) => handler),
    );
  }

  /** Parked messages by consumer and cause, largest group first. */
  failures(): Promise<readonly ParkedGroup[]> {
    return this.store.groups();
  }

  /**
   * Processes parked messages in this process, with the handler's guards and pipes, once for each consumer, in the
   * order in which they were parked. Handlers do not see the caller's async context or transaction.
   *
   * @param filter with a `limit` of 1 to 10,000; default 100, or all of its `ids`.
   * @param change the operator and reason, for the audit log.
   * @throws ConfigurationError when this application has no handler for one of them; earlier messages stay processed.
   */
  async redrive(
    filter: ParkedMessageFilter & { readonly limit?: number } = {},
    change: Partial<ManualChange> = {},
    options: RedriveOrder = {},
  ): Promise<RedriveResult> {
    checkOptions('redrive()', options, { allowOutOfOrder: 'boolean' });
    const processed: string[] = [];
    const failed: string[] = [];
    const checked = checkFilter('redrive', filter, [...PARKED_FILTER, 'limit'], { mayBeEmpty: true });
    const messages = await (checked.ids && checked.limit === undefined ? this.keys(checked) : this.list(checked));
    const findNewer = this.store.newerEventFinder(messages.map(({ id }) => id));
    const work = async (): Promise<number> => {
      for (const { id } of messages) {
        // Read each at its turn: the bodies may not fit in memory, and one may be discarded or erased meanwhile.
        const [message] = await this.list({ ids: [id] });
        if (message === undefined) continue;
        if (await runDetached(() => redriveMessage(message, findNewer, this.handlers, this.caller, options))) {
          await this.store.remove({ ids: [message.id] });
          processed.push(message.id);
        } else {
          failed.push(message.id);
        }
      }
      return processed.length;
    };
    await this.audit.record({ ...change, ...options, action: 'redrive', messages }, work, this.warn);
    return { processed, failed };
  }

  /** Deletes parked messages permanently. An empty filter selects all of them. @returns the number deleted. */
  async discard(filter: ParkedMessageFilter, change: Partial<ManualChange> = {}): Promise<number> {
    const messages = await this.store.keys(checkFilter('discard', filter, PARKED_FILTER, { mayBeEmpty: true }));
    const work = (): Promise<number> => this.store.remove({ ids: messages.map(({ id }) => id) });
    return this.audit.record({ ...change, action: 'discard', messages }, work, this.warn);
  }

  /** The audit log of redrives and discards, newest first. */
  async operations(options: OperationRange = {}): Promise<readonly Operation[]> {
    return this.audit.list(options, this.warn);
  }
}

/**
 * The body of a parked message for operators. If its class has sensitive fields, returns only the masked payload,
 * because the envelope may repeat or encode those fields. If such a message cannot be read, all of it is masked.
 */
function maskedBody(message: ParkedMessage, all: readonly GuardedHandler[]): string {
  const handlers = all.filter(({ consumer }) => consumer === message.consumer);
  const ofRoute = readUncommitted(message)?.event;
  if (ofRoute !== undefined) {
    // Omit the transaction's settings, which can be confidential.
    const sensitive = handlers.flatMap((handler) => receivedPaths(handler, ofRoute));
    return JSON.stringify(maskFields(ofRoute.payload ?? null, sensitive));
  }
  // Treat the message as unreadable if a handler has a source, because only the source can locate the payload.
  const event = handlers.some(({ source }) => source?.() !== undefined) ? undefined : peekMessage(message);
  const paths = event === undefined ? [] : handlers.flatMap((handler) => receivedPaths(handler, event));
  if (paths.length > 0) return JSON.stringify(maskFields(event?.payload, paths));
  return handlers.some((handler) => takesMarkedClass(handler, message)) ? MASK : message.body.toString('utf8');
}

function takesMarkedClass({ knownClasses = [] }: GuardedHandler, { eventType }: ParkedMessage): boolean {
  const candidates = knownClasses.filter(({ type }) => eventType === undefined || type === eventType);
  return candidates.some(({ eventClass }) => marksOf(eventClass.prototype).length > 0);
}

/**
 * Takes a parked message through its handler. If that fails, the message is parked again with the new reason.
 *
 * @returns whether it is done: processed, a duplicate, or of a type that its consumer ignores.
 * @throws ConfigurationError if the application has no handler for it; the error of a guard or interceptor.
 */
async function redriveMessage(
  parked: ParkedMessage,
  findNewer: FindNewer,
  handlers: InboxHandlers,
  caller: HandlerCaller,
  { allowOutOfOrder }: RedriveOrder,
): Promise<boolean> {
  const uncommitted = readUncommitted(parked);
  const candidates = uncommitted ? routesFor(parked, handlers) : candidatesFor(parked, handlers);
  if (candidates.length === 0) throw noHandlerError(parked);
  let isIgnoredByAll = true;
  for (const { method, handler } of candidates) {
    const instance = handlers.instanceOf(method.controller);
    if (instance === undefined) throw noHandlerError(parked);
    const asRoute = uncommitted && {
      read: () => uncommitted.event,
      apply: applyWithoutRequest({ method, handler }, uncommitted),
    };
    const attempts = new AttemptWatch(handler.inbox);
    const sender = { ...parkedAsSender(parked, handler, caller, attempts), ...asRoute };
    const apply = unlessOvertaken(asRoute?.apply ?? attempts.apply, findNewer);
    const readAllowed: Sender['read'] = async (source) => allowedOutOfOrder(await sender.read(source));
    const message = new InboundMessage(handler, { ...sender, apply, ...(allowOutOfOrder && { read: readAllowed }) });
    const context = contextOf(parked, () => attempts.reject([handler]));
    try {
      await caller.prepare(instance, method, { skipsEnhancers: asRoute !== undefined })(
        message,
        payloadOf(parked),
        context,
      );
    } catch (error) {
      throw caller.watch.explain(error, handler.where) ?? error;
    } finally {
      attempts.end();
    }
    // A test's transaction may end only after the redrive.
    await message.confirmCommit({ waits: false });
    const isAdmitted = message.event !== undefined;
    if (isAdmitted) return message.outcome !== undefined;
    isIgnoredByAll &&= message.outcome === 'ignored';
  }
  return isIgnoredByAll;
}

/** Fails an event that a newer one has passed while it was parked. The inbox itself compares two numbered events. */
function unlessOvertaken(apply: ApplyEvent, findNewer: FindNewer): ApplyEvent {
  return (handler, event, call) =>
    apply(handler, event, async (input) => {
      const { consumer } = handler;
      const digests = allowsOutOfOrder(event) ? undefined : orderDigests(handler, event);
      const newer =
        digests && input.manager && (await findNewer(input.manager, { consumer, messageId: event.id }, digests));
      if (!newer) return call(input);
      throw new NonRetryableError(
        `Event ${event.id} is stale: consumer "${consumer}" has applied the newer event ${newer} of the same aggregate. ${STALE_STEP}`,
      );
    });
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

function noHandlerError({ id, source, consumer, eventType }: ParkedMessage): ConfigurationError {
  return new ConfigurationError(
    `parked message ${id} (${source}) is for consumer "${consumer}", for which this application has no handler for the type ${JSON.stringify(eventType ?? '')}. Redrive it in the application that has the handler, or discard it.`,
  );
}

function parkedAsSender(
  parked: ParkedMessage,
  handler: GuardedHandler,
  caller: HandlerCaller,
  attempts: AttemptWatch,
): Sender {
  const { inbox, where } = handler;
  return {
    rejectsOtherTypes: handler.source === undefined && isEncodedPacket(parked),
    read: (source) => readBrokerMessage(parked, source),
    attemptOf: async ({ consumer }, event, manager) => ({
      number: await brokerServicesOf(inbox).failures.attemptNumber(manager(), consumer, event.id),
      signal: attempts.takeSignal(),
    }),
    fail(failure) {
      const explanation = caller.watch.explain(failure.error, where);
      if (explanation !== undefined) new Logger('Inbox').warn(explanation.message);
      return brokerServicesOf(inbox).failures.decide(failure, parked, false);
    },
  };
}

/** What a handler gets as `@Payload()`; for a format that needs a source, what the server would have passed. */
function payloadOf(message: ParkedMessage): unknown {
  const event = isEncodedPacket(message) ? undefined : peekMessage(message);
  if (event !== undefined) return event.payload;
  const text = message.body.toString('utf8');
  const body = peekJson(quoteRoundedNumbers(text)) ?? text;
  return isNestPacket(body) ? body.data : body;
}
