import { Logger } from '@nestjs/common';
import type {
  FailedMessageStore,
  ParkedGroup,
  ParkedMessage,
  ParkedMessageFilter,
} from '../../brokers/shared/parking/failed-message-store.js';
import { MASK, maskFields } from '../../core/event/sensitive/mask.js';
import { marksOf } from '../../core/event/sensitive/sensitive.decorator.js';
import type { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import { receivedPaths } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import type { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { checkFilter } from '../../core/manual-changes/check-filter.js';
import { PARKED_FILTER } from '../../core/manual-changes/filters.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { runDetached } from '../../core/support/background.js';
import { wholeNumber } from '../../core/support/options.js';
import { peekMessage } from '../../formats/sources/read-message.js';
import type { InboxAuditLog } from '../audit/inbox-audit-log.js';
import type { Operation } from '../audit/operation-log.service.js';
import { redriveMessage } from './redrive-message.js';

/** The ids of redriven parked messages, by outcome. */
export interface RedriveResult {
  /** Messages that were processed or were duplicates. They are no longer parked. */
  readonly processed: readonly string[];
  /** Messages that failed again. They stay parked with the new reason. */
  readonly failed: readonly string[];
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
   * @param change the operator and reason, for the audit log.
   * @throws ConfigurationError when this application has no handler for one of them; earlier messages stay processed.
   */
  async redrive(
    filter: ParkedMessageFilter & { readonly limit?: number } = {},
    change: Partial<ManualChange> = {},
  ): Promise<RedriveResult> {
    const processed: string[] = [];
    const failed: string[] = [];
    const messages = await this.list(checkFilter('redrive', filter, [...PARKED_FILTER, 'limit'], { mayBeEmpty: true }));
    const work = async (): Promise<number> => {
      for (const message of messages) {
        if (await runDetached(() => redriveMessage(message, this.handlers, this.caller))) {
          await this.store.remove({ ids: [message.id] });
          processed.push(message.id);
        } else {
          failed.push(message.id);
        }
      }
      return processed.length;
    };
    await this.audit.record({ ...change, action: 'redrive', messages }, work, this.warn);
    return { processed, failed };
  }

  /** Deletes parked messages permanently. An empty filter selects all of them. @returns the number deleted. */
  async discard(filter: ParkedMessageFilter, change: Partial<ManualChange> = {}): Promise<number> {
    const messages = await this.store.keys(checkFilter('discard', filter, PARKED_FILTER, { mayBeEmpty: true }));
    const work = (): Promise<number> => this.store.remove({ ids: messages.map(({ id }) => id) });
    return this.audit.record({ ...change, action: 'discard', messages }, work, this.warn);
  }

  /** The audit log of redrives and discards, newest first. @param options.limit 1 to 10,000, default 100. */
  async operations(options: { readonly limit?: number } = {}): Promise<readonly Operation[]> {
    return this.audit.list(wholeNumber('limit', options.limit, 100, 1, 10_000), this.warn);
  }
}

/**
 * The body of a parked message as operators see it. If its class has sensitive fields, that is the masked payload without
 * its envelope, which may repeat or encode it. If such a message cannot be read, all of it is masked.
 */
function maskedBody(message: ParkedMessage, all: readonly GuardedHandler[]): string {
  const handlers = all.filter(({ consumer }) => consumer === message.consumer);
  // Where a source finds the payload in a body is not known here.
  const event = handlers.some(({ source }) => source?.() !== undefined) ? undefined : peekMessage(message);
  const paths = event === undefined ? [] : handlers.flatMap((handler) => receivedPaths(handler, event));
  if (paths.length > 0) return JSON.stringify(maskFields(event?.payload, paths));
  return handlers.some((handler) => takesMarkedClass(handler, message)) ? MASK : message.body.toString('utf8');
}

function takesMarkedClass({ knownClasses = [] }: GuardedHandler, { eventType }: ParkedMessage): boolean {
  const candidates = knownClasses.filter(({ type }) => eventType === undefined || type === eventType);
  return candidates.some(({ eventClass }) => marksOf(eventClass.prototype).length > 0);
}
