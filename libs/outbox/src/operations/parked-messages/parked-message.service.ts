import { Logger } from '@nestjs/common';
import type {
  FailedMessageStore,
  ParkedGroup,
  ParkedMessageFilter,
} from '../../brokers/shared/parking/failed-message-store.js';
import type { Line, Unblocked } from '../../brokers/shared/parking/hold-store.js';
import type { HoldWatch } from '../../brokers/shared/parking/hold-watch.js';
import type { ParkedKey, ParkedMessage } from '../../brokers/shared/parking/parked-rows.js';
import { MASK, maskFields } from '../../core/event/sensitive.js';
import { marksOf } from '../../core/event/sensitive-marks.js';
import type { InboxHandlers } from '../../core/inbox/discovery/inbox-handlers.js';
import { receivedPaths } from '../../core/inbox/failure.js';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import type { HandlerCaller } from '../../core/inbox/nest/handler-caller.js';
import { readUncommitted } from '../../core/inbox/routes/uncommitted-event.js';
import { checkFilter, PARKED_FILTER } from '../../core/manual-changes/filters.js';
import type { ManualChange } from '../../core/manual-changes/manual-change.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import { checkOptions, wholeNumber } from '../../core/support/options.js';
import { peekMessage } from '../../formats/read-message.js';
import type { InboxAuditLog } from '../audit/inbox-audit-log.js';
import type { Operation, OperationRange } from '../audit/operation-log.service.js';
import { findLeftOut } from './left-out.js';
import { type Holders, listHolders } from './listed-messages.js';
import { type RedriveResult, RedriveRun } from './redrive-run.js';

/** @inline */
interface RedriveOrder {
  /** Applies the selected events even if that is out of order; default false. */
  readonly allowOutOfOrder?: boolean;
}

/** Lists, redrives, discards and releases broker messages that a consumer could not process. */
export class ParkedMessageService {
  private readonly logger = new Logger('Inbox');
  private readonly warn = (text: string): void => this.logger.warn(text);

  constructor(
    private readonly store: FailedMessageStore,
    private readonly handlers: InboxHandlers,
    private readonly caller: HandlerCaller,
    private readonly audit: InboxAuditLog,
    private readonly watch: HoldWatch,
  ) {}

  /**
   * Lists parked messages, oldest first.
   *
   * @param filter with a `limit` of 1 to 10,000; default 100. With `heldBy`, the id of a parked message, it selects the
   *   messages that wait behind that one. `after` is the last id of the previous page.
   */
  async list(
    filter: ParkedMessageFilter & { readonly limit?: number; readonly heldBy?: string; readonly after?: string } = {},
  ): Promise<readonly ParkedMessage[]> {
    return this.store.list(filter, wholeNumber('limit', filter.limit, 100, 1, 10_000));
  }

  /** @internal All matching messages without their content, oldest first. */
  keys(filter: ParkedMessageFilter, action?: 'redrive' | 'discard' | 'release'): Promise<readonly ParkedKey[]> {
    return this.store.keys(filter, action);
  }

  /** @internal */
  holders(limit: number): Promise<Holders> {
    return listHolders(this.store, limit);
  }

  /** @internal How many other messages get their turn when these are redriven, discarded or released. */
  countFollowers(ids: readonly string[]): Promise<number> {
    return this.store.holds.countFollowers(ids);
  }

  /** @internal Those of these messages that a redrive leaves out without `allowOutOfOrder`. */
  async findLeftOut(ids: readonly string[]): Promise<readonly string[]> {
    const { behind, passed } = await findLeftOut(this.store, ids, this.handlers);
    return [...behind, ...passed];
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
   * order in which they were parked. Each is followed by the messages that wait behind it. Handlers do not see the caller's async context or transaction.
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
    const checked = checkFilter('redrive', filter, [...PARKED_FILTER, 'limit'], { mayBeEmpty: true });
    const messages = await (checked.ids && checked.limit === undefined ? this.keys(checked) : this.list(checked));
    const run = this.newRun(
      messages.map(({ id }) => id),
      options.allowOutOfOrder,
    );
    const entry = { ...change, ...options, action: 'redrive', messages } as const;
    return this.complete(run, () => this.audit.record(entry, () => run.runSelected(), this.warn));
  }

  /**
   * Deletes parked messages permanently, and processes the messages that waited behind them. An empty filter selects all
   * that have failed.
   *
   * @returns the number deleted.
   */
  async discard(filter: ParkedMessageFilter, change: Partial<ManualChange> = {}): Promise<number> {
    return (await this.unblock('discard', filter, change)).count;
  }

  /**
   * Lets later events pass parked messages that hold their aggregates, and processes those that waited. The messages stay
   * parked. An empty filter selects all that have failed.
   *
   * @returns the number released.
   */
  async release(filter: ParkedMessageFilter, change: Partial<ManualChange> = {}): Promise<number> {
    return (await this.unblock('release', filter, change)).count;
  }

  /** @internal `discard()` or `release()`, with what has become of the followers. */
  async unblock(
    action: 'discard' | 'release',
    filter: ParkedMessageFilter,
    change: Partial<ManualChange>,
  ): Promise<{ readonly count: number } & Pick<RedriveResult, 'failed' | 'followers'>> {
    const messages = await this.keys(checkFilter(action, filter, PARKED_FILTER, { mayBeEmpty: true }), action);
    const { count, lines } = await unblockParked(this.store, this.audit, { ...change, action, messages }, this.warn);
    return { count, ...(await this.runFollowers(lines)) };
  }

  /** @internal Continues the lines that a discard or a release has unblocked. */
  async runFollowers(lines: readonly Line[]): Promise<Pick<RedriveResult, 'failed' | 'followers'>> {
    const run = this.newRun();
    // The change has committed, so the caller must not see it fail because its followers could not run.
    const report = (error: unknown): void =>
      this.warn(logLine('could not run the waiting messages, redrive them', { error: describeError(error) }));
    const { failed, followers } = await this.complete(run, () => run.continueLines(lines).catch(report));
    return { failed, ...(followers && { followers }) };
  }

  /** The audit log of redrives, discards and releases, newest first. */
  async operations(options: OperationRange = {}): Promise<readonly Operation[]> {
    return this.audit.list(options, this.warn);
  }

  private newRun(selected?: readonly string[], allowOutOfOrder?: boolean): RedriveRun {
    const { store, handlers, caller } = this;
    return new RedriveRun({ holds: store.holds, handlers, caller }, selected, allowOutOfOrder);
  }

  /** A shutdown waits for the running handler, and for the result. */
  private async complete(run: RedriveRun, work: () => Promise<unknown>): Promise<RedriveResult> {
    const end = this.handlers.inbox.shutdown.unfinished.begin();
    try {
      await work();
      return await run.finish();
    } finally {
      await this.watch.refresh();
      end();
    }
  }
}

/** Discards or releases messages, with an audit entry. Their followers are left to the caller. */
export async function unblockParked(
  { holds }: FailedMessageStore,
  audit: InboxAuditLog,
  change: Partial<ManualChange> & { readonly action: 'discard' | 'release'; readonly messages: readonly ParkedKey[] },
  warn: (text: string) => void,
): Promise<Unblocked> {
  let unblocked: Unblocked = { count: 0, lines: [] };
  const work = async (): Promise<number> => {
    unblocked = await holds[change.action](change.messages.map(({ id }) => id));
    return unblocked.count;
  };
  await audit.record(change, work, warn);
  return unblocked;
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
