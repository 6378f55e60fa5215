import { Logger } from '@nestjs/common';
import type { GuardedHandler } from '../../core/inbox/guarded-handler.js';
import { NonRetryableError } from '../../core/support/errors.js';
import { describeError, logLine } from '../../core/support/log-text.js';
import { peekMessage } from '../../formats/read-message.js';
import type { BrokerMessage } from './broker-message.js';
import type { FailedMessageStore } from './parking/failed-message-store.js';
import { brokerServicesOf, contentId } from './parking/failed-messages.js';
import type { FailedMessageKey } from './parking/parked-rows.js';
import type { SharedCrashState } from './shared-crash-state.js';

/** Crashes after which a message is parked. Another message may cause the first; the message then runs alone. */
const MAX_MARKS = 2;
const MARK_TEXT = 'The handler has started. If this row stays, the process ended before the handler did.';

/**
 * Finds a broker message that kills the process, before the broker's delivery limit drops it together with its neighbours.
 * A dying process records nothing, so the evidence is a mark that is written before the handlers run and removed after them.
 *
 * First delivery: the message runs without a mark, which costs no statement.
 * Redelivered:    it runs with a mark, beside other messages.
 * One mark left:  it runs with a second mark, and alone. The first mark stays until the message is accepted.
 * Two marks left: it is parked.
 *
 * Each culprit uses up deliveries of the messages behind it. So shortly after a crash, a message that is near the delivery
 * limit is parked without running. While the database is unavailable a message runs unmarked, and fails by itself.
 */
export class PoisonMessageDetector {
  private readonly crashState: SharedCrashState;
  private readonly store: FailedMessageStore;
  /** The key of the message's crash mark. Undefined for a first delivery. */
  private readonly key: FailedMessageKey | undefined;
  /** The marks that earlier processes left behind. Undefined until they have been read. */
  private crashes: number | undefined;
  /** Set from the attempt to write this round's mark until its removal begins. */
  private marking: Promise<unknown> | undefined;
  /** An outage has prevented the removal of a mark. */
  private isMarkLeft = false;
  private leave: (() => void) | undefined;

  constructor(
    private readonly broker: BrokerMessage,
    { inbox, consumer }: GuardedHandler,
  ) {
    this.crashState = brokerServicesOf(inbox).crashState;
    this.store = brokerServicesOf(inbox).crashMarks;
    this.key = broker.mayHaveRunBefore ? { consumer, messageId: `running:${contentId(broker.raw())}` } : undefined;
  }

  /**
   * Resolves when the handlers may run, or with the error with which to park the message instead. Call `end()` either way.
   *
   * @param isInOutage whether the last round found the database unavailable, so that a mark would only cost time.
   */
  async begin(isInOutage = false): Promise<NonRetryableError | undefined> {
    const { crashState } = this;
    const key = isInOutage ? undefined : this.claimKey();
    await crashState.inOrder(key && this.readCrashes(key));
    const unlock = await crashState.lock.acquire(key && this.crashes ? 'exclusive' : 'shared');
    this.leave = () => {
      if (key !== undefined) crashState.marked.delete(nameOf(key));
      unlock();
    };
    this.marking = key && !crashState.isStopping ? this.addMark(key) : undefined;
    await crashState.inOrder(this.marking);
    return key && this.reasonToPark();
  }

  async end(): Promise<void> {
    await this.removeMark();
    this.leave?.();
    this.leave = undefined;
  }

  /** Removes the mark and releases the lock while the message waits for other messages, then restores both. */
  async suspendDuring(wait: () => Promise<void>): Promise<void> {
    await this.end();
    await wait();
    await this.begin();
  }

  /** Deletes the marks of earlier crashes and outages. Must be called before the message is accepted. */
  async forgetCrashes(): Promise<void> {
    if (this.key !== undefined && (this.crashes || this.isMarkLeft)) await ignoringOutage(this.store.forget(this.key));
  }

  /** Reserves the mark's key. Undefined for a first delivery, or if a duplicate in this process holds the key. */
  private claimKey(): FailedMessageKey | undefined {
    const { key, crashState } = this;
    if (key === undefined || crashState.marked.has(nameOf(key))) return undefined;
    crashState.marked.set(nameOf(key), () => this.removeMark());
    return key;
  }

  private async readCrashes(key: FailedMessageKey): Promise<void> {
    if (this.crashes !== undefined) return;
    this.crashes = await ignoringOutage(this.store.attemptsOf(key));
    if (!this.crashes) return;
    this.crashState.noteCrash();
    const raw = this.broker.raw();
    const fields = { source: raw.source, message: peekMessage(raw)?.id, times: this.crashes };
    new Logger('Inbox').error(logLine('a process seems to have ended while it handled this message', fields));
  }

  private addMark(key: FailedMessageKey): Promise<unknown> {
    return ignoringOutage(this.store.count({ ...key, eventType: undefined, error: MARK_TEXT }));
  }

  private async removeMark(): Promise<void> {
    const { key, marking } = this;
    if (key === undefined || marking === undefined) return;
    this.marking = undefined;
    await marking;
    const removed = await ignoringOutage(this.store.forget(key));
    this.isMarkLeft = removed === undefined;
    if (removed && this.crashes) await this.addMark(key);
  }

  private reasonToPark(): NonRetryableError | undefined {
    if ((this.crashes ?? 0) >= MAX_MARKS) {
      return new NonRetryableError(
        'The process ended repeatedly while it handled this message. Fix the cause before you redrive it.',
      );
    }
    if (this.crashState.hasSeenCrash && this.broker.isNearDeliveryLimit) {
      return new NonRetryableError(
        "The process has been crashing, and this message is near the broker's delivery limit. It may be sound. Redrive it when the crashes are fixed.",
      );
    }
    return undefined;
  }
}

function nameOf({ consumer, messageId }: FailedMessageKey): string {
  return `${messageId} ${consumer}`;
}

async function ignoringOutage(query: Promise<number>): Promise<number | undefined> {
  try {
    return await query;
  } catch (error) {
    new Logger('Inbox').debug(logLine('could not mark a redelivered message', { error: describeError(error) }));
    return undefined;
  }
}
