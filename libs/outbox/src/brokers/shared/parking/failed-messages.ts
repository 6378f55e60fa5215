import { createHash } from 'node:crypto';
import { Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { HeldEventError } from '../../../core/event/out-of-order.js';
import type { ConsumerHealth } from '../../../core/inbox/consumer-health.js';
import { type HandlerFailure, maskerOf, type Retry } from '../../../core/inbox/failure.js';
import type { GuardedHandler, InboxServices } from '../../../core/inbox/guarded-handler.js';
import { holdsAggregate } from '../../../core/inbox/hold-rules.js';
import type { InboxHooks } from '../../../core/inbox/inbox-options.js';
import type { UncommittedMessage } from '../../../core/inbox/routes/uncommitted-event.js';
import { aggregateDigest } from '../../../core/inbox/store/inbox-store.js';
import type { ListenerSlots } from '../../../core/listeners/listener-slots.js';
import { detachHooks, type UnfinishedWork } from '../../../core/support/background.js';
import {
  ConfigurationError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  RetryLaterError,
} from '../../../core/support/errors.js';
import { describeError, describeErrorInDetail, logLine, storableText } from '../../../core/support/log-text.js';
import { fullJitterMs, monotonicMs, type Random } from '../../../core/support/timing.js';
import type { InboxTelemetry } from '../../../core/telemetry/inbox-telemetry.js';
import { canBeHeld, type RawMessage } from '../../../formats/message.js';
import { peekHeaders } from '../../../formats/read-message.js';
import type { SharedCrashState } from '../shared-crash-state.js';
import { AcknowledgedMessages } from './acknowledged-messages.js';
import type { Arrival } from './arrival.js';
import type { FailedMessageStore } from './failed-message-store.js';
import type { HoldWatch } from './hold-watch.js';
import type { FailedMessageKey, MessageFailure, ParkedMessage } from './parked-rows.js';

interface RedeliveryLimits {
  /** Failures of the handler until a message is parked. */
  readonly parkAfter: number;
  readonly redeliveryBaseMs: number;
  readonly redeliveryCapMs: number;
  readonly maxDeferAgeMs: number;
  readonly retryAfterSeconds: number;
}

const FOLLOWER_TEXT =
  'This message has not been tried, because an earlier one of its aggregate was parked when it arrived. If none is left, redrive it.';

/**
 * Decides whether a broker message that failed is retried or parked with its reason. It is never dropped. A message that can
 * never be processed is parked at once, and so is one whose aggregate is held.
 */
export class FailedMessages {
  private readonly logger = new Logger('Inbox');
  private readonly hooks: InboxHooks;
  private readonly acknowledged: AcknowledgedMessages;

  constructor(
    private readonly store: FailedMessageStore,
    private readonly limits: RedeliveryLimits & { readonly hooks?: InboxHooks },
    private readonly random: Random,
    private readonly telemetry: InboxTelemetry,
    private readonly health: ConsumerHealth,
    private readonly holds: HoldWatch,
    unfinished: UnfinishedWork,
  ) {
    this.acknowledged = new AcknowledgedMessages(store);
    this.hooks = detachHooks(limits.hooks ?? {}, unfinished, (line) => this.logger.warn(line));
  }

  /**
   * @param redelivers false if the message cannot be delivered again. It is then parked whatever the reason.
   * @returns the retry, or undefined if the message was parked.
   * @throws the database's error if the message can be neither parked nor delivered again.
   */
  async decide(
    failure: HandlerFailure,
    message: RawMessage,
    redelivers: boolean,
    arrival?: Arrival,
  ): Promise<Retry | undefined> {
    const { error, isFromHandler } = failure;
    const row = { ...toBrokerRow(failure, message), arrival };
    const deferral = redelivers && error instanceof RetryLaterError ? error : undefined;
    if (redelivers && deferral === undefined && isTemporary(error)) {
      return error instanceof InboxUnavailableError && !isFromHandler
        ? this.outage(row.consumer, error.cause ?? error)
        : retryIn(this.limits.retryAfterSeconds * 1000, 'failure');
    }
    try {
      if (error instanceof HeldEventError) return await this.parkBehind(row, message);
      const retry = await (deferral ? this.defer(row, deferral) : this.count(row, error));
      if (redelivers && retry !== undefined && canBeHeld(message)) return retry;
      await this.park(row, message, error);
      return undefined;
    } catch (databaseError) {
      const fields = { ...fieldsOf(row), source: message.source, reason: row.error };
      if (!redelivers) {
        this.logger.error(logLine('message lost: it failed, could not be parked and will not be redelivered', fields));
        throw databaseError;
      }
      this.logger.error(
        logLine('could not record a failed attempt', { ...fields, cause: describeError(databaseError) }),
      );
      return this.outage(row.consumer, databaseError);
    }
  }

  /** Stores why a redrive has failed. A message that was discarded or erased meanwhile does not come back. */
  async parkAgain(failure: HandlerFailure, parked: ParkedMessage): Promise<void> {
    const { error, event } = failure;
    // The permission to run out of order releases nothing. Nor does an error that says nothing about the event.
    const holds =
      event === undefined || isTemporary(error) || holdsAggregate(failure.handler, { ...event, headers: {} }, error);
    const row = { ...toBrokerRow(failure, parked), messageId: parked.messageId, holds };
    const attempts = await this.store.holds.parkAgain(parked, row, isFinal(error) && parked.attempts > 0 ? 0 : 1);
    if (attempts === undefined) return;
    if (!isFinal(error)) this.logAttempt(row, attempts, error);
    this.reportParked(row, parked, error);
  }

  async parkUntilCommit(failure: HandlerFailure, uncommitted: UncommittedMessage): Promise<() => Promise<void>> {
    const message = { ...uncommitted, contentType: 'application/json', headers: {} };
    const row = toRow(failure, message);
    if (await this.store.park(row, storableMessage(message))) return () => this.store.unpark(row);
    throw new InboxConflictError(row.consumer, row.messageId);
  }

  parkAcknowledged(
    failure: HandlerFailure & { readonly handler: GuardedHandler },
    uncommitted: UncommittedMessage,
  ): void {
    const message = { ...uncommitted, contentType: 'application/json', headers: {} };
    const row = toRow(failure, message);
    this.acknowledged.keep(row, () => this.park(row, message, failure.error), failure.handler.inbox);
  }

  /** @throws HeldEventError if the message is parked already. It may have been released since, and passed. */
  async requireUnparked(manager: EntityManager, key: FailedMessageKey, { body }: RawMessage): Promise<void> {
    if (await this.store.isParked(manager, key, body)) throw new HeldEventError();
  }

  async attemptNumber(manager: EntityManager, consumer: string, messageId: string): Promise<number> {
    return (await this.store.countOf(manager, { consumer, messageId })) + 1;
  }

  /** Undefined when the message has no attempt left. */
  private async count(row: MessageFailure, error: unknown): Promise<Retry | undefined> {
    if (isFinal(error)) return undefined;
    const { parkAfter, redeliveryBaseMs, redeliveryCapMs } = this.limits;
    const attempts = await this.store.count(row);
    this.health.databaseResponded(row.consumer);
    this.logAttempt(row, attempts, error);
    if (attempts >= parkAfter) return undefined;
    return retryIn(fullJitterMs(attempts, redeliveryBaseMs, redeliveryCapMs, this.random), 'failure');
  }

  private logAttempt(row: MessageFailure, attempts: number, error: unknown): void {
    if (error instanceof ConfigurationError) return;
    this.logger.error(logLine('handler failed', { ...fieldsOf(row), attempts, error: row.error }));
  }

  /** Undefined when the message has waited too long. */
  private async defer(row: MessageFailure, { delayMs }: RetryLaterError): Promise<Retry | undefined> {
    const remainingMs = this.limits.maxDeferAgeMs - (await this.store.defer(row));
    this.health.databaseResponded(row.consumer);
    if (remainingMs <= 0) return undefined;
    return retryIn(Math.min(delayMs, remainingMs), 'deferral');
  }

  private async park(row: MessageFailure, message: RawMessage, error: unknown): Promise<void> {
    await this.storeParked(row, message);
    if (row.holds) this.holds.noteHold();
    this.reportParked(row, message, error);
  }

  /** Returns a retry if the aggregate is no longer held. The message has not failed, so no hook is called. */
  private async parkBehind(held: MessageFailure, message: RawMessage): Promise<Retry | undefined> {
    const [row, storable] = [{ ...held, error: FOLLOWER_TEXT }, storableMessage(message)];
    let outcome = await this.store.parkBehind(row, storable);
    if (outcome === 'taken') outcome = await this.store.parkBehind({ ...row, messageId: contentId(message) }, storable);
    this.health.databaseResponded(row.consumer);
    if (outcome !== 'parked') return retryIn(0, 'deferral');
    this.holds.noteHold();
    this.logger.warn(logLine('message waits behind a parked one', { ...fieldsOf(row), source: message.source }));
    return undefined;
  }

  private reportParked(row: MessageFailure, message: RawMessage, error: unknown): void {
    this.health.databaseResponded(row.consumer);
    this.telemetry.parked(row.consumer);
    this.logger.error(logLine('message parked', { ...fieldsOf(row), source: message.source }));
    this.hooks.onParked?.({ consumer: row.consumer, messageId: row.messageId, eventType: row.eventType, error });
  }

  /** When another body is already parked under this id, both are kept. */
  private async storeParked(row: MessageFailure, message: RawMessage): Promise<void> {
    const storable = storableMessage(message);
    if (await this.store.park(row, storable)) return;
    if (await this.store.park({ ...row, messageId: contentId(message) }, storable)) return;
    throw new InboxConflictError(row.consumer, row.messageId);
  }

  private outage(consumer: string, cause: unknown): Retry {
    const retry = retryIn(this.limits.retryAfterSeconds * 1000, 'outage');
    this.health.databaseFailed(consumer, describeError(cause), retry.delayMs);
    return retry;
  }
}

function retryIn(exactMs: number, reason: Retry['reason']): Retry {
  const delayMs = Math.max(1, Math.round(exactMs));
  return { delayMs, dueAtMs: monotonicMs() + delayMs, reason };
}

/** Not the message's fault: another delivery is running, the database is unavailable, or the application is misconfigured. */
function isTemporary(error: unknown): boolean {
  return (
    (error instanceof InboxUnavailableError && !(error instanceof HeldEventError)) ||
    error instanceof ConfigurationError
  );
}

/** No retry can help. */
function isFinal(error: unknown): boolean {
  return error instanceof InboxRefusedError || error instanceof InboxConflictError;
}

/** The headers of an unreadable message can still name its aggregate. */
function toBrokerRow(failure: HandlerFailure, message: RawMessage): MessageFailure {
  const { handler, error } = failure;
  const event = failure.event ?? (handler.source ? undefined : peekHeaders(message));
  const holds = event !== undefined && holdsAggregate(handler, event, error);
  return { ...toRow(failure, message), aggregateDigest: aggregateDigest(event), holds };
}

function toRow({ error, handler, event }: HandlerFailure, message: RawMessage): MessageFailure {
  return {
    consumer: handler.consumer,
    messageId: storableName(event?.id) ?? contentId(message),
    eventType: storableName(event?.type),
    error: maskerOf(handler, event)(describeErrorInDetail(error)),
    aggregateDigest: aggregateDigest(event),
  };
}

function fieldsOf({ consumer, messageId, eventType }: MessageFailure): Record<string, string | undefined> {
  return { consumer, message: messageId, type: eventType };
}

/** The length of the `message_id` and `event_type` columns. */
const MAX_CHARACTERS = 255;

/** Headers that RabbitMQ changes between deliveries of one message. */
const DELIVERY_HEADER = /^x-(delivery-count|acquired-count|death|(first|last)-death-.*)$/;

/** The text, if the columns for an id and a type can hold it unchanged. */
function storableName(text: string | undefined): string | undefined {
  return text && text.length <= MAX_CHARACTERS && storableText(text) === text ? text : undefined;
}

/** An id derived from the content and its source, so that a redelivery is parked once and different messages stay apart. */
export function contentId({ body, headers, source }: RawMessage): string {
  const hash = createHash('sha256').update(body).update(source);
  for (const name of Object.keys(headers).sort()) {
    if (!DELIVERY_HEADER.test(name)) hash.update(JSON.stringify([name, headers[name]]));
  }
  return `sha256:${hash.digest('hex')}`;
}

/** The message with NUL and lone surrogates, which PostgreSQL rejects, replaced in its texts. The body is unchanged. */
function storableMessage({ source, contentType, headers, body }: RawMessage): RawMessage {
  const clean = (text: string): string => text.toWellFormed().replaceAll('\u0000', '\uFFFD');
  const entries = Object.entries(headers).map(([name, value]) => [clean(name), clean(value)]);
  return { source: clean(source), contentType: clean(contentType), headers: Object.fromEntries(entries), body };
}

/** What InboxModule adds to the services of an inbox for messages from a broker. */
export interface BrokerServices extends InboxServices {
  readonly failures: FailedMessages;
  readonly slots: ListenerSlots;
  readonly crashState: SharedCrashState;
  readonly crashMarks: FailedMessageStore;
}

/** @throws ConfigurationError for the inbox of OutboxTestingModule, which has no broker services. */
export function brokerServicesOf(inbox: InboxServices | BrokerServices): BrokerServices {
  if ('crashState' in inbox) return inbox;
  throw new ConfigurationError(
    'OutboxTestingModule does not consume from brokers. Call the handler directly, or import InboxModule.',
  );
}
