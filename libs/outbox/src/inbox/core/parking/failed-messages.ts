import { Logger } from '@nestjs/common';
import {
  ConfigurationError,
  describeError,
  InboxConflictError,
  InboxRefusedError,
  InboxUnavailableError,
  RetryLaterError,
} from '../../../errors/index.js';
import { detachHooks, fullJitterMs, logLine, type Random, type UnfinishedWork } from '../../../runtime/index.js';
import type { FailedMessageStore, MessageFailure, RawMessage } from '../../../store/inbox/index.js';
import type { InboxTelemetry } from '../../../telemetry/index.js';
import { canBeHeld } from '../../formats/amqp-message.js';
import type { ConsumerHealth } from '../consumer-health.js';
import type { HandlerCall } from '../inbound-protocol.js';
import type { InboxHooks } from '../inbox-options.js';
import type { Refusal } from '../refusal.js';
import { contentId, storableMessage, storableName } from './parked-identity.js';

/** What is to become of a message that failed: it was parked, or it comes again. */
export type Verdict = { readonly kind: 'parked' } | Again;

export interface Again {
  readonly kind: 'again';
  readonly delayMs: number;
  /** In an `outage` the inbox's database is at fault; a `deferral` was requested with RetryLaterError. */
  readonly reason: 'failure' | 'outage' | 'deferral';
}

/** A message can fail before a handler is chosen, so only the consumer's name is required. */
type Failed = Omit<Refusal, 'handler'> & { readonly handler: { readonly consumer: string } };

export interface RedeliveryLimits {
  /** Failures of the handler until a message is parked. */
  readonly parkAfter: number;
  readonly redeliveryBaseMs: number;
  readonly redeliveryCapMs: number;
  readonly maxDeferAgeMs: number;
  readonly retryAfterSeconds: number;
}

/**
 * Decides about messages that failed. Nothing is swallowed: a message comes again, or it is kept with its reason for
 * somebody who decides. What can never be processed is kept at once, so that it is not delivered without end.
 */
export class FailedMessages {
  private readonly logger = new Logger('Inbox');
  private readonly hooks: InboxHooks;

  constructor(
    private readonly store: FailedMessageStore,
    private readonly limits: RedeliveryLimits & { readonly hooks?: InboxHooks },
    private readonly random: Random,
    private readonly telemetry: InboxTelemetry,
    private readonly health: ConsumerHealth,
    unfinished: UnfinishedWork,
  ) {
    this.hooks = detachHooks(limits.hooks ?? {}, unfinished, (line) => this.logger.warn(line));
  }

  /**
   * @param redelivers false where nobody would deliver the message again; then it is parked whatever the reason.
   * @throws what the database says when the message could neither be parked nor will it come again: it is lost then.
   */
  async decide(refusal: Failed, message: RawMessage, redelivers: boolean): Promise<Verdict> {
    const failure = failureOf(refusal, message);
    const deferral = redelivers && refusal.error instanceof RetryLaterError ? refusal.error : undefined;
    if (redelivers && deferral === undefined && isPassing(refusal.error)) {
      return refusal.error instanceof InboxUnavailableError && !refusal.isFromHandler
        ? this.outage(failure.consumer, refusal.error.cause ?? refusal.error)
        : this.again(this.limits.retryAfterSeconds * 1000, 'failure');
    }
    try {
      const again = await (deferral ? this.defer(failure, deferral) : this.count(refusal, failure));
      if (redelivers && again !== undefined && canBeHeld(message)) return again;
      await this.park(failure, message);
      this.health.databaseResponded(failure.consumer);
      this.telemetry.parked(failure.consumer);
      this.logger.error(logLine('message parked', { ...fieldsOf(failure), source: message.source }));
      this.hooks.onParked?.({ ...failure, error: refusal.error });
      return { kind: 'parked' };
    } catch (error) {
      const fields = { ...fieldsOf(failure), source: message.source, reason: failure.error };
      if (!redelivers) {
        this.logger.error(logLine('message lost: it failed, could not be parked and will not be redelivered', fields));
        throw error;
      }
      this.logger.error(logLine('could not record a failed attempt', { ...fields, cause: describeError(error) }));
      return this.outage(failure.consumer, error);
    }
  }

  async attemptNumber({ handler, event, manager }: HandlerCall): Promise<number> {
    return (await this.store.countOf(manager, { consumer: handler.consumer, messageId: event.id })) + 1;
  }

  /** Undefined when the message has no attempt left. */
  private async count(refusal: Failed, failure: MessageFailure): Promise<Again | undefined> {
    if (isFinal(refusal.error)) return undefined;
    const { parkAfter, redeliveryBaseMs, redeliveryCapMs } = this.limits;
    const attempts = await this.store.count(failure);
    this.health.databaseResponded(failure.consumer);
    this.report(refusal, failure, attempts);
    if (attempts >= parkAfter) return undefined;
    return this.again(fullJitterMs(attempts, redeliveryBaseMs, redeliveryCapMs, this.random), 'failure');
  }

  /** Undefined when the message has waited too long. */
  private async defer(failure: MessageFailure, { delayMs }: RetryLaterError): Promise<Again | undefined> {
    const remainingMs = this.limits.maxDeferAgeMs - (await this.store.defer(failure));
    this.health.databaseResponded(failure.consumer);
    if (remainingMs <= 0) return undefined;
    return this.again(Math.min(delayMs, remainingMs), 'deferral');
  }

  /** When another body is already parked under this id, both are kept. */
  private async park(failure: MessageFailure, message: RawMessage): Promise<void> {
    const storable = storableMessage(message);
    if (await this.store.park(failure, storable)) return;
    if (await this.store.park({ ...failure, messageId: contentId(message) }, storable)) return;
    throw new InboxConflictError(failure.consumer, failure.messageId);
  }

  private outage(consumer: string, cause: unknown): Again {
    const again = this.again(this.limits.retryAfterSeconds * 1000, 'outage');
    this.health.databaseFailed(consumer, describeError(cause), again.delayMs);
    return again;
  }

  private again(delayMs: number, reason: Again['reason']): Again {
    return { kind: 'again', delayMs: Math.max(1, Math.round(delayMs)), reason };
  }

  /** What the inbox itself decided is reported already. */
  private report({ error }: Failed, failure: MessageFailure, attempts: number): void {
    if (error instanceof ConfigurationError) return;
    this.logger.error(logLine('handler failed', { ...fieldsOf(failure), attempts, error: failure.error }));
  }
}

/** Not the message's fault: another delivery is being processed, the database is away, or the application is set up wrongly. */
function isPassing(error: unknown): boolean {
  return error instanceof InboxUnavailableError || error instanceof ConfigurationError;
}

/** No second try can help. */
function isFinal(error: unknown): boolean {
  return error instanceof InboxRefusedError || error instanceof InboxConflictError;
}

/** A redriven message keeps the id of its row. */
function failureOf({ error, handler, event }: Failed, message: RawMessage & { messageId?: string }): MessageFailure {
  const parkedId = 'parkedAt' in message ? message.messageId : undefined;
  const messageId = parkedId ?? storableName(event?.id) ?? contentId(message);
  return { consumer: handler.consumer, messageId, eventType: storableName(event?.type), error: describeError(error) };
}

function fieldsOf({ consumer, messageId, eventType }: MessageFailure): Record<string, string | undefined> {
  return { consumer, message: messageId, type: eventType };
}
